import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import { formatUtc } from '../../../log/time/moments';
import { formatNames, formatSome } from '../../phrases';
import type { LoggedCluster } from './loggedCluster';
import type { ComparedListing, KeyList } from './comparedListings';
import { foreignUsersMessage } from './foreignUsers';
import { isKmsUser } from './keyStorePairs';
import { creatorOf } from './listedKeys';

export interface ListingNote {
  /**
   * - `matched`: how many of the log's current keys it has
   * - `unmatched`: why its labels are not used
   * - `contradicted`: which of its keys are not those of the log
   * - `partial`: what it lacks, and how to get that
   * - `assumed`: its time is not known
   */
  readonly kind: 'matched' | 'unmatched' | 'contradicted' | 'partial' | 'assumed';
  readonly file: string;
  /** Follows the file's name and a colon. */
  readonly sentence: string;
}

/** The most keys that a cluster can hold. */
const maxKeys = 16_666;

export function keyListCommand(total = 0): string {
  return `cloudhsm-cli key list --verbose --max-items ${Math.max(maxKeys, total)}`;
}

export function buildListingNotes(
  record: LoggedCluster,
  listings: readonly ComparedListing[],
): readonly ListingNote[] {
  return listings.flatMap((listing) => {
    const notes = (kind: ListingNote['kind'], ...sentences: readonly string[]): ListingNote[] =>
      [...new Set(sentences)].map((sentence) => ({ kind, file: listing.file, sentence }));
    const { keys, lists, isApplied, time } = listing;
    const hasKeys = keys.length + lists.length > 0 || listing.otherCluster !== undefined;
    const fit = isApplied ? matchedMessage(listing) : unmatchedMessage(listing);
    return [
      ...(hasKeys ? notes(isApplied ? 'matched' : 'unmatched', fit) : []),
      ...(isApplied && listing.contradicted > 0
        ? notes('contradicted', contradictedMessage(listing))
        : []),
      ...(listing.hasForeignUsers === true ? notes('unmatched', foreignUsersMessage()) : []),
      ...notes('partial', ...lists.flatMap(partialMessages)),
      ...notes('partial', ...otherOwnersMessages(record, listing, listings)),
      ...(time.source === 'assumed' ? notes('assumed', assumedMessage(time.at)) : []),
    ];
  });
}

function matchedMessage({ matched, living, keys }: ComparedListing): string {
  const deleted = new Set(keys.flatMap((key) => (key.inLog === 'deleted' ? [key.handle] : [])));
  const counts = [formatInteger(matched), formatInteger(living), formatInteger(deleted.size)];
  return deleted.size === 0
    ? l10n.t('this list matches {0} of {1} current keys in the log.', ...counts)
    : l10n.t(
        'this list matches {0} of {1} current keys in the log, and {2} that the log deleted.',
        ...counts,
      );
}

function contradictedMessage({ keys }: ComparedListing): string {
  return l10n.t(
    'keys get no label if their listed owner did not create them in the log: {0}. Check the date of this list.',
    formatSome(
      keys.filter(({ inLog }) => inLog === 'other'),
      ({ handle }) => String(handle),
    ),
  );
}

function unmatchedMessage({ living, keys, contradicted, otherCluster }: ComparedListing): string {
  if (otherCluster !== undefined)
    return l10n.t(
      'this list is not used: its commands or prompts name another cluster, {0}. Keep only the answers that are for this one.',
      otherCluster,
    );
  if (contradicted > 0)
    return l10n.t(
      'no label is applied: the owners in this list are not the users who created these handles in the log. It may be from another cluster or time.',
    );
  if (keys.length === 0) return l10n.t('this list has no keys. Run the command as their owner.');
  return living === 0
    ? l10n.t(
        'no label is applied: the log has no current key at the time of this list, so none can match. Check its date, or read a longer log.',
      )
    : l10n.t(
        'no label is applied: this list matches none of the current keys in the log ({0}). It may be from another cluster or time, or its key references may not be the handles of this log.',
        formatInteger(living),
      );
}

function assumedMessage(at: number): string {
  return l10n.t(
    'the time of this list is assumed to be the end of the log, {0} UTC. Put its date in the file name, or set its time.',
    formatUtc(at).replace(/\.\d+$/, ''),
  );
}

function partialMessages(list: KeyList): readonly string[] {
  const { keys, total, isWhole, isFiltered, isSplit } = list;
  if (isWhole) return [];
  const command = keyListCommand(total);
  if (isFiltered)
    return [
      l10n.t('this list is partial: it was made with --filter. “{0}” lists all keys.', command),
    ];
  if (isSplit && keys.size === total)
    return [
      l10n.t(
        'this list may be partial: it seems to be filtered, or split by a script. “{0}” lists all keys.',
        command,
      ),
    ];
  if (total === undefined || total < keys.size)
    return [
      l10n.t(
        'this list may be partial: its total is missing or wrong. “{0}” lists all keys.',
        command,
      ),
    ];
  return [
    l10n.t(
      'this list is partial: it has {0} of the {1} keys that the CLI found. “{2}” lists them all.',
      formatInteger(keys.size),
      formatInteger(total),
      command,
    ),
  ];
}

/** Names the users whose keys no listing of the same time has. */
function otherOwnersMessages(
  record: LoggedCluster,
  { lists, unlisted, time, isApplied }: ComparedListing,
  all: readonly ComparedListing[],
): readonly string[] {
  if (!isApplied || unlisted.length === 0 || !lists.some(({ isWhole }) => isWhole)) return [];
  const others = all.filter((one) => one.time.at === time.at).flatMap((one) => one.lists);
  const owners = new Set(others.flatMap((list) => list.owners));
  const listed = new Set(others.flatMap(({ keys }) => [...keys.keys()]));
  const creators = unlisted
    .flatMap((key) => (listed.has(key.handle) ? [] : (creatorOf(record, key) ?? [])))
    // Never suggest kmsuser: to log in as it, the KMS key store must be taken out of service.
    .filter((name) => !owners.has(name) && !isKmsUser(name));
  if (creators.length === 0) return [];
  return [
    l10n.t(
      'this list is partial: a crypto user lists only their own, shared and public keys. For the others, run “{0}” as {1}.',
      keyListCommand(),
      formatNames([...new Set(creators)]),
    ),
  ];
}
