import type { Activity } from '../../../cluster/findings/activity/activity';
import { logOf } from '../../../cluster/record/recordLog';
import { addTo } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import { parseSearch } from '../../../log/search/parseSearch';
import { limitToPeriod } from '../../../log/search/search';
import { appendTerms } from '../../../log/search/searchEdits';
import { searchOfTime } from '../../../log/search/searchText';
import { clockOfNow } from '../../../log/search/searchTimes';
import { userKey } from '../../../log/table/sender';
import type { UsecsRange } from '../../../log/time/units';
import { findMatchingEvents } from '../columns/foundEvents';
import type { ExplorerFacts } from '../explorerFacts';
import { limitToScope } from '../streamScope';

export const failedLoginTerms = 'opcode:CN_LOGIN is:failed';

/** The searched period in a tab's scope. A group that links to its events counts only what the link can find. */
export class InventoryPeriod {
  constructor(
    readonly time: UsecsRange,
    private readonly facts: ExplorerFacts,
  ) {}

  /** Empty in the tab of a cluster. */
  get streams(): readonly string[] {
    return this.facts.scope?.streams ?? [];
  }

  /** The search for some terms in this period. */
  search(...terms: readonly string[]): string {
    return appendTerms(...terms, searchOfTime(this.time));
  }

  countActs(activity: Activity): number {
    const { time, facts, streams } = this;
    if (facts.scope === undefined) return activity.countBetween(time.from, time.to);
    const isOwn = facts.logs.map(({ stream = '' }) => streams.includes(stream));
    let count = 0;
    for (let at = activity.indexAt(time.from), end = activity.indexAt(time.to); at < end; at++)
      if (isOwn[logOf(activity.refs.at(at))] === true) count++;
    return count;
  }

  /** The times of the failed logins by `userKey`, Unix µs. */
  *findFailedLogins(): Steps<ReadonlyMap<string, readonly number[]>> {
    const { logs, events, scope } = this.facts;
    const search = limitToPeriod(parseSearch(failedLoginTerms, clockOfNow(0)), this.time);
    const found = yield* findMatchingEvents(limitToScope(search, scope), logs, events);
    const times = new Map<string, number[]>();
    yield* found.visit((positions) => {
      for (const position of positions) {
        const user = events.kindAt(position)?.user;
        if (user !== undefined) addTo(times, userKey(user), events.usecsAt(position));
      }
    });
    return times;
  }
}

/** The last moment of a scope whose HSMs are all gone, Unix µs; otherwise Infinity. */
export function findScopeEndUsecs({ scope, record, state }: ExplorerFacts): number {
  const ends = (record?.hsms ?? [])
    .filter(({ name, lastUsecs }) => scope?.streams.includes(name) && !Number.isNaN(lastUsecs))
    .map(({ name, lastUsecs, endedUsecs }) => {
      // From its end marker on, an HSM holds nothing.
      if (endedUsecs !== undefined) return endedUsecs - 1;
      return state.currentHsms?.includes(name) === false ? lastUsecs : Infinity;
    });
  return ends.length === 0 ? Infinity : Math.max(...ends);
}
