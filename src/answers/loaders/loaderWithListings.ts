import { basename } from 'node:path';
import type { NamedListing } from '../../log/listings/listing';
import type { Search } from '../../log/search/search';
import { printable } from '../../log/text/printable';
import { warningNote } from '../explorerModel/pageNotes';
import type { PageNote } from '../explorerModel/viewModel';
import { type NamedLog, withListings } from '../input/namedLog';
import type { LoadAction, LoadedLog, LoadedLogs, LoadListener, LogLoader } from './logLoader';
import { isEmptyListing } from '../../log/listings/readListing';

/** A listing's `problems`, each after the name of its file. */
export function listingProblems({ file, problems }: NamedListing): readonly string[] {
  return problems.map((sentence) => `${printable(basename(file), 128)}: ${sentence}`);
}

/** Logs with the listings that the user has added to them. */
export class LoaderWithListings implements LogLoader {
  readonly canFetch: boolean;
  readonly follow?: NonNullable<LogLoader['follow']>;
  private last: { readonly read: LoadedLogs; readonly onRead: LoadListener } | undefined;
  /** Caches the logs with their listings, because a new array would make the explorer replay them. */
  private listed = new WeakMap<readonly LoadedLog[], readonly LoadedLog[]>();

  /** @param added includes those that could not be read, for their `problems` */
  constructor(
    private readonly loader: LogLoader,
    private added: readonly NamedListing[],
  ) {
    this.canFetch = loader.canFetch;
    const follow = loader.follow?.bind(loader);
    if (follow !== undefined)
      this.follow = (viewer, onRead, signal) => follow(viewer, this.wrapListener(onRead), signal);
  }

  /** Publishes the same events with other listings. Nothing is read or fetched. */
  setListings(added: readonly NamedListing[]): void {
    if (added.length === this.added.length && added.every((one, at) => one === this.added[at]))
      return;
    this.added = added;
    this.listed = new WeakMap();
    if (this.last !== undefined) this.wrapListener(this.last.onRead)(this.last.read);
  }

  needsRead(search: Search): boolean {
    return this.loader.needsRead(search);
  }

  read(search: Search, onRead: LoadListener, signal: AbortSignal): Promise<void> {
    return this.loader.read(search, this.wrapListener(onRead), signal);
  }

  request(action: LoadAction, search: Search, outdated?: AbortSignal): void {
    this.loader.request(action, search, outdated);
  }

  notes(search: Search, isComplete?: boolean): readonly PageNote[] {
    const problems = this.added.flatMap(listingProblems).map((sentence) => warningNote(sentence));
    return [...this.loader.notes(search, isComplete), ...problems];
  }

  private wrapListener(onRead: LoadListener): LoadListener {
    return (read) => {
      this.last = { read, onRead };
      const { added, listed } = this;
      const known = added.length === 0 ? read.logs : listed.get(read.logs);
      const logs = known ?? read.logs.map((log) => withAddedListings(log, added));
      listed.set(read.logs, logs);
      onRead({ ...read, logs });
    };
  }
}

/** Adds listings to a log. Each replaces the same file found in a folder, because the user may have set its time. */
export function withAddedListings<Log extends NamedLog>(
  log: Log,
  added: readonly NamedListing[],
): Log {
  if (added.length === 0) return log;
  const listings = log.listings?.filter(({ file }) => !added.some((one) => one.file === file));
  const usable = added.filter((listing) => !isEmptyListing(listing));
  return withListings({ ...log, listings: listings ?? [] }, usable);
}
