import { groupedBy } from '../../../log/maps';
import { byLevel } from '../rules/rule';
import { byTime, firstOfEach } from '../series';
import { DescribedFinding } from './describedFinding';

/** Findings of one incident that are described as one, such as exports that two rules found or that went through three HSMs. */
export interface Topic {
  /** Highest level first. */
  readonly parts: readonly DescribedFinding[];
  /** The first part, with the rows of all. */
  readonly merged: DescribedFinding;
}

/** @param parts highest level first */
export function topicOf(parts: readonly DescribedFinding[]): Topic | [] {
  const [first] = parts;
  if (first === undefined) return [];
  if (parts.length === 1) return { parts, merged: first };
  const byEvent = new Map(
    parts.flatMap(({ plain }) => plain.rows.map((row) => [row.event ?? row, row])),
  );
  const rows = [...byEvent.values()].sort(byTime);
  const isOngoing = parts.some((one) => one.isOngoing);
  return { parts, merged: new DescribedFinding({ ...first.plain, rows, isOngoing }) };
}

/**
 * The topics of an incident, the most important first. The first topic of each rule comes before all
 * further ones.
 * @param findings highest level first
 */
export function topicsOf(findings: readonly DescribedFinding[]): readonly Topic[] {
  const all = [...groupedBy(findings, (one) => one.plain.mergeKey ?? one).values()].flatMap(
    topicOf,
  );
  const firsts = new Set(firstOfEach(all, ({ merged }) => merged.rule.id));
  return all.sort(
    (one, other) =>
      Number(firsts.has(other)) - Number(firsts.has(one)) ||
      byLevel(one.merged, other.merged) ||
      importanceOf(other.merged) - importanceOf(one.merged) ||
      byTime(other.merged, one.merged),
  );
}

/**
 * Among equal levels, what is still going on comes first. Then what happened to keys, and HSMs that
 * differ, because they explain refusals. An unusual hour says least, and so does a surge, which
 * mostly follows from the rest.
 */
function importanceOf({ isOngoing, keys, plain: { question }, rule }: DescribedFinding): number {
  const saysLittle = question === 'off-hours' || (question === 'more' && rule.isFallback === true);
  const saysMuch = keys.length > 0 || question === 'differing';
  return 2 * Number(isOngoing) + Number(saysMuch) - Number(saysLittle);
}
