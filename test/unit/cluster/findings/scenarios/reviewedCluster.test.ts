import assert from 'node:assert/strict';
import { LogSet } from '../../../../../src/answers/logSet/logSet';
import { auditLogs } from '../../../../../src/answers/questions/audit';
import { withReview } from '../../../../../src/cluster/findings/incidents/reviews';
import { withoutReviews } from '../../../../../src/cluster/findings/rules/editRules';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { tellStory } from '../../../../fixtures/sample/story';

/** Audits the same events under other names. */
function audit(rules: string, hsms: string, cluster?: string): Verdict {
  const logs = tellStory(1).map(({ events }, at) => ({
    name: `${hsms}${at}`,
    cluster,
    log: AuditLog.of(events.map(({ message }) => `${message}\n\n`).join('')),
  }));
  return atOnce(auditLogs(new LogSet(logs), readRules(rules)));
}

describe('the cluster of a review @slow', () => {
  const own = ['hsm-aaaaaaaaaa', 'cluster-aaaaaaaaaaa'] as const;
  const other = ['hsm-bbbbbbbbbb', 'cluster-bbbbbbbbbbb'] as const;
  const reviewed = (...given: Parameters<typeof audit>): string =>
    withReview(given[0], audit(...given).incidents[0]!, 'Known');
  const closes = (...given: Parameters<typeof audit>): boolean =>
    audit(...given).incidents.some(({ review }) => review !== undefined);

  it('is recognised by its id or by an HSM, and assumed if the logs name neither', () => {
    const rules = reviewed('{}', ...own);
    assert.ok(closes(rules, own[0]));
    assert.ok(closes(rules, other[0], own[1]));
    assert.ok(closes(rules, 'file'));
    assert.ok(!closes(rules, other[0]));
    assert.ok(!closes(rules, 'file', other[1]));
  });

  it('is listed with the HSMs that it had at the time of the incident first', () => {
    const { incidents, facts } = audit('{}', own[0]);
    for (const { cluster, extent } of incidents) {
      const present = facts.record.hsms.filter(
        ({ first, last }) => first <= extent.through && extent.through <= last,
      );
      assert.deepEqual(
        cluster.slice(0, present.length).sort(),
        present.map(({ name }) => name).sort(),
      );
    }
  });

  it('matches any cluster if the review names none', () => {
    const rules = reviewed('{}', 'file');
    assert.doesNotMatch(rules, /"cluster"/);
    assert.ok(closes(rules, ...other));
  });

  it('is the only cluster whose audit notes that the incident is gone', () => {
    const rules = reviewed('{}', own[0]).replace(/\d{8}-\d{6}-/, '20260321-100000-');
    assert.match(audit(rules, own[0]).notes.join(), /Reported earlier/);
    assert.doesNotMatch(audit(rules, other[0]).notes.join(), /Reported earlier/);
  });

  it('keeps its review when another cluster reopens an incident with the same id', () => {
    const { id, cluster } = audit('{}', ...other).incidents[0]!;
    const rules = withoutReviews(reviewed(reviewed('{}', ...own), ...other), [id], cluster);
    assert.deepEqual([closes(rules, ...own), closes(rules, ...other)], [true, false]);
  });
});
