import assert from 'node:assert/strict';
import { dayMs, hourMs, minuteMs } from '../../../../src/log/time/units';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { logGroup } from '../../../fixtures/containers/storedEvents';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand } from '../fakeIo';
import { bootsIn, events as sample, type Files, hsmA, rawFiles, verdictsIn } from './verifiedLogs';

const stream = 'cluster-sampledemo2';
const startMs = Date.UTC(2026, 2, 2, 20);
const madeMs = startMs + 2 * hourMs;
const soonAfterMs = madeMs + hourMs;

/** An event of some minutes after the start, which by default CloudWatch receives at once. */
function certificate(minutes: number, ingestionTime?: number, opcode = 'CreateObject') {
  const timestamp = startMs + minutes * minuteMs;
  const fields = { object_handle: 4000 + minutes, op_code: opcode, response: 'OK', timestamp };
  const message = JSON.stringify({ ...fields, attributes: null }, null, 2);
  return { stream, timestamp, message, ingestionTime: ingestionTime ?? timestamp };
}

describe('a certificate event that arrives after a checkpoint', () => {
  const hashed = [10, 20, 30, 40].map((minutes) => certificate(minutes));
  const late = certificate(25, soonAfterMs);
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;
  let files: Files;

  const store = (events: typeof hashed): void => {
    endpoint.store.deleteStream(logGroup, stream);
    endpoint.store.seed(logGroup, stream, events);
  };
  const runAt = (nowMs: number, ...args: readonly string[]) =>
    runCommand([...args, '--region', 'us-east-1', '--endpoint', endpoint.url], files, {
      identify: () => undefined,
      nowMs: () => nowMs,
    });
  const run = (...args: readonly string[]) => runAt(madeMs + 3 * dayMs, ...args);
  const verify = async (logs = logGroup) =>
    verdictsIn(await run('verify', logs, '--against', 'saved', '--format', 'json'));
  const saveCheckpoint = async (): Promise<void> => {
    files = { saved: (await runAt(madeMs, 'checkpoint', logGroup)).stdout };
  };

  before(async () => {
    awsFiles = await makeAwsFiles();
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_EC2_METADATA_DISABLED: 'true',
    });
  });
  after(() => awsFiles.remove());
  beforeEach(async () => {
    files = {};
    endpoint = await startEndpoint({ pageLimits: { events: 3 } });
    endpoint.store.seed(logGroup, hsmA, sample.filter((one) => one.stream === hsmA).slice(0, 3));
    endpoint.store.seed(logGroup, stream, hashed);
    await saveCheckpoint();
  });
  afterEach(() => endpoint.stop());

  it('is added, and called late, if the others are unchanged', async () => {
    store([...hashed, late, certificate(20.5, soonAfterMs), certificate(200)]);
    assert.deepEqual(await verify(), [0, 'added certi 03-02', 'added certi 03-02']);
    const { stdout } = await run('verify', logGroup, '--against', 'saved');
    assert.match(stdout, /^added +certificates +2026-03-02 +2 +arrived late$/m);
    assert.match(stdout, /7 same, 3 added\.\nCertificate events that arrived late, .*: 2\.\n/);
    const json = await run('verify', logGroup, '--against', 'saved', '--format', 'json');
    assert.match(json.stdout, /"events":2,"late":true/);
  });

  it('is no finding of an audit, whose text and report mention it', async () => {
    store([...hashed, late]);
    const audit = ['audit', logGroup, '--no-cloudtrail', '--checkpoint', 'saved'];
    const { code, stdout } = await run(...audit);
    assert.equal(code, 0);
    assert.match(stdout, /Certificate events that arrived late/);
    const report = await run(...audit, '--format', 'md');
    assert.match(report.stdout, /1 certificate event arrived late, and is not verified/);
  });

  it('is told from a hashed one that arrived while the checkpoint was being made', async () => {
    const events = [...hashed, certificate(35, madeMs + 1000)];
    store(events);
    await saveCheckpoint();
    store([...events, late]);
    assert.deepEqual(await verify(), [0, 'added certi 03-02']);
  });

  const changes = {
    'an altered event': [...hashed.with(2, certificate(30, undefined, 'DestroyObject')), late],
    'a rewritten event': hashed.with(2, certificate(30, soonAfterMs, 'DestroyObject')),
    'a removed event': [...hashed.toSpliced(2, 1), late, certificate(26, soonAfterMs)],
    'an event that arrived over a day after its time': [
      ...hashed,
      certificate(25, late.timestamp + dayMs + 1),
    ],
    'an event that has a recent timestamp, but an old time in its text': [
      ...hashed,
      { ...late, timestamp: late.timestamp + dayMs, ingestionTime: late.timestamp + dayMs + 1 },
    ],
    'an event that arrived before the checkpoint, and again after it': [
      ...hashed,
      certificate(25),
      late,
    ],
  };
  for (const [change, events] of Object.entries(changes)) {
    it(`does not excuse ${change}`, async () => {
      store(events);
      assert.deepEqual(await verify(), [1, 'changed certi 03-02']);
    });
  }

  it('is a change if its text is dated days after its arrival', async () => {
    const ahead = (minutes: number, ingestionTime: number) =>
      certificate(3 * 24 * 60 + minutes, ingestionTime);
    const events = [...hashed, ahead(10, startMs), ahead(30, startMs)];
    store(events);
    await saveCheckpoint();
    store([...events, ahead(20, soonAfterMs)]);
    assert.deepEqual(await verify(), [1, 'changed certi 03-05']);
  });

  it('is a change in the stream of an HSM, and in a file, which cannot prove its arrival', async () => {
    endpoint.store.seed(logGroup, hsmA, [late]);
    assert.deepEqual(await verify(), [1, 'changed certi 03-02']);
    files = { ...files, ...rawFiles([...hashed, late]) };
    assert.ok((await verify('logs')).includes('changed certi 03-02'));
  });

  it('becomes part of its day in the next checkpoint, even if later days follow', async () => {
    const events = [...hashed, certificate(300)];
    store(events);
    files = { saved: (await runAt(startMs + 6 * hourMs, 'checkpoint', logGroup)).stdout };
    store([...events, certificate(25, startMs + 7 * hourMs)]);
    const next = await run('checkpoint', logGroup, '--previous', 'saved');
    assert.equal(next.code, 0);
    assert.match(next.stderr, /Certificate events that arrived late/);
    assert.deepEqual(bootsIn(next.stdout), bootsIn((await run('checkpoint', logGroup)).stdout));
  });

  it('costs further requests only if a hashed day has grown', async () => {
    const countLists = async (): Promise<number> => {
      const before = endpoint.requests.length;
      await verify();
      const sent = endpoint.requests.slice(before);
      return sent.filter(({ operation }) => operation === 'DescribeLogStreams').length;
    };
    store([...hashed, certificate(200)]);
    assert.equal(await countLists(), 1);
    store([...hashed, late]);
    assert.equal(await countLists(), 2);
  });
});
