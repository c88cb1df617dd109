/** Where lists of keys and the log disagree. Session keys never count. */
import * as l10n from '@vscode/l10n';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { formatUtc } from '../../../log/time/moments';
import { type ComparedListing, isSameUser } from '../../names/comparedListings';
import { type ComparedKey, creatorOf } from '../../names/listedLives';
import { documentedName } from '../../record/commands';
import { rowOf } from '../../record/recordLog';
import type { KeyLife } from '../../record/tables/keys';
import type { History } from '../activities';
import { initialisation } from '../baseline';
import { mixedReason, partReason } from '../notTested';
import type { RecordFacts } from '../recordFacts';
import { day } from '../series';

export interface Difference {
  readonly handle: ExactNumber;
  readonly life: KeyLife | undefined;
  readonly listing: ComparedListing;
}

/** A difference, or why the listing or one of its keys could not be compared. */
export type Compared = Difference | string;

/** The listed keys that the log never created. */
export function notLogged(facts: RecordFacts, listing: ComparedListing): readonly Compared[] {
  const { record } = facts;
  const isWhole = record.isFromStart && initialisation(facts) > -Infinity;
  const reason = isWhole
    ? (blindSpot(facts, -Infinity, listing) ?? earlyEnd(facts, listing))
    : l10n.t('It needs the complete log from the cluster’s first day.');
  if (reason !== undefined) return [reason];
  // A handle that the log gives out later may mean that the listing is newer than its date.
  const isUncreated = ({ life, to }: ComparedKey): boolean =>
    life === undefined ? to === Infinity : life.made === undefined && !wasCopiedIn(facts, life);
  return persistent(listing)
    .filter(isUncreated)
    .map(({ handle, life }) => ({ handle, life, listing }));
}

/** The listed keys that the log had deleted. */
export function undeleted(facts: RecordFacts, listing: ComparedListing): readonly Compared[] {
  if (listing.time.source === 'assumed')
    return [l10n.t('It needs the time of the listing: a date in the file name, or --listed-at.')];
  return persistent(listing).flatMap(({ handle, life, inLog }) => {
    if (inLog !== 'deleted' || life?.ended === undefined || life.kind === 'session') return [];
    // A new key may have been given the handle.
    return blindSpot(facts, life.ended.time, listing) ?? { handle, life, listing };
  });
}

/**
 * The log's living keys that their owner's list lacks.
 * @param all the listings that may have those keys instead
 */
export function gone(
  facts: RecordFacts,
  { activities }: History,
  listing: ComparedListing,
  all: readonly ComparedListing[],
): readonly Compared[] {
  const { record } = facts;
  const { from, at } = listing.time;
  const later = all.filter(({ time }) => time.at >= from).flatMap(({ lists }) => lists);
  const owners = all
    .filter(({ time }) => time.at === at)
    .flatMap(({ lists }) => lists.flatMap((list) => (list.isWhole ? list.owners : [])));
  const sessionUsers = activities.flatMap(({ object, user }) =>
    object === 'session keys' ? (user ?? []) : [],
  );
  const tooEarly = earlyEnd(facts, listing);
  const partial = l10n.t(
    'Some living keys are not listed, and no complete, unfiltered list is known to be their owner’s.',
  );
  return listing.unlisted.flatMap((life) => {
    const { handle, marks, ended } = life;
    const seen = marks.at(-1)?.time ?? -Infinity;
    // It may be newer than the listing, or it was still there afterwards.
    if (ended !== undefined || (life.made?.time ?? -Infinity) >= from || seen > at) return [];
    if (record.names.kindOf(life) === 'session' || later.some(({ keys }) => keys.has(handle)))
      return [];
    const owner = creatorOf(record, life) ?? record.names.keyOf(life)?.owner;
    // A user's keys are deleted with the user.
    const isOwnerDeleted = facts
      .usersNamed(record.userName(owner ?? ''))
      .some((user) => user.ended !== undefined && user.ended.time > seen && user.ended.time <= at);
    if (isOwnerDeleted) return [];
    if (!owners.some((name) => isSameUser(name, owner))) return partial;
    if (
      record.names.kindOf(life) === undefined &&
      sessionUsers.some((name) => isSameUser(name, owner))
    )
      return l10n.t('Some keys of unknown kind are not listed. They may have been session keys.');
    return tooEarly ?? blindSpot(facts, seen, listing) ?? { handle, life, listing };
  });
}

function persistent({ keys }: ComparedListing): readonly ComparedKey[] {
  return keys.filter(({ source, facts }) => source === 'list' && facts.isToken !== false);
}

/** The log shows how such a key arrived, as from a cloned cluster. */
function wasCopiedIn({ record }: RecordFacts, { appeared }: KeyLife): boolean {
  const opcode = appeared && record.tableOf(appeared.event).opcode(rowOf(appeared.event));
  return documentedName(opcode ?? '') === 'CN_INSERT_MASKED_OBJECT_USER';
}

/** Why an event between a time and the listing may be missing from the logs. */
function blindSpot(
  facts: RecordFacts,
  from: number,
  { time }: ComparedListing,
): string | undefined {
  if (facts.isPart) return partReason();
  if (facts.record.isMixed) return mixedReason();
  if (facts.lacksOtherHsms(time.at)) return l10n.t('The logs of the other HSMs are missing.');
  return facts.gapsBetween(from, time.at).length > 0
    ? l10n.t('Events are missing from the log, and could explain a difference from the listing.')
    : undefined;
}

/** A cluster is backed up at least every 24 hours, so a log that ends earlier was saved before the listing. */
function earlyEnd({ record }: RecordFacts, { time }: ComparedListing): string | undefined {
  if (record.last >= time.from - day) return undefined;
  return l10n.t(
    'It needs the log up to the listing of {0}, and the log ends on {1}.',
    formatUtc(time.at).slice(0, 10),
    formatUtc(record.last).slice(0, 10),
  );
}
