/** Cuts findings to the audited period. This comes after grouping, so that ids do not depend on the period. */
import { groupBy } from '../../../log/collections/maps';
import type { FactRow } from '../activity/tables/factRow';
import { isOpen, laterRowsOf, withRows, type Finding } from '../detect/finding';
import { isSerious } from '../rules/rule';
import { endUsecsOf } from '../../series';

/**
 * Drops what was over before the period, and routine work that is in no incident. A habit that began
 * before the period is reported through its repeats, at its first level, until it is reviewed.
 */
export function cutToPeriod(findings: readonly Finding[], fromUsecs: number): readonly Finding[] {
  const inPeriod = (rows: readonly FactRow[]): readonly FactRow[] => {
    const first = rows.findIndex(({ timeUsecs, lastUsecs = timeUsecs }) => lastUsecs >= fromUsecs);
    return first === 0 ? rows : first < 0 ? [] : rows.slice(first);
  };
  const repeats = groupBy(
    findings.filter(
      ({ repeatOf, exception, rows }) =>
        repeatOf !== undefined && !exception && endUsecsOf(rows) >= fromUsecs,
    ),
    ({ repeatOf }) => repeatOf,
  );
  const raised = new Set<Finding | undefined>();
  const cut = (finding: Finding): Finding | [] => {
    if (finding.isContext === true && finding.incident === undefined) return [];
    const rows = inPeriod(finding.rows);
    if (rows === finding.rows) return finding;
    if (rows.length > 0) return { ...withRows(finding, rows), whole: finding };
    if (!isOpen(finding) || !isSerious(finding.level)) return [];
    const [repeat] = repeats.get(finding.repeatKey) ?? [];
    const later = inPeriod(repeat?.rows ?? laterRowsOf(finding));
    if (later.length === 0) return [];
    if (repeat !== undefined) raised.add(repeat);
    const { level, lowered, incident } = finding;
    return {
      ...withRows(repeat ?? finding, later),
      level,
      lowered,
      incident,
      review: undefined,
      whole: finding,
    };
  };
  return findings.flatMap(cut).filter((one) => !raised.has(one) && !raised.has(one.whole));
}
