import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import * as path from 'node:path';
import { createInterface } from 'node:readline';
import { type Endpoint, startEndpoint } from '../../../endpoint/server';
import { smallCluster } from '../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import type { KnownEvent } from '../../../fixtures/cluster/simulatedHsm';
import { alertFaults, type Sarif } from '../../../fixtures/sarif';
import { useShortBackoff } from '../../../fixtures/shortBackoff';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { aDay, anHour, daily, visit } from '../../cluster/findings/scenarios/scenario';
import { type AwsFiles, makeAwsFiles } from '../../sources/cloudwatch/awsFiles';
import { type Outcome, runOnDisk } from '../fakeIo';
import { skipOnWindows } from '../../../host/skips';

const script = path.resolve('examples/nightly.sh');
const group = 'cluster-nightlytest';
const logGroup = `/aws/cloudhsm/${group}`;

/** Stands in for `cloudhsm-logs` and runs it in the tests' process, which has loaded the AWS SDK. */
const relay = `#!/usr/bin/env bash
exec 3<>"/dev/tcp/127.0.0.1/$RELAY"
printf '%s\\t' "$@" >&3 && echo >&3 && read -r code <&3
cat "$0.output" && cat "$0.complaints" >&2 && exit "$code"`;

/** The tests are consecutive nights of one cluster. */
describe('the nightly job @slow', () => {
  let awsFiles: AwsFiles;
  let endpoint: Endpoint;
  let folder: TemporaryFolder;
  let server: Server;
  let cluster: SimulatedCluster;
  /** The commands of the last night. */
  let commands: string[][] = [];
  const delivered = new Set<KnownEvent>();

  before(async function () {
    skipOnWindows(this, 'shell');
    awsFiles = await makeAwsFiles();
    awsFiles.setEnvironment({
      AWS_ACCESS_KEY_ID: 'AKIAEXAMPLE',
      AWS_SECRET_ACCESS_KEY: 'secret',
      AWS_EC2_METADATA_DISABLED: 'true',
    });
    endpoint = await startEndpoint();
    // A missing permission must not fail a night.
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents' });
    folder = await temporaryFolder('nightly');
    const program = (name: string, text: string) =>
      writeFile(path.join(folder.path, name), text, { mode: 0o755 });
    await program('cloudhsm-logs', relay);
    await program('date', '#!/bin/sh\nif [ "$1" = +%s ]; then echo "$NOW"; else echo "$STAMP"; fi');
    const serve = async (socket: Socket): Promise<void> => {
      const [line] = (await once(createInterface(socket), 'line')) as [string];
      const words = line.split('\t').slice(0, -1);
      commands.push(words);
      const { code, output, complaints } = await runOnDisk(words, () =>
        Number(cluster.now / 1000n),
      );
      await program('cloudhsm-logs.output', output);
      await program('cloudhsm-logs.complaints', complaints);
      socket.end(`${code}\n`);
    };
    server = createServer((socket) => void serve(socket));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    cluster = smallCluster(1, false);
    cluster.pass(2 * aDay);
    visit(cluster, 'archive_app', (client) => client.deleteKey(6));
    work(20);
  });
  after(async () => {
    if (process.platform === 'win32') return;
    server.close();
    await Promise.all([endpoint.stop(), folder.remove(), awsFiles.remove()]);
  });

  useShortBackoff();

  const work = (days: number): void => daily(cluster, days, () => visit(cluster, 'payments_app'));
  const steal = (key: number, user = 'signing_app'): void => {
    visit(cluster, user, (client) => client.exportKey(key, 77));
    cluster.pass(2 * anHour);
  };
  const stored = ({ usecs, text }: KnownEvent) => ({
    timestamp: Number(usecs / 1000n),
    message: text,
    ingestionTime: Date.now(),
  });
  const deliver = (): void => {
    for (const { name, events } of cluster.hsms) {
      endpoint.store.seed(logGroup, name, events.filter((one) => !delivered.has(one)).map(stored));
      for (const event of events) delivered.add(event);
    }
  };
  const state = (name = ''): string => path.join(folder.path, 'the state', name);

  function night(first: readonly string[] = [], url = endpoint.url): Promise<Outcome> {
    const now = Number(cluster.now / 1_000_000n);
    const env = {
      PATH: `${folder.path}${path.delimiter}${process.env.PATH}`,
      RELAY: String((server.address() as AddressInfo).port),
      NOW: String(now),
      STAMP: new Date(now * 1000).toISOString().slice(0, 10),
    };
    const words = [...first, group, state(), '--region', 'us-east-1', '--endpoint', url];
    commands = [];
    return new Promise((resolve) => {
      execFile(script, words, { env }, (error, output, complaints) =>
        resolve({ code: Number(error?.code ?? 0), output, complaints }),
      );
    });
  }
  /** Lets some days pass, and runs the job. */
  const nextNight = (days = 1): Promise<Outcome> => {
    work(days);
    deliver();
    return night();
  };
  const assertQuiet = ({ code, complaints }: Outcome): void =>
    assert.deepEqual([code, complaints], [0, '']);
  const argument = (command: string, option: string): string | undefined => {
    const words = commands.findLast(([name]) => name === command) ?? assert.fail(command);
    return words.includes(option) ? words[words.indexOf(option) + 1] : undefined;
  };
  const alerts = async () => {
    const log = JSON.parse(await readFile(state('findings.sarif'), 'utf8')) as Sarif;
    assert.deepEqual(alertFaults(log), []);
    return log.runs[0]!.results.filter(({ ruleId }) => ruleId === 'key-exported');
  };

  it('does not start without a checkpoint, unless it is told to', async () => {
    deliver();
    const { code, complaints } = await night();
    assert.deepEqual([code, commands], [2, []]);
    assert.match(complaints, /checkpoint\.json is missing\. Restore it, or use --first/);
  });

  it('reports the incidents of the past on its first night, which it cannot have twice', async () => {
    const { code, complaints } = await night(['--first']);
    assert.equal(code, 1);
    assert.match(complaints, /archive_app deleted key 6[^]*has a new incident/);
    assert.deepEqual([(await night(['--first'])).code, commands], [2, []]);
  });

  it('passes a quiet night, and leaves a report and a checkpoint', async () => {
    const outcome = await nextNight();
    assertQuiet(outcome);
    assert.match(outcome.output, /Verified against the checkpoint of/);
    const tonight = (await readdir(state('nights'))).sort().at(-1)!;
    const files = await readdir(state(`nights/${tonight}`));
    assert.deepEqual(files, ['checkpoint.json', 'findings.sarif', 'report.html', 'verify.txt']);
  });

  it('names the log group in full, so that a folder cannot stand in for it', () => {
    assert.deepEqual(new Set(commands.map(([, operand]) => operand)), new Set([logGroup]));
  });

  it('fails once for an incident, whose alert stays the same', async () => {
    const yesterday = Number(cluster.now / 1_000_000n);
    steal(7);
    const { code, complaints } = await nextNight();
    assert.equal(code, 1);
    assert.match(complaints, /^high: signing_app .*exported key 7/m);
    assert.equal(complaints.match(/Incident:/g)?.length, 1);
    assert.equal(argument('verify', '--since'), String(yesterday - 7 * aDay));
    assert.equal(argument('checkpoint', '--since'), argument('verify', '--since'));
    assert.equal(argument('audit', '--since'), String(yesterday));
    const [first] = await alerts();
    assertQuiet(await nextNight());
    const [again] = await alerts();
    assert.deepEqual([first?.baselineState, again?.baselineState], ['new', 'unchanged']);
    assert.deepEqual(again?.partialFingerprints, first?.partialFingerprints);
    const { uri } = again!.locations[0]!.physicalLocation.artifactLocation;
    assert.equal(uri, `cloudwatch/${group}/${cluster.hsms[0]!.name}`);
  });

  it('fails when AWS cannot be reached, and reports the incident of that day later', async () => {
    steal(8);
    work(1);
    deliver();
    const before = await readFile(state('checkpoint.json'));
    const gone = await startEndpoint();
    await gone.stop();
    const failed = await night([], gone.url);
    assert.equal(failed.code, 2);
    assert.match(failed.complaints, /not be verified[^]*not be audited[^]*No checkpoint/);
    assert.deepEqual(await readFile(state('checkpoint.json')), before);
    const { code, complaints } = await nextNight(10);
    assert.equal(code, 1);
    assert.match(complaints, /exported key 8/);
    assert.doesNotMatch(complaints, /exported key 7/);
  });

  it('fails while CloudTrail is down, and still prints a new incident', async () => {
    endpoint.faults.clear();
    endpoint.faults.add({ kind: 'serviceUnavailable' }, { operation: 'LookupEvents' });
    const quiet = await nextNight();
    steal(5);
    const eventful = await nextNight();
    endpoint.faults.clear();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents' });
    assert.deepEqual([quiet.code, eventful.code], [2, 1]);
    for (const { complaints } of [quiet, eventful])
      assert.match(complaints, /the rules that need CloudTrail were not tested/);
    assert.match(eventful.complaints, /New since the baseline.* key 5[^]*\[key-exported\]/);
  });

  it('passes a day without events, and reports those that arrive a night late', async () => {
    deliver();
    steal(9, 'archive_app');
    work(1);
    const idle = await night();
    assertQuiet(idle);
    assert.match(idle.output, /no events in this period/);
    const { code, complaints } = await nextNight();
    assert.equal(code, 1);
    assert.match(complaints, /exported key 9/);
  });

  it('fails once for an application that has fallen silent, although no event has arrived', async () => {
    cluster.pass(3 * aDay);
    const { code, complaints } = await night();
    assert.equal(code, 1);
    assert.match(complaints, /^high, ongoing: payments_app has stopped logging in/m);
    assertQuiet(await nextNight());
  });

  it('finds a rewrite of old days within four weeks, and then fails every night', async () => {
    const { name, events } = cluster.hsms[0]!;
    const at = events.findIndex(({ text }) => text.includes('archive_app'));
    const text = events[at]!.text.replace('archive_app', 'another_app');
    const renamed = events.with(at, { ...events[at]!, text });
    endpoint.store.deleteStream(logGroup, name);
    endpoint.store.seed(logGroup, name, renamed.map(stored));
    assert.doesNotMatch((await nextNight()).complaints, /has changed/);
    for (const days of [27, 1]) {
      const { code, complaints } = await nextNight(days);
      assert.deepEqual([code, argument('verify', '--since')], [1, undefined]);
      assert.match(complaints, /^changed +hsm-\w+ +0x\w+ +2026-03-02 [^]*has changed since/m);
    }
  });

  it('does not start again by itself after losing its checkpoint', async () => {
    await rm(state('checkpoint.json'));
    assert.equal((await nextNight()).code, 2);
  });
});
