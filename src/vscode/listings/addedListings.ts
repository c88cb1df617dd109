import { existsSync } from 'node:fs';
import * as vscode from 'vscode';
import {
  dayInName,
  type Listing,
  type ListingTime,
  type NamedListing,
  noListing,
} from '../../log/listings/listing';
import { readListingFile } from '../../sources/files/listingFile';
import { watchFile } from '../files/sourceWatch';
import { clusterUri, parseExplorerUri } from '../addresses/explorerAddress';
import { parseStreamUri } from '../addresses/streamAddress';
import { logGroupNameOf } from '../../sources/model/arn';

const storageKey = 'listings';
/** One save can fire several change events. */
const debounceMs = 300;

/** Only the path of a listing is stored, never its labels. */
interface StoredListing {
  /** The URIs of the cluster, or of the files and folders, that it was added to. */
  readonly logs: readonly string[];
  readonly path: string;
  /** When the list was made, if the user has entered that. */
  readonly time?: ListingTime | undefined;
}

interface OpenFile {
  readonly watch: vscode.Disposable;
  named?: NamedListing | undefined;
}

/** The lists of keys and users that were added to a cluster or to files. Each is reread when it changes. */
export class AddedListings implements vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<void>();
  readonly onDidChange = this.changes.event;
  private readonly files = new Map<string, OpenFile>();
  /** The listings of untitled documents. They are not stored, because VS Code reuses those documents' names. */
  private transient: readonly StoredListing[] = [];
  private debounce: NodeJS.Timeout | undefined;

  constructor(private readonly state: vscode.Memento) {}

  /**
   * The listings of any of these logs. One that cannot be read is empty, and says why in `problems`.
   * Each stays the same object until its file or its time changes.
   * @param logs explorers, clusters, streams, files or folders
   */
  of(...logs: readonly vscode.Uri[]): readonly NamedListing[] {
    const byPath = new Map(this.all.filter(appliesTo(logs)).map((one) => [one.path, one]));
    return Array.from(byPath.values(), (stored) => this.read(stored));
  }

  /** Adds a file, or gives it another time. Without one, its time is the date in its name. */
  add(logs: vscode.Uri, path: string, time?: ListingTime): Promise<void> {
    const all = this.all.map((one) => (one.path === path ? { ...one, time } : one));
    const isKnown = all.filter(appliesTo([logs])).some((one) => one.path === path);
    return this.write(path, isKnown ? all : [...all, { logs: logKeysOf(logs), path, time }]);
  }

  /** Forgets a file. The file itself stays. */
  remove(logs: vscode.Uri, path: string): Promise<void> {
    const applies = appliesTo([logs]);
    return this.write(
      path,
      this.all.filter((one) => one.path !== path || !applies(one)),
    );
  }

  dispose(): void {
    clearTimeout(this.debounce);
    for (const { watch } of this.files.values()) watch.dispose();
    this.changes.dispose();
  }

  private get all(): readonly StoredListing[] {
    return [...this.state.get<readonly StoredListing[]>(storageKey, []), ...this.transient];
  }

  private async write(path: string, all: readonly StoredListing[]): Promise<void> {
    const isTransient = ({ logs }: StoredListing): boolean =>
      logs.some((log) => log.startsWith('untitled:'));
    this.transient = all.filter(isTransient);
    const lasting = all.filter((one) => !isTransient(one));
    await this.state.update(storageKey, lasting);
    this.files.get(path)?.watch.dispose();
    this.files.delete(path);
    this.changes.fire();
  }

  private read({ path, time }: StoredListing): NamedListing {
    const file = this.files.get(path) ?? this.open(path);
    return (file.named ??= readAddedFile(path, time));
  }

  private open(path: string): OpenFile {
    const changed = (): void => {
      file.named = undefined;
      clearTimeout(this.debounce);
      this.debounce = setTimeout(() => this.changes.fire(), debounceMs);
    };
    const file: OpenFile = {
      watch: watchFile(vscode.Uri.file(path), changed, { orDeleted: true }),
    };
    this.files.set(path, file);
    return file;
  }
}

/** The URIs that key a tab's listings. A stream maps to its cluster; a cluster's client logs are ignored. */
function logKeysOf(
  logs: vscode.Uri,
  formatGroup = (logGroup: string) => logGroup,
): readonly string[] {
  const address = parseExplorerUri(logs);
  if (address === undefined) return [];
  if (address.kind === 'cluster')
    return [clusterUri(address.connection, formatGroup(address.logGroup)).toString()];
  return address.sources.map((source) => {
    const stream = parseStreamUri(source);
    return (
      stream ? clusterUri(stream.connection, formatGroup(stream.logGroup)) : source
    ).toString();
  });
}

/** A folder's listings apply to every log in it. */
function appliesTo(logs: readonly vscode.Uri[]): (stored: StoredListing) => boolean {
  // Also match the plain name: a log group is addressed by its ARN only once another account shares that name.
  const keys = logs.flatMap((log) => [...logKeysOf(log), ...logKeysOf(log, logGroupNameOf)]);
  return (stored) => stored.logs.some((own) => keys.some((key) => `${key}/`.startsWith(`${own}/`)));
}

/** Reads a file that should be a listing. If it is not, the result is empty and has a problem. */
export function readAddedFile(path: string, time = dayInName(path)): NamedListing {
  return { ...(readListingFile(path) ?? unreadableListing(path)), file: path, time };
}

function unreadableListing(path: string): Listing {
  const problem = existsSync(path)
    ? vscode.l10n.t(
        'it cannot be read as a list of keys or users. Save the output of “key list --verbose” or “user list” unchanged.',
      )
    : vscode.l10n.t(
        'the file is gone, so its labels and users are not shown. Put it back, or remove it in Keys or Users.',
      );
  return { ...noListing, problems: [problem] };
}
