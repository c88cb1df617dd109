import type { Steps } from '../../log/collections/slices';
import { leavesOf, type Search } from '../../log/search/search';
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
/** A search tests every kind against every term without a pause. This many tests take as long as a step. */
const testsPerStep = 1000;

/** A list, such as `user:a,b`, is one term for each value. */
function countTerms({ terms }: Search): number {
  return leavesOf(terms).reduce(
    (sum, { wanted }) => sum + Math.max(1, 'values' in wanted ? wanted.values.length : 0),
    0,
  );
}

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
  const terms = searches.reduce((sum, search) => sum + countTerms(search), 0);
  const forKinds = (terms * facts.events.kinds.all.length) / testsPerStep;
  for (let left = maxSteps - forKinds; left > 0; left--) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
  return undefined;
}
