import { groupBy } from '../../../log/collections/maps';
import { weighHarm } from '../detect/finding';
import { byLevel } from '../rules/rule';
import { byTime, distinct, firstOfEach } from '../../series';
import { DescribedFinding } from './describedFinding';

/** Findings of one incident that are described as one, such as exports that two rules found or that went through three HSMs. */
export interface IncidentTopic {
  /** Highest level first. */
  readonly parts: readonly DescribedFinding[];
  /** The first part, with the rows of all. */
  readonly merged: DescribedFinding;
}

/** @param parts highest level first */
export function mergeTopic(parts: readonly DescribedFinding[]): IncidentTopic | [] {
  const [first] = parts;
  if (first === undefined) return [];
  if (parts.length === 1) return { parts, merged: first };
  const byEvent = new Map(
    parts.flatMap(({ plain }) => plain.rows.map((row) => [row.event ?? row, row])),
  );
  const rows = [...byEvent.values()].sort(byTime);
  const isOngoing = parts.some((one) => one.isOngoing);
  // If the topic includes all repeats of a habit, its headline must not call it the first occasion.
  const isWhole =
    parts.filter(({ plain }) => plain.repeatOf).length + 1 === first.plain.occasions?.();
  const occasions = isWhole ? undefined : first.plain.occasions;
  return { parts, merged: new DescribedFinding({ ...first.plain, rows, isOngoing, occasions }) };
}

/**
 * The topics of an incident, the most important first: by level, then what is still going on, then by
 * harm. The first topic of each rule comes before all further ones.
 * @param findings highest level first
 */
export function groupTopics(findings: readonly DescribedFinding[]): readonly IncidentTopic[] {
  const all = [...groupBy(findings, (one) => one.plain.mergeKey ?? one).values()]
    .flatMap(mergeTopic)
    .sort(
      ({ merged: one }, { merged: other }) =>
        byLevel(one, other) ||
        Number(other.isOngoing) - Number(one.isOngoing) ||
        weighHarm(other.plain) - weighHarm(one.plain) ||
        Number(isOddHour(one)) - Number(isOddHour(other)) ||
        byTime(one, other),
    );
  return distinct([...firstOfEach(all, ({ merged }) => merged.rule.id), ...all]);
}

/** An unusual hour is a reason why the rest stands out, and makes a headline only on its own. */
function isOddHour({ plain }: DescribedFinding): boolean {
  return plain.question === 'off-hours';
}
