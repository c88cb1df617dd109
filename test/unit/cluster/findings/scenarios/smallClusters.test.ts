import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { LogSet } from '../../../../../src/answers/logSet/logSet';
import type { NamedLog } from '../../../../../src/answers/input/namedLog';
import { auditLogs } from '../../../../../src/answers/questions/audit';
import { readLogs } from '../../../../../src/answers/loaders/fileReading';
import { defaultRules } from '../../../../../src/cluster/findings/rules/rule';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { sampleLogFolder } from '../../../../../src/sources/sample/sampleFiles';
import { assertStoredVerdict } from '../../../../fixtures/verdictSnapshot';
import { projectRoot } from '../../../../host/projectPaths';

function labLogs(cluster: string): readonly NamedLog[] {
  const file = path.join(projectRoot, 'test/fixtures/labClusters', `${cluster}.json.gz`);
  const texts = JSON.parse(gunzipSync(readFileSync(file)).toString()) as Record<string, string>;
  return Object.entries(texts).map(([name, text]) => ({ name, log: AuditLog.of(text) }));
}

function assertVerdictOn(name: string, logs: readonly NamedLog[]): void {
  const verdict = atOnce(auditLogs(new LogSet(logs), defaultRules.rules));
  assertStoredVerdict(name, verdict, { hasSteps: true });
}

describe('the stored verdicts on small clusters @slow', () => {
  it('gives the stored verdict on the sample', async () => {
    assertVerdictOn('sample', await readLogs([sampleLogFolder], new AbortController().signal));
  });

  for (const cluster of ['lab-2022', 'lab-2026']) {
    it(`gives the stored verdict on ${cluster}`, () => {
      assertVerdictOn(cluster, labLogs(cluster));
    });
  }
});
