import assert from 'node:assert/strict';
import { clusterStory, logFiles } from '../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import { alertFaults, type Sarif, type SarifResult } from '../../../fixtures/sarif';
import {
  daySeconds,
  daily,
  exportKeys,
  guessPassword,
  play,
  times,
  asUser,
} from '../../cluster/findings/scenarios/scenario';
import { type Content, type Outcome, runCommand } from '../fakeIo';

type Files = Record<string, Content>;

function filesOf({ hsms }: SimulatedCluster): Files {
  return logFiles(hsms, 'logs/');
}

const audit = (files: Files, ...args: readonly string[]): Promise<Outcome> =>
  runCommand(['audit', 'logs', ...args], files);

async function sarif(files: Files, ...args: readonly string[]): Promise<Sarif['runs'][number]> {
  const log = JSON.parse((await audit(files, '--format', 'sarif', ...args)).stdout) as Sarif;
  assert.deepEqual(alertFaults(log), []);
  return log.runs[0]!;
}

const hashOf = ({ partialFingerprints }: SarifResult): string | undefined =>
  partialFingerprints?.primaryLocationLineHash;

describe('an audit as SARIF', () => {
  let files: Files;
  before(() => void (files = filesOf(clusterStory())));

  it('locates each finding at its event, even for a custom rule with only a title @slow', async () => {
    const rule = { id: 'logins', level: 'low', title: 'A login', table: 'logins', where: {} };
    const input = { ...files, rules: JSON.stringify({ rules: [rule] }) };
    const { results } = await sarif(input, '--rules', 'rules');
    assert.ok(results.some(({ ruleId }) => ruleId === 'logins'));
    for (const { locations } of results) {
      const { artifactLocation, region } = locations[0]!.physicalLocation;
      const lines = String(files[artifactLocation.uri]).split('\n');
      assert.match(lines[region!.startLine! - 1]!, /^Time/);
      assert.equal(lines[region!.endLine!], '');
    }
  });

  it('has no result for what is excepted or reviewed, and says why @slow', async () => {
    const { results } = await sarif(files);
    const resultOf = (rule: string): SarifResult => results.find(({ ruleId }) => ruleId === rule)!;
    const [, incident] = /Incident (\S+):/.exec(resultOf('login-after-failures').message.text)!;
    const exceptions = [{ rule: 'user-changed', reason: 'Onboarding', until: '2026-12-31' }];
    const reviews = [{ incident, findings: 99, reason: 'Ticket 4711' }];
    for (const [rule, rules, notice] of [
      [
        'user-changed',
        { exceptions },
        /Known exceptions to user-changed: \d+\. Reason: Onboarding/,
      ],
      ['login-after-failures', { reviews }, /Reviewed: incident [^"]*Reason: Ticket 4711/],
    ] as const) {
      const run = await sarif({ ...files, rules: JSON.stringify(rules) }, '--rules', 'rules');
      assert.ok(!run.results.map(hashOf).includes(hashOf(resultOf(rule))), rule);
      assert.match(JSON.stringify(run.invocations), notice);
    }
  });

  it('gives each rule the security-severity of its highest result @slow', async () => {
    const logs = filesOf(play((cluster) => guessPassword(cluster, 'signing_app', 6)));
    const rules = JSON.stringify({ levels: { 'refused-logins': 'critical' } });
    const { tool } = await sarif({ ...logs, rules }, '--rules', 'rules');
    const scoreOf = (rule: string) =>
      tool.driver.rules.find(({ id }) => id === rule)?.properties?.['security-severity'];
    assert.equal(scoreOf('refused-logins'), '9.5');
    // The admins of the first day are a low finding of a medium rule. Nothing is exported.
    assert.deepEqual([scoreOf('admin-changed'), scoreOf('key-exported')], ['3.0', '8.0']);
  });

  it('doubles the braces in a name, so that SARIF does not read them as a placeholder', async () => {
    const { results } = await sarif(
      filesOf(play((cluster) => guessPassword(cluster, 'tenant-{0}', 6))),
    );
    assert.match(results[0]?.message.text ?? '', /^"tenant-\{\{0\}\}" was refused/);
  });

  it('keeps a fingerprint as the log grows, in another period and from a pipe', async () => {
    const cluster = play((one) => guessPassword(one, 'signing_app', 6));
    const refusals = async (logs: Files, ...args: readonly string[]) =>
      (await sarif(logs, ...args)).results
        .filter(({ ruleId }) => ruleId === 'refused-logins')
        .map(hashOf);
    const first = await refusals(filesOf(cluster));
    assert.equal(first.length, 1);
    const since = new Date(Number(cluster.now / 1000n)).toISOString();
    guessPassword(cluster, 'signing_app', 6);
    const grown = filesOf(cluster);
    assert.deepEqual(await refusals(grown), first);
    assert.deepEqual(await refusals(grown, '--since', since), first);
    const piped = await runCommand(['audit', '-', '--format', 'sarif'], {
      '-': Object.values(grown)[0]!,
    });
    const log = JSON.parse(piped.stdout) as Sarif;
    assert.deepEqual(alertFaults(log), []);
    assert.ok(log.runs[0]!.results.some((one) => hashOf(one) === first[0]));
  });
});

describe('an audit with a baseline', () => {
  const renameFiles = (files: Files, from: RegExp, to: string): Files =>
    Object.fromEntries(Object.entries(files).map(([name, text]) => [name.replace(from, to), text]));
  const oneExport = (cluster: SimulatedCluster): void => exportKeys(cluster, [7], 77);

  it('exits with 1 when the same key or another is exported within the hour, and says which', async () => {
    const cluster = play(oneExport);
    const last = (await audit(filesOf(cluster), '--format', 'sarif')).stdout;
    const exportAndAudit = (key: number): Promise<Outcome> => {
      cluster.pass(25 * 60);
      exportKeys(cluster, [key], 77);
      return audit({ ...filesOf(cluster), last }, '--baseline', 'last', '--fail-on', 'high');
    };
    const again = await exportAndAudit(7);
    assert.equal(again.code, 1);
    assert.match(again.stdout, /^New since the baseline, in 2026\S+: 1 more command\.$/m);
    const { code, stdout } = await exportAndAudit(8);
    assert.equal(code, 1);
    assert.match(stdout, /^New since the baseline, in 2026\S+: key 8\.$/m);
  });

  it('says that a reported incident is gone once its activity has become routine', async () => {
    const cluster = play(oneExport);
    const last = (await audit(filesOf(cluster), '--format', 'sarif')).stdout;
    daily(cluster, 10, () => oneExport(cluster));
    const { stdout } = await audit({ ...filesOf(cluster), last }, '--baseline', 'last');
    assert.match(stdout, /^Reported earlier, and no longer an incident: 2026/m);
  });

  it('refuses the baseline of another cluster', async () => {
    const clusterFiles = (id: string): Files =>
      renameFiles(filesOf(play(oneExport)), /\//, `/cluster-${id.repeat(11)}/`);
    const last = (await audit(clusterFiles('a'), '--format', 'sarif')).stdout;
    assert.equal((await audit({ ...clusterFiles('a'), last }, '--baseline', 'last')).code, 0);
    const { code, stderr } = await audit({ ...clusterFiles('b'), last }, '--baseline', 'last');
    assert.equal(code, 2);
    assert.match(stderr, /last: it is the baseline of another cluster, cluster-a+, and/);
  });

  it('ignores an old baseline that cannot be matched to the cluster', async () => {
    const where = { role: 'crypto user' };
    const rule = { id: 'has-user', level: 'critical', title: 'A user', table: 'users', where };
    const files = { ...filesOf(play(() => undefined)), rules: JSON.stringify({ rules: [rule] }) };
    const run = await sarif(files, '--rules', 'rules');
    const results = run.results.filter(({ ruleId }) => ruleId === rule.id);
    const last = JSON.stringify({ runs: [{ ...run, results, properties: undefined }] });
    const args = ['--rules', 'rules', '--baseline', 'last', '--fail-on', 'critical'];
    const auditAgainst = (text: string): Promise<Outcome> =>
      audit({ ...files, last: text }, ...args);
    assert.equal((await auditAgainst(last)).code, 0);
    const { code, stdout } = await auditAgainst(last.replaceAll('"hsm-', '"hsm-z'));
    assert.equal(code, 1);
    assert.match(stdout, /Nothing shows that the baseline is of the same cluster/);
  });

  it('says that a baseline without fingerprints is too old', async () => {
    const last = (await audit(filesOf(play(oneExport)), '--format', 'sarif')).stdout;
    const old = last.replaceAll('partialFingerprints', 'none');
    const { code, stderr } = await audit({ last: old }, '--baseline', 'last');
    assert.equal(code, 2);
    assert.match(stderr, /last: it is from an older version/);
  });

  /** Returns a function that audits with the previous result as its baseline, and returns the exit code. */
  function createNightlyAudit(cluster: SimulatedCluster): () => Promise<number> {
    let baseline: string | undefined;
    return async () => {
      const earlier = baseline === undefined ? [] : ['--baseline', 'last'];
      const files = { ...filesOf(cluster), last: baseline ?? '' };
      const result = await audit(files, '--format', 'sarif', '--fail-on', 'medium', ...earlier);
      baseline = result.stdout;
      return result.code;
    };
  }

  it('exits with 1 again only when failed logins double, or return after a pause', async () => {
    const cluster = play(() => undefined);
    const runNightly = createNightlyAudit(cluster);
    const codes = [await runNightly()];
    for (const [pause, count] of [
      [0, 6],
      [60, 5],
      [60, 11],
      [daySeconds, 6],
    ] as const) {
      cluster.pass(pause);
      guessPassword(cluster, 'signing_app', count);
      codes.push(await runNightly());
    }
    assert.deepEqual([...codes.slice(1), await runNightly()], [1, 0, 1, 1, 0]);
  });

  it('exits with 1 when failed logins have doubled over several nights', async () => {
    const cluster = play((one) => guessPassword(one, 'signing_app', 6));
    const runNightly = createNightlyAudit(cluster);
    const codes = [await runNightly()];
    for (const count of [4, 4, 4]) {
      guessPassword(cluster, 'signing_app', count);
      codes.push(await runNightly());
    }
    assert.deepEqual(codes.slice(1), [0, 1, 0]);
  });

  it('exits with 1 for each new export that joins an already reported finding @slow', async () => {
    const cluster = play(() => undefined);
    const runNightly = createNightlyAudit(cluster);
    for (const key of times(8, (index) => 7 + index)) {
      asUser(cluster, 'signing_app', (client) => client.exportKey(key, 77));
      cluster.pass(daySeconds / 4);
      assert.equal(await runNightly(), 1, `key ${key}`);
    }
    assert.equal(await runNightly(), 0);
  });

  it('says in text output how much is omitted as already reported @slow', async () => {
    const files = filesOf(clusterStory());
    const last = (await audit(files, '--format', 'sarif')).stdout;
    const { stdout } = await audit({ ...files, last }, '--baseline', 'last');
    assert.match(stdout, /the baseline has already reported[^\n]*: \d+\.\n\nNo new incidents\./);
  });

  it('refuses a file that is not a baseline, before it reads the logs', async () => {
    for (const last of ['', '{"runs":[]}', '{"runs":[{"tool":{"driver":{}},"results":[]}]}']) {
      const { code, stderr } = await audit({ last }, '--baseline', 'last');
      assert.equal(code, 2);
      assert.match(stderr, /^cloudhsm-logs: last: it is not a baseline\.[^\n]*\n$/);
    }
  });

  it('says to delete the baseline of the nightly job if it is damaged', async () => {
    const last = (await audit(filesOf(clusterStory()), '--format', 'sarif')).stdout.slice(0, -50);
    const { stderr } = await audit({ last }, '--baseline', 'last');
    assert.match(stderr, /findings\.sarif is damaged, delete it/);
  });
});
