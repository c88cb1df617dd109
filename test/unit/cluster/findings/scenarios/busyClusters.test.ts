import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { buildAlerts, describeAuditScope } from '../../../../../src/cli/audit/alerts';
import { parseBaseline } from '../../../../../src/cli/audit/sarifBaseline';
import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import type { DescribedFinding } from '../../../../../src/cluster/findings/wording/describedFinding';
import type { Incident } from '../../../../../src/cluster/findings/wording/incident';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { defaultRules } from '../../../../../src/cluster/findings/rules/rule';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { assertStoredVerdict } from '../../../../fixtures/verdictSnapshot';
import { heldBackClusters } from '../../../../fixtures/workloads/heldBackClusters';
import { knownClusters } from '../../../../fixtures/workloads/knownClusters';
import { recount } from '../../../../fixtures/workloads/recount/recount';
import { figures, score } from '../../../../fixtures/workloads/score';
import type { ClusterRecipe } from '../../../../fixtures/workloads/truth';
import { projectRoot } from '../../../../host/projectPaths';
import { upgradeBaseline } from '../../../../../src/cli/audit/baselineUpgrade';

function audit(recipe: ClusterRecipe) {
  const cluster = recipe.generate({ scale: 0.3 });
  const logs = cluster.logs.map(({ hsm, text }) => ({ table: AuditLog.of(text).table, name: hsm }));
  const record = new ClusterRecord(logs);
  const numbers = new Map(logs.map(({ name }, number) => [name, number]));
  const verdict = atOnce(buildVerdict(record, defaultRules.rules));
  const senderOf = (hsm: string, row: number) =>
    record.senderAt(numbers.get(hsm) ?? 0, row, false).name;
  const events = cluster.logs.flatMap((log) => log.events);
  const scored = score(cluster, verdict.findings, senderOf);
  return { name: recipe.name, events, record, verdict, score: scored };
}

/** What a version wrote about a cluster: a review of each incident, or its SARIF. */
function readReleasedFile(file: string, version = '0.1.0'): Buffer {
  return readFileSync(path.join(projectRoot, `test/fixtures/released/verdicts-${version}`, file));
}

/** Whether it is a habit that has exported other keys since its first occasion was reviewed. */
function exportsFurtherKeys({ lead, news }: Incident): boolean {
  return (
    lead?.rule.id === 'key-exported' &&
    lead.plain.occasions !== undefined &&
    /^\d+ keys/.test(news.join())
  );
}

/** Whether it is above low only because of a minimum level. The releases had it as a minor change, which nobody reviewed. */
function isRaised({ plain }: DescribedFinding): boolean {
  return plain.lowered.includes('habit');
}

/** One cluster gets a new HSM every day. In the other, a burst turns out to begin a routine. */
const earlierNights: Readonly<Record<string, string>> = {
  'certificate-authority': '2026-03-04T12:00Z',
  'held-back-8': '2026-03-16',
};

const sets = [
  ['ordinary workloads', knownClusters, 40, 40],
  ['the held-back incidents', heldBackClusters, 20, 20],
] as const;

for (const [what, recipes, planted, least] of sets) {
  describe(`the audit of simulated clusters with ${what} @slow`, () => {
    let audits: readonly ReturnType<typeof audit>[] = [];
    before(() => (audits = recipes.map(audit)));
    after(() => (audits = []));

    it(`finds ${least} of ${planted} incidents with few false alarms`, () => {
      const scores = audits.map((one) => one.score);
      const result = figures(scores);
      const missed = scores.flatMap((one) => one.missed.map(({ name }) => name));
      assert.equal(result.planted, planted);
      assert.ok(result.found >= least, missed.join('; '));
      assert.ok(result.falseAlarms <= 3 && result.findings <= 20, JSON.stringify(result));
      assert.equal(result.wrongNames, 0);
    });

    it('finds no failing assumption', () => {
      const all = audits.flatMap(({ verdict }) => verdict.assumptions);
      assert.deepEqual(
        all.filter(({ result }) => result === 'fails'),
        [],
      );
      assert.ok(
        new Set(all.filter(({ result }) => result === 'holds').map(({ id }) => id)).size >= 9,
      );
    });

    it('gives the stored verdicts', () => {
      for (const { name, verdict } of audits) assertStoredVerdict(name, verdict);
    });

    it('gives only numbers that an independent count of the simulated events confirms', () => {
      const recounts = audits.map(({ name, events, verdict }) => recount(name, events, verdict));
      assert.deepEqual(
        recounts.flatMap(({ faults }) => faults),
        [],
      );
      assert.ok(recounts.every(({ numbers }) => numbers > 0));
    });

    it('fails that independent count for a wrong number, a wrong time or an unreadable number', () => {
      const { name, events, verdict } = audits[0] ?? assert.fail();
      const incident = verdict.incidents.find(({ headline }) =>
        /\b\d+ (keys|times)/.test(headline),
      );
      const { headline, timeUsecs, lastUsecs, steps } = incident ?? assert.fail();
      for (const change of [
        { headline: headline.replace(/\b\d+/, (count) => String(Number(count) - 1)) },
        { steps: steps.map((step) => ({ ...step, timeUsecs: step.timeUsecs + 1 })) },
        { steps: steps.map((step) => ({ ...step, why: 'It took 3 tries.' })) },
      ]) {
        const incidents = [{ headline, timeUsecs, lastUsecs, steps, ...change }];
        assert.notDeepEqual(recount(name, events, { incidents, routine: [] }).faults, []);
      }
    });

    it('does not fail a nightly run again when a finding changes its rule or a habit gains an HSM', () => {
      for (const { name, record, verdict } of audits.filter((one) => one.name in earlierNights)) {
        const to = Date.parse(earlierNights[name] ?? '') * 1000;
        const earlier = atOnce(buildVerdict(record, defaultRules.rules, { to }));
        const results = new Map(
          buildAlerts(earlier, undefined).map((one) => [one.fingerprint, one.reported]),
        );
        const baseline = { ...describeAuditScope(earlier, []), results, converted: new Map() };
        const again = buildAlerts(verdict, baseline).filter(
          ({ finding, novelty }) =>
            novelty !== 'unchanged' && finding.level !== 'low' && finding.timeUsecs < to,
        );
        assert.deepEqual(
          again.map(({ finding }) => finding.headline),
          [],
          name,
        );
      }
    });

    it('keeps incidents closed that were reviewed in version 0.1.0, even if they now have more findings', () => {
      let grown = 0;
      for (const { name, record } of audits) {
        const rules = readRules(readReleasedFile(`${name}.json`).toString());
        const { incidents } = atOnce(buildVerdict(record, rules));
        for (const { incident, findings = 0 } of rules.reviews ?? []) {
          const now = incidents.find(({ id, formerIds }) => [id, ...formerIds].includes(incident));
          // An incident may also have become a mere change.
          const isClosed = now === undefined || now.review !== undefined;
          assert.ok(isClosed || exportsFurtherKeys(now), `${name} ${incident}`);
          if ((now?.findings.length ?? 0) > findings) grown++;
        }
        const renamed = incidents.filter(
          ({ review, lapsedReview, findings }) =>
            (review ?? lapsedReview) === undefined &&
            findings.some(
              (one) => one.level !== 'low' && !one.plain.isCircumstantial && !isRaised(one),
            ),
        );
        assert.deepEqual(
          renamed.map(({ headline }) => headline),
          [],
          name,
        );
      }
      assert.ok(grown > 0);
    });

    it('closes every incident with the reviews that version 0.2.0 wrote', () => {
      for (const { name, record } of audits) {
        const rules = readRules(readReleasedFile(`${name}.json`, '0.2.0').toString());
        const { incidents } = atOnce(buildVerdict(record, rules));
        const open = incidents.filter(
          ({ review, findings }) => !review && !findings.every(isRaised),
        );
        assert.deepEqual(
          open.map(({ headline }) => headline),
          [],
          name,
        );
        assert.ok(incidents.length > 0, name);
      }
    });

    it('reports no serious finding as new against a baseline of version 0.2.0', () => {
      for (const { name, verdict } of audits) {
        const baseline = parseBaseline(
          gunzipSync(readReleasedFile(`${name}.sarif.gz`, '0.2.0')).toString(),
        );
        const news = buildAlerts(verdict, upgradeBaseline(baseline, verdict)).filter(
          ({ finding, novelty }) =>
            novelty !== 'unchanged' && finding.level !== 'low' && !isRaised(finding),
        );
        assert.deepEqual(
          news.map(({ finding }) => finding.sentence),
          [],
          name,
        );
      }
    });

    it('reports no serious finding as new if a baseline of version 0.1.0 has its incident', () => {
      for (const { name, record, verdict } of audits) {
        const baseline = parseBaseline(gunzipSync(readReleasedFile(`${name}.sarif.gz`)).toString());
        const rules = readRules(readReleasedFile(`${name}.json`).toString());
        const known = atOnce(buildVerdict(record, rules)).incidents.filter(({ review }) => review);
        const times = new Set(
          known.flatMap(({ findings }) => findings.map(({ timeUsecs }) => timeUsecs)),
        );
        const news = buildAlerts(verdict, upgradeBaseline(baseline, verdict)).filter(
          ({ finding, novelty }) =>
            novelty !== 'unchanged' && finding.level !== 'low' && times.has(finding.timeUsecs),
        );
        assert.deepEqual(
          news.map(({ finding }) => finding.sentence),
          [],
          name,
        );
        assert.ok(times.size > 0, name);
      }
    });
  });
}
