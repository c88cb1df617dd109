import { needsLogin } from '../../cluster/describe/describeSender';
import { memoize } from '../../log/collections/maps';
import type { Steps } from '../../log/collections/slices';
import { findMatchingRows } from '../../log/search/matchingRows';
import { type Search, searchesForUser } from '../../log/search/search';
import { searchesForSender, withAnySender } from '../../log/search/senderTerms';
import type { SearchedLog } from '../../log/search/termPredicates';
import type { EventTable } from '../../log/table/eventTable';
import { pluralise } from '../../log/text/quantities';
import { toSearchedLog } from '../input/namedLog';
import { SearchedNames } from '../input/searchedNames';
import type { LogSet } from './logSet';

/** Counts the events that a search for a user leaves out, although they could match if their sender were known. */
export class UnknownSenders {
  private count = 0;
  /** Undefined if the search asks for no sender. */
  private readonly widened: Search | undefined;

  /** @param names should have seen the whole log, because a name can occur after the events to count */
  constructor(
    private readonly search: Search,
    readonly names = new SearchedNames(search),
  ) {
    this.widened = searchesForSender(search) ? withAnySender(search) : undefined;
  }

  /** Whether to count. A plain word stands for a user only if some name in the log contains it. */
  appliesTo(table: EventTable): boolean {
    return this.widened !== undefined && (searchesForUser(this.search) || this.names.areIn(table));
  }

  observe(log: SearchedLog): void {
    const { table, by } = log;
    if (this.widened === undefined || by === undefined || !this.appliesTo(table)) return;
    const isSentByUser = memoize(needsLogin);
    const unknown = findMatchingRows(this.widened, log).filter(
      (row) =>
        isSentByUser(table.opcode(row) ?? '') &&
        by(row) === undefined &&
        // A signing certificate's event has no session.
        table.exactSession(row) !== undefined,
    );
    if (unknown.length === 0) return;
    const isFound = new Uint8Array(table.length);
    for (const row of findMatchingRows(this.search, log)) isFound[row] = 1;
    this.count += unknown.filter((row) => isFound[row] === 0).length;
  }

  /** Empty if there are none. */
  get notes(): readonly string[] {
    if (this.count === 0) return [];
    return [
      pluralise(
        this.count,
        '1 event could match, but is left out because its sender is unknown. The login may have expired, or events may be missing.',
        '{0} events could match, but are left out because their sender is unknown. The login may have expired, or events may be missing.',
      ),
    ];
  }
}

/** The notes of `UnknownSenders` for logs that are held whole. */
export function* describeUnknownSenders(set: LogSet, search: Search): Steps<readonly string[]> {
  const unknown = new UnknownSenders(search);
  if (!set.logs.some(({ log }) => unknown.appliesTo(log.table))) return [];
  const senders = yield* set.senders();
  for (const [number, log] of set.logs.entries()) {
    unknown.observe({
      ...toSearchedLog(log, number, senders.logAt(number)),
      by: (row) => senders.senderAt(number, row, false).name,
    });
    yield;
  }
  return unknown.notes;
}
