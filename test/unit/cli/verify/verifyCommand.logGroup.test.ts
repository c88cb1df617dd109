import assert from 'node:assert/strict';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { logGroup, type StoredEvent } from '../../../fixtures/containers/storedEvents';
import { useStoppedClock } from '../../../fixtures/stoppedClock';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../fakeIo';
import { bootsIn, checkpointOf, type Files, hsmA, rawFiles, verdictsIn } from './verifiedLogs';

const dayMs = 86_400_000;

/** Two events a day, 9 to 5 days ago. A retention of 7 days ends between 0x4 and 0x5. */
function recentEvents(): readonly StoredEvent[] {
  const todayMs = Math.floor(Date.now() / dayMs) * dayMs;
  return Array.from({ length: 10 }, (_, number): StoredEvent => {
    const timestamp = todayMs + (Math.floor(number / 2) - 9) * dayMs + (number % 2) * (dayMs - 1);
    const date = new Date(timestamp)
      .toISOString()
      .replace(/^..(..)-(..)-(..)T(.*)Z/, '$2/$3/$1 $4000');
    const message = `\nTime: ${date}, usecs:${timestamp}000\nSequence No : 0x${number}\nReboot counter : 0x1\nOpcode : CN_LOGIN (0xd)\n`;
    return { timestamp, message, stream: hsmA };
  });
}

describe('checkpoint and verify of a log group', () => {
  let events: readonly StoredEvent[];
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;
  let files: Files;

  useStoppedClock();
  before(async () => {
    awsFiles = await makeAwsFiles();
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_EC2_METADATA_DISABLED: 'true',
    });
    events = recentEvents();
    files = { ...rawFiles(events), saved: await checkpointOf(rawFiles(events)) };
  });
  after(() => awsFiles.remove());
  beforeEach(async () => void (endpoint = await startEndpoint({ pageLimits: { events: 4 } })));
  afterEach(() => endpoint.stop());

  const store = (some: readonly StoredEvent[], retention?: number): void => {
    endpoint.store.seed(logGroup, hsmA, some);
    endpoint.store.group(logGroup).retentionInDays = retention;
  };
  const run = (...args: readonly string[]) =>
    runCommand([...args, '--region', 'us-east-1', '--endpoint', endpoint.url], files, {
      identify: () => undefined,
    });
  /** Without the days, which depend on the clock. */
  const verifyRanges = async (against: string, ...args: readonly string[]) =>
    verdictsIn(
      await run('verify', logGroup, '--against', against, '--format', 'json', ...args),
    ).map((one) => (typeof one === 'string' ? one.replace(/ hsm-a \S+/, '') : one));

  it('give the same hashes as for its files, and accept it as log or as reference', async () => {
    store(events);
    const { stdout } = await run('checkpoint', logGroup);
    assert.deepEqual(bootsIn(stdout), bootsIn(files.saved as string));
    assert.match(stdout, /"cluster": "cluster-sampledemo2"/);
    assert.deepEqual(await verifyRanges('saved'), [0]);
    assert.equal((await run('verify', 'logs', '--against', logGroup)).code, 0);
  });

  it('pass an expired beginning, and say so', async () => {
    store(events.slice(5), 7);
    const whole = [0, 'expired 0x0 0x1', 'expired 0x2 0x3'];
    assert.deepEqual(await verifyRanges('saved'), [...whole, 'expired 0x4 0x5']);
    assert.deepEqual(await verifyRanges('logs'), [...whole, 'expired 0x4 0x4']);
    const { stdout } = await run('verify', logGroup, '--against', 'saved');
    assert.match(stdout, /4 same, 6 expired\.\nThe log group has a retention period of 7 days/);
    const next = await run('checkpoint', logGroup, '--previous', 'saved');
    assert.deepEqual([next.code, next.stderr], [0, '']);
    assert.deepEqual(bootsIn(next.stdout), bootsIn(files.saved as string));
  });

  it('fail if more is missing than has expired', async () => {
    store(events.slice(6), 7);
    assert.deepEqual((await verifyRanges('saved')).slice(3), ['missing 0x4 0x5']);
    assert.deepEqual((await verifyRanges('logs')).slice(3), ['expired 0x4 0x4', 'missing 0x5 0x5']);
  });

  it('fail if the beginning is missing and there is no retention period', async () => {
    store(events.slice(2));
    assert.deepEqual(await verifyRanges('saved'), [1, 'missing 0x0 0x1']);
  });

  it('detect a stream that was deleted or rewritten since the last run', async () => {
    store(events);
    assert.deepEqual(await verifyRanges('saved'), [0]);
    endpoint.store.deleteStream(logGroup, hsmA);
    assert.deepEqual((await verifyRanges('saved')).slice(0, 2), [1, 'missing 0x0 0x1']);
    store(events.with(2, { ...events[2]!, message: events[2]!.message.replace('IN', 'OUT') }));
    assert.deepEqual(await verifyRanges('saved'), [1, 'changed 0x2 0x3']);
  });

  it('exit with 2 if everything has expired, or the log group cannot be read', async () => {
    const { code, stdout } = await run('verify', logGroup, '--against', 'saved');
    assert.deepEqual([code, stdout], [2, '']);
    store([], 1);
    assert.deepEqual((await verifyRanges('saved')).slice(0, 2), [2, 'expired 0x0 0x1']);
  });

  it('continue a checkpoint from recent days alone, with the same hashes', async () => {
    store(events.slice(0, 7));
    files = { ...files, earlier: (await run('checkpoint', logGroup)).stdout };
    endpoint.store.deleteStream(logGroup, hsmA);
    store(events.slice(4));
    const since = ['--since', String(events[6]!.timestamp)];
    const { code, stdout, stderr } = await run(
      'checkpoint',
      logGroup,
      '--previous',
      'earlier',
      ...since,
    );
    assert.deepEqual([code, stderr], [0, '']);
    assert.deepEqual(bootsIn(stdout), bootsIn(files.saved as string));
  });

  it('fetch only recent days with --since', async () => {
    store(events);
    const [code, ...ranges] = await verifyRanges('saved', '--since', String(events[9]!.timestamp));
    assert.deepEqual([code, ranges.length], [0, 4]);
    const reads = endpoint.requests.filter(({ operation }) => operation === 'GetLogEvents');
    const starts = reads.map(({ input }) => (input as { startTime: number }).startTime);
    assert.equal(Math.min(...starts), events[6]!.timestamp);
  });
});
