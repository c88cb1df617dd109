import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { once } from '../../../../src/cluster/series';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import { daily, exportKeys, play, asUser } from '../../cluster/findings/scenarios/scenario';
import { runCommand } from '../fakeIo';
import { firstReview } from '../firstReview';

type Files = Record<string, string>;

/** Plays 45 days, and gives the logs of the days [from, to), optionally without one of them. */
function logsOf(work: (cluster: SimulatedCluster, day: number) => unknown) {
  const simulate = once(() => {
    const starts: number[][] = [];
    const { hsms } = play((cluster) =>
      daily(cluster, 45, (day) => {
        starts.push(cluster.hsms.map(({ events }) => events.length));
        asUser(cluster, 'archive_app');
        work(cluster, day);
      }),
    );
    return { hsms, starts };
  });
  return (from: number, to: number, lost = to): Files => {
    const { hsms, starts } = simulate();
    return Object.fromEntries(
      hsms.map(({ name, events }, at) => {
        const days = (first: number, end: number) =>
          events.slice(starts[first]![at], starts[end]![at]);
        const kept = [...days(from, lost), ...days(lost + 1, to)];
        return [`logs/${name}.log`, kept.map(({ text }) => `${text}\n\n`).join('')];
      }),
    );
  };
}

function audit(files: Files, ...args: readonly string[]) {
  const options = ['baseline', 'rules'].flatMap((name) =>
    name in files ? [`--${name}`, name] : [],
  );
  return runCommand(['audit', 'logs', '--fail-on', 'medium', ...options, ...args], files);
}

const sarif = async (files: Files, ...args: readonly string[]) =>
  (await audit(files, '--format', 'sarif', ...args)).stdout;

const reviewFirstIncident = (files: Files) => firstReview(['logs'], files);

function temporaryAccount(cluster: SimulatedCluster, day: number, isThief = false): void {
  asUser(cluster, 'security_officer', (client) => client.createUser(`ci_${day}`));
  asUser(cluster, `ci_${day}`, (client) => isThief && client.exportKey(7, 77));
  asUser(cluster, 'security_officer', (client) => client.deleteUser(`ci_${day}`));
}

describe('a daily activity whose first day expires @slow', () => {
  const dailyAccountLogs = logsOf(temporaryAccount);

  it('stays known to the baseline, even after every event of the first baseline has expired', async () => {
    let baseline = await sarif(dailyAccountLogs(0, 15));
    for (const day of [1, 2, 10, 20]) {
      const result = await audit(
        { ...dailyAccountLogs(day, day + 15), baseline },
        '--format',
        'sarif',
      );
      assert.equal(result.code, 0, `day ${day}`);
      baseline = result.stdout;
    }
    assert.equal((await audit(dailyAccountLogs(20, 35))).code, 1);
  });

  it('stays known to a baseline that does not record what it audited', async () => {
    const baseline = (await sarif(dailyAccountLogs(0, 30))).replace('"judged"', '"unknown"');
    assert.equal((await audit({ ...dailyAccountLogs(1, 31), baseline })).code, 0);
  });

  it('stays reviewed while the last reviewed event is in the log', async () => {
    const rules = await reviewFirstIncident(dailyAccountLogs(0, 15));
    const codes = [];
    for (const day of [1, 7, 14, 15])
      codes.push((await audit({ ...dailyAccountLogs(day, day + 15), rules })).code);
    assert.deepEqual(codes, [0, 0, 0, 1]);
  });

  it('does not extend its review to a key export during one of its repeats', async () => {
    const theft = logsOf((cluster, day) => temporaryAccount(cluster, day, day === 5));
    const { incidents } = JSON.parse((await audit(theft(0, 15), '--format', 'json')).stdout) as {
      incidents: { id: string; headline: string; through: string }[];
    };
    const { id, through } = incidents.find(({ headline }) => headline.startsWith('ci_0'))!;
    const rules = JSON.stringify({ reviews: [{ incident: id, through, reason: 'CI' }] });
    assert.match(
      (await audit({ ...theft(5, 20), rules })).stdout,
      /New since review: +ci_5 exported key 7/,
    );
  });
});

describe('a routine that looks rare once its first day has expired @slow', () => {
  const logs = logsOf((cluster, day) => {
    if ([0, 7, 14].includes(day)) exportKeys(cluster, [7], 77);
    if (day === 31) exportKeys(cluster, [8], 77);
  });
  const codeWith = async (baseline: string, files = logs(1, 31)) =>
    (await audit({ ...files, baseline })).code;

  it('passes against the baseline, but fails once there is a further export', async () => {
    const baseline = await sarif(logs(0, 30));
    assert.deepEqual(
      [
        (await audit(logs(1, 31))).code,
        await codeWith(baseline),
        await codeWith(baseline, logs(2, 32)),
      ],
      [1, 0, 1],
    );
  });

  it('is new if its events arrived after the baseline', async () => {
    assert.equal(await codeWith(await sarif(logs(0, 30, 14))), 1);
  });

  it('does not hide events that were removed after the baseline', async () => {
    assert.equal(await codeWith(await sarif(logs(0, 30)), logs(1, 31, 20)), 1);
  });

  it('is new if the baseline had other rules or a search', async () => {
    const rules = JSON.stringify({ levels: { 'key-exported': 'off' } });
    assert.equal(await codeWith(await sarif({ ...logs(0, 30), rules })), 1);
    assert.equal(await codeWith(await sarif(logs(0, 30), '--where', 'archive_app')), 1);
  });

  const teamRules = (text: string, user = 'bob'): string =>
    JSON.stringify({
      rules: [{ id: 'own', level: 'low', title: text, table: 'actions', where: { user } }],
      exceptions: [{ rule: 'key-imported', reason: text, until: '2026-12-31' }],
      levels: { 'clock-jumped': 'off' },
    });

  it('is not new after a rule is reworded, but after its condition changes', async () => {
    const baseline = await sarif({ ...logs(0, 30), rules: teamRules('Own') });
    assert.equal(await codeWith(baseline, { ...logs(1, 31), rules: teamRules('Ours') }), 0);
    assert.equal(await codeWith(baseline, { ...logs(1, 31), rules: teamRules('Own', 'eve') }), 1);
  });

  for (const version of ['0.3.0', '0.4.0', '0.7.0', '0.19.0']) {
    it(`is not new to a baseline from ${version}, which had fewer rules or worded them differently`, async () => {
      const file = `test/fixtures/released/rareRoutine-${version}.sarif.gz`;
      const baseline = gunzipSync(readFileSync(file)).toString();
      const code = await codeWith(baseline, { ...logs(1, 31), rules: teamRules('Own') });
      assert.equal(code, 0, 'Record a new or reworded rule in releasedRules.json.');
      assert.equal(await codeWith(baseline, { ...logs(1, 31), rules: teamRules('Own', 'eve') }), 1);
    });
  }

  it('is new if a review was withdrawn, but not if one was added', async () => {
    const rules = await reviewFirstIncident(logs(1, 31));
    assert.equal(await codeWith(await sarif({ ...logs(1, 30), rules }), logs(2, 31)), 1);
    assert.equal(await codeWith(await sarif(logs(0, 30)), { ...logs(1, 31), rules }), 0);
  });
});

describe('a log of 30 days @slow', () => {
  it('does not report a login every four weeks as the return of a dormant account', async () => {
    const logs = logsOf((cluster, day) => day % 28 === 1 && asUser(cluster, 'signing_app'));
    assert.equal((await audit(logs(0, 30))).code, 0);
  });
});

describe('events without a result @slow', () => {
  const logs = logsOf((cluster, day) => day === 20 && exportKeys(cluster, [7], 77));
  const stripResponses = (files: Files, before: Files = {}): Files =>
    Object.fromEntries(
      Object.entries(files).map(([name, text]) => [
        name,
        (before[name] ?? '') + text.replace(/^Response.*\n/gm, ''),
      ]),
    );

  it('do not count as already audited by a baseline', async () => {
    const baseline = await sarif(stripResponses(logs(0, 30)));
    assert.equal((await audit({ ...logs(1, 31), baseline })).code, 1);
  });

  it('at the end of the log give an unknown status, not a stopped job or an all-clear', async () => {
    const { stdout } = await audit(stripResponses(logs(39, 43), logs(0, 39)));
    assert.match(stdout, /Unresolved when the log ends\n {2}Unknown, because some/);
    assert.doesNotMatch(stdout, /routine-stopped/);
  });

  it('fail --fail-on if they are new since the baseline', async () => {
    const baseline = await sarif(logs(0, 41));
    assert.equal((await audit({ ...logs(0, 43), baseline })).code, 0);
    const { code, stdout } = await audit({
      ...stripResponses(logs(41, 43), logs(0, 41)),
      baseline,
    });
    assert.equal(code, 1);
    assert.match(stdout, /^high: .* the result cannot be read/m);
  });

  it('keep the report from giving an all-clear', async () => {
    const { stdout } = await audit(stripResponses(logs(0, 30)), '--format', 'md');
    assert.match(stdout, /The log was audited only in part/);
    assert.doesNotMatch(stdout, /No incident needs attention|none was created/);
  });
});
