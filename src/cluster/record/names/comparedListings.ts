import { groupBy, memoize } from '../../../log/collections/maps';
import { isSameUser, userKey } from '../../../log/table/sender';
import type { KeyPage, ListedKey, ListingTime, NamedListing } from '../../../log/listings/listing';
import type { ExactNumber } from '../../../log/text/exactNumber';
import type { LoggedCluster } from './loggedCluster';
import type { KeyEntry } from '../tables/keys';
import { areForeignUsers } from './foreignUsers';
import { type ComparedKey, compareKey, creatorOf, listLivingKeys } from './listedKeys';

/** The pages of one run of `key list`, which may be in several files. */
export interface KeyList {
  readonly keys: ReadonlyMap<ExactNumber, ListedKey>;
  /** The number of keys that the CLI found; undefined if the list is cut. */
  readonly total: number | undefined;
  /** Whether it has every page, and is not known to be filtered or split. */
  readonly isWhole: boolean;
  /** Only a transcript shows `--filter`. */
  readonly isFiltered: boolean;
  /** Whether a script has edited it, or its owner's other keys are in another list of its time. */
  readonly isSplit: boolean;
  /** The users whose keys it lists completely if `isWhole`, as the record spells them. Empty if unknown. */
  readonly owners: readonly string[];
}

/** A listing, compared with the log. */
export interface ComparedListing extends Omit<NamedListing, 'time' | 'keys'> {
  readonly time: ListingTime;
  readonly keys: readonly ComparedKey[];
  readonly lists: readonly KeyList[];
  /** The number of the log's living keys at its time, and how many of them it has. */
  readonly living: number;
  readonly matched: number;
  /** The other living keys. */
  readonly unlisted: readonly KeyEntry[];
  /** The number of its keys whose owner is not the creator of the log's key with that handle. */
  readonly contradicted: number;
  /** False if nothing ties its keys to the log. They then give no label and no finding. */
  readonly isApplied: boolean;
  /** Whether its users were dropped, because they are not those of the log. */
  readonly hasForeignUsers?: boolean;
}

interface PageRun extends Omit<KeyPage, 'keys'> {
  readonly keys: Map<ExactNumber, ListedKey>;
  readonly listings: Set<NamedListing>;
}

export function compareListings(
  record: LoggedCluster,
  listings: readonly NamedListing[],
): readonly ComparedListing[] {
  const end: ListingTime = { from: record.lastUsecs, at: record.lastUsecs, source: 'assumed' };
  const living = memoize((at: number) => listLivingKeys(record, at));
  const lists = new Map<NamedListing, KeyList[]>(listings.map((listing) => [listing, []]));
  const timeOf = ({ listings: [first] }: PageRun): number => (first?.time ?? end).at;
  for (const [at, runs] of groupBy(groupPages(listings), timeOf)) {
    const owned = runs.length > 1 ? groupKeysByOwner(record, runs, living(at)) : [];
    for (const run of runs) {
      const { keys, total, isFiltered } = run;
      const owners = inferOwners(record, run, living(at));
      const isApart = (other: readonly ListedKey[] | undefined): boolean =>
        other?.every(({ handle }) => !keys.has(handle)) === true;
      const isSplit =
        run.isEdited || owners.some((name) => owned.some((one) => isApart(one.get(userKey(name)))));
      const isWhole = !isFiltered && !isSplit && keys.size === total;
      const list = { keys, total, isFiltered, isSplit, owners, isWhole };
      for (const listing of run.listings) lists.get(listing)?.push(list);
    }
  }
  const compared = listings.map((listing) => {
    const { time = end } = listing;
    const keys = listing.keys.map((key) => compareKey(record, key, time));
    const found = new Set(
      keys.filter(({ inLog }) => inLog === 'living').map(({ handle }) => handle),
    );
    const unlisted = living(time.at).filter(({ handle }) => !found.has(handle));
    // Transcripts of ceremonies and tables of labels are meant to name deleted keys too.
    const namesDeleted = keys.some(({ inLog, source }) => inLog === 'deleted' && source !== 'list');
    const contradicted = keys.filter(({ inLog }) => inLog === 'other').length;
    // Clusters give out the same handles, so some numbers agree by chance.
    const isForeign = listing.otherCluster !== undefined || contradicted > found.size;
    const isApplied = !isForeign && (found.size > 0 || namesDeleted);
    const hasForeignUsers =
      !isApplied && listing.isCut !== true && areForeignUsers(record, listing.users, time);
    return {
      ...listing,
      ...(hasForeignUsers && { hasForeignUsers, users: [] }),
      time,
      keys,
      lists: lists.get(listing) ?? [],
      living: found.size + unlisted.length,
      matched: found.size,
      unlisted,
      contradicted,
      isApplied,
    };
  });
  const applied = new Set(compared.flatMap((one) => (one.isApplied ? one.lists : [])));
  return compared.map((one) =>
    one.otherCluster === undefined && one.lists.some((list) => applied.has(list))
      ? { ...one, isApplied: true }
      : one,
  );
}

/** The keys of each list, by the `userKey` of their owner. */
function groupKeysByOwner(
  record: LoggedCluster,
  runs: readonly PageRun[],
  living: readonly KeyEntry[],
): readonly ReadonlyMap<string, readonly ListedKey[]>[] {
  const entries = new Map(living.map((entry) => [entry.handle, entry]));
  return runs.map(({ keys }) =>
    groupBy(keys.values(), ({ handle, facts }) =>
      userKey(facts.owner ?? creatorOf(record, entries.get(handle)) ?? ''),
    ),
  );
}

/** Groups pages into lists. A page continues the unfinished list with the same time, user and total. */
function groupPages(listings: readonly NamedListing[]): readonly PageRun[] {
  const runs: PageRun[] = [];
  const unfinished = new Map<string, PageRun>();
  for (const listing of listings) {
    for (const page of listing.pages) {
      const id = JSON.stringify([
        listing.time?.at,
        listing.otherCluster,
        page.user,
        page.total,
        page.isFiltered,
      ]);
      let run = unfinished.get(id);
      if (run === undefined) runs.push((run = { ...page, keys: new Map(), listings: new Set() }));
      for (const key of page.keys) run.keys.set(key.handle, key);
      run.listings.add(listing);
      if (run.keys.size < (page.total ?? 0)) unfinished.set(id, run);
      else unfinished.delete(id);
    }
  }
  return runs;
}

/** Infers whose keys a list covers. A crypto user sees their own keys, those shared with them, and all public keys. */
function inferOwners(
  record: LoggedCluster,
  { keys, user }: PageRun,
  living: readonly KeyEntry[],
): readonly string[] {
  if (user !== undefined) return [record.userName(user)];
  const secrets = Array.from(keys.values(), ({ facts }) => facts).filter(
    ({ isPublic }) => isPublic === false,
  );
  const owners = [...new Set(secrets.map(({ owner }) => owner))].filter((one) => one !== undefined);
  if (owners.length === 0) return findMainCreator(record, keys, living);
  const [first] = secrets;
  const viewers = [first?.owner ?? [], first?.sharedWith ?? []]
    .flat()
    .filter((name) => secrets.every((key) => key.owner === name || key.sharedWith?.includes(name)));
  const viewing = viewers.filter((name) => owners.includes(name));
  if (viewing.length > 1) return [];
  return (viewers.length === 0 ? owners : viewing).map((name) => record.userName(name));
}

/** For a list without owners: the user who created all its keys, if it has most of that user's. */
function findMainCreator(
  record: LoggedCluster,
  keys: PageRun['keys'],
  living: readonly KeyEntry[],
): readonly string[] {
  const listed = living.filter(({ handle }) => keys.has(handle));
  const [only, other] = new Set(listed.flatMap((key) => creatorOf(record, key) ?? []));
  if (only === undefined || other !== undefined) return [];
  const own = living.filter((key) => isSameUser(creatorOf(record, key), only));
  return listed.length * 2 > own.length ? [only] : [];
}
