import assert from 'node:assert/strict';
import { verdictInSteps } from '../../../../src/cluster/findings/findings';
import { defaultRules } from '../../../../src/cluster/findings/rule';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../src/log/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { assertStoredVerdict } from '../../../fixtures/verdictSnapshot';
import { heldBackClusters } from '../../../fixtures/workloads/heldBackClusters';
import { knownClusters } from '../../../fixtures/workloads/knownClusters';
import { figures, score, type Score } from '../../../fixtures/workloads/score';
import type { ClusterRecipe } from '../../../fixtures/workloads/truth';

function scoreOf(recipe: ClusterRecipe): Score {
  const cluster = recipe.generate({ scale: 0.3 });
  const logs = cluster.logs.map(({ hsm, text }) => ({ table: AuditLog.of(text).table, name: hsm }));
  const record = new ClusterRecord(logs);
  const numbers = new Map(logs.map(({ name }, number) => [name, number]));
  const verdict = atOnce(verdictInSteps(record, defaultRules.rules));
  const { findings } = verdict;
  assertStoredVerdict(recipe.name, verdict);
  return score(cluster, findings, (hsm, row) => record.by(numbers.get(hsm) ?? 0, row, false).name);
}

describe('the audit of simulated clusters', () => {
  const sets = [
    ['ordinary workloads', knownClusters, 40, 38],
    ['the held-back incidents', heldBackClusters, 20, 19],
  ] as const;
  for (const [what, recipes, planted, least] of sets) {
    it(`finds ${least} of ${planted} incidents with few false alarms on ${what} @slow`, () => {
      const scores = recipes.map(scoreOf);
      const result = figures(scores);
      const missed = scores.flatMap((one) => one.missed.map(({ name }) => name));
      assert.equal(result.planted, planted);
      assert.ok(result.found >= least, missed.join('; '));
      assert.ok(result.falseAlarms <= 3 && result.findings <= 20, JSON.stringify(result));
      assert.equal(result.wrongNames, 0);
    });
  }
});
