import assert from 'node:assert/strict';
import type { Endpoint } from '../../../endpoint/server';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { daily, visit } from '../../cluster/findings/scenarios/scenario';
import { useGroupEndpoint } from '../cloudwatch/groupEndpoint';

describe('a period of a log group @slow', () => {
  const group = '/aws/cloudhsm/cluster-2kzrxm4nwde';
  const dayMs = 86_400_000;
  const cluster = smallCluster(1, false);
  daily(cluster, 12, () => visit(cluster, 'payments_app'));
  const { hsms } = cluster;
  const first = Number(hsms[0]!.events[0]!.usecs / 1000n);
  const day = (number: number): string => new Date(first + number * dayMs).toISOString();
  const period = ['--since', day(5), '--until', day(7)];
  const ndjson = ['decode', '--format', 'ndjson'];
  let endpoint: Endpoint;
  let cache: TemporaryFolder;
  const { seed, run } = useGroupEndpoint(group, (started) => (endpoint = started));
  beforeEach(async () => (cache = await temporaryFolder('period')));
  afterEach(() => cache.remove());

  /** Compares the output with that from a cache, which holds the whole history. */
  async function compared(words: readonly string[]) {
    const whole = await run([...words, '--cache', cache.path]);
    endpoint.requests.length = 0;
    const outcome = await run(words);
    assert.deepEqual([outcome.code, outcome.stdout], [whole.code, whole.stdout]);
    assert.doesNotMatch(whole.stderr, /--cache/);
    return outcome;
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
    const time = first + number * dayMs;
    return endpoint.requests.some(({ operation, input }) => {
      const { startTime = 0, endTime = Infinity, limit } = input as Partial<Record<string, number>>;
      if (limit === 1) return false; // only the newest event, to compare the clocks
      return operation.endsWith('LogEvents') && startTime <= time && time < endTime;
    });
  }

  for (const words of [
    [...ndjson, ...period],
    ['decode', '--format', 'csv', '--where', `opcode:login since:${day(5)} until:${day(7)}`],
    ['decode', '--columns', 'time,subject', ...period],
  ]) {
    it(`is fetched without earlier events for ${words.slice(0, 3).join(' ')}`, async () => {
      seed(hsms[0]!);
      const { stdout, stderr } = await compared(words);
      assert.notEqual(stdout, '');
      assert.deepEqual([3, 6, 9].map(wasFetched), [false, true, false]);
      assert.doesNotMatch(stderr, /--cache/);
    });
  }

  for (const words of [
    ['decode'],
    [...ndjson, '--who'],
    [...ndjson, '--where', 'payments'],
    ['count', '--by', 'who'],
  ]) {
    it(`is fetched with earlier events, and one hint about --cache, for ${words.join(' ')}`, async () => {
      seed(...hsms);
      const { stderr } = await compared([...words, ...period]);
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
      assert.match((await compared([...ndjson, ...period])).stdout, /hsm-late/);
    });
  }

  it('is empty, with exit code 0, if the cluster was idle', async () => {
    seed(...hsms);
    const words = [...ndjson, '--since', day(20)];
    assert.match(
      (await compared(words)).stderr,
      /No event in that time range matches\. The log ends at 2026-03-13T08:15:55\.816Z\.\n$/,
    );
    assert.ok(!wasFetched(3));
    assert.equal((await compared([...words, '--stream', hsms[0]!.name])).code, 0);
  });
});
