import assert from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { runOnDisk } from '../fakeIo';
import { parseAudit } from '../trailCalls';
import { ExpiringGroup, hsms } from './expiringGroup';

describe('the audit of a month that has ended @slow', () => {
  const clusterId = logGroup.slice(logGroup.lastIndexOf('/') + 1);
  const period = ['--period', '2026-03'];
  const backupDeleted = 'medium: mallory deleted backup-x (DeleteBackup from 192.0.2.1).';
  let group: ExpiringGroup;
  let cached: readonly string[];

  /** @param day 0 is 1 March */
  function addCall(day: number, service: string, eventName: string, requestParameters: object) {
    group.endpoint.surroundings.trail.push({
      ...{ eventVersion: '1.11', eventID: `${eventName}-${day}`, eventName, requestParameters },
      eventTime: new Date(Date.UTC(2026, 2, 1 + day, 12)).toISOString(),
      eventSource: `${service}.amazonaws.com`,
      userIdentity: { userName: 'mallory' },
      sourceIPAddress: '192.0.2.1',
      responseElements: { backup: { clusterId } },
    });
  }

  function audit(...args: readonly string[]) {
    return runOnDisk(['audit', ...args]);
  }

  async function readPage(...args: readonly string[]): Promise<string> {
    return (await audit(...args, ...period, '--format', 'md')).stdout.split('Reviewed by')[0]!;
  }

  async function runNights(...days: readonly number[]): Promise<void> {
    for (const day of days) {
      group.goTo(day);
      assert.equal((await audit(...cached)).code, 0);
    }
  }

  beforeEach(async () => {
    group = await ExpiringGroup.start();
    group.retentionDays = 400;
    group.endpoint.surroundings.clusters.push({
      ...{ ClusterId: clusterId, State: 'ACTIVE', HsmType: 'hsm2m.medium' },
      ...{ CreateTimestamp: new Date(0), Hsms: [] },
    });
    cached = [logGroup, '--cache', group.pathOf('cache')];
    addCall(1, 'cloudhsm', 'DeleteBackup', { backupId: 'backup-x' });
  });
  afterEach(() => group.stop());

  it('has the calls that left the history: online, without CloudTrail, and from the folder or its copy', async () => {
    await runNights(3, 33);
    group.goTo(100);
    cpSync(group.pathOf('cache', 'cloudhsm-logs-cache'), group.pathOf('copy'), { recursive: true });
    const folders = ['cache', 'copy'].map((name) => [group.pathOf(name)]);
    for (const logs of [[...cached, '--no-cloudtrail'], ...folders, cached]) {
      const { code, stdout, stderr } = await audit(...logs, ...period, '--format', 'json');
      const { findings, untested } = parseAudit(stdout);
      assert.deepEqual([code, findings, untested], [0, [backupDeleted], []], stderr);
      assert.doesNotMatch(stderr, /calls-/);
    }
  });

  it('names the days without calls on page 1, and still passes its gate', async () => {
    group.goTo(100);
    assert.match(
      await readPage(logGroup),
      /CloudTrail’s calls are incomplete for 1–11 March 2026:.* last 90 days\. Add a trail’s files/,
    );
    assert.equal((await audit(logGroup, ...period, '--fail-on', 'medium')).code, 0);
  });

  it('says on page 1 that no call of the period was read, whichever way the log came', async () => {
    await group.fillCache([33]);
    const unread =
      /CloudTrail’s calls .*were not read.* the rules on backups, HSMs and changes to the log group were not tested\./;
    for (const logs of [
      [group.saveFiles(33)],
      [group.pathOf('cache')],
      [logGroup, '--no-cloudtrail'],
    ]) {
      for (const times of [period, []]) {
        const { code, stdout } = await audit(
          ...logs,
          ...times,
          '--format',
          'md',
          '--fail-on',
          'medium',
        );
        assert.match(stdout.split('Reviewed by')[0]!, unread);
        assert.equal(code, 0);
      }
    }
    assert.doesNotMatch(await readPage(logGroup), /CloudTrail/);
  });

  it('says so too beside a call of another region', async () => {
    await group.fillCache([33]);
    const call = { eventSource: 'cloudhsm.amazonaws.com', eventName: 'DeleteBackup' };
    const more = {
      eventVersion: '1.08',
      eventTime: '2026-03-10T12:00:00Z',
      awsRegion: 'eu-west-3',
    };
    const trail = group.pathOf('trail.json');
    writeFileSync(trail, JSON.stringify({ Records: [{ ...call, ...more }] }));
    assert.match(
      await readPage(group.pathOf('cache'), trail),
      /CloudTrail’s calls .*were not read/,
    );
  });

  it('says so too beside calls of another time, but not beside a trail’s calls of the period', async () => {
    const files = group.saveFiles(40);
    const trail = group.pathOf('trail.json');
    const readWith = (...days: readonly string[]): Promise<string> => {
      const call = { eventSource: 'cloudhsm.amazonaws.com', eventName: 'DeleteBackup' };
      const records = days.map((day) => ({
        ...call,
        eventVersion: '1.08',
        eventID: day,
        eventTime: `${day}T12:00:00Z`,
      }));
      writeFileSync(trail, JSON.stringify({ Records: records }));
      return readPage(files, trail);
    };
    for (const day of ['2026-02-20', '2026-04-05'])
      assert.match(await readWith(day), /CloudTrail’s calls of this period were not read:/);
    assert.doesNotMatch(await readWith('2026-03-10'), /calls of this period were not read/);
  });

  it('reports damaged calls until that is reviewed, and only in an audit', async () => {
    await runNights(3, 33);
    const files = readdirSync(group.pathOf('cache'), { recursive: true, encoding: 'utf8' });
    const file = group.pathOf(
      'cache',
      files.find((one) => one.includes('2026-03-'))!,
    );
    writeFileSync(file, readFileSync(file, 'utf8').slice(1));
    const folder = group.pathOf('cache');
    const { code, stdout, stderr } = await audit(folder, ...period, '--format', 'json');
    assert.deepEqual([code, parseAudit(stdout).untested.length], [2, 8]);
    assert.match(stderr, /The cache is damaged, and may lack calls/);
    const [incident = ''] = /not-audited-\w+/.exec(stdout) ?? [];
    const rules = ['--rules', group.pathOf('rules.json')];
    await runOnDisk(['review', folder, '--incident', incident, '--reason', 'No backup', ...rules]);
    assert.equal((await audit(folder, ...period, ...rules)).code, 0);
    assert.equal((await runOnDisk(['summary', folder])).code, 0);
  });

  it('fails for a stream that was deleted afterwards, until one review closes that in both periods', async () => {
    group.streams.delete(hsms[2]);
    addCall(35, 'logs', 'DeleteLogStream', { logGroupName: logGroup, logStreamName: hsms[2] });
    group.goTo(37);
    const gate = ['--fail-on', 'high'];
    const { code, stdout } = await audit(logGroup, ...period, ...gate);
    const [incident = ''] = /log-deleted-\w+/.exec(stdout) ?? [];
    assert.equal(code, 1);
    const rules = ['--rules', group.pathOf('rules.json')];
    const review = ['--incident', incident, '--reason', 'CHG-7', ...rules];
    await runOnDisk(['review', logGroup, ...period, ...review]);
    for (const times of [period, []])
      assert.equal((await audit(logGroup, ...times, ...gate, ...rules)).code, 0);
    const page = await readPage(logGroup, ...rules);
    assert.match(page, /Already reviewed: 1\. 1 reviewed incident is High or Critical\./);
  });

  it('passes if the cache had listed the streams before that deletion', async () => {
    group.streams.delete(hsms[2]);
    addCall(35, 'logs', 'DeleteLogStream', { logGroupName: logGroup, logStreamName: hsms[2] });
    await group.fillCache([33]);
    group.goTo(37);
    assert.equal((await audit(...cached, ...period, '--fail-on', 'high')).code, 0);
  });

  it('says on page 1 that all was reviewed, and how many of those incidents are urgent', async () => {
    addCall(5, 'cloudhsm', 'CopyBackupToRegion', { backupId: 'backup-x', destinationRegion: 'x' });
    group.goTo(37);
    const ids = new Set((await audit(logGroup)).stdout.match(/backup-(?:copied|deleted)-\w+/g));
    const rules = ['--rules', group.pathOf('rules.json')];
    const named = [...ids].flatMap((id) => ['--incident', id]);
    await runOnDisk(['review', logGroup, ...named, '--reason', 'CHG-7', ...rules]);
    assert.match(
      await readPage(logGroup, ...rules),
      /\*\*No incident is open, but 1 High or Critical incident was reviewed:\*\* .* minor or has been reviewed/,
    );
  });

  it('names a later retention on page 1, and says who deleted a period without events', async () => {
    addCall(33, 'logs', 'PutRetentionPolicy', { logGroupName: logGroup, retentionInDays: 14 });
    group.retentionDays = 14;
    group.goTo(37);
    assert.match(
      await readPage(logGroup),
      /on 3 April, mallory set the log group’s retention to 14/,
    );
    addCall(34, 'logs', 'DeleteLogGroup', { logGroupName: logGroup });
    group.goTo(37, 35);
    const { code, stderr } = await audit(logGroup, ...period);
    assert.equal(code, 1);
    assert.match(stderr, /no events in this period[^]*mallory deleted the log group/);
  });
});
