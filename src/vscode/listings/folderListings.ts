import { readdir } from 'node:fs/promises';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { inBatches } from '../../log/collections/batches';
import { dayInName, isSameList, type NamedListing } from '../../log/listings/listing';
import { isEmptyListing } from '../../log/listings/readListing';
import { backgroundSlicing, inSlices } from '../../log/collections/slices';
import { readListingFile } from '../../sources/files/listingFile';

/** Only files with the name of a text file are scanned, because the log may be in a folder of downloads. */
const textFile = /^[^.]+$|^[^.].*\.(?:jsonl?|ndjson|csv|tsv|txt|out|log|hsmaudit|gz|\d+)$/i;
/** The most files to scan in a folder. Those that match `likelyName` go first. */
const maxFiles = 1000;
const likelyName = /key|user|list|label/i;
/** One save can fire several change events. */
const debounceMs = 300;

/** Finds the key lists and user lists directly in a folder, in the background, and watches them for changes. */
export class FolderListings implements vscode.Disposable {
  /** Stays the same list until a listing changes. */
  listings: readonly NamedListing[] = [];
  /** Incremented whenever a file changes. */
  version = 0;
  /** The files that were scanned: listings, logs and others. */
  files: readonly string[] = [];
  private readonly changedFiles = new Set<string>();
  private readonly lifetime = new AbortController();
  private readonly watch: vscode.Disposable;
  private reading: Promise<void>;
  private debounce: NodeJS.Timeout | undefined;

  /** @param onChanged called when `listings` has changed */
  constructor(
    private readonly folder: vscode.Uri,
    private readonly onChanged: () => void,
    private readonly logError: (error: unknown) => void,
  ) {
    const watcher = vscode.workspace.createFileSystemWatcher(
      new vscode.RelativePattern(folder, '*'),
    );
    const touched = ({ fsPath }: vscode.Uri): void => {
      if (!textFile.test(path.basename(fsPath))) return;
      this.changedFiles.add(fsPath);
      this.debounce ??= setTimeout(() => this.rescan(), debounceMs);
    };
    this.watch = vscode.Disposable.from(
      watcher,
      watcher.onDidCreate(touched),
      watcher.onDidChange(touched),
      watcher.onDidDelete(touched),
    );
    this.reading = this.read();
  }

  dispose(): void {
    clearTimeout(this.debounce);
    this.lifetime.abort();
    this.watch.dispose();
  }

  private rescan(): void {
    this.debounce = undefined;
    this.reading = this.reading.then(() => this.read());
  }

  private async read(): Promise<void> {
    const { signal } = this.lifetime;
    const touched = new Set(this.changedFiles);
    this.changedFiles.clear();
    const files = await listTextFiles(this.folder.fsPath);
    const before = new Set(this.files);
    const known = new Map(this.listings.map((listing) => [listing.file, listing]));
    const found: NamedListing[] = [];
    const scanFile = (at: number): void => {
      const file = files[at] ?? '';
      const listing = before.has(file) && !touched.has(file) ? known.get(file) : readListing(file);
      if (listing !== undefined) found.push(listing);
    };
    try {
      await inSlices(inBatches(0, files.length, scanFile, 1), backgroundSlicing, signal);
    } catch (error) {
      if (!signal.aborted) this.logError(error);
      return;
    }
    this.files = files;
    this.version++;
    if (isSameList(found, this.listings)) return;
    this.listings = found;
    this.onChanged();
  }
}

/** Lists the files to scan. Empty if the folder cannot be listed, which can happen even if its log is readable. */
async function listTextFiles(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  // A link could lead to a pipe, which would block.
  const names = entries.flatMap((one) => (one.isFile() && textFile.test(one.name) ? one.name : []));
  const likelyFirst = new Set([...names.filter((name) => likelyName.test(name)), ...names]);
  return [...likelyFirst]
    .slice(0, maxFiles)
    .sort()
    .map((name) => path.join(folder, name));
}

function readListing(file: string): NamedListing | undefined {
  const listing = readListingFile(file);
  return listing && !isEmptyListing(listing)
    ? { ...listing, file, time: dayInName(file) }
    : undefined;
}
