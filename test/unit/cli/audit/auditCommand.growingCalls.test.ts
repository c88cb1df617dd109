import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { type TemporaryFolder, temporaryFolder } from '../../../host/temporaryFolder';
import { times } from '../../cluster/findings/scenarios/scenario';
import { runOnDisk } from '../fakeIo';
import {
  arnOf,
  deleteBackupCall,
  ownCluster,
  startMs,
  steadyCluster,
  trailCall,
} from '../trailCalls';

/** The calls of one incident are seven minutes apart. */
const dayOfCall = (number: number): number => 10 + number / 200;
const deletion = (number: number) => deleteBackupCall(dayOfCall(number), `backup-${number}`);
const dateOfDay = (day: number): string => new Date(startMs + day * 86_400_000).toISOString();
const goneNote = /Reported earlier, and no longer an incident/;

interface Report {
  readonly incidents: readonly { id: string; review: string | null; news: readonly string[] }[];
  readonly reviews: readonly { holds: boolean | null }[];
}

describe('an incident of calls that grows @slow', () => {
  let folder: TemporaryFolder;
  const file = (...names: readonly string[]): string => path.join(folder.path, ...names);

  beforeEach(async () => {
    folder = await temporaryFolder('growing');
    mkdirSync(file(ownCluster));
    for (const { name, events } of steadyCluster.hsms) {
      const log = events.map(({ text }) => `${text.trimEnd()}\n\n`).join('');
      writeFileSync(file(ownCluster, `${name}.log`), log);
    }
    writeFileSync(file('rules.json'), '{}');
  });
  afterEach(() => folder.remove());

  function saveTrail(calls: readonly object[], firstDay = 0): void {
    const [first, last] = [firstDay, 30].map((day) => trailCall(day, 'DescribeClusters', null));
    writeFileSync(file('trail.json'), JSON.stringify({ Records: [first, ...calls, last] }));
  }

  async function run(command: string, ...args: readonly string[]) {
    const inputs = [file(ownCluster), file('trail.json'), '--rules', file('rules.json')];
    const { code, stdout, stderr } = await runOnDisk([command, ...inputs, ...args]);
    return { code, stdout, text: `${stdout} ${stderr}`.replace(/\s+/g, ' ') };
  }

  const readReport = async () =>
    JSON.parse((await run('audit', '--format', 'json')).stdout) as Report;

  /** Reviews all incidents of these calls, and returns their ids with commas. */
  async function review(calls: readonly object[], firstDay?: number): Promise<string> {
    saveTrail(calls, firstDay);
    const ids = (await readReport()).incidents.map(({ id }) => id).join();
    const { code, text } = await run('review', '--incident', ids, '--reason', 'CHG-7');
    assert.equal(code, 0, text);
    return ids;
  }

  async function saveBaseline(calls: readonly object[]): Promise<readonly string[]> {
    saveTrail(calls);
    writeFileSync(file('baseline.sarif'), (await run('audit', '--format', 'sarif')).stdout);
    return ['--baseline', file('baseline.sarif')];
  }

  async function assertReopened(earlierId: string, news: string): Promise<void> {
    const { code, text } = await run('audit', '--fail-on', 'medium');
    assert.equal(code, 1);
    assert.doesNotMatch(text, goneNote);
    const named = await run('audit', '--incident', earlierId);
    assert.equal(named.code, 0, named.text);
    assert.ok(named.text.includes(`New since review: ${news}`), named.text);
    assert.match(named.text, /Earlier review: CHG-7/);
  }

  for (const [when, reviewed, news] of [
    ['after it', [0, 1], '1 more call (mallory deleted backup-2)'],
    ['before it', [1, 2], '1 more call (mallory deleted backup-0)'],
    ['before and after it', [1], '2 more calls (mallory deleted 2 backups)'],
    ['between two reviewed ones', [0, 2], '1 more call (mallory deleted backup-1)'],
  ] as const)
    it(`is open, and shows its review and what is new, if calls arrive ${when}`, async () => {
      const id = await review(reviewed.map(deletion));
      saveTrail(times(3, deletion));
      await assertReopened(id, news);
      assert.equal((await readReport()).reviews[0]?.holds, false);
    });

  const backupId = (number: number): string => `backup-${number}`;
  const policy = JSON.stringify({
    Statement: [{ Effect: 'Allow', Principal: { AWS: '999988887777' } }],
  });
  const share = (day: number, number: number) =>
    trailCall(day, 'PutResourcePolicy', { resourceArn: arnOf(backupId(number)), policy });
  const callsByRule: Record<string, (day: number, number: number) => object> = {
    'backup-shared': share,
    'backup-copied': (day, number) =>
      trailCall(day, 'CopyBackupToRegion', { backupId: backupId(number), destinationRegion: 'x' }),
    'backup-expires-sooner': (day, number) =>
      trailCall(day, 'ModifyBackupAttributes', { backupId: backupId(number), neverExpires: false }),
    'cluster-cloned': (day, number) =>
      trailCall(day, 'CreateCluster', { sourceBackupId: backupId(number) }),
    'last-hsm-deleted': (day) => trailCall(day, 'DeleteCluster', { clusterId: ownCluster }),
    'call-refused': (day, number) =>
      deleteBackupCall(day, backupId(number), ownCluster, { errorCode: 'AccessDenied' }),
  };
  for (const [rule, call] of Object.entries(callsByRule))
    it(`is found by its earlier id under the rule ${rule}`, async () => {
      const calls = times(2, (number) => call(dayOfCall(number), number));
      const id = await review(calls.slice(0, 1));
      assert.ok(id.startsWith(rule), id);
      saveTrail(calls);
      await assertReopened(id, '1 more call');
    });

  it('is found by its earlier id if it is named after a habit', async () => {
    const habit = times(12, (day) => share(day + 5.1, day));
    const id = await review(habit, 5);
    saveTrail([...habit, share(5.105, 99)], 5);
    await assertReopened(id, '1 more call');
  });

  it('counts as new only what none of its reviews saw, and is closed by the next', async () => {
    const id = await review([deletion(0)]);
    await review(times(2, deletion));
    assert.equal((await run('audit', '--fail-on', 'medium')).code, 0);
    assert.doesNotMatch((await run('audit')).text, goneNote);
    saveTrail(times(3, deletion));
    await assertReopened(id, '1 more call (mallory deleted backup-2)');
  });

  it('is found by both ids if a late call joins two reviewed incidents', async () => {
    const ids = (await review([0, 12].map(deletion))).split(',');
    assert.equal(ids.length, 2);
    saveTrail([0, 6, 12].map(deletion));
    for (const id of ids) await assertReopened(id, '1 more call (mallory deleted backup-6)');
  });

  it('is not closed by “review” with an earlier id, which names the new one', async () => {
    const earlierId = await review([deletion(0)]);
    const before = readFileSync(file('rules.json'), 'utf8');
    saveTrail(times(2, deletion));
    const { id } = (await readReport()).incidents[0]!;
    const { code, text } = await run('review', '--incident', earlierId, '--reason', 'CHG-8');
    assert.equal(code, 2);
    assert.ok(text.includes(`${earlierId} has gained calls, and its id is now ${id}.`), text);
    assert.equal(readFileSync(file('rules.json'), 'utf8'), before);
  });

  it('is not closed by an earlier id in a rules file, whatever that review claims', async () => {
    const incident = await review([deletion(0)]);
    saveTrail(times(2, deletion));
    for (const claim of [
      { findings: 9 },
      { through: dateOfDay(10.5) },
      { through: '2099-01-01' },
    ]) {
      const reviews = [{ incident, ...claim, reason: 'CHG-7' }];
      writeFileSync(file('rules.json'), JSON.stringify({ reviews }));
      const { code, text } = await run('audit', '--fail-on', 'medium');
      assert.equal(code, 1);
      assert.doesNotMatch(text, goneNote);
    }
  });

  it('counts against a baseline, which says what is new and calls nothing gone', async () => {
    const baseline = await saveBaseline([0, 2].map(deletion));
    assert.equal((await run('audit', ...baseline, '--fail-on', 'medium')).code, 0);
    saveTrail(times(3, deletion));
    const { code, text } = await run('audit', ...baseline, '--fail-on', 'medium');
    assert.equal(code, 1);
    assert.match(text, /New since the baseline, in \S+ 1 more call \(mallory deleted backup-1\)/);
    assert.doesNotMatch(text, goneNote);
  });

  it('is not called gone if an incident at its time may contain it', async () => {
    const burst = times(60, (at) => deleteBackupCall(10 + at / 2000, `backup-${at}`));
    await review(burst.filter((_, at) => at % 2 === 0));
    saveTrail(burst);
    const { code, text } = await run('audit', '--fail-on', 'medium');
    assert.equal(code, 1);
    assert.doesNotMatch(text, goneNote);
  });

  const streamDeletion = trailCall(
    10,
    'DeleteLogStream',
    { logGroupName: `/aws/cloudhsm/${ownCluster}`, logStreamName: 'hsm-zzzzzzzzzzz' },
    undefined,
    { eventSource: 'logs.amazonaws.com' },
  );
  for (const call of [deletion(0), streamDeletion])
    it(`is not called gone if its ${call.eventName} lies outside the period`, async () => {
      const baseline = await saveBaseline([call]);
      await review([call]);
      for (const period of [
        ['--since', dateOfDay(12)],
        ['--until', dateOfDay(8)],
      ]) {
        const { code, text } = await run('audit', ...period, ...baseline);
        assert.equal(code, 0, text);
        assert.doesNotMatch(text, goneNote);
      }
    });

  it('is called gone if the period has lost it, whatever happened at other times', async () => {
    const id = await review([deletion(0)]);
    saveTrail([50, 51].map(deletion));
    assert.ok((await run('audit')).text.includes(`no longer an incident: ${id}.`));
  });

  it('names 50 of its backups in the details, and says where the rest are', async () => {
    saveTrail(times(53, deletion));
    const named = times(50, backupId).join(', ');
    const details = `The backups were ${named} and 3 more. To find the rest, look up DeleteBackup in CloudTrail.`;
    assert.ok((await run('audit')).text.includes(details));
  });
});
