import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import type { Endpoint } from '../../../../endpoint/server';
import { numberedEvents } from '../../../../fixtures/clusterTab';
import { useShortBackoff } from '../../../../fixtures/shortBackoff';
import { program } from '../../program';
import { useGroupEndpoint } from '../groupEndpoint';

const group = '/aws/cloudhsm/cluster-2kzrxm4nwde';
const dayMs = 86_400_000;

describe('a command that reads a log group @slow', () => {
  let endpoint: Endpoint;
  const { run } = useGroupEndpoint(group, (started) => (endpoint = started));
  useShortBackoff();
  beforeEach(() =>
    endpoint.store.seed(group, 'hsm-a', numberedEvents(3000, Date.now() - 60_000, 1)),
  );
  const withUnreadable = ['--stream', 'hsm-a', '--stream', 'hsm-gone'];

  for (const [args, expectedCode] of [
    [['fetch'], 1],
    [['tail'], 1],
    [['decode'], 2],
    [['decode', '--since', '1h', '--format', 'csv'], 2],
  ] as const) {
    it(`reports a failed stream once, although ${args.join(' ')} has reached its limit`, async () => {
      const { code, stderr } = await run([...args, '--limit', '10', ...withUnreadable]);
      assert.equal(code, expectedCode);
      assert.equal(stderr.match(/hsm-gone does not exist/g)?.length, 1, stderr);
    });

    it(`reports a failed stream, even if the pipe from ${args.join(' ')} is closed early`, async () => {
      const connection = ['--region', 'us-east-1', '--endpoint', endpoint.url];
      const child = spawn(process.execPath, [
        program,
        ...args,
        group,
        ...withUnreadable,
        ...connection,
      ]);
      child.stdout.once('data', () => child.stdout.destroy());
      const [stderr, end] = await Promise.all([text(child.stderr), once(child, 'close')]);
      assert.match(stderr, /hsm-gone does not exist/);
      assert.deepEqual(end, [expectedCode, null]);
    });
  }

  it('retries a throttled list of streams, and says so', async () => {
    endpoint.faults.add({ kind: 'throttling' }, { operation: 'DescribeLogStreams', next: 20 });
    const { code, stderr } = await run(['fetch', '--limit', '1']);
    assert.equal(code, 0);
    assert.match(stderr, /Still trying/);
  });

  const oneMillisecond = [
    '--since',
    '2025-01-01T00:00:00.000Z',
    '--until',
    '2025-01-01T00:00:00.001Z',
  ];
  for (const [operation, args] of [
    ['DescribeLogStreams', ['streams']],
    ['FilterLogEvents', ['search', '--failed', ...oneMillisecond]],
  ] as const) {
    it(`exits with 1 if ${operation} returns empty pages forever`, async () => {
      endpoint.faults.add({ kind: 'emptyPage' }, { operation });
      const { code, stderr } = await run(args);
      assert.equal(code, 1);
      assert.match(
        stderr,
        new RegExp(`${operation} returned \\d+ pages in a row with nothing new`),
      );
    });
  }

  it('fetches only single events from an HSM whose log began after the period', async () => {
    endpoint.store.seed(group, 'hsm-old', numberedEvents(5, Date.now() - 20 * dayMs, 1000));
    const { code, stdout } = await run(['decode', '--until', '10d', '--format', 'ndjson']);
    assert.deepEqual([code, stdout.trim().split('\n').length], [0, 5]);
    const inputs = endpoint.requests.map(({ input }) => input as Partial<Record<string, unknown>>);
    const openEnded = inputs.filter(
      (one) => one.logStreamName === 'hsm-a' && one.endTime === undefined,
    );
    assert.deepEqual(
      openEnded.map(({ limit }) => limit),
      [1, 1],
    );
  });
});
