/** Findings that are written by hand, for testing one stage alone. */
import { Activity, type Act } from '../../../../src/cluster/findings/activity/activity';
import type { AuditContext } from '../../../../src/cluster/findings/activity/auditContext';
import type { FactRow, Involved } from '../../../../src/cluster/findings/activity/tables/factRow';
import type { Finding } from '../../../../src/cluster/findings/detect/finding';
import { gradeFinding } from '../../../../src/cluster/findings/rules/levels';
import { bundledRules, type RuleId } from '../../../../src/cluster/findings/rules/rule';
import { once } from '../../../../src/cluster/series';
import { toEventRef } from '../../../../src/cluster/record/recordLog';
import { hourUsecs } from '../../../../src/log/time/units';
import { auditScenario } from './scenarios/scenario';

/** The audit context of a small cluster in which nothing happens. */
export const quietContext: () => AuditContext = once(() => auditScenario(() => undefined).context);

/** The time `hours` after a midnight that is long after the start of that cluster's log. Unix µs. */
export function atHour(hours: number): number {
  return Date.parse('2030-01-01T00:00Z') * 1000 + hours * hourUsecs;
}

export function hoursOf(rows: readonly FactRow[]): readonly number[] {
  return rows.map(({ timeUsecs }) => (timeUsecs - atHour(0)) / hourUsecs);
}

/** Rows at the same hour stand for the same event. */
export function row(hours: number, involved: Involved = {}): FactRow {
  const event = toEventRef(0, Math.round(hours * 3600));
  const value = (column: string) => (column === 'by' ? involved.users?.[0] : undefined);
  return {
    timeUsecs: atHour(hours),
    event,
    events: [event],
    involved,
    value,
    sure: 'recorded',
    gaps: [],
  };
}

export function finding(
  id: RuleId,
  rows: readonly (number | FactRow)[],
  more: Partial<Finding> = {},
): Finding {
  return {
    ...gradeFinding(bundledRules.find((rule) => rule.id === id)!),
    rows: rows.map((one) => (typeof one === 'number' ? row(one) : one)),
    describe: (findingRows) => ({
      headline: id,
      sentence: `${id} at ${hoursOf(findingRows).join()}.`,
    }),
    ...more,
  };
}

export function activity(user: string, verb: Act['verb'], object: Act['object']): Activity {
  return new Activity(quietContext().facts, user, { verb, object });
}

/** `high key-exported 1,2` for each finding. */
export function summaries(findings: readonly Finding[]): readonly string[] {
  return findings.map(({ level, rule, rows }) => `${level} ${rule.id} ${hoursOf(rows).join()}`);
}
