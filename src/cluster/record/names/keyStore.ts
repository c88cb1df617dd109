import * as l10n from '@vscode/l10n';
import {
  isTrailListing,
  type ListingTime,
  type NamedListing,
  noListing,
} from '../../../log/listings/listing';
import { formatInteger } from '../../../log/text/quantities';
import type { KeyStoreCall } from '../../../log/trail/keyStoreCall';
import type { LoggedCluster } from './loggedCluster';
import type { KeyEntry } from '../tables/keys';
import type { ComparedListing } from './comparedListings';
import { pairCallsWithKeys } from './keyStorePairs';
import { compareKey, listLivingKeys } from './listedKeys';
import type { ListingNote } from './listingNotes';

/** The calls of AWS KMS on a cluster, from all CloudTrail events that came with its logs. */
export class KeyStore {
  /** In time order, each once. Empty if it `isAmbiguous`. */
  readonly calls: readonly KeyStoreCall[];
  /** Whether the events are of several clusters, and the logs do not say which is theirs. */
  readonly isAmbiguous: boolean;
  /** The keys that the calls name, as a listing. */
  readonly listing: ComparedListing;
  /** By the ARN of the KMS key. */
  readonly keys: ReadonlyMap<string, KeyEntry>;

  constructor(record: LoggedCluster, trails: readonly NamedListing[]) {
    const all = trails.flatMap(({ keyStoreCalls = [] }) => keyStoreCalls);
    const unique = new Map(all.map((call) => [`${call.name} ${call.arn}`, call]));
    this.isAmbiguous = new Set(all.map(({ cluster }) => cluster)).size > 1;
    this.calls = this.isAmbiguous
      ? []
      : [...unique.values()].sort((one, other) => one.timeUsecs - other.timeUsecs);
    const pairs = pairCallsWithKeys(record, this.calls);
    this.keys = new Map(pairs.map(({ call, entry }) => [call.arn, entry]));
    const time: ListingTime = { from: record.lastUsecs, at: record.lastUsecs, source: 'assumed' };
    const living = listLivingKeys(record, time.at);
    const keys = pairs.map(({ call, entry }) => {
      const seen = entry.marks[0]?.timeUsecs ?? call.timeUsecs;
      const listed = {
        handle: entry.handle,
        source: 'trail',
        facts: { label: call.arn, isToken: true },
      } as const;
      const key = compareKey(record, listed, { ...time, from: seen, at: seen });
      return entry.ended === undefined || entry.endedUnlogged
        ? key
        : { ...key, inLog: 'deleted' as const };
    });
    const named = new Set(
      keys.flatMap(({ handle, inLog }) => (inLog === 'living' ? [handle] : [])),
    );
    const unlisted = living.filter(({ handle }) => !named.has(handle));
    this.listing = {
      ...noListing,
      keyStoreCalls: this.calls,
      problems: trails.flatMap(({ problems }) => problems),
      file: trails.length === 1 ? (trails[0]?.file ?? '') : 'CloudTrail',
      lookUp: trails.find(({ lookUp }) => lookUp !== undefined)?.lookUp,
      time,
      keys,
      lists: [],
      living: living.length,
      matched: living.length - unlisted.length,
      unlisted,
      contradicted: 0,
      isApplied: keys.length > 0,
    };
  }

  get note(): ListingNote {
    const { file, isApplied } = this.listing;
    return { kind: isApplied ? 'matched' : 'unmatched', file, sentence: this.matchSentence };
  }

  private get matchSentence(): string {
    const { size } = new Set(this.calls.map(({ arn }) => arn));
    if (this.isAmbiguous)
      return l10n.t(
        'these events are not used: they have KMS keys of several clusters, and the logs do not name theirs. Put the logs in a folder that is named after the cluster.',
      );
    if (size === 0)
      return l10n.t('there is no CreateKey or DeleteKey of AWS KMS for this cluster.');
    return l10n.t(
      'the log has {0} of the {1} KMS keys in these events. Their names are inferred from what kmsuser did at the same time.',
      formatInteger(this.keys.size),
      formatInteger(size),
    );
  }
}

/** Removes the parts of a listing that belong to other clusters. @param cluster its id, if it is known */
export function restrictToCluster(
  listing: NamedListing,
  cluster: string | undefined,
): NamedListing {
  const { keyStoreCalls, clusters = [] } = listing;
  const otherCluster = cluster && clusters.find((one) => one !== cluster);
  if (otherCluster) return { ...listing, users: [], otherCluster };
  if (cluster === undefined || !isTrailListing(listing)) return listing;
  return {
    ...listing,
    ...(keyStoreCalls && {
      keyStoreCalls: keyStoreCalls.filter((call) => call.cluster === cluster),
    }),
    // Calls about other clusters stay, because they show which cluster a backup belongs to.
    ...(listing.calls && { calls: { ...listing.calls, cluster } }),
  };
}
