import { isSameUser } from '../../../log/table/sender';
import type { LabelledKey } from '../../../log/event/keyLabel';
import type { KeyFacts, ListedKey, ListingTime } from '../../../log/listings/listing';
import { lastNotAbove } from '../../../log/collections/binarySearch';
import { dayUsecs, type UsecsRange } from '../../../log/time/units';
import type { LoggedCluster } from './loggedCluster';
import { describeCreation } from '../senders';
import type { RowViews } from '../tables/columns';
import type { KeyEntry } from '../tables/keys';
import { existsAt } from '../tables/presence';

/**
 * A listed key, and what the log knows of its handle at the time of the listing. The handle means
 * this key during its range, whose ends may be infinite.
 */
export interface ComparedKey extends UsecsRange, ListedKey {
  /**
   * - `living`: the log has the key at that time, or at some time of the listing's day
   * - `deleted`: the log deleted it before
   * - `unseen`: no event up to that time names it; it is older than the log, or its events are missing
   * - `other`: the log's key with this handle was created by someone else, so the label is not used
   */
  readonly inLog: 'living' | 'deleted' | 'unseen' | 'other';
  /** Undefined if it is unseen or another key. */
  readonly entry: KeyEntry | undefined;
}

export function firstSeenUsecs({ marks }: KeyEntry): number {
  return marks[0]?.timeUsecs ?? -Infinity;
}

/** Finds the key of the record that a listed handle refers to. */
export function compareKey(record: LoggedCluster, key: ListedKey, time: ListingTime): ComparedKey {
  const { handle, source, facts } = key;
  const entries = record.keys.withHandle(handle);
  const compared = (
    inLog: ComparedKey['inLog'],
    entry: KeyEntry | undefined,
    from: number,
    to: number,
  ): ComparedKey => ({ handle, source, facts, inLog, entry, from, to });
  const index = findListedIndex(record, entries, facts, time);
  const entry = entries.length === 0 ? undefined : entries.at(index);
  if (entry === undefined || (entry.created?.timeUsecs ?? -Infinity) > time.at)
    return compared('unseen', undefined, -Infinity, startOf(entries, 0));
  const from = index === 0 ? (entry.created?.timeUsecs ?? -Infinity) : startOf(entries, index);
  const to = startOf(entries, index + 1);
  const end = entry.ended?.timeUsecs ?? Infinity;
  // That a key ended with its connection is a guess, which a listing refutes.
  const hasSurvived = entry.endedUnlogged && source === 'list' && facts.isToken !== false;
  const isOther = hasOtherOwner(record, entry, facts);
  if (end >= time.from || hasSurvived || existsAt(entry, record.hsms, time.at))
    return isOther ? compared('other', undefined, NaN, NaN) : compared('living', entry, from, to);
  if (isOther) return compared('unseen', undefined, end + 1, to);
  // No backup brings a session key back, so a token key with its handle is another key.
  if (entry.kind === 'session' && !entry.endedUnlogged && facts.isToken === true)
    return compared('unseen', undefined, end + 1, to);
  // After the end of the log, a new key may have been given the handle.
  const isLater = source === 'list' && endsBeforeListing(record, time);
  return compared('deleted', entry, isLater ? end + 1 : from, to);
}

function startOf(keys: RowViews<KeyEntry>, index: number): number {
  return index < keys.length ? firstSeenUsecs(keys.at(index)) : Infinity;
}

/** Chooses among the keys that had one handle. It may have been reused on the listing's day, after the listing. */
function findListedIndex(
  record: LoggedCluster,
  keys: RowViews<KeyEntry>,
  facts: KeyFacts,
  time: ListingTime,
): number {
  const latest = lastNotAbove(keys.length, (at) => startOf(keys, at), time.at);
  if (latest <= 0) return 0;
  for (let at = latest; at >= 0 && startOf(keys, at + 1) >= time.from; at--) {
    const key = keys.at(at);
    if ((key.ended?.timeUsecs ?? Infinity) < time.from) break;
    const fitsKind = key.kind !== 'session' || facts.isToken === false;
    if (fitsKind && !hasOtherOwner(record, key, facts)) return at;
  }
  return latest;
}

/** A key belongs to its creator for life. One that was copied in has no creator in this log. */
function hasOtherOwner(record: LoggedCluster, entry: KeyEntry, { owner }: KeyFacts): boolean {
  if (owner === undefined || (entry.origin !== 'generated' && entry.origin !== 'imported'))
    return false;
  const creator = creatorOf(record, entry);
  return creator !== undefined && !isSameUser(creator, owner);
}

/** Whether the log was saved before the listing. A current log has a backup at least every 24 hours. */
export function endsBeforeListing(
  { lastUsecs }: Pick<LoggedCluster, 'lastUsecs'>,
  { from }: ListingTime,
): boolean {
  return lastUsecs < from - dayUsecs;
}

/** The keys that the log has at a time, except session keys, which no other client can list. */
export function listLivingKeys(record: LoggedCluster, atUsecs: number): readonly KeyEntry[] {
  return record.keys
    .candidatesAt(atUsecs)
    .filter((key) => key.kind !== 'session' && existsAt(key, record.hsms, atUsecs));
}

/** The user who created a key, and so owns it. */
export function creatorOf(record: LoggedCluster, entry: KeyEntry | undefined): string | undefined {
  return describeCreation(record, entry?.created).madeBy ?? undefined;
}

/** A time at which the handle means this key, to ask for its label. Unix µs. */
export function lastSeenUsecs({ marks, created }: KeyEntry): number {
  return marks.at(-1)?.timeUsecs ?? created?.timeUsecs ?? NaN;
}

/** Whether a key of the record is the one that a label names. */
export function isLabelledEntry({ from, to }: LabelledKey, entry: KeyEntry): boolean {
  return from <= lastSeenUsecs(entry) && lastSeenUsecs(entry) < to;
}
