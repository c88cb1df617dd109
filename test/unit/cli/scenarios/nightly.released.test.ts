import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { text } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { cacheFolder } from '../../../../src/sources/files/pathNames';
import type { StoredTrailEvent } from '../../../endpoint/surroundings';
import { cluster, logGroup } from '../../../fixtures/containers/storedEvents';
import type { Sarif } from '../../../fixtures/sarif';
import { skipOnWindows } from '../../../host/skips';
import { ExpiringGroup, hsms } from '../audit/expiringGroup';
import { type Outcome, runOnDisk } from '../fakeIo';
import { startRelay } from '../relay';
import { assertQuiet } from './nightlyJob';

const released = (...names: readonly string[]): string =>
  path.resolve('test/fixtures/released', ...names);
const callRules = ['backup-copied', 'log-deleted', 'retention-changed'];

/**
 * Release 0.17.0 ran the nightly job on days 3 and 4 of an `ExpiringGroup`, while CloudTrail had `calls.json`. Then it
 * reviewed every incident, and exported evidence. The job never reads its folder `nights`, which is left out.
 */
describe('the nightly folder, the reviews and the evidence of 0.17.0 @slow', () => {
  let group: ExpiringGroup;
  const state = (...names: readonly string[]): string => group.pathOf('state', ...names);

  beforeEach(async () => {
    group = await ExpiringGroup.start();
    cpSync(released('nightly-0.17.0'), state(), { recursive: true });
    cpSync(released('cache-0.17.0'), state('cache', cacheFolder), { recursive: true });
    writeFileSync(state('findings.sarif'), gunzipSync(readFileSync(state('findings.sarif.gz'))));
    const { trail, clusters } = group.endpoint.surroundings;
    trail.push(...(JSON.parse(readFileSync(state('calls.json'), 'utf8')) as StoredTrailEvent[]));
    clusters.push({
      ClusterId: cluster,
      State: 'ACTIVE',
      HsmType: 'hsm2m.medium',
      CreateTimestamp: new Date(0),
      Hsms: hsms.map((HsmId) => ({ HsmId, State: 'ACTIVE' })),
    });
  });
  afterEach(() => group.stop());

  async function runNight(day: number): Promise<Outcome> {
    group.goTo(day);
    const relay = await startRelay(group.pathOf(), ({ args }) => runOnDisk(args));
    const child = spawn(path.resolve('examples/nightly.sh'), [cluster, state()], {
      env: relay.environment(Date.now()),
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const [stdout, stderr, [code]] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'exit') as Promise<[number]>,
    ]).finally(() => relay.close());
    return { code, stdout, stderr };
  }

  function listCallAlerts(): readonly string[] {
    const { runs } = JSON.parse(readFileSync(state('findings.sarif'), 'utf8')) as Sarif;
    return runs[0]!.results
      .filter(({ ruleId }) => callRules.includes(ruleId))
      .map(({ ruleId, baselineState }) => `${ruleId} ${baselineState}`)
      .sort();
  }

  it('goes on with the job, verifies the log, and gives no second alert for a call', async function () {
    skipOnWindows(this, 'shell');
    for (const day of [5, 6]) {
      const night = await runNight(day);
      assertQuiet(night);
      assert.match(night.stdout, /Verified against the checkpoint of/);
      assert.deepEqual(
        listCallAlerts(),
        callRules.map((rule) => `${rule} unchanged`),
      );
    }
  });

  it('alerts for a call that the baseline does not have', async function () {
    skipOnWindows(this, 'shell');
    const { trail } = group.endpoint.surroundings;
    const deletion = trail.find(({ eventName }) => eventName === 'DeleteLogStream')!;
    trail.push({ ...deletion, eventID: 'another', eventTime: '2026-03-05T12:00:00Z' });
    const { code, stderr } = await runNight(5);
    assert.equal(code, 1);
    assert.deepEqual(stderr.match(/(?<=Incident: +)[a-z-]+(?=-)/g), ['log-deleted']);
  });

  for (const days of [90, 120]) {
    it(`compares ${days < 100 ? 'everything' : 'the last week'} if the retention is ${days} days`, async function () {
      skipOnWindows(this, 'shell');
      group.retentionDays = days;
      for (const day of [5, 12]) assertQuiet(await runNight(day));
      group.edit(hsms[0], 1);
      const { stderr } = await runNight(19);
      assert.equal(stderr.includes('has changed since the last checkpoint'), days < 100);
    });
  }

  it('closes the reviewed incidents, with and without the cache', async () => {
    group.goTo(5);
    for (const cache of [[], ['--cache', state('cache')]]) {
      const audit = ['audit', logGroup, ...cache, '--fail-on', 'medium'];
      const open = await runOnDisk(audit);
      assert.equal(open.code, 1);
      for (const rule of callRules) assert.match(open.stdout, new RegExp(`Incident: +${rule}-`));
      assertQuiet(await runOnDisk([...audit, '--rules', state('rules.json')]));
    }
  });

  it('adds to the cache, and still has its events after CloudWatch has lost them', async () => {
    const decode = async (): Promise<string> =>
      (await runOnDisk(['decode', state('cache'), '--format', 'ndjson'])).stdout;
    const before = await decode();
    for (const day of [12, 20]) {
      group.goTo(day);
      const { code, stderr } = await runOnDisk(['audit', logGroup, '--cache', state('cache')]);
      assert.equal(code, 0, stderr);
    }
    const after = await decode();
    assert.deepEqual(
      [before, after].map((lines) => lines.split('\n').length - 1),
      [4 * 6, 20 * 6],
    );
    assert.ok(after.startsWith(before));
  });

  it('verifies the evidence by its checksums, against the checkpoint, and as a reference', async () => {
    const evidence = released('evidence-0.17.0');
    for (const line of readFileSync(`${evidence}/SHA256SUMS`, 'utf8').trimEnd().split('\n')) {
      const [sum, name] = line.split('  ');
      const bytes = readFileSync(`${evidence}/${name}`);
      assert.equal(createHash('sha256').update(bytes).digest('hex'), sum);
    }
    group.goTo(5);
    for (const [logs, reference] of [
      [evidence, state('checkpoint.json')],
      [logGroup, evidence],
    ] as const) {
      const outcome = await runOnDisk(['verify', logs, '--against', reference]);
      assertQuiet(outcome);
      assert.match(outcome.stdout, /Events: 24 same/);
    }
  });
});
