import { rowsWithout } from '../../log/ordering/distinctEvents';
import type { ExactNumber } from '../../log/text/exactNumber';
import { isSameUser, type Certainty } from '../../log/table/sender';
import type { ClusterRecord } from './clusterRecord';
import { readPrintedKeys } from './commands';
import { toEventRef, type EventRef } from './recordLog';
import { hsmOfRow } from './replay/bootEvents';
import { roleOfUserType } from './clusterState';
import { describeCreation } from './senders';
import type { KeyEntry, KeyOrigin } from './tables/keys';
import { findHoldingHsms, type Lifetime } from './tables/presence';

/** An event in the history of a key or user, counted once across all HSMs. */
export interface HistoryEvent {
  readonly event: EventRef;
  /** Unix µs; NaN if missing. */
  readonly timeUsecs: number;
  /** The HSMs that recorded it, starting with the original's. */
  readonly hsms: readonly string[];
}

export type KeyOrUser =
  | { readonly key: ExactNumber; readonly user?: never }
  | { readonly user: string; readonly key?: never };

/**
 * All events that involve a key or a user (as sender or target), in time order.
 * @param subject undefined for all of `distinct`
 * @param distinct the rows of each log that are not duplicates. Defaults to all.
 */
export function listHistoryEvents(
  record: ClusterRecord,
  subject: KeyOrUser | undefined,
  distinct?: readonly Uint32Array[],
): readonly HistoryEvent[] {
  const found: (HistoryEvent & { readonly hsms: string[] })[] = [];
  const copies = new Map<EventRef, typeof found>();
  for (const [number, log] of record.logs.entries()) {
    const { table } = log;
    const involves = (row: number, { key, user }: KeyOrUser): boolean =>
      user === undefined
        ? readPrintedKeys(table, row).includes(key)
        : isSameUser(table.user(row), user) ||
          isSameUser(table.targetUser(row), user) ||
          isSameUser(record.senderAt(number, row, false).name, user);
    for (const row of distinct?.[number] ?? rowsWithout(table.length, [])) {
      if (row >= table.length || (subject && !involves(row, subject))) continue;
      const one = {
        event: toEventRef(number, row),
        timeUsecs: table.timeUsecs(row),
        hsms: [hsmOfRow(log, row)],
      };
      const original = record.originalOf(number, row);
      if (original === undefined) found.push(one);
      else copies.set(original, [...(copies.get(original) ?? []), one]);
    }
  }
  for (const { event, hsms } of found) {
    for (const copy of copies.get(event) ?? []) hsms.push(...copy.hsms);
    copies.delete(event);
  }
  return found
    .concat([...copies.values()].flat())
    .sort((one, other) => one.timeUsecs - other.timeUsecs || one.event - other.event);
}

/**
 * One lifetime of a key handle or user name; reuse after a deletion starts another. Unknown values
 * are null, times are Unix µs, names are untrusted text.
 */
export interface LifetimeSummary {
  readonly role: string | null;
  readonly kind: 'token' | 'session' | null;
  readonly origin: KeyOrigin | null;
  readonly made: number | null;
  readonly madeBy: string | null;
  readonly madeApprovedBy: readonly string[];
  /** Whether its creation is missing although it cannot be older than the log. */
  readonly hasAppeared: boolean;
  readonly deleted: number | null;
  readonly deletedBy: string | null;
  readonly isDeleterInferred: boolean;
  readonly deletedApprovedBy: readonly string[];
  /** The HSMs that are known to have it at the end of the log. */
  readonly on: readonly string[];
  /** Applies to `made` and `madeBy`. */
  readonly sure: Certainty;
}

/** @param keys defaults to all keys that had the handle */
export function summariseLifetimes(
  record: ClusterRecord,
  subject: KeyOrUser,
  keys?: Iterable<KeyEntry>,
): readonly LifetimeSummary[] {
  if (subject.user !== undefined) {
    return record.users
      .filter(({ name }) => isSameUser(name, subject.user))
      .map((user) => ({
        role: roleOfUserType(user.type),
        kind: null,
        origin: null,
        ...summariseLifetime(record, user, user.isFirst),
      }));
  }
  return Array.from(keys ?? record.keys.withHandle(subject.key), (key) => ({
    role: null,
    kind: key.kind ?? null,
    origin: key.origin ?? null,
    ...summariseLifetime(record, key, false),
    ...(key.endedUnlogged && { deletedBy: null }),
  }));
}

function summariseLifetime(
  record: ClusterRecord,
  lifetime: Lifetime,
  isFirst: boolean,
): Omit<LifetimeSummary, 'role' | 'kind' | 'origin'> {
  const { created, ended } = lifetime;
  const { sure, ...creation } = describeCreation(record, created, isFirst);
  const deleter = ended && record.senderOf(ended.event);
  return {
    ...creation,
    madeApprovedBy: [],
    hasAppeared: lifetime.appeared !== undefined,
    deleted: ended?.timeUsecs ?? null,
    deletedBy: deleter?.name ?? null,
    isDeleterInferred: deleter?.sure === 'inferred',
    deletedApprovedBy: [],
    on: (findHoldingHsms(lifetime, record.hsms, record.lastUsecs) ?? []).map(({ name }) => name),
    sure,
  };
}
