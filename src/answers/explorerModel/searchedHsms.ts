import { type Search, hasKind, leavesOf } from '../../log/search/search';
import type { Steps } from '../../log/collections/slices';
import { EventSet } from './columns/eventSet';
import { matchKinds } from './columns/foundEvents';
import type { ExplorerFacts } from './explorerFacts';
import { isDate } from './zoneDays';
import { countClientValues } from './client/clientSelection';

/** The HSMs that a search is limited to. The chart and the summary are about these alone. */
export interface SearchedHsms {
  readonly names: ReadonlySet<string>;
  /** The times of their first and last event, whatever else is searched for. Unix µs. */
  readonly ends: readonly [number, number];
}

/** @returns undefined without an `hsm:` term, or if those HSMs have no event with a time */
export function* findSearchedHsms(
  search: Search,
  { events, counts }: ExplorerFacts,
): Steps<SearchedHsms | undefined> {
  const terms = search.terms.filter(
    (term) => hasKind(term, 'hsm') && leavesOf([term]).every((leaf) => hasKind(leaf, 'hsm')),
  );
  if (terms.length === 0) return undefined;
  const { kinds, columns } = events;
  const wanted = matchKinds(terms, events);
  const own = new EventSet(events.positionAt(-Number.MAX_VALUE), events.length);
  yield* own.keep(columns.kinds, wanted);
  const [first = NaN, last = NaN] = own.ends().map((position) => columns.times[position]);
  if (!isDate(first) || !isDate(last)) return undefined;
  const ownKinds = kinds.all.filter((_, kind) => wanted[kind] === 1 && counts.kinds[kind] !== 0);
  return { names: new Set(ownKinds.map(({ hsm }) => hsm)), ends: [first, last] };
}

/** Whether the tab's events are all from one HSM, so that a column, a filter or a lane for it would say nothing. */
export function hasOneHsm({ events, clients, scopeCounts }: ExplorerFacts): boolean {
  const hsms = events.kinds.all.flatMap(({ hsm, facts }, kind) =>
    facts.isCertificate || !scopeCounts.kinds[kind] ? [] : hsm,
  );
  return new Set(hsms).size + countClientValues(clients, clients.rows, 'hsm').all <= 1;
}
