import { basename } from 'node:path';
import type { NamedListing } from '../../log/listings/listing';
import type { Search } from '../../log/search/search';
import { printable } from '../../log/text/printable';
import type { Note } from '../explorerModel/shown';
import { type NamedLog, withListings } from '../namedLog';
import {
  type ReadableLogs,
  type ReadListener,
  type ReadLog,
  type ReadLogs,
  warning,
} from './readableLogs';
import { isEmptyListing } from '../../log/listings/readListing';

/** A listing's `problems`, each after the name of its file. */
export function listingProblems({ file, problems }: NamedListing): readonly string[] {
  return problems.map((sentence) => `${printable(basename(file), 128)}: ${sentence}`);
}

/** Logs with the listings that the user has added to them. */
export class ListedLogs implements ReadableLogs {
  readonly canFetch: boolean;
  readonly follow?: NonNullable<ReadableLogs['follow']>;
  private last: { readonly read: ReadLogs; readonly onRead: ReadListener } | undefined;
  /** Caches the logs with their listings, because a new array would make the explorer replay them. */
  private listed = new WeakMap<readonly ReadLog[], readonly ReadLog[]>();

  /** @param added includes those that could not be read, for their `problems` */
  constructor(
    private readonly logs: ReadableLogs,
    private added: readonly NamedListing[],
  ) {
    this.canFetch = logs.canFetch;
    const follow = logs.follow?.bind(logs);
    if (follow !== undefined)
      this.follow = (audience, onRead, signal) => follow(audience, this.passTo(onRead), signal);
  }

  /** Publishes the same events with other listings. Nothing is read or fetched. */
  setListings(added: readonly NamedListing[]): void {
    if (added.length === this.added.length && added.every((one, at) => one === this.added[at]))
      return;
    this.added = added;
    this.listed = new WeakMap();
    if (this.last !== undefined) this.passTo(this.last.onRead)(this.last.read);
  }

  needs(search: Search): boolean {
    return this.logs.needs(search);
  }

  read(search: Search, onRead: ReadListener, signal: AbortSignal): Promise<void> {
    return this.logs.read(search, this.passTo(onRead), signal);
  }

  want(action: string, search: Search): void {
    this.logs.want(action, search);
  }

  notes(search: Search, isComplete?: boolean): readonly Note[] {
    const problems = this.added.flatMap(listingProblems).map((sentence) => warning(sentence));
    return [...this.logs.notes(search, isComplete), ...problems];
  }

  private passTo(onRead: ReadListener): ReadListener {
    return (read) => {
      this.last = { read, onRead };
      const { added, listed } = this;
      const known = added.length === 0 ? read.logs : listed.get(read.logs);
      const logs = known ?? read.logs.map((log) => withAdded(log, added));
      listed.set(read.logs, logs);
      onRead({ ...read, logs });
    };
  }
}

/** Adds listings to a log. Each replaces the same file found in a folder, because the user may have set its time. */
export function withAdded<Log extends NamedLog>(log: Log, added: readonly NamedListing[]): Log {
  if (added.length === 0) return log;
  const listings = log.listings?.filter(({ file }) => !added.some((one) => one.file === file));
  const usable = added.filter((listing) => !isEmptyListing(listing));
  return withListings({ ...log, listings: listings ?? [] }, usable);
}
