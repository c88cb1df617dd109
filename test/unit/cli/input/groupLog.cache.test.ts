import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import type { SeedEvent } from '../../../endpoint/store';
import { clusterStory, simulateWork } from '../../../fixtures/cluster/clusterStory';
import { useShortBackoff } from '../../../fixtures/shortBackoff';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { makeAwsFiles, type AwsFiles } from '../../sources/cloudwatch/awsFiles';
import { runCommand, runOnDisk } from '../fakeIo';
import { program } from '../program';

const group = '/aws/cloudhsm/cluster-2kzrxm4nwde';

describe('--cache @slow', () => {
  const story = clusterStory();
  simulateWork(story, 400);
  const streams = story.hsms.map(({ name, events }) => ({
    name,
    events: events.map(({ text, usecs }) => ({ timestamp: Number(usecs / 1000n), message: text })),
  }));
  const busiest = streams.toSorted((one, other) => other.events.length - one.events.length)[0]!;
  const others = streams.filter((stream) => stream !== busiest);
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;
  let folder: TemporaryFolder;
  let onRequest: () => void;

  before(async () => {
    awsFiles = await makeAwsFiles();
    awsFiles.setEnvironment({ AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE', AWS_SECRET_ACCESS_KEY: 'secret' });
  });
  after(() => awsFiles.remove());
  beforeEach(async () => {
    onRequest = () => undefined;
    // The simulated log is months old, so only the stream list can reveal events that arrive this late.
    endpoint = await startEndpoint({
      listLagMs: 0,
      pageLimits: { events: 100 },
      onRequest: () => onRequest(),
    });
    folder = await temporaryFolder('cloudhsm-cache');
    for (const { name, events } of others) endpoint.store.seed(group, name, events);
  });
  afterEach(async () => {
    await endpoint.stop();
    await folder.remove();
  });

  const deliver = (events: readonly SeedEvent[], ingestionTime?: number): void =>
    endpoint.store.seed(
      group,
      busiest.name,
      events.map((event) => ({ ...event, ingestionTime: ingestionTime ?? event.timestamp })),
    );
  const state = ['state', '--format', 'json'];
  const groupArgs = () => [group, '--region', 'us-east-1', '--endpoint', endpoint.url];
  const runUncached = (args = state) =>
    runCommand([...args, ...groupArgs()], {}, { identify: () => undefined });
  const runCached = (args = state) => runUncached([...args, '--cache', folder.path]);
  const files = (ending = ''): string[] =>
    fs
      .readdirSync(folder.path, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith(ending))
      .map((name) => path.join(folder.path, name));
  const largest = (ending: string): string =>
    files(ending).sort((one, other) => fs.statSync(other).size - fs.statSync(one).size)[0]!;

  it('gives the same output again with one request for each stream @slow', async () => {
    deliver(busiest.events);
    const user = story.everyUser[1]?.name ?? '';
    await runCached();
    for (const args of [state, ['life', '--user', user], ['audit', '--format', 'csv']]) {
      const expected = await runUncached(args);
      assert.ok(expected.stdout.length > 100);
      const before = endpoint.requests.length;
      assert.deepEqual(await runCached(args), expected);
      const reads = endpoint.requests.slice(before).filter((r) => r.operation === 'GetLogEvents');
      assert.equal(reads.length, streams.length);
    }
  });

  const { length } = busiest.events;
  const late: Readonly<Record<string, (at: number) => boolean>> = {
    'at the end': (at) => at > length - 30,
    'at the start': (at) => at < 3,
    'in a gap and at the end': (at) => at === 200 || at === length - 1,
  };
  for (const [where, isLate] of Object.entries(late)) {
    it(`finds events that arrive days late ${where}`, async () => {
      deliver(busiest.events.filter((_, at) => !isLate(at)));
      const first = await runCached();
      deliver(
        busiest.events.filter((_, at) => isLate(at)),
        Date.now() + 1,
      );
      const expected = await runUncached();
      assert.notDeepEqual(first, expected);
      assert.deepEqual(await runCached(), expected);
    });
  }

  it('refetches a stream that received a late event outside any sequence gap', async () => {
    deliver(busiest.events);
    const first = await runCached();
    const { timestamp, message } = busiest.events[20]!;
    deliver([{ timestamp, message: message.replace(/No : 0x/, 'No : 0xfff') }], Date.now() + 1);
    const expected = await runUncached();
    assert.notDeepEqual(first, expected);
    assert.deepEqual(await runCached(), expected);
  });

  describe('while the retention is throttled', () => {
    useShortBackoff();

    const operation = 'DescribeLogGroups';
    const audit = ['audit', '--no-cloudtrail'];

    it('lets state go on as soon as the SDK has given up', async () => {
      endpoint.faults.add({ kind: 'throttling' }, { operation });
      const { code, stderr } = await runCached();
      const asked = endpoint.requests.filter((one) => one.operation === operation);
      assert.deepEqual([code, stderr, asked.length], [0, '', 4]);
    });

    for (const after of [0, 1])
      it(`lets audit try again, and find a short retention, from request ${after + 1} on`, async () => {
        Object.assign(endpoint.store.group(group), { retentionInDays: 7 });
        deliver([{ ...busiest.events[0]!, timestamp: Date.now() }]);
        endpoint.faults.add({ kind: 'throttling' }, { operation, after, next: 8 });
        assert.match((await runCached(audit)).stdout, /keeps events for only 7 days/);
      });

    it('says on standard error what audit could not test', async () => {
      endpoint.faults.add({ kind: 'throttling' }, { operation });
      const { stderr } = await runCached(audit);
      assert.match(stderr, /the cache estimates which events have expired/);
      assert.match(stderr, /retention and deletion protection were not tested/);
    });

    it('lets audit wait only once', async () => {
      endpoint.faults.add({ kind: 'throttling' }, { operation });
      await runCached(audit);
      // The SDK makes four attempts at each of ten tries, and at one more for the rules.
      assert.equal(endpoint.requests.filter((one) => one.operation === operation).length, 44);
    });

    it('lets audit find a short retention if the throttling ends after that wait', async () => {
      Object.assign(endpoint.store.group(group), { retentionInDays: 7 });
      deliver([{ ...busiest.events[0]!, timestamp: Date.now() }]);
      endpoint.faults.add({ kind: 'throttling' }, { operation, next: 40 });
      assert.match((await runCached(audit)).stdout, /keeps events for only 7 days/);
    });

    it('keeps trying only in the run that first sees a deleted stream', async () => {
      deliver(busiest.events);
      await runCached();
      endpoint.store.deleteStream(group, busiest.name);
      endpoint.faults.add({ kind: 'throttling' }, { operation });
      assert.match((await runCached()).stderr, /Still trying/);
      assert.doesNotMatch((await runCached()).stderr, /Still trying/);
    });
  });

  it('does not answer from the cache alone when new events cannot be fetched', async () => {
    deliver(busiest.events);
    await runCached();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'GetLogEvents' });
    const { code, stderr } = await runCached();
    assert.equal(code, 2);
    assert.match(stderr, /logs:GetLogEvents/);
  });

  it('reads a deleted stream together with a recreated one of the same name @slow', async () => {
    deliver(busiest.events);
    const whole = await runUncached();
    endpoint.store.deleteStream(group, busiest.name);
    deliver(busiest.events.slice(0, -50));
    await runCached();
    endpoint.store.deleteStream(group, busiest.name);
    endpoint.store.createStream(endpoint.store.group(group), busiest.name, Date.now());
    deliver(busiest.events.slice(-50));
    assert.equal((await runCached()).stdout, whole.stdout);
  });

  for (const [what, extraDays, finding] of [
    [
      'reports a stream that was deleted before its events expired as high',
      1,
      /^high: .*the log stream was deleted \[/m,
    ],
    [
      'reports a stream without an end marker that was deleted later as medium',
      -1,
      /^medium: .*the log stream was deleted, and may have had later events/m,
    ],
  ] as const) {
    it(`${what}, in later runs and offline too`, async () => {
      deliver(busiest.events);
      await runCached();
      endpoint.store.deleteStream(group, busiest.name);
      const ageDays = Math.floor((Date.now() - busiest.events.at(-1)!.timestamp) / 86_400_000);
      const audit = ['audit'];
      const results = [];
      for (const days of [ageDays + extraDays, 1]) {
        endpoint.store.group(group).retentionInDays = days;
        results.push(await runCached(audit));
      }
      results.push(await runOnDisk([...audit, folder.path]));
      for (const { stdout, stderr } of results) {
        assert.match(stdout, finding);
        assert.equal(stderr.includes('before its events expired'), extraDays > 0);
      }
    });
  }

  it('reports a deleted stream whose events were listed, but could not be fetched', async () => {
    const recent = busiest.events
      .slice(0, 5)
      .map((event) => ({ ...event, timestamp: Date.now() - 60_000 }));
    deliver(recent);
    endpoint.store.group(group).retentionInDays = 30;
    const removeFault = endpoint.faults.add(
      { kind: 'accessDenied' },
      { operation: 'GetLogEvents' },
    );
    assert.equal((await runCached()).code, 2);
    removeFault();
    endpoint.store.deleteStream(group, busiest.name);
    assert.match((await runCached()).stderr, new RegExp(`${busiest.name} was deleted`));
  });

  it('reports a recreated stream as deleted, not as created late', async () => {
    deliver(busiest.events.slice(0, -50));
    await runCached();
    endpoint.store.deleteStream(group, busiest.name);
    endpoint.store.createStream(endpoint.store.group(group), busiest.name, Date.now());
    deliver(busiest.events.slice(-50));
    const { stdout } = await runCached(['audit']);
    assert.match(stdout, /the log stream was deleted/);
    assert.doesNotMatch(stdout, new RegExp(`${busiest.name} was created`));
  });

  it('suggests reading the cache directly if the log group is gone', async () => {
    await runCached();
    const gone = ['state', ...groupArgs().with(0, `${group}x`), '--cache', folder.path];
    const { code, stderr } = await runOnDisk(gone);
    assert.equal(code, 2);
    assert.match(stderr, /To read the cached events without AWS, pass .* instead/);
  });

  it('keeps log groups of the same name in two accounts apart @slow', async () => {
    deliver(busiest.events);
    const args = [...state, '--linked-accounts'];
    const first = await runCached(args);
    // Same stream, same time of creation, other events.
    endpoint.store.group(group).accountId = '444455556666';
    endpoint.store.deleteStream(group, busiest.name);
    deliver(busiest.events.slice(0, 50));
    const expected = await runUncached(args);
    assert.notDeepEqual(first, expected);
    assert.deepEqual(await runCached(args), expected);
  });

  it('gives correct output to two concurrent runs @slow', async () => {
    deliver(busiest.events);
    const expected = await runUncached();
    assert.deepEqual(await Promise.all([runCached(), runCached()]), [expected, expected]);
    assert.deepEqual(await runCached(), expected);
  });

  it('loses nothing when a run is killed @slow', async () => {
    deliver(busiest.events);
    const child = spawn(process.execPath, [
      program,
      ...state,
      ...groupArgs(),
      '--cache',
      folder.path,
    ]);
    onRequest = () => {
      if (files('.text').length > 0) child.kill('SIGKILL');
    };
    assert.deepEqual(await once(child, 'close'), [null, 'SIGKILL']);
    onRequest = () => undefined;
    assert.deepEqual(await runCached(), await runUncached());
  });

  it('refetches damaged or missing cache files @slow', async () => {
    deliver(busiest.events);
    const expected = await runCached();
    const overwrite = (file: string): void =>
      fs.writeFileSync(file, fs.readFileSync(file).fill('x', 40, 900));
    const damages: readonly (() => void)[] = [
      () => overwrite(largest('.text')),
      () => overwrite(largest('.index')),
      () => fs.truncateSync(largest('.text'), 100),
      () => fs.truncateSync(largest('.index'), 100),
      () => fs.rmSync(largest('.text')),
      () => fs.rmSync(largest('.index')),
    ];
    for (const [at, damage] of damages.entries()) {
      damage();
      const { code, stdout, stderr } = await runCached();
      assert.deepEqual([code, stdout], [expected.code, expected.stdout], String(damage));
      if (at < 2) assert.match(stderr, /Part of the cache is damaged, so it is fetched again/);
    }
  });

  it('leaves other files in the folder alone, and names a folder that it cannot use', async () => {
    const otherFile = path.join(folder.path, 'notes', 'old.text');
    fs.mkdirSync(path.dirname(otherFile));
    fs.writeFileSync(otherFile, 'mine');
    fs.utimesSync(otherFile, 0, 0);
    assert.equal((await runCached()).code, 0);
    const { code, stderr } = await runUncached([...state, '--cache', otherFile]);
    assert.equal(code, 2);
    assert.match(stderr, /The cache in .*old\.text cannot be used \(\w+\)/);
    assert.equal(fs.readFileSync(otherFile, 'utf8'), 'mine');
  });

  it('is required for anything to be left on disk @slow', async () => {
    const child = spawn(process.execPath, [program, ...state, ...groupArgs()], {
      cwd: folder.path,
      env: { ...process.env, TMPDIR: folder.path, TEMP: folder.path, HOME: folder.path },
      stdio: 'ignore',
    });
    assert.deepEqual(await once(child, 'close'), [0, null]);
    assert.deepEqual(files(), []);
  });
});
