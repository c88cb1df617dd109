import assert from 'node:assert/strict';
import { cpSync, writeFileSync } from 'node:fs';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { runOnDisk } from '../fakeIo';
import { parseAudit } from '../trailCalls';
import { ExpiringGroup, hsms } from './expiringGroup';

describe('the retention that a cache has read @slow', () => {
  let group: ExpiringGroup;
  let cache: string;
  beforeEach(async () => {
    group = await ExpiringGroup.start();
    group.retentionDays = 400;
    cache = group.pathOf('cache');
  });
  afterEach(() => group.stop());

  async function listFindings(...logs: readonly string[]): Promise<readonly string[]> {
    const { stdout } = await runOnDisk(['audit', ...logs, '--format', 'json']);
    return parseAudit(stdout).findingsOf(/retention-changed/);
  }

  describe('under an account policy', () => {
    const baseline = (level: string): readonly string[] => [
      `${level}: mallory set the account’s retention policy baseline to 30 days (PutAccountPolicy).`,
    ];

    beforeEach(() => {
      group.goTo(4);
      group.endpoint.store.group(logGroup).retentionPolicyName = 'central';
      group.endpoint.surroundings.clusters.push({
        ...{ ClusterId: logGroup.split('/').at(-1)!, State: 'ACTIVE', HsmType: 'hsm2m.medium' },
        ...{ CreateTimestamp: new Date(0), Hsms: [] },
      });
      group.endpoint.surroundings.trail.push({
        ...{ eventVersion: '1.11', eventID: 'baseline', eventName: 'PutAccountPolicy' },
        eventSource: 'logs.amazonaws.com',
        eventTime: '2026-03-02T12:00:00Z',
        userIdentity: { userName: 'mallory' },
        requestParameters: {
          ...{ policyName: 'baseline', policyType: 'RETENTION_POLICY' },
          policyDocument: '{"retentionInDays":30}',
        },
      });
    });

    it('gives its folder the verdict of the log group', async () => {
      assert.deepEqual(await listFindings(logGroup, '--cache', cache), baseline('low'));
      assert.deepEqual(await listFindings(cache), baseline('low'));
    });

    it('opens as 0.18.0 wrote it, and has the policy’s name after the next run', async () => {
      const folder = group.pathOf('cache', 'cloudhsm-logs-cache');
      cpSync('test/fixtures/released/policy-0.18.0', folder, { recursive: true });
      assert.deepEqual(await listFindings(cache), baseline('medium'));
      group.endpoint.surroundings.trail.length = 0;
      assert.deepEqual(await listFindings(logGroup, '--cache', cache), baseline('low'));
      assert.deepEqual(await listFindings(cache), baseline('low'));
    });
  });

  describe('if it was short for a while', () => {
    const [ended, ...others] = hsms;

    /** Runs a command on each day, under that day's retention. CloudWatch has deleted the events before `oldestDay`. */
    async function runNights(
      command: (day: number) => readonly string[],
      nights: readonly (readonly [day: number, retentionDays: number, oldestDay: number])[],
    ): Promise<void> {
      for (const [day, retentionDays, oldestDay] of nights) {
        group.retentionDays = retentionDays;
        group.goTo(day, oldestDay);
        await runOnDisk(command(day));
      }
    }

    function deleteEndedStream(oldestDay: number): void {
      group.retentionDays = 400;
      group.goTo(30, oldestDay);
      group.endpoint.store.deleteStream(logGroup, ended);
    }

    const fill = () => ['summary', logGroup, '--cache', cache];
    const pathOf = (day: number): string => group.pathOf(`${day}.json`);
    const renew = (day: number) => [
      ...['checkpoint', logGroup, '-o', pathOf(day)],
      ...(day === 20 ? [] : ['--previous', pathOf(day - 1)]),
    ];
    const verify = (day: number) => runOnDisk(['verify', logGroup, '--against', pathOf(day)]);
    const brief = [[20, 400, 0] as const, [21, 1, 0] as const];
    const raised = [22, 400, 0] as const;

    async function isDeletionHigh(): Promise<boolean> {
      const words = ['--cache', cache, '--no-cloudtrail', '--format', 'json'];
      const { findingsOf } = parseAudit((await runOnDisk(['audit', logGroup, ...words])).stdout);
      return findingsOf(/not-audited/).some((one) => /^high: .*deleted/.test(one));
    }

    beforeEach(() => group.remove(ended, 10, 40));

    it('excuses no later deletion, whether or not a run sees the raise first', async () => {
      for (const nights of [brief, [...brief, raised]]) {
        cache = group.pathOf(`cache-${nights.length}`);
        await runNights(fill, nights);
        deleteEndedStream(0);
        assert.equal(await isDeletionHigh(), true);
      }
    });

    it('excuses none if the other streams began after the deleted one had ended', async () => {
      for (const hsm of others) group.remove(hsm, 0, 12);
      group.createsStreamsLate = true;
      await runNights(fill, brief);
      deleteEndedStream(0);
      assert.equal(await isDeletionHigh(), true);
    });

    it('excuses a later deletion if CloudWatch did delete the events', async () => {
      await runNights(fill, [...brief, [22, 400, 19]]);
      deleteEndedStream(19);
      assert.equal(await isDeletionHigh(), false);
    });

    it('excuses no later deletion through a checkpoint either', async () => {
      await runNights(renew, [...brief, raised]);
      assert.equal((await verify(22)).code, 0);
      deleteEndedStream(0);
      for (const day of [21, 22]) assert.match((await verify(day)).stdout, / 20 missing/);
      const renewal = await runOnDisk(['checkpoint', logGroup, '--previous', pathOf(22)]);
      assert.equal(renewal.code, 1);
    });

    it('excuses no deletion of the only old stream, once the checkpoint is renewed', async () => {
      for (const hsm of others) group.remove(hsm, 0, 19);
      await runNights(renew, [...brief, raised]);
      deleteEndedStream(0);
      assert.match((await verify(22)).stdout, / 20 missing/);
    });

    it('explains what the listed streams lack, even if another is slow to expire', async () => {
      group.retentionDays = 10;
      await group.writeCheckpoints(9);
      group.goTo(18, 0);
      const file = group.pathOf('checkpoint.json');
      writeFileSync(file, (await runOnDisk(['checkpoint', logGroup, '--previous', file])).stdout);
      group.retentionDays = 400;
      group.goTo(19, 2);
      const { store } = group.endpoint;
      for (const hsm of others)
        store.stream(store.group(logGroup), hsm).events.expire(Date.UTC(2026, 2, 9));
      const { code, stdout } = await runOnDisk(['verify', logGroup, '--against', file]);
      assert.equal(code, 0, stdout);
    });
  });
});
