import { isSameUser, userKey } from '../../../log/table/sender';
import {
  inferredLabel,
  kmsKeyId,
  type LabelAt,
  type LabelledKey,
  labelledHandle,
  displayedIdLength,
} from '../../../log/event/keyLabel';
import {
  isTrailListing,
  type KeyFacts,
  type ListedUser,
  type NamedListing,
  namesKeys,
} from '../../../log/listings/listing';
import { addTo, groupBy } from '../../../log/collections/maps';
import type { ExactNumber } from '../../../log/text/exactNumber';
import type { LoggedCluster } from './loggedCluster';
import type { KeyEntry } from '../tables/keys';
import type { UserEntry } from '../tables/users';
import { ClusterCalls } from './clusterCalls';
import { type ComparedListing, compareListings } from './comparedListings';
import { KeyStore } from './keyStore';
import { hasKmsUser } from './keyStorePairs';
import { type ComparedKey, creatorOf, firstSeenUsecs } from './listedKeys';
import { type ListingNote, buildListingNotes } from './listingNotes';

/** One key, with all that the listings say about it. Its text is untrusted. */
export interface NamedKey extends KeyFacts, Omit<ComparedKey, 'facts'> {
  /** `owner` if the listed owner also created the key in the log; `handle` if only the number agrees. */
  readonly match: 'handle' | 'owner';
  /** Whether the label comes from CloudTrail, not from a listing. */
  readonly isLabelInferred: boolean;
  /** The listing that is nearest in time. */
  readonly listing: ComparedListing;
}

export interface UserWithListing extends ListedUser {
  readonly listing: ComparedListing;
}

interface Mention {
  readonly key: ComparedKey;
  readonly listing: ComparedListing;
}

/**
 * What listings add to the record of a cluster: `record.names`. Without listings every answer is
 * empty, so callers need no special case. Times are Unix µs.
 */
export class ClusterNames {
  /** The listings in their given order, each compared with the log. All CloudTrail files form one, which comes last. */
  readonly listings: readonly ComparedListing[];
  /** What CloudTrail says about the keys of `kmsuser`; undefined without its events. */
  readonly keyStore: KeyStore | undefined;
  /** What CloudTrail says about HSMs and backups; undefined without its events. */
  readonly calls: ClusterCalls | undefined;
  /** Oldest listing first. */
  private readonly mentions = new Map<ExactNumber, Mention[]>();
  private readonly listedUsers = new Map<string, UserWithListing[]>();
  private readonly usersByName: ReadonlyMap<string, readonly UserEntry[]>;
  private knownNotes: readonly ListingNote[] | undefined;

  constructor(
    private readonly record: LoggedCluster,
    listings: readonly NamedListing[],
  ) {
    this.usersByName = groupBy(listings.length === 0 ? [] : record.users, ({ name }) =>
      userKey(name),
    );
    const trails = listings.filter(({ keyStoreCalls }) => keyStoreCalls !== undefined);
    const printed = compareListings(
      record,
      listings.filter((one) => !isTrailListing(one)),
    );
    const hasCalls = listings.some(({ calls }) => calls !== undefined);
    this.calls = hasCalls ? new ClusterCalls(record.hsms, listings) : undefined;
    // Skip the key store and its note if the events were saved for CloudHSM's calls and nothing points to KMS.
    const isAside = hasCalls && !trails.some(namesKeys) && !hasKmsUser(record);
    this.keyStore = trails.length === 0 || isAside ? undefined : new KeyStore(record, trails);
    const isGiven = trails.some(({ lookUp }) => lookUp === undefined);
    this.listings = this.keyStore && isGiven ? [...printed, this.keyStore.listing] : printed;
    for (const listing of printed.toSorted((one, other) => one.time.at - other.time.at)) {
      for (const key of listing.isApplied ? listing.keys : [])
        if (key.inLog !== 'other') addTo(this.mentions, key.handle, { key, listing });
      for (const user of listing.users)
        addTo(this.listedUsers, userKey(user.name), { ...user, listing });
    }
    if (this.keyStore === undefined) return;
    const { listing } = this.keyStore;
    // A listed label is more reliable than a pairing by time.
    for (const key of listing.keys)
      if (this.label(key.handle, key.from) === undefined)
        addTo(this.mentions, key.handle, { key, listing });
  }

  /** How well each listing fits the log, its time, and what it lacks. */
  get notes(): readonly ListingNote[] {
    return (this.knownNotes ??= [
      ...buildListingNotes(
        this.record,
        this.listings.filter((one) => one !== this.keyStore?.listing),
      ),
      ...(this.keyStore && this.listings.includes(this.keyStore.listing)
        ? [this.keyStore.note]
        : []),
    ]);
  }

  /**
   * The raw label of the key that has a handle at a time. Cheap enough for every row of a table.
   * One that comes from CloudTrail is marked: see `inferredLabel`.
   */
  label(handle: ExactNumber, timeUsecs: number): string | undefined {
    const key = this.mentionsAt(handle, timeUsecs).findLast(
      (one) => one.key.facts.label !== undefined,
    )?.key;
    const label = key?.facts.label;
    return label !== undefined && key?.source === 'trail' ? inferredLabel(label) : label;
  }

  /** `label` as a function that can be passed on. */
  readonly labelAt: LabelAt = (handle, time) => this.label(handle, time);

  /** `payments-root 262152`, or `262152` without a label. See `labelledHandle`. */
  text(handle: ExactNumber, timeUsecs: number): string {
    return labelledHandle(handle, this.label(handle, timeUsecs));
  }

  /** The listed facts of the key that has a handle at a time. */
  key(handle: ExactNumber, timeUsecs: number): NamedKey | undefined {
    const mentions = this.mentionsAt(handle, timeUsecs);
    const nearest = mentions.at(-1);
    if (nearest === undefined) return undefined;
    const { inLog, entry, source, from, to } = nearest.key;
    const facts = mentions.map(({ key }) => key.facts).reduce((all, one) => ({ ...all, ...one }));
    const isOwn =
      facts.owner !== undefined && isSameUser(facts.owner, creatorOf(this.record, entry));
    const match = isOwn ? 'owner' : 'handle';
    const { listing } = nearest;
    const isLabelInferred = mentions.some(({ key }) => key.source === 'trail');
    return Object.assign(
      { handle, inLog, entry, source, from, to, match, listing, isLabelInferred } as const,
      facts,
    );
  }

  /** Like `key`, for a key of the record. @param timeUsecs by default, as it was last listed */
  keyOf(entry: KeyEntry, timeUsecs = Infinity): NamedKey | undefined {
    const first = firstSeenUsecs(entry);
    const own = this.mentions.get(entry.handle)?.find(({ key }) => isWithin(key, first));
    if (own === undefined) return undefined;
    return this.key(
      entry.handle,
      Math.min(Math.max(timeUsecs, first), own.key.to - 1, Number.MAX_VALUE),
    );
  }

  /** The kind of a key of the record. A listed `token` settles it, unless the log shows that the key persists. */
  kindOf(entry: KeyEntry): KeyEntry['kind'] {
    const { kind } = entry;
    if (kind === 'token' || this.mentions.size === 0 || !this.mentions.has(entry.handle))
      return kind;
    const isToken = this.keyOf(entry)?.isToken;
    return isToken === undefined ? kind : isToken ? 'token' : 'session';
  }

  /** Every listed key that has its handle at a time, whether it exists then or not. */
  keysAt(timeUsecs: number): readonly NamedKey[] {
    return [...this.mentions.keys()].flatMap((handle) => this.key(handle, timeUsecs) ?? []);
  }

  /**
   * The keys that have or had a whole label, which need not be unique. Case matters only if a label
   * matches exactly. The id of a KMS key, or its first eight characters or more, finds that key.
   * It does not read the record, which may have moved on.
   */
  findByLabel(wanted: string): readonly LabelledKey[] {
    const lower = wanted.toLowerCase();
    const id = lower.replace(/^kms key |…$/g, '');
    const exact = this.filterByLabel((label) => label === wanted);
    if (exact.length > 0) return exact;
    return this.filterByLabel(
      (label) =>
        label.toLowerCase() === lower ||
        (id.length >= displayedIdLength && kmsKeyId(label)?.startsWith(id) === true),
    );
  }

  /** The listed facts of the user who has a name at a time. */
  user(name: string, timeUsecs: number): UserWithListing | undefined {
    const listed = this.listedUsers.get(userKey(name));
    if (listed === undefined) return undefined;
    const creations = this.usersNamed(name).flatMap((user) => user.created?.timeUsecs ?? []);
    // A creation between the listing and the time means another user of that name.
    const own = listed.filter(
      ({ listing }) => !creations.some((at) => at <= timeUsecs !== at <= listing.time.at),
    );
    return sortNearestLast(own, timeUsecs).at(-1);
  }

  isListedUser(name: string): boolean {
    return this.listedUsers.has(userKey(name));
  }

  /** The users of the record that have had a name, in any case. Empty without listings. */
  usersNamed(name: string): readonly UserEntry[] {
    return this.usersByName.get(userKey(name)) ?? [];
  }

  /** Every listed user who has their name at a time, whether they exist then or not. */
  usersAt(timeUsecs: number): readonly UserWithListing[] {
    return [...this.listedUsers.keys()].flatMap((name) => this.user(name, timeUsecs) ?? []);
  }

  /** The keys that have or had a wanted label, each once. */
  filterByLabel(isWanted: (label: string) => boolean): readonly LabelledKey[] {
    return [...this.mentions].flatMap(([handle, mentions]) => {
      const found = mentions.flatMap(({ key: { facts, from, to } }) =>
        facts.label && isWanted(facts.label) ? { handle, label: facts.label, from, to } : [],
      );
      return found.length < 2 ? found : [...new Map(found.map((key) => [key.to, key])).values()];
    });
  }

  private mentionsAt(handle: ExactNumber, time: number): readonly Mention[] {
    const own = this.mentions.get(handle)?.filter(({ key }) => isWithin(key, time)) ?? [];
    return own.length < 2 ? own : sortNearestLast(own, time);
  }
}

function isWithin({ from, to }: ComparedKey, time: number): boolean {
  return from <= time && (time < to || to === Infinity);
}

/**
 * Sorts listings by rising precedence, as facts can change. The last one before a time wins, else the next after it.
 */
function sortNearestLast<Item extends { readonly listing: ComparedListing }>(
  oldestFirst: readonly Item[],
  time: number,
): readonly Item[] {
  const later = oldestFirst.filter(({ listing }) => listing.time.from > time);
  return [
    ...later.sort((one, other) => other.listing.time.at - one.listing.time.at),
    ...oldestFirst.filter(({ listing }) => listing.time.from <= time),
  ];
}
