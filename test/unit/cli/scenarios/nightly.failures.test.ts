import assert from 'node:assert/strict';
import { rm, writeFile } from 'node:fs/promises';
import { asUser } from '../../cluster/findings/scenarios/scenario';
import { assertQuiet, logGroup, toStoredEvent, useNightlyJob } from './nightlyJob';

/** Rows of the table “When the job fails” in docs/nightly.md. */
describe('the nightly job after its first run @slow', () => {
  function useStartedJob(earlierActivity: Parameters<typeof useNightlyJob>[0] = () => undefined) {
    const job = useNightlyJob(earlierActivity);
    before(async () => {
      job.deliver();
      await job.night(['--first']);
      assertQuiet(await job.nextNight());
    });
    const exitCodesAfter = async (...pauses: readonly number[]): Promise<readonly number[]> => {
      const codes: number[] = [];
      for (const days of pauses) codes.push((await job.nextNight(days)).code);
      return codes;
    };
    return { ...job, exitCodesAfter };
  }

  describe('with a log that is kept', () => {
    const job = useStartedJob();

    it('exits with 2 until a damaged findings.sarif is deleted', async () => {
      await writeFile(job.state('findings.sarif'), '{"runs": [');
      assert.deepEqual(await job.exitCodesAfter(1), [2]);
      const { code, stderr } = await job.nextNight();
      assert.equal(code, 2);
      assert.match(stderr, /findings\.sarif is damaged, delete it/);
      await rm(job.state('findings.sarif'));
      await job.nextNight();
      assertQuiet(await job.nextNight());
    });

    it('fails every night after an event of the last week is rewritten', async () => {
      const { name, events } = job.cluster.hsms[0]!;
      const at = events.findLastIndex(({ text }) => text.includes('payments_app'));
      const text = events[at]!.text.replace('payments_app', 'payments_api');
      const { store } = job.endpoint();
      store.deleteStream(logGroup, name);
      store.seed(logGroup, name, events.with(at, { ...events[at]!, text }).map(toStoredEvent));
      assert.deepEqual(await job.exitCodesAfter(1, 1, 8), [1, 1, 1]);
    });
  });

  describe('with the stream of an earlier HSM', () => {
    let deleted: string;
    const job = useStartedJob((cluster) => {
      asUser(cluster, 'payments_app');
      const hsm = cluster.hsms[1]!;
      deleted = hsm.name;
      cluster.fail(hsm);
    });

    it('fails once if it is deleted, and every night once the whole log is compared', async () => {
      job.endpoint().store.deleteStream(logGroup, deleted);
      assert.deepEqual(await job.exitCodesAfter(1, 1, 27, 1), [1, 0, 1, 1]);
    });
  });

  describe('with a retention of 30 days', () => {
    const job = useStartedJob();

    it('exits with 2 once after a longer pause', async () => {
      const group = job.endpoint().store.group(logGroup);
      group.retentionInDays = 30;
      await job.nextNight();
      job.work(40);
      job.deliver();
      const oldestMs = Number(job.cluster.now / 1000n) - 30 * 86_400_000;
      for (const stream of group.streams.values()) stream.events.expire(oldestMs);
      assert.deepEqual(await job.exitCodesAfter(1, 1), [2, 0]);
    });
  });
});
