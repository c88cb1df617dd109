import assert from 'node:assert/strict';
import { readdir, readFile, rm } from 'node:fs/promises';
import { startEndpoint } from '../../../endpoint/server';
import { alertFaults, type Sarif } from '../../../fixtures/sarif';
import { daySeconds, asUser } from '../../cluster/findings/scenarios/scenario';
import { assertQuiet, clusterId, logGroup, toStoredEvent, useNightlyJob } from './nightlyJob';

/** The tests are consecutive nights of one cluster. */
describe('the nightly job @slow', () => {
  const job = useNightlyJob((cluster) =>
    asUser(cluster, 'archive_app', (client) => client.deleteKey(6)),
  );
  const { cluster, commands, deliver, night, nextNight, state, steal, work } = job;
  const optionValue = (command: string, option: string): string | undefined => {
    const args = commands.findLast(([name]) => name === command) ?? assert.fail(command);
    return args.includes(option) ? args[args.indexOf(option) + 1] : undefined;
  };
  const alerts = async () => {
    const log = JSON.parse(await readFile(state('findings.sarif'), 'utf8')) as Sarif;
    assert.deepEqual(alertFaults(log), []);
    return log.runs[0]!.results.filter(({ ruleId }) => ruleId === 'key-exported');
  };

  it('does not start without a checkpoint, unless --first is given', async () => {
    deliver();
    const { code, stderr } = await night();
    assert.deepEqual([code, commands], [2, []]);
    assert.match(stderr, /checkpoint\.json is missing\. Restore it, or use --first/);
  });

  it('reports past incidents with --first, and refuses --first a second time', async () => {
    const { code, stderr } = await night(['--first']);
    assert.equal(code, 1);
    assert.match(stderr, /archive_app deleted key 6[^]*has a new incident/);
    assert.deepEqual([(await night(['--first'])).code, commands], [2, []]);
  });

  it('passes a quiet night, and leaves a report and a checkpoint', async () => {
    const result = await nextNight();
    assertQuiet(result);
    assert.match(result.stdout, /Verified against the checkpoint of/);
    const tonight = (await readdir(state('nights'))).sort().at(-1)!;
    const files = await readdir(state(`nights/${tonight}`));
    assert.deepEqual(files, ['checkpoint.json', 'findings.sarif', 'report.html', 'verify.txt']);
  });

  it('uses the full log group name, so that a local folder cannot be read instead', () => {
    assert.deepEqual(new Set(commands.map(([, operand]) => operand)), new Set([logGroup]));
  });

  it('fails only once for an incident, and keeps its alert’s fingerprint', async () => {
    const yesterday = Number(cluster.now / 1_000_000n);
    steal(7);
    const { code, stderr } = await nextNight();
    assert.equal(code, 1);
    assert.match(stderr, /^high: signing_app .*exported key 7/m);
    assert.equal(stderr.match(/Incident:/g)?.length, 1);
    assert.equal(optionValue('verify', '--since'), String(yesterday - 7 * daySeconds));
    assert.equal(optionValue('checkpoint', '--since'), optionValue('verify', '--since'));
    assert.equal(optionValue('audit', '--since'), String(yesterday));
    const [first] = await alerts();
    assertQuiet(await nextNight());
    const [again] = await alerts();
    assert.deepEqual([first?.baselineState, again?.baselineState], ['new', 'unchanged']);
    assert.deepEqual(again?.partialFingerprints, first?.partialFingerprints);
    const { uri } = again!.locations[0]!.physicalLocation.artifactLocation;
    assert.equal(uri, `cloudwatch/${clusterId}/${cluster.hsms[0]!.name}`);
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
    assert.match(failed.stderr, /not be verified[^]*not be audited[^]*No checkpoint/);
    assert.deepEqual(await readFile(state('checkpoint.json')), before);
    const { code, stderr } = await nextNight(10);
    assert.equal(code, 1);
    assert.match(stderr, /exported key 8/);
    assert.doesNotMatch(stderr, /exported key 7/);
  });

  it('fails while CloudTrail is down, and still prints a new incident', async () => {
    job.endpoint().faults.clear();
    job.endpoint().faults.add({ kind: 'serviceUnavailable' }, { operation: 'LookupEvents' });
    const quiet = await nextNight();
    steal(5);
    const eventful = await nextNight();
    job.endpoint().faults.clear();
    assert.deepEqual([quiet.code, eventful.code], [2, 1]);
    for (const { stderr } of [quiet, eventful])
      assert.match(stderr, /CloudTrail could not be read: the rules on .* were not tested/);
    assert.match(eventful.stderr, /New since the baseline.* key 5[^]*\[key-exported\]/);
  });

  it('fails if CloudTrail is denied, and passes with --no-cloudtrail, which only audit gets', async () => {
    const { faults } = job.endpoint();
    const removeFault = faults.add({ kind: 'accessDenied' }, { operation: 'LookupEvents' });
    const denied = await nextNight();
    const skipped = await night(['--no-cloudtrail']);
    removeFault();
    assert.equal(denied.code, 2);
    assert.match(denied.stderr, /cloudtrail:LookupEvents.* add --no-cloudtrail/);
    assertQuiet(skipped);
    assert.deepEqual(
      commands.map((args) => `${args[0]} ${args.includes('--no-cloudtrail')}`),
      ['verify false', 'audit true', 'audit true', 'checkpoint false'],
    );
  });

  it('passes a night without events, and reports their key export when they arrive a night late', async () => {
    deliver();
    steal(9, 'archive_app');
    work(1);
    const idle = await night();
    assertQuiet(idle);
    assert.match(idle.stdout, /no events in this period/);
    const { code, stderr } = await nextNight();
    assert.equal(code, 1);
    assert.match(stderr, /exported key 9/);
  });

  it('fails once for an application that has fallen silent, although no event has arrived', async () => {
    cluster.pass(3 * daySeconds);
    const { code, stderr } = await night();
    assert.equal(code, 1);
    assert.match(stderr, /^high, ongoing: payments_app has stopped logging in/m);
    assertQuiet(await nextNight());
  });

  it('detects a change to old events within four weeks, and then fails every night', async () => {
    const { name, events } = cluster.hsms[0]!;
    const at = events.findIndex(({ text }) => text.includes('archive_app'));
    const text = events[at]!.text.replace('archive_app', 'another_app');
    const renamed = events.with(at, { ...events[at]!, text });
    job.endpoint().store.deleteStream(logGroup, name);
    job.endpoint().store.seed(logGroup, name, renamed.map(toStoredEvent));
    assert.doesNotMatch((await nextNight()).stderr, /has changed/);
    for (const days of [27, 1]) {
      const { code, stderr } = await nextNight(days);
      assert.deepEqual([code, optionValue('verify', '--since')], [1, undefined]);
      assert.match(stderr, /^changed +hsm-\w+ +0x\w+ +2026-03-02 [^]*has changed since/m);
    }
  });

  it('does not start again by itself after losing its checkpoint', async () => {
    await rm(state('checkpoint.json'));
    assert.equal((await nextNight()).code, 2);
  });
});
