/** Where lists of keys and the log disagree. Session keys never count. */
import * as l10n from '@vscode/l10n';
import { isSameUser } from '../../../../log/table/sender';
import type { ListedKey } from '../../../../log/listings/listing';
import { addTo } from '../../../../log/collections/maps';
import type { ExactNumber } from '../../../../log/text/exactNumber';
import { dayUsecs } from '../../../../log/time/units';
import type { ComparedListing, KeyList } from '../../../record/names/comparedListings';
import {
  compareKey,
  creatorOf,
  firstSeenUsecs,
  type ComparedKey,
} from '../../../record/names/listedKeys';
import { commandOf, opcodesWithVerbs } from '../../../record/commands';
import { rowOf } from '../../../record/recordLog';
import type { KeyEntry } from '../../../record/tables/keys';
import { findInitialisationUsecs } from '../../activity/auditContext';
import type { RecordFacts } from '../../activity/recordFacts';
import { dayOf, once } from '../../../series';
import { firstDayReason, explainBlindTime, explainLack, oneHsmReason } from '../needs';
import { mayBeFiltered } from './filteredLists';
import { explainEarlyEnd, explainLaterList } from './laterLists';

/** A cluster is busy if keys were created on this many of the log's last seven days. */
const busyDays = 4;

const noOwnersList =
  'Some current keys are not listed. It needs the complete, unfiltered list of their owner.';
const filteredList =
  'Some current keys are not listed, but the listed keys have one class, type or label, as after --filter. It needs an unfiltered list.';

export interface KeyDifference {
  readonly handle: ExactNumber;
  readonly entry: KeyEntry | undefined;
  readonly listing: ComparedListing;
  /** What is likely to explain it, if anything is. */
  readonly doubt: string | undefined;
}

/** A difference, or why the listing or one of its keys could not be compared. */
export type KeyComparison = KeyDifference | string;

/** The listed keys that the log never created. */
export function findUnloggedKeys(
  facts: RecordFacts,
  listing: ComparedListing,
): readonly KeyComparison[] {
  const { record } = facts;
  const isWhole =
    record.isFromStart &&
    facts.provenSinceUsecs() === -Infinity &&
    findInitialisationUsecs(facts) > -Infinity;
  const reason = isWhole
    ? (explainBlindSpot(facts, -Infinity, listing) ?? explainEarlyEnd(facts, listing))
    : firstDayReason();
  if (reason !== undefined) return [reason];
  // A handle that the log gives out later may mean that the listing is newer than its date.
  const isUncreated = ({ entry, to }: ComparedKey): boolean =>
    entry === undefined
      ? to === Infinity
      : entry.created === undefined && !wasCopiedIn(facts, entry);
  const doubt = explainBusyCluster(facts, listing);
  const newKeyDoubt = doubt ?? explainLaterList(facts, listing);
  // A key that the log names is not newer than the log.
  return persistentKeys(listing)
    .filter(isUncreated)
    .map(({ handle, entry }) => ({ handle, entry, listing, doubt: entry ? doubt : newKeyDoubt }));
}

/** The listed keys that the log had deleted. */
export function findUndeletedKeys(
  facts: RecordFacts,
  listing: ComparedListing,
): readonly KeyComparison[] {
  if (listing.time.source === 'assumed')
    return [
      l10n.t('It needs the time of the list. Put its date in the file name, or set its time.'),
    ];
  const doubt = explainEarlyEnd(facts, listing)
    ? l10n.t('The log ends before the list, and a new key may have been given the handle since.')
    : (explainBusyCluster(facts, listing) ?? explainLaterList(facts, listing));
  return persistentKeys(listing).flatMap(({ handle, entry, inLog }) => {
    if (inLog !== 'deleted' || entry?.ended === undefined || entry.kind === 'session') return [];
    // A new key may have been given the handle.
    return (
      explainBlindSpot(facts, entry.ended.timeUsecs, listing) ?? { handle, entry, listing, doubt }
    );
  });
}

/**
 * The keys that exist according to the log, but are not in their owner's list.
 * @param all the listings that may have those keys instead
 */
export function findVanishedKeys(
  facts: RecordFacts,
  listing: ComparedListing,
  all: readonly ComparedListing[],
): readonly KeyComparison[] {
  const { record } = facts;
  const { from, at } = listing.time;
  const later = all.filter(({ time }) => time.at >= from).flatMap(({ lists }) => lists);
  const whole = all
    .filter(({ time }) => time.at === at)
    .flatMap(({ lists }) => lists.filter(({ isWhole }) => isWhole));
  const tooEarly = explainEarlyEnd(facts, listing);
  const reasons = new Set<string>();
  const missing = new Map<KeyList, KeyEntry[]>();
  const usedLater = once(() => findKeysUsedLater(at, facts));
  for (const entry of listing.unlisted) {
    const { handle, marks, ended } = entry;
    const seen = marks.at(-1)?.timeUsecs ?? -Infinity;
    // It may be newer than the listing, or it was still there afterwards.
    if (ended !== undefined || (entry.created?.timeUsecs ?? -Infinity) >= from || seen > at)
      continue;
    const kind = record.names.kindOf(entry);
    if (kind === 'session' || later.some(({ keys }) => keys.has(handle))) continue;
    if (usedLater().has(handle)) continue;
    const owner = creatorOf(record, entry) ?? record.names.keyOf(entry)?.owner;
    const list = whole.find(({ owners }) => owners.some((name) => isSameUser(name, owner)));
    const reason =
      kind === undefined
        ? unknownKindReason()
        : (tooEarly ?? explainBlindSpot(facts, seen, listing));
    if (list === undefined) reasons.add(l10n.t(noOwnersList));
    else if (reason !== undefined) reasons.add(reason);
    else addTo(missing, list, entry);
  }
  const differences = [...missing].flatMap(([list, entries]): readonly KeyComparison[] => {
    const entryOf = (key: ListedKey) => compareKey(record, key, listing.time).entry;
    if (mayBeFiltered(record, list, entries, entryOf)) return [l10n.t(filteredList)];
    const { size } = list.keys;
    const doubtOn = explainMissingKey(facts, listing, size === 1 || entries.length > size);
    return entries.map((entry) => ({
      handle: entry.handle,
      entry,
      listing,
      doubt: doubtOn(entry),
    }));
  });
  return [...reasons, ...differences];
}

/** Finds the keys that were exported, shared or changed after a list was saved, and so still existed. */
function findKeysUsedLater(time: number, facts: RecordFacts): ReadonlySet<ExactNumber> {
  const uses = opcodesWithVerbs(['export', 'share', 'modify']).flatMap((opcode) =>
    Array.from(facts.events.withCopies(opcode)).filter(
      (event) => facts.record.usecsOf(event) > time,
    ),
  );
  return new Set(uses.flatMap((event) => facts.keysOf(event)));
}

/** The keys on which the HSMs disagree, unless a later list or a deletion has settled that. */
export function findInconsistentKeys(
  listing: ComparedListing,
  all: readonly ComparedListing[],
): readonly KeyComparison[] {
  const later = all.filter(({ time }) => time.at > listing.time.at).flatMap(({ lists }) => lists);
  return persistentKeys(listing).flatMap(({ handle, entry, facts }) => {
    if (facts.inconsistent === undefined) return l10n.t('It needs a list made with --verbose.');
    const isSettled =
      (entry?.ended?.timeUsecs ?? -Infinity) > listing.time.from ||
      later.some(({ keys }) => keys.get(handle)?.facts.inconsistent !== undefined);
    return isSettled || facts.inconsistent.length === 0
      ? []
      : { handle, entry, listing, doubt: undefined };
  });
}

/** A session key ends without an event, so its absence from a list proves nothing. */
function unknownKindReason(): string {
  return l10n.t('Some keys of unknown kind are not listed. They may have been session keys.');
}

function explainMissingKey(
  facts: RecordFacts,
  listing: ComparedListing,
  areFewListed: boolean,
): (entry: KeyEntry) => string | undefined {
  const newest = listing.keys.reduce(
    (most, { entry }) => Math.max(most, entry ? firstSeenUsecs(entry) : most),
    -Infinity,
  );
  const doubt = areFewListed
    ? l10n.t('The list has so few of the keys that it may have been made with --filter.')
    : (explainBusyCluster(facts, listing) ?? explainLaterList(facts, listing));
  return (entry) =>
    listing.time.source === 'assumed' && firstSeenUsecs(entry) > newest
      ? l10n.t(
          'The list has no date, and may be older than the key. Put its date in the file name, or set its time.',
        )
      : doubt;
}

/**
 * If persistent keys are created on most days, some may have been created or deleted between the end of
 * the log and the list.
 */
function explainBusyCluster(
  { record }: RecordFacts,
  { time }: ComparedListing,
): string | undefined {
  if (time.source !== 'assumed' && record.lastUsecs >= time.at) return undefined;
  const days = new Set<number>();
  for (let at = record.keys.length - 1; at >= 0 && days.size < busyDays; at--) {
    const entry = record.keys.at(at);
    if (firstSeenUsecs(entry) < record.lastUsecs - 7 * dayUsecs) break;
    if (entry.created !== undefined && entry.kind !== 'session')
      days.add(dayOf(entry.created.timeUsecs));
  }
  return days.size < busyDays
    ? undefined
    : l10n.t(
        'Keys are created on most days, and the list may be newer than the log. Read a later log, or set the exact time of the list.',
      );
}

function persistentKeys({ keys }: ComparedListing): readonly ComparedKey[] {
  return keys.filter(({ source, facts }) => source === 'list' && facts.isToken !== false);
}

/** Whether the log shows a key being inserted, as from a cloned cluster. */
function wasCopiedIn({ record }: RecordFacts, { appeared }: KeyEntry): boolean {
  const opcode = appeared && record.tableOf(appeared.event).opcode(rowOf(appeared.event));
  return commandOf({ opcode }) === 'insert-key';
}

/** Why an event between a time and the listing may be missing from the logs. */
function explainBlindSpot(
  facts: RecordFacts,
  from: number,
  { time }: ComparedListing,
): string | undefined {
  const lack = explainLack(facts, 'whole log', 'separate HSMs');
  if (lack !== undefined) return lack;
  if (facts.lacksOtherHsms(time.at)) return oneHsmReason();
  return facts.gapsBetween(from, time.at).length > 0
    ? l10n.t('Events are missing from the log, and could explain a difference from the list.')
    : explainBlindTime(facts, from, time.at);
}
