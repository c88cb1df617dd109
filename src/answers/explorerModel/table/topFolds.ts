import type { Steps } from '../../../log/collections/slices';
import { partitionPoint } from '../../../log/collections/binarySearch';
import { EventSet } from '../columns/eventSet';
import type { ExplorerFacts } from '../explorerFacts';
import { EventFolds, type FoldOptions } from './eventFolds';

/** The fraction of the matches to fold first, and the limit: they are folded again for the whole table. */
const firstShare = 1 / 64;
const maxShare = 1 / 2;

/** Asks for only the first `lines` of the table if a search matches at least `events`. */
export interface TableTop {
  readonly lines: number;
  readonly events: number;
}

/**
 * Folds just enough matches for the top of the table. No fold spans two days, so the days that lie
 * wholly among those matches get the same lines as in the whole table.
 * @returns the folds, and how many lines are final; undefined if all matches have to be folded
 */
export function* foldTableTop(
  facts: ExplorerFacts,
  found: EventSet,
  options: FoldOptions,
  top: TableTop,
): Steps<{ folds: EventFolds; topLines: number } | undefined> {
  const { events, format } = facts;
  const { times, longestAction } = events.columns;
  const count = found.count();
  if (count < top.events) return undefined;
  const isNewest = options.order === 'newest';
  for (let share = firstShare; share <= maxShare;) {
    const cut = found.positionAfter(count * (isNewest ? 1 - share : share));
    // The cut may split actions up to this time.
    const edge = times.subarray(0, events.length)[
      cut + (isNewest ? longestAction : -longestAction)
    ];
    if (edge === undefined || !Number.isFinite(edge)) return undefined;
    const part = isNewest ? new EventSet(cut, events.length, found) : new EventSet(0, cut, found);
    const folds = yield* EventFolds.build(facts, part, options);
    const midnight = isNewest ? format.nextDayUsecs(edge) : format.dayStartUsecs(edge);
    const earlier = partitionPoint(folds.length, (fold) => folds.usecsOf(fold) < midnight);
    const [from, to] = isNewest ? [earlier, folds.length] : [0, earlier];
    // Each day adds a heading. They matter only if there are few folds.
    const days = Array.from({ length: Math.min(to - from, top.lines) }, (_, at) =>
      format.dayStartUsecs(folds.usecsOf(from + at)),
    );
    const topLines = to - from + new Set(days).size;
    if (topLines >= top.lines) return { folds, topLines };
    share *= topLines === 0 ? 4 : (1.25 * top.lines) / topLines;
  }
  return undefined;
}
