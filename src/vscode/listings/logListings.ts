import * as vscode from 'vscode';
import { getOrAdd } from '../../log/collections/maps';
import { isSameList, type NamedListing } from '../../log/listings/listing';
import { sampleConnectionName } from '../../sources/model/connection';
import { textTabUris } from '../platform/openTexts';
import { sourceUrisOf } from '../addresses/decodedAddress';
import { FolderListings } from './folderListings';
import { parseStreamUri } from '../addresses/streamAddress';
import type { KnownListings } from './knownListings';

/** Finds the listings for a log that is open as text: from its folder, the sample or `KnownListings`. */
export class LogListings implements vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<void>();
  readonly onDidChange = this.changes.event;
  private readonly folders = new Map<string, FolderListings>();
  private readonly subscription: vscode.Disposable;
  private sampleListings: readonly NamedListing[] | undefined;

  /** @param readSample gives the listings of the sample cluster */
  constructor(
    private readonly known: Pick<KnownListings, 'of' | 'onDidChange'>,
    private readonly readSample: () => Promise<readonly NamedListing[]>,
    private readonly logError: (error: unknown) => void,
  ) {
    this.subscription = vscode.Disposable.from(
      known.onDidChange(() => this.changes.fire()),
      vscode.workspace.onDidCloseTextDocument(({ isClosed }) => isClosed && this.forgetClosed()),
    );
  }

  /** Returns the listings found so far without waiting. `onDidChange` fires when more are found. */
  of(...logs: readonly vscode.Uri[]): readonly NamedListing[] {
    const own = logs.flatMap((log) =>
      isSampleStream(log) ? this.sample() : (this.folderOf(log)?.listings ?? []),
    );
    const all = [...own, ...this.known.of(...logs)];
    return [...new Map(all.map((listing) => [listing.file, listing])).values()];
  }

  /** Whether a listing was added to this file, and not to its folder. */
  hasOwn(log: vscode.Uri): boolean {
    return !isSameList(this.known.of(log), this.known.of(parentUri(log)));
  }

  /** Undefined unless the log is a file. */
  folderOf(log: vscode.Uri): FolderListings | undefined {
    if (log.scheme !== 'file') return undefined;
    const folder = parentUri(log);
    return getOrAdd(
      this.folders,
      folder.toString(),
      () => new FolderListings(folder, () => this.changes.fire(), this.logError),
    );
  }

  dispose(): void {
    vscode.Disposable.from(this.subscription, this.changes, ...this.folders.values()).dispose();
  }

  private sample(): readonly NamedListing[] {
    if (this.sampleListings !== undefined) return this.sampleListings;
    this.readSample().then((listings) => {
      this.sampleListings = listings;
      this.changes.fire();
    }, this.logError);
    return (this.sampleListings = []);
  }

  private forgetClosed(): void {
    const documents = vscode.workspace.textDocuments.filter(({ isClosed }) => !isClosed);
    const open = [...documents.map(({ uri }) => uri), ...textTabUris()];
    const wanted = new Set(open.flatMap(sourceUrisOf).map((log) => parentUri(log).toString()));
    for (const [key, folder] of this.folders) {
      if (wanted.has(key)) continue;
      folder.dispose();
      this.folders.delete(key);
    }
  }
}

export function isSampleStream(log: vscode.Uri): boolean {
  return parseStreamUri(log)?.connection === sampleConnectionName;
}

export function parentUri(log: vscode.Uri): vscode.Uri {
  return log.with({ path: log.path.replace(/(?<=.)\/[^/]*$|(?<=^\/)[^/]*$/, '') });
}
