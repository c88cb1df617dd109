import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { dayMs } from '../../../../src/log/time/units';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { times } from '../../cluster/findings/scenarios/scenario';
import { runOnDisk } from '../fakeIo';
import { deleteBackupCall, parseAudit, startMs, trailCall } from '../trailCalls';
import { cloneCall, saveYear } from './yearOfCalls';

const clone = (day: number): object => cloneCall(day);
const deletion = (day: number): object => deleteBackupCall(day, `backup-${Math.round(day * 1e3)}`);
const copy = (day: number): object =>
  trailCall(day, 'CopyBackupToRegion', { backupId: 'backup-a', destinationRegion: 'us-east-1' });
const since = (day: number) => ['--since', new Date(startMs + day * dayMs).toISOString()];

describe('a habit in a year of calls @slow', () => {
  let folder: TemporaryFolder;
  beforeEach(async () => (folder = await temporaryFolder('habits')));
  afterEach(() => folder.remove());

  function audit(calls: readonly object[], ...args: readonly string[]) {
    return runOnDisk(['audit', ...saveYear(folder.path, calls), ...args]);
  }

  async function findings(calls: readonly object[], ...args: readonly string[]) {
    return parseAudit((await audit(calls, ...args, '--format', 'json')).stdout).findings;
  }

  async function levels(calls: readonly object[], ...args: readonly string[]): Promise<string> {
    return (await findings(calls, ...args)).map((one) => one.split(':')[0]).join(' ');
  }

  it('needs three calls within 90 days', async () => {
    assert.equal(await levels([2, 130, 260].map(clone)), 'high high high');
    assert.equal(await levels([2, 47, 92.1].map(deletion)), 'medium medium medium');
    assert.equal(await levels([2, 47, 92].map(deletion)), '');
  });

  it('may begin after a long pause, and its first call is then reported', async () => {
    assert.equal(await levels([20, 200, 207, 214].map(clone)), 'high high low low');
  });

  it('includes daily, weekly and monthly jobs, even after a pause of weeks', async () => {
    for (const step of [1, 7, 30.5]) {
      const days = times(Math.floor(295 / step), (index) => 2 + index * step);
      const run = days.filter((day) => step > 7 || day < 100 || day > 160);
      assert.equal(await levels([...run.map(deletion), ...run.map(copy)]), '', `${step} days`);
    }
  });

  it('does not live on through one call every 85 days', async () => {
    assert.equal(await levels([10, 14, 18, 100, 185, 270].map(deletion)), 'medium medium');
  });

  it('does not excuse many calls at once after a missed run', async () => {
    const days = [2, 32, 62, 92, 122, 183, ...times(40, (index) => 214 + index / 1000)];
    assert.equal(await levels(days.map(deletion), ...since(200)), 'medium');
    assert.equal(await levels(days.map(copy), ...since(200)), 'high');
  });

  it('is measured by its size in the last 90 days', async () => {
    const run = (week: number): number[] =>
      times(week < 25 ? 1 : 4, (index) => 2 + 7 * week + index / 1000);
    const calls = times(42, run).flat().map(deletion);
    assert.equal(await levels(calls, ...since(210)), 'medium');
  });

  it('excuses a copy only if one went to that region in the 90 days before', async () => {
    assert.equal(await levels([2, 92].map(copy)), 'high low');
    assert.equal(await levels([2, 92.1].map(copy)), 'high high');
  });

  it('is not reported in a period that begins over 90 days after its end', async () => {
    for (const days of [
      [2, 130, 260],
      [2, 9, 16, 260],
    ])
      assert.match(
        (await findings(days.map(clone), ...since(250))).join('\n'),
        /^high: [^\n]* from backup-260 [^\n]*$/,
      );
  });

  it('is reported in each period while it lasts, if it may have begun before the calls', async () => {
    const weekly = times(40, (week) => clone(2 + 7 * week));
    assert.equal(await levels(weekly, ...since(270)), 'high low');
  });

  for (const release of ['0.17.0', '0.18.0']) {
    it(`keeps closed what a review or a baseline of ${release} closed, and no lowered call`, async () => {
      const released = path.resolve('test/fixtures/released', `rareCalls-${release}`);
      const baseline = path.join(folder.path, 'findings.sarif');
      writeFileSync(baseline, gunzipSync(readFileSync(path.join(released, 'findings.sarif.gz'))));
      const calls = [2, 130, 260].map(clone);
      for (const args of [
        ['--rules', path.join(released, 'rules.json')],
        ['--baseline', baseline],
      ]) {
        const { stdout } = await audit(calls, ...args, '--format', 'sarif');
        const [{ results }] = (JSON.parse(stdout) as { runs: [{ results: Result[] }] }).runs;
        const open = results.filter(
          ({ baselineState = 'new', suppressions = [] }) =>
            /new|updated/.test(baselineState) && suppressions.length === 0,
        );
        const backups = open.flatMap(({ message }) => /backup-\d+/.exec(message.text)?.[0] ?? []);
        assert.deepEqual(backups.sort(), ['backup-130', 'backup-260'], args[0]);
      }
    });
  }
});

interface Result {
  readonly message: { readonly text: string };
  readonly baselineState?: string;
  readonly suppressions?: readonly unknown[];
}
