import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { daily, asUser } from '../../cluster/findings/scenarios/scenario';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';

describe('a period of a log group @slow', () => {
  const group = '/aws/cloudhsm/cluster-2kzrxm4nwde';
  const dayMs = 86_400_000;
  const cluster = smallCluster(1, false);
  daily(cluster, 12, () => asUser(cluster, 'payments_app'));
  const { hsms } = cluster;
  const firstMs = Number(hsms[0]!.events[0]!.usecs / 1000n);
  const isoDay = (number: number): string => new Date(firstMs + number * dayMs).toISOString();
  const period = ['--since', isoDay(5), '--until', isoDay(7)];
  const ndjson = ['decode', '--format', 'ndjson'];
  let endpoint: Endpoint;
  let cache: TemporaryFolder;
  const { seed, run } = useGroupEndpoint(group, (started) => (endpoint = started));
  beforeEach(async () => (cache = await temporaryFolder('period')));
  afterEach(() => cache.remove());

  /** Compares the output with that from a cache, which holds the whole history. */
  async function runAndCompare(args: readonly string[]) {
    const whole = await run([...args, '--cache', cache.path]);
    endpoint.requests.length = 0;
    const result = await run(args);
    assert.deepEqual([result.code, result.stdout], [whole.code, whole.stdout]);
    assert.doesNotMatch(whole.stderr, /--cache/);
    return result;
  }

  it('is relative to now, not to the end of the log, in --where of every command', async () => {
    seed(...hsms);
    for (const command of [ndjson, ['summary'], ['count', '--by', 'hsm'], ['check'], ['audit']]) {
      const { stderr } = await run([...command, '--where', 'since:1s']);
      assert.match(stderr, /no event.* The log ends at 2026-03-13/i, command[0]);
    }
  });

  it('is fetched to the microsecond', async () => {
    seed(hsms[0]!);
    const { usecs } = hsms[0]!.events.find((event) => (event.usecs + 1n) % 1000n > 1n)!;
    for (const [from, count] of [
      [usecs - 1n, 0],
      [usecs, 1],
      [usecs + 1n, 0],
    ] as const) {
      const { stdout } = await run(['fetch', `--since=${from}`, `--until=${from + 1n}`]);
      assert.equal(stdout.split('usecs:').length - 1, count);
    }
  });

  function wasFetched(number: number): boolean {
    const time = firstMs + number * dayMs;
    return endpoint.requests.some(({ operation, input }) => {
      const { startTime = 0, endTime = Infinity, limit } = input as Partial<Record<string, number>>;
      if (limit === 1) return false; // only the newest event, to compare the clocks
      return operation.endsWith('LogEvents') && startTime <= time && time < endTime;
    });
  }

  for (const args of [
    [...ndjson, ...period],
    ['decode', '--format', 'csv', '--where', `opcode:login since:${isoDay(5)} until:${isoDay(7)}`],
    ['decode', '--columns', 'time,subject', ...period],
  ]) {
    it(`is fetched without earlier events for ${args.slice(0, 3).join(' ')}`, async () => {
      seed(hsms[0]!);
      const { stdout, stderr } = await runAndCompare(args);
      assert.notEqual(stdout, '');
      assert.deepEqual([3, 6, 9].map(wasFetched), [false, true, false]);
      assert.doesNotMatch(stderr, /--cache/);
    });
  }

  for (const args of [
    ['decode'],
    [...ndjson, '--who'],
    [...ndjson, '--where', 'payments'],
    ['count', '--by', 'who'],
  ]) {
    it(`is fetched with earlier events, and one hint about --cache, for ${args.join(' ')}`, async () => {
      seed(...hsms);
      const { stderr } = await runAndCompare([...args, ...period]);
      assert.ok(wasFetched(0));
      assert.equal(stderr.match(/--cache/g)?.length, 1);
    });
  }

  for (const days of [-0.9, 0.9, 2, 30]) {
    it(`is complete if the timestamps of one HSM differ from its times by ${days} days`, async () => {
      const { events } = hsms[0]!;
      const shift = BigInt(Math.round(days * dayMs * 1000));
      seed(...hsms, {
        name: 'hsm-late',
        events: events.map((one) => ({ ...one, usecs: one.usecs + shift })),
      });
      assert.match((await runAndCompare([...ndjson, ...period])).stdout, /hsm-late/);
    });
  }

  it('is empty, with exit code 0, if the cluster was idle', async () => {
    seed(...hsms);
    const args = [...ndjson, '--since', isoDay(20)];
    assert.match(
      (await runAndCompare(args)).stderr,
      /No event in that time range matches\. The log ends at 2026-03-13T08:15:55\.816Z\.\n$/,
    );
    assert.ok(!wasFetched(3));
    assert.equal((await runAndCompare([...args, '--stream', hsms[0]!.name])).code, 0);
  });
});
