import assert from 'node:assert/strict';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { EvidenceManifest } from '../../../../src/answers/export/manifest';
import type { SeedEvent } from '../../../endpoint/store';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { runOnDisk } from '../fakeIo';
import { ExpiringGroup, hsms } from './expiringGroup';

const [first, second] = hsms;
const released = (name: string): string => path.resolve('test/fixtures/released/lost-0.19.0', name);

interface PrintedAudit {
  readonly incidents: readonly { readonly id: string; readonly level: string }[];
  readonly findings: readonly { readonly rule: string; readonly sentence: string }[];
  readonly checkpoint: readonly { readonly events: number }[];
}

describe('cached events that CloudWatch has lost @slow', () => {
  let group: ExpiringGroup;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    group.retentionDays = 90;
  });
  afterEach(() => group.stop());

  const read = (...names: readonly string[]): string =>
    readFileSync(group.pathOf(...names), 'utf8');

  function replaceInEvent(
    at: number,
    text: RegExp | string,
    replacement: string,
    hsm: string = first,
  ): void {
    const events = group.streams.get(hsm)!;
    events[at] = { ...events[at]!, message: events[at]!.message.replace(text, replacement) };
  }

  function exportKey(at: number, hsm: string = first): void {
    replaceInEvent(at, 'CN_LOGIN (0xd)', 'CN_WRAP_KEY (0x1a)', hsm);
    const details = 'Log type : MGMT_KEY_DETAILS_LOG (1)\nPriv/Secret Key Handle : 262200\n';
    replaceInEvent(at, /Log type[^]*/, `${details}Public Key Handle : 0\n`, hsm);
  }

  function deleteStream(): void {
    group.streams.delete(first);
    group.endpoint.store.deleteStream(logGroup, first);
    group.goTo(22);
  }

  async function audit(...args: readonly string[]): Promise<PrintedAudit> {
    const { stdout } = await group.auditWithCache('--format', 'json', ...args);
    return JSON.parse(stdout) as PrintedAudit;
  }

  const losses: Readonly<Record<string, readonly [lose: () => void, verified: number]>> = {
    'a stream is deleted': [deleteStream, 80],
    'the retention is cut and raised again': [() => group.goTo(22, 17), 18],
  };
  for (const [name, [lose, verified]] of Object.entries(losses)) {
    it(`are audited as without the checkpoint, but not verified, if ${name}`, async () => {
      exportKey(11);
      await group.fillCache([20]);
      await group.writeCheckpoints(20);
      lose();
      cpSync(group.pathOf('cache'), group.pathOf('copy'), { recursive: true });
      const inputs = [logGroup, '--no-cloudtrail', '--cache', group.pathOf('copy')];
      const { stdout } = await runOnDisk(['audit', ...inputs, '--format', 'json']);
      const { incidents, findings, checkpoint } = await audit();
      assert.deepEqual(
        incidents.map(({ id }) => id).filter((id) => !id.startsWith('log-changed')),
        (JSON.parse(stdout) as PrintedAudit).incidents.map(({ id }) => id),
      );
      assert.ok(findings.some(({ rule }) => rule === 'key-exported'));
      assert.equal(incidents.find(({ id }) => id.startsWith('log-changed'))?.level, 'critical');
      assert.equal(checkpoint[0]?.events, verified);
    });
  }

  it('are in the evidence, which says where they are from, and fails the log group', async () => {
    exportKey(11);
    await group.fillCache([20]);
    await group.writeCheckpoints(20);
    deleteStream();
    const { code, stdout } = await group.auditWithCache('--evidence', group.pathOf('out'));
    assert.equal(code, 1);
    assert.match(stdout, /^Events that CloudWatch has lost, .* read from the cache: 40\./m);
    const [source] = (JSON.parse(read('out', 'manifest.json')) as EvidenceManifest).sources;
    assert.deepEqual(
      [source?.events, source?.fromCache?.lostByCloudWatch, source?.complete, source?.missing],
      [40, 40, true, undefined],
    );
    for (const file of [source!.file, 'events.ndjson']) assert.match(read('out', file), /262200/);
    assert.match(read('out', 'README.txt'), /"lostByCloudWatch" says how many/);
    const report = read('out', 'report.html');
    assert.match(
      report,
      /CloudWatch has lost 40 events that are in the .* has them from the cache\./,
    );
    assert.doesNotMatch(report, /hsm-a+ are gone|class="gap" style|"alarm">Missing/);
    const verify = async (logs: string, ...reference: readonly string[]): Promise<number> =>
      (await runOnDisk(['verify', logs, '--against', group.pathOf(...reference)])).code;
    assert.equal(await verify(group.pathOf('out'), 'checkpoint.json'), 0);
    assert.equal(await verify(logGroup, 'out', 'checkpoint.json'), 1);
  });

  it('are counted apart from those that the cache lacks too', async () => {
    await group.fillCache([17.5]);
    await group.writeCheckpoints(20);
    deleteStream();
    const { stdout } = await group.auditWithCache('--evidence', group.pathOf('out'));
    assert.match(stdout, /has lost 40 events of hsm-a+ .* has 35 of them from the cache\./);
    assert.doesNotMatch(stdout, /forged/);
    assert.match(read('out', 'manifest.json'), /Events that are gone: 5\./);
  });

  it('are not called forged if they arrived after the checkpoint', async () => {
    const late = group.streams.get(first)!.splice(37);
    await group.writeCheckpoints(20);
    group.streams.get(first)!.push(...late);
    await group.fillCache([21]);
    deleteStream();
    const { stdout } = await group.auditWithCache();
    assert.match(stdout, /read from the cache: 42\./);
    assert.doesNotMatch(stdout, /forged/);
  });

  it('are not called forged if one of an earlier day arrived late, or the cache has paused', async () => {
    const [late] = group.streams.get(first)!.splice(11, 1);
    await group.writeCheckpoints(20);
    group.streams.get(first)!.splice(11, 0, late!);
    await group.fillCache([10.5]);
    group.goTo(21, 15.5);
    await runOnDisk(['summary', logGroup, '--cache', group.pathOf('cache')]);
    deleteStream();
    const { stdout } = await group.auditWithCache();
    assert.match(stdout, /read from the cache: 32\./);
    assert.doesNotMatch(stdout, /forged/);
  });

  it('stay although a new stream uses their sequence numbers again', async () => {
    exportKey(11);
    await group.fillCache([20]);
    await group.writeCheckpoints(20);
    group.remove(first, 0, 20);
    replaceInEvent(0, 'No : 0x28', 'No : 0xb');
    group.goTo(22);
    assert.match((await group.auditWithCache()).stdout, /\[key-exported\]/);
  });

  for (const [checkpointDay, isConfirmed] of [
    [1, false],
    [35, true],
  ] as const) {
    it(`${isConfirmed ? 'make' : 'do not make'} an export routine if the checkpoint is of day ${checkpointDay}`, async () => {
      for (const day of [2, 7, 12, 17, 22, 27, 32]) exportKey(2 * day);
      exportKey(2 * 37, second);
      await group.writeCheckpoints(checkpointDay);
      await group.fillCache([35]);
      deleteStream();
      group.goTo(39);
      const { stdout } = await group.auditWithCache('--since', '2026-04-06');
      const hidden =
        /^high: signer exported key 262200 \[key-exported\]\n.*\n.*That does not count/m;
      assert.equal(hidden.test(stdout), !isConfirmed, stdout);
      assert.equal(stdout.includes('[key-exported]'), !isConfirmed);
    });
  }

  it('are no silence of their users, although the checkpoint cannot confirm them', async () => {
    await group.writeCheckpoints(1);
    await group.fillCache([39]);
    group.goTo(39.5, 38.5);
    const { incidents } = await audit();
    assert.deepEqual(
      incidents.map(({ id }) => id.replace(/-\w+$/, '')),
      ['log-changed'],
    );
  });

  const shifts = { 'the same timestamp': 0, 'an earlier timestamp': -1, 'a later one': 3_600_000 };
  for (const [name, shiftMs] of Object.entries(shifts)) {
    it(`do not replace CloudWatch’s text of an event that is cached with ${name}`, async () => {
      const events = group.streams.get(first)!;
      const { timestamp, message } = events[11]!;
      events[11] = { timestamp: timestamp + shiftMs, message: message.replace('signer', 'forged') };
      await group.fillCache([12]);
      group.restore();
      exportKey(11);
      await group.writeCheckpoints(12);
      // By the second run, the cache has both texts.
      for (const folder of ['once', 'twice']) {
        const { stdout } = await group.auditWithCache('--evidence', group.pathOf(folder));
        assert.match(stdout, /\[key-exported\]/);
        assert.doesNotMatch(read(folder, 'events.ndjson'), /forged/);
      }
    });
  }

  describe('and whose loss 0.19.0 has accepted', () => {
    /** Caches the first HSM's events as `forge` leaves them, and then deletes its stream. */
    async function auditAccepted(forge: (events: SeedEvent[]) => unknown) {
      await group.writeCheckpoints(20);
      forge(group.streams.get(first)!);
      await group.fillCache([20]);
      deleteStream();
      const baseline = group.pathOf('findings.sarif');
      writeFileSync(baseline, gunzipSync(readFileSync(released('findings.sarif.gz'))));
      const gate = ['--fail-on', 'critical'];
      return [
        await group.auditWithCache(...gate, '--rules', released('rules.json')),
        await group.auditWithCache(...gate, '--baseline', baseline),
      ];
    }

    it('stay closed under the same id', async () => {
      for (const { code, stdout } of await auditAccepted(() => undefined))
        assert.equal(code, 0, stdout);
      const { id } = (await audit()).incidents[0]!;
      assert.ok(readFileSync(released('rules.json'), 'utf8').includes(`"${id}"`), id);
    });

    const forgeries: Readonly<Record<string, (events: SeedEvent[]) => unknown>> = {
      'an event is edited': () => exportKey(11),
      'an event is removed, so that the edit of another cannot be seen': (events) => {
        exportKey(11);
        events.splice(10, 1);
      },
      'an event is edited to look masked': () => replaceInEvent(11, 'signer', '***'),
    };
    for (const [name, forge] of Object.entries(forgeries)) {
      it(`open the incident again if ${name} in the cache`, async () => {
        for (const { code, stdout } of await auditAccepted(forge)) {
          assert.match(
            stdout,
            /hsm-a+ differs from the checkpoint \(2026-03-06\), so their cached/,
          );
          assert.equal(code, 1);
        }
        const { stdout } = await group.auditWithCache('--format', 'md');
        assert.match(stdout, /The cached text of lost events differs from the checkpoint/);
      });
    }
  });

  describe('by a call after the audited period', () => {
    function recordCall(hour: number, eventName: string, request: object): void {
      const eventTime = `2026-03-22T${hour}:00:00Z`;
      group.endpoint.surroundings.trail.push({
        eventVersion: '1.11',
        eventID: eventTime,
        eventTime,
        eventSource: 'logs.amazonaws.com',
        eventName,
        awsRegion: 'us-east-1',
        userIdentity: { type: 'IAMUser', userName: 'mallory' },
        requestParameters: { logGroupName: logGroup, ...request },
      });
    }

    /** The cache was last filled within the period, so the call may have removed events that it lacks. */
    async function auditPeriod(lose: () => void): Promise<string> {
      await group.fillCache([15]);
      await group.writeCheckpoints(20);
      lose();
      const inputs = [
        '--cache',
        group.pathOf('cache'),
        '--checkpoint',
        group.pathOf('checkpoint.json'),
      ];
      const period = ['--since', '2026-03-02', '--until', '2026-03-17'];
      return (await runOnDisk(['audit', logGroup, ...inputs, ...period])).stdout;
    }

    it('still name who has deleted the stream of an HSM that had ended', async () => {
      group.remove(first, 10, 40);
      replaceInEvent(19, 'CN_LOGIN (0xd)', 'END_MARKER_OPCODE (0xffff)');
      replaceInEvent(19, /Log type[^]*/, 'Log type : MINIMAL_LOG_ENTRY (0)\n');
      recordCall(12, 'DeleteLogStream', { logStreamName: first });
      assert.match(await auditPeriod(deleteStream), /mallory deleted the log stream hsm-a+ /);
    });

    it('blame no brief cut for a stream that was deleted', async () => {
      recordCall(12, 'PutRetentionPolicy', { retentionInDays: 14 });
      recordCall(13, 'PutRetentionPolicy', { retentionInDays: 90 });
      assert.doesNotMatch(await auditPeriod(deleteStream), /^medium: mallory/m);
    });

    it('still name who has cut the retention', async () => {
      recordCall(12, 'PutRetentionPolicy', { retentionInDays: 14 });
      recordCall(23, 'PutRetentionPolicy', { retentionInDays: 90 });
      const stdout = await auditPeriod(() => group.goTo(22, 7.5));
      assert.match(stdout, /^medium: mallory set the log group’s retention to 14 days/m);
    });
  });
});
