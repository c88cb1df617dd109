import * as l10n from '@vscode/l10n';
import { groupedBy } from '../../../../log/maps';
import type { ComparedListing } from '../../../names/comparedListings';
import { formatKeys, type MentionedKey } from '../../activity/keyWords';
import type { RecordFacts } from '../../activity/recordFacts';
import type { Wording } from '../../activity/wording';
import { formatNames } from '../../phrases';
import { distinct } from '../../series';
import type { Member, ObservationGroup, Observed } from '../observations';
import {
  gone,
  inconsistent,
  notLogged,
  undeleted,
  type Compared,
  type Difference,
} from './keyComparison';
import { cutReasons, formatListings, unmatchedReason } from './listingWords';

const rules = ['key-not-logged', 'deleted-key-listed', 'key-gone', 'key-inconsistent'];

interface KeyMember extends Member, Difference {
  readonly named: MentionedKey;
}

/** One finding for each way in which the lists of keys differ from the log. What is in doubt is low. */
export function observedKeys(facts: RecordFacts, listings: readonly ComparedListing[]): Observed {
  const given = listings.filter(({ lists }) => lists.length > 0);
  const usable = given
    .filter(({ isApplied }) => isApplied)
    .sort((one, other) => one.time.at - other.time.at);
  const unusable = [
    ...(given.length === 0 ? [l10n.t('It needs the output of “key list”.')] : []),
    ...(given.length > usable.length ? [unmatchedReason()] : []),
    ...cutReasons(listings.filter(({ lists, users }) => lists.length > 0 || users.length === 0)),
  ];
  const notTested: { rule: string; reason: string }[] = [];
  const compare = (
    rule: string,
    find: (listing: ComparedListing) => readonly Compared[],
    phrase: Phrase,
  ): readonly ObservationGroup<KeyMember>[] => {
    const all = usable.flatMap(find);
    const reasons = distinct([...unusable, ...all.filter((one) => typeof one === 'string')]);
    notTested.push({ rule, reason: reasons.slice(0, 3).join(' ') });
    const differences = all.filter((one) => typeof one !== 'string');
    const byDoubt = groupedBy(membersOf(facts, differences), ({ doubt }) => doubt);
    const describe = (members: readonly KeyMember[]): Wording => {
      const keys = members.map(({ named }) => named);
      return phrase(formatKeys(keys, true), formatKeys(keys), formatListings(members), members);
    };
    return Array.from(byDoubt, ([why, members]) => {
      const level = why === undefined ? undefined : 'low';
      return { rule, members, sure: 'inferred', level, why, describe };
    });
  };
  const groups = [
    ...compare('key-not-logged', (listing) => notLogged(facts, listing), describeNotLogged),
    ...compare('deleted-key-listed', (listing) => undeleted(facts, listing), describeUndeleted),
    ...compare('key-gone', (listing) => gone(facts, listing, usable), describeGone),
    ...compare(
      'key-inconsistent',
      (listing) => inconsistent(listing, usable),
      describeInconsistent,
    ),
  ];
  return { rules, observations: [], groups: () => groups, notTested };
}

/** One difference for each handle: the first certain one, or else the first. */
function membersOf(facts: RecordFacts, differences: readonly Difference[]): readonly KeyMember[] {
  const members = new Map<string, KeyMember>();
  for (const { handle, life, listing, doubt } of differences) {
    const named = facts.labelled(handle, listing.time.at);
    const { event } = life?.ended ?? life?.made ?? life?.appeared ?? {};
    const [key, events] = [named.handle, event === undefined ? [] : [event]];
    const known = members.get(key);
    if (known === undefined || (known.doubt !== undefined && doubt === undefined))
      members.set(key, { handle, life, listing, doubt, named, subject: key, key, events });
  }
  return [...members.values()];
}

/** @param few the keys, short enough for a headline */
type Phrase = (few: string, keys: string, lists: string, members: readonly KeyMember[]) => Wording;

const describeNotLogged: Phrase = (few, keys, lists) => ({
  headline: l10n.t('The cluster has {0}, which the log never created', few),
  sentence: l10n.t('The log never created {0}, found in {1}.', keys, lists),
});

const describeUndeleted: Phrase = (few, keys, lists) => ({
  headline: l10n.t('The cluster still has {0}, which the log deleted', few),
  sentence: l10n.t('The log deleted {0}, found later in {1}.', keys, lists),
});

const describeGone: Phrase = (few, keys, lists) => ({
  headline: l10n.t('The cluster lacks {0}, which the log never deleted', few),
  sentence: l10n.t('The log never deleted {0}, missing from {1}.', keys, lists),
});

const describeInconsistent: Phrase = (few, keys, lists, members) => {
  const own = new Set(members.map(({ handle }) => handle));
  const attributes = distinct(members.map(({ listing }) => listing))
    .flatMap((listing) => listing.keys)
    .flatMap(({ handle, facts }) => (own.has(handle) ? (facts.inconsistent ?? []) : []));
  const what = formatNames(distinct(attributes));
  return {
    headline: l10n.t('The HSMs disagree on {0}', few),
    sentence: l10n.t('The HSMs disagree on {0} for {1}, according to {2}.', what, keys, lists),
  };
};
