/**
 * The id of an incident of calls is a hash of those calls, so it changes with each further one. An earlier id is
 * recognised by hashing subsets of the calls.
 */
import { dayUsecs, secondUsecs } from '../../../../log/time/units';
import type { FactRow } from '../../activity/tables/factRow';
import { ruleOfIncidentId } from '../../rules/rule';
import { endUsecsOf, hashOf, startUsecsOf } from '../../../series';

/**
 * How many subjects are hashed at most for the subsets with one, two or more cuts. One cut finds calls that were added
 * before or after. Two find calls that were added on both sides, or that arrived late in between.
 */
const maxSubjectsByCuts = [2_500_000, 60_000, 10_000, 5000, 5000, 5000];

/** Names a group of observations after its members. */
export function joinSubjects(sorted: readonly string[]): string {
  return sorted.length === 1 ? sorted.join() : hashOf(sorted.join('\n'));
}

/** The calls that are the first piece of a cut list, or the second, and every other piece from there. */
interface Subset {
  /** The positions at which a new piece begins. */
  readonly cuts: readonly number[];
  readonly hasFirst: boolean;
}

/** What an incident of calls may have been in earlier audits. */
export class CallGrowth {
  /** The subsets that were tried, by their ids. The search goes only as far as an id needs. */
  private readonly tried = new Map<string, Subset>();
  private untried: Iterator<readonly [string, Subset], undefined> | undefined;

  /** @param rows one for each call, in time order */
  constructor(
    private readonly rule: string,
    private readonly rows: readonly FactRow[],
    private readonly isDated: boolean,
  ) {}

  /** Whether one of its calls may have been made in the second that begins at this time. */
  spans(timeUsecs: number, slackUsecs = 0): boolean {
    const isBefore = timeUsecs + secondUsecs <= startUsecsOf(this.rows) - slackUsecs;
    const isAfter = timeUsecs > endUsecsOf(this.rows) + slackUsecs;
    return !this.isDated || !(isBefore || isAfter);
  }

  /**
   * The calls that it has gained since it had an id; undefined if that is no earlier id of it.
   * @param timeUsecs when that incident happened, if known. It spares the search in incidents of other days.
   */
  findAdded(id: string, timeUsecs = NaN): readonly FactRow[] | undefined {
    if (!this.spans(timeUsecs, dayUsecs) || ruleOfIncidentId(id) !== this.rule) return undefined;
    this.untried ??= this.nameSubsets();
    while (!this.tried.has(id)) {
      const { value } = this.untried.next();
      if (value === undefined) return undefined;
      this.tried.set(...value);
    }
    const subset = this.tried.get(id);
    return subset && this.rows.filter((_, position) => !includes(subset, position));
  }

  private *nameSubsets(): Generator<readonly [string, Subset], undefined> {
    const { length } = this.rows;
    const calls = this.rows
      .map((row, position) => ({ subject: row.value('subject') as string, position }))
      .sort((one, other) => (one.subject < other.subject ? -1 : 1));
    // Cuts near the ends come first, because a large incident has too many to try.
    const distanceToEnd = (position: number): number => Math.min(position, length - position);
    const positions = [...this.rows.keys()].slice(1);
    positions.sort((one, other) => distanceToEnd(one) - distanceToEnd(other));
    for (const [index, maxSubjects] of maxSubjectsByCuts.entries())
      for (const cuts of choose(positions, index + 1).take(Math.ceil(maxSubjects / length)))
        for (const hasFirst of [true, false]) {
          const subset = { cuts, hasFirst };
          const kept = calls.filter(({ position }) => includes(subset, position));
          const subject = joinSubjects(kept.map((call) => call.subject));
          yield [`${this.rule}-${hashOf(subject)}`, subset];
        }
  }
}

function includes({ cuts, hasFirst }: Subset, position: number): boolean {
  return cuts.reduce((isIn, cut) => (cut <= position ? !isIn : isIn), hasFirst);
}

/** Every choice of so many of the items before `end`. Choices among earlier items come first. */
function* choose(items: readonly number[], count: number, end = items.length): Generator<number[]> {
  if (count === 0) yield [];
  else
    for (let last = count - 1; last < end; last++)
      for (const rest of choose(items, count - 1, last)) yield [...rest, items[last] ?? 0];
}
