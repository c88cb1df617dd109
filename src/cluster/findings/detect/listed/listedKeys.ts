import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../../log/collections/maps';
import type { ComparedListing } from '../../../record/names/comparedListings';
import { formatKeys, type MentionedKey } from '../../activity/keyWording';
import type { RecordFacts } from '../../activity/recordFacts';
import type { Wording } from '../../activity/wording';
import { formatNames } from '../../../phrases';
import { distinct } from '../../../series';
import type { ObservedItem, ObservationGroup, SourceCheck } from '../observations';
import {
  findVanishedKeys,
  findInconsistentKeys,
  findUnloggedKeys,
  findUndeletedKeys,
  type KeyComparison,
  type KeyDifference,
} from './keyComparison';
import { explainCutLists, describeListed, unmatchedReason } from './listingWording';

const rules = ['key-not-logged', 'deleted-key-listed', 'key-gone', 'key-inconsistent'];

interface KeyMember extends ObservedItem, KeyDifference {
  readonly named: MentionedKey;
}

/** One finding for each way in which the lists of keys differ from the log. What is in doubt is low. */
export function observeKeys(facts: RecordFacts, listings: readonly ComparedListing[]): SourceCheck {
  const given = listings.filter(({ lists }) => lists.length > 0);
  const usable = given
    .filter(({ isApplied }) => isApplied)
    .sort((one, other) => one.time.at - other.time.at);
  const unusable = [
    ...(given.length === 0 ? [l10n.t('It needs the output of “key list”.')] : []),
    ...(given.length > usable.length ? [unmatchedReason()] : []),
    ...explainCutLists(
      listings.filter(({ lists, users }) => lists.length > 0 || users.length === 0),
    ),
  ];
  const notTested: { rule: string; reason: string }[] = [];
  const compare = (
    rule: string,
    find: (listing: ComparedListing) => readonly KeyComparison[],
    clause: (keys: string, members: readonly KeyMember[]) => string,
  ): readonly ObservationGroup<KeyMember>[] => {
    const all = usable.flatMap(find);
    const reasons = distinct([...unusable, ...all.filter((one) => typeof one === 'string')]);
    notTested.push({ rule, reason: reasons.slice(0, 3).join(' ') });
    const differences = all.filter((one) => typeof one !== 'string');
    const byDoubt = groupBy(toMembers(facts, differences), ({ doubt }) => doubt);
    const describe = (members: readonly KeyMember[]): Wording => {
      const keys = members.map(({ named }) => named);
      return describeListed((isShort) => clause(formatKeys(keys, isShort), members), members);
    };
    return Array.from(byDoubt, ([why, members]) => {
      const level = why === undefined ? undefined : 'low';
      return { rule, members, sure: 'inferred', level, why, describe };
    });
  };
  const groups = [
    ...compare(
      'key-not-logged',
      (listing) => findUnloggedKeys(facts, listing),
      (keys) => l10n.t('The cluster has {0}, which the log never created', keys),
    ),
    ...compare(
      'deleted-key-listed',
      (listing) => findUndeletedKeys(facts, listing),
      (keys) => l10n.t('The cluster still has {0}, which the log deleted', keys),
    ),
    ...compare(
      'key-gone',
      (listing) => findVanishedKeys(facts, listing, usable),
      (keys) => l10n.t('The cluster lacks {0}, which the log never deleted', keys),
    ),
    ...compare(
      'key-inconsistent',
      (listing) => findInconsistentKeys(listing, usable),
      (keys, members) =>
        l10n.t('The HSMs disagree about {0} ({1})', keys, formatAttributes(members)),
    ),
  ];
  return { rules, groups: () => groups, notTested };
}

/** One difference for each handle: the first certain one, or else the first. */
function toMembers(
  facts: RecordFacts,
  differences: readonly KeyDifference[],
): readonly KeyMember[] {
  const members = new Map<string, KeyMember>();
  for (const { handle, entry, listing, doubt } of differences) {
    const named = facts.mentionKey(handle, listing.time.at);
    const { event } = entry?.ended ?? entry?.created ?? entry?.appeared ?? {};
    const [key, events] = [named.handle, event === undefined ? [] : [event]];
    const known = members.get(key);
    if (known === undefined || (known.doubt !== undefined && doubt === undefined))
      members.set(key, { handle, entry, listing, doubt, named, subject: key, key, events });
  }
  return [...members.values()];
}

/** The attributes of these keys on which the HSMs disagree. */
function formatAttributes(members: readonly KeyMember[]): string {
  const own = new Set(members.map(({ handle }) => handle));
  const attributes = distinct(members.map(({ listing }) => listing))
    .flatMap((listing) => listing.keys)
    .flatMap(({ handle, facts }) => (own.has(handle) ? (facts.inconsistent ?? []) : []));
  return formatNames(distinct(attributes));
}
