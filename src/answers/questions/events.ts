import { readCommandKeys } from '../../cluster/record/commands';
import { logOf, toEventRef, rowOf, type EventRef } from '../../cluster/record/recordLog';
import { OutcomeCode } from '../../log/event/outcome';
import type { LazyList } from '../../log/collections/lazyList';
import type { Search } from '../../log/search/search';
import { formatTerm } from '../../log/search/searchTerms';
import type { Steps } from '../../log/collections/slices';
import { formatHex } from '../../log/text/exactNumber';
import { isoMicroseconds } from '../../log/time/moments';
import type { LogSet } from '../logSet/logSet';
import { streamOfRow } from '../input/namedLog';
import { appendTerms } from '../../log/search/searchEdits';

/** The facts of one event. Null means unknown; names are untrusted. */
export interface BriefEvent {
  /** See `searchTextForEvent`. */
  readonly event: string;
  readonly time: string | null;
  readonly opcode: string | null;
  readonly success: boolean | null;
  /** Only for a failure. */
  readonly response?: string | undefined;
  readonly by: string | null;
  readonly sure: string;
  readonly user?: string | undefined;
  readonly keys?: readonly string[] | undefined;
  /** One for each of `keys`, empty if it is unknown. Only if a key has a label. */
  readonly labels?: readonly string[] | undefined;
  /** The event of the same command on the HSM that received it first. */
  readonly copyOf?: string | undefined;
}

/** The matching events, newest first and each duplicate once. They are described on demand. */
export function* listBriefEvents(
  set: LogSet,
  search: Search | undefined,
): Steps<LazyList<BriefEvent>> {
  const { length, logs, rows } = yield* set.timeline({ search, duplicates: 'drop' });
  const senders = yield* set.senders();
  const names = yield* set.names();
  const hidden = senders.hideNames(names);
  const at = (index: number): BriefEvent => {
    const [log = 0, row = 0] = [logs[length - 1 - index], rows[length - 1 - index]];
    const { table } = senders.logAt(log);
    const [ended, keys] = [table.outcome(row), readCommandKeys(table, row)];
    const { name = null, sure } = senders.senderAt(log, row, false);
    const original = senders.originalOf(log, row);
    const time = table.timeUsecs(row);
    const labels = keys.map((key) => names?.label(key, time) ?? '');
    const user = table.targetUser(row) ?? table.user(row);
    return {
      event: searchTextForEvent(set, toEventRef(log, row)),
      time: Number.isNaN(time) ? null : (isoMicroseconds(time) ?? null),
      opcode: table.opcode(row) ?? null,
      success: ended === OutcomeCode.unknown ? null : ended === OutcomeCode.success,
      response: ended === OutcomeCode.failure ? table.facts(row)?.responseText : undefined,
      by: name && hidden.show(name),
      sure,
      user: user && hidden.show(user),
      keys: keys.length > 0 ? keys.map(String) : undefined,
      labels: labels.some((label) => label !== '') ? labels : undefined,
      copyOf: original === undefined ? undefined : searchTextForEvent(set, original),
    };
  };
  return { length, at };
}

/** Names an event by the search that finds it: `hsm:hsm-a4tzqk7wnme start:0x107 seq:0x1b`. */
export function searchTextForEvent({ logs }: LogSet, event: EventRef): string {
  const [named, row] = [logs[logOf(event)], rowOf(event)];
  const table = named?.log.table;
  const values = [
    ['hsm', streamOfRow(named, row)],
    ['start', formatHex(table?.rebootCounter(row))],
    ['seq', formatHex(table?.sequence(row))],
  ] as const;
  return appendTerms(
    ...values.flatMap(([field, value]) => (value ? formatTerm(field, value) : [])),
  );
}
