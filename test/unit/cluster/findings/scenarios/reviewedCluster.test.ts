import assert from 'node:assert/strict';
import { LogSet } from '../../../../../src/answers/logSet/logSet';
import { auditLogs } from '../../../../../src/answers/questions/audit';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import { withoutReviews } from '../../../../../src/cluster/findings/rules/editRules';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { generateSampleStreams } from '../../../../../generators/sample/story';

/** Audits the same events under other names. */
function audit(rules: string, hsms: string, cluster?: string): Verdict {
  const logs = generateSampleStreams(1).map(({ events }, at) => ({
    name: `${hsms}${at}`,
    cluster,
    log: AuditLog.of(events.map(({ message }) => `${message}\n\n`).join('')),
  }));
  return atOnce(auditLogs(new LogSet(logs), readRules(rules)));
}

describe('the cluster of a review @slow', () => {
  const reviewedNames = ['hsm-aaaaaaaaaa', 'cluster-aaaaaaaaaaa'] as const;
  const otherNames = ['hsm-bbbbbbbbbb', 'cluster-bbbbbbbbbbb'] as const;
  const addReview = (...args: Parameters<typeof audit>): string =>
    withReview(args[0], audit(...args).incidents[0]!, 'Known');
  const isClosed = (...args: Parameters<typeof audit>): boolean =>
    audit(...args).incidents.some(({ review }) => review !== undefined);

  it('is recognised by its id or by an HSM, and assumed if the logs name neither', () => {
    const rules = addReview('{}', ...reviewedNames);
    assert.ok(isClosed(rules, reviewedNames[0]));
    assert.ok(isClosed(rules, otherNames[0], reviewedNames[1]));
    assert.ok(isClosed(rules, 'file'));
    assert.ok(!isClosed(rules, otherNames[0]));
    assert.ok(!isClosed(rules, 'file', otherNames[1]));
  });

  it('is listed with the HSMs that it had at the time of the incident first', () => {
    const { incidents, facts } = audit('{}', reviewedNames[0]);
    for (const { cluster, extent } of incidents) {
      const present = facts.record.hsms.filter(
        ({ firstUsecs, lastUsecs }) => firstUsecs <= extent.through && extent.through <= lastUsecs,
      );
      assert.deepEqual(
        cluster.slice(0, present.length).sort(),
        present.map(({ name }) => name).sort(),
      );
    }
  });

  it('matches any cluster if the review names none', () => {
    const rules = addReview('{}', 'file');
    assert.doesNotMatch(rules, /"cluster"/);
    assert.ok(isClosed(rules, ...otherNames));
  });

  it('is the only cluster whose audit notes that the incident is gone', () => {
    const rules = addReview('{}', reviewedNames[0]).replace(/\d{8}-\d{6}-/, '20260321-100000-');
    assert.match(audit(rules, reviewedNames[0]).notes.join(), /Reported earlier/);
    assert.doesNotMatch(audit(rules, otherNames[0]).notes.join(), /Reported earlier/);
  });

  it('keeps its review when another cluster reopens an incident with the same id', () => {
    const { id, cluster } = audit('{}', ...otherNames).incidents[0]!;
    const rules = withoutReviews(
      addReview(addReview('{}', ...reviewedNames), ...otherNames),
      [id],
      cluster,
    );
    assert.deepEqual(
      [isClosed(rules, ...reviewedNames), isClosed(rules, ...otherNames)],
      [true, false],
    );
  });
});
