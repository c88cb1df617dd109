import type { Steps } from '../../log/collections/slices';
import type { Search } from '../../log/search/search';
import { findClientRows } from './client/clientSelection';
import { findMatchingEvents } from './columns/foundEvents';
import type { ExplorerFacts } from './explorerFacts';

/** What a search finds, as the coverage line counts it. */
export interface MatchCounts {
  readonly events: number;
  readonly clientLines: number;
}

/** Counts without building a table. The search must have its scope, labels and incidents. */
export function* countMatches(
  search: Search,
  { logs, events, clients }: ExplorerFacts,
): Steps<MatchCounts> {
  const { counts } = yield* findClientRows(clients, search);
  return {
    events: (yield* findMatchingEvents(search, logs, events)).count(),
    clientLines: counts.reduce((sum, count) => sum + count, 0),
  };
}

/** What a keystroke can wait for, in steps of at most about a millisecond. */
const maxSteps = 160;
/** A search tests all kinds in one step, which takes this many of them in that time. */
const kindsPerStep = 1000;

/** Counts several searches at once; undefined if that would hold up typing. */
export function countIfQuick(
  searches: readonly Search[],
  facts: ExplorerFacts,
): readonly MatchCounts[] | undefined {
  const steps = (function* () {
    const all: MatchCounts[] = [];
    for (const search of searches) all.push(yield* countMatches(search, facts));
    return all;
  })();
  const forKinds = (searches.length * facts.events.kinds.all.length) / kindsPerStep;
  for (let left = maxSteps - forKinds; left > 0; left--) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
  return undefined;
}
