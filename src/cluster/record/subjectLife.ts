import { rowsWithout } from '../../log/ordering/distinctEvents';
import type { ExactNumber } from '../../log/text/exactNumber';
import { isSameUser, type Certainty } from '../../log/event/who';
import type { ClusterRecord } from './clusterRecord';
import { namedKeysOf } from './commands';
import { placeOf, type Place } from './recordLog';
import { hsmOf } from './replay/startEvents';
import { roleOf } from './clusterState';
import { creationOf } from './actors';
import type { KeyLife, KeyOrigin } from './tables/keys';
import { hsmsHolding, type Life } from './tables/presence';

/** An event in the history of a key or user, counted once across all HSMs. */
export interface LifeEvent {
  readonly event: Place;
  /** Unix µs; NaN if missing. */
  readonly time: number;
  /** The HSMs that recorded it, starting with the original's. */
  readonly hsms: readonly string[];
}

export type LifeSubject =
  | { readonly key: ExactNumber; readonly user?: never }
  | { readonly user: string; readonly key?: never };

/**
 * All events that involve a key or a user (as sender or target), in time order.
 * @param subject undefined for all of `distinct`
 * @param distinct the rows of each log that are not duplicates. Defaults to all.
 */
export function lifeOf(
  record: ClusterRecord,
  subject: LifeSubject | undefined,
  distinct?: readonly Uint32Array[],
): readonly LifeEvent[] {
  const found: (LifeEvent & { readonly hsms: string[] })[] = [];
  const copies = new Map<Place, typeof found>();
  for (const [number, log] of record.logs.entries()) {
    const { table } = log;
    const involves = (row: number, { key, user }: LifeSubject): boolean =>
      user === undefined
        ? namedKeysOf(table, row).includes(key)
        : isSameUser(table.user(row), user) ||
          isSameUser(table.targetUser(row), user) ||
          isSameUser(record.by(number, row, false).name, user);
    for (const row of distinct?.[number] ?? rowsWithout(table.length, [])) {
      if (row >= table.length || (subject && !involves(row, subject))) continue;
      const one = { event: placeOf(number, row), time: table.time(row), hsms: [hsmOf(log, row)] };
      const original = record.copyOf(number, row);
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
    .sort((one, other) => one.time - other.time || one.event - other.event);
}

/**
 * One lifetime of a key handle or user name; reuse after a deletion starts another. Unknown values
 * are null, times are Unix µs, names are untrusted text.
 */
export interface SubjectLife {
  readonly role: string | null;
  readonly kind: 'token' | 'session' | null;
  readonly origin: KeyOrigin | null;
  readonly made: number | null;
  readonly madeBy: string | null;
  readonly madeApprovedBy: readonly string[];
  readonly deleted: number | null;
  readonly deletedBy: string | null;
  readonly deletedApprovedBy: readonly string[];
  /** The HSMs that are known to have it at the end of the log. */
  readonly on: readonly string[];
  /** Applies to `made` and `madeBy`. */
  readonly sure: Certainty;
}

/** @param keys defaults to all keys that had the handle */
export function livesOf(
  record: ClusterRecord,
  subject: LifeSubject,
  keys?: Iterable<KeyLife>,
): readonly SubjectLife[] {
  if (subject.user !== undefined) {
    return record.users
      .filter(({ name }) => isSameUser(name, subject.user))
      .map((user) => ({
        role: roleOf(user.type),
        kind: null,
        origin: null,
        ...fateOf(record, user, user.isFirst),
      }));
  }
  return Array.from(keys ?? record.keys.withHandle(subject.key), (key) => ({
    role: null,
    kind: key.kind ?? null,
    origin: key.origin ?? null,
    ...fateOf(record, key, false),
    ...(key.wentUnseen && { deletedBy: null }),
  }));
}

function fateOf(
  record: ClusterRecord,
  life: Life,
  isFirst: boolean,
): Omit<SubjectLife, 'role' | 'kind' | 'origin'> {
  const { made, ended } = life;
  const { sure, ...making } = creationOf(record, made, isFirst);
  return {
    ...making,
    madeApprovedBy: [],
    deleted: ended?.time ?? null,
    deletedBy: ended === undefined ? null : (record.actor(ended.event).name ?? null),
    deletedApprovedBy: [],
    on: (hsmsHolding(life, record.hsms, record.last) ?? []).map(({ name }) => name),
    sure,
  };
}
