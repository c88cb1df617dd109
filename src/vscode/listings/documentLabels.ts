import * as vscode from 'vscode';
import { labelsVersion } from '../../answers/logSet/labelSearch';
import { LogSet } from '../../answers/logSet/logSet';
import type { NamedLog } from '../../answers/input/namedLog';
import type { ClusterNames } from '../../cluster/record/names/clusterNames';
import { isSameList, type NamedListing, namesKeys } from '../../log/listings/listing';
import { backgroundSlicing, inSlices } from '../../log/collections/slices';
import type { AuditLog } from '../../log/table/auditLog';
import { systemClock } from '../../sources/clock';
import { isSampleStream, type LogListings, parentUri } from './logListings';

/** Throttles the joins of a growing log: the next waits this many times as long as the last one took. */
const throttleFactor = 10;

interface Join {
  readonly listings: readonly NamedListing[];
  /** A value that changes whenever the logs change. */
  readonly version: unknown;
  readonly run: AbortController;
  /** The key labels. While the join runs, these are the previous join's. */
  names: ClusterNames | undefined;
  /** Until this time (Unix ms), a change to the logs starts no new join. */
  throttledUntil: number;
}

/**
 * Joins listings to the logs of open documents, in the background. A key's events span HSMs,
 * so a file is joined with the other logs in its folder, as in the explorer.
 */
export class DocumentLabels implements vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<void>();
  /** Fires when providers should ask again. */
  readonly onDidChange = this.changes.event;
  /** Keyed by the folder's URI, or by the document's if it is joined alone. */
  private readonly joins = new Map<string, Join>();
  private readonly subscription: vscode.Disposable;

  /** @param nameOf gives a log's HSM, if its URI names one */
  constructor(
    private readonly listings: LogListings,
    private readonly nameOf: (uri: vscode.Uri) => string | undefined,
    private readonly logError: (error: unknown) => void,
  ) {
    this.subscription = vscode.Disposable.from(
      listings.onDidChange(() => this.changes.fire()),
      vscode.workspace.onDidCloseTextDocument(({ isClosed }) => isClosed && this.forgetClosed()),
    );
  }

  /** Returns the labels known so far, and starts a join if they are stale. Reads no log unless there is a key list. */
  namesOf(uri: vscode.Uri, log: AuditLog): ClusterNames | undefined {
    const listings = this.listings.of(uri);
    if (!listings.some(namesKeys)) return undefined;
    const key = this.keyOf(uri);
    const version = isSampleStream(uri) ? 0 : (this.sharedFolder(uri)?.version ?? log);
    const known = this.joins.get(key);
    const isCurrent =
      known !== undefined &&
      isSameList(known.listings, listings) &&
      (known.version === version || systemClock.nowMs() < known.throttledUntil);
    if (isCurrent) return known.names;
    known?.run.abort();
    const run = new AbortController();
    const join = { listings, version, run, names: known?.names, throttledUntil: Infinity };
    this.joins.set(key, join);
    void this.run(join, uri, log);
    return join.names;
  }

  dispose(): void {
    for (const { run } of this.joins.values()) run.abort();
    vscode.Disposable.from(this.subscription, this.changes).dispose();
  }

  /** The folder whose logs are joined with a file; undefined if the file has its own listings or was not scanned. */
  private sharedFolder(uri: vscode.Uri): ReturnType<LogListings['folderOf']> {
    const folder = this.listings.folderOf(uri);
    const isShared = folder?.files.includes(uri.fsPath) === true;
    return isShared && !this.listings.hasOwn(uri) ? folder : undefined;
  }

  private keyOf(uri: vscode.Uri): string {
    return (isSampleStream(uri) || this.sharedFolder(uri) ? parentUri(uri) : uri).toString();
  }

  private async run(join: Join, uri: vscode.Uri, log: AuditLog): Promise<void> {
    const { listings, run } = join;
    const since = systemClock.nowMs();
    try {
      const logs = await this.loadSiblingLogs(uri, log, run.signal);
      const set = new LogSet(logs.map((one) => ({ ...one, listings })));
      const before = labelsVersion(join.names);
      join.names = await inSlices(set.names(), backgroundSlicing, run.signal);
      if (labelsVersion(join.names) !== before) this.changes.fire();
    } catch (error) {
      if (!run.signal.aborted) this.logError(error);
    }
    join.throttledUntil = since + (systemClock.nowMs() - since) * throttleFactor;
  }

  private async loadSiblingLogs(
    uri: vscode.Uri,
    log: AuditLog,
    signal: AbortSignal,
  ): Promise<readonly NamedLog[]> {
    const folder = this.sharedFolder(uri);
    if (folder === undefined && !isSampleStream(uri)) return [{ log, name: this.nameOf(uri) }];
    const [{ readLogs }, { sampleLogFolder }] = await Promise.all([
      import(/* webpackChunkName: "explorer-host" */ '../../answers/loaders/fileReading.js'),
      import(/* webpackChunkName: "sample" */ '../../sources/sample/sampleFiles.js'),
    ]);
    const listed = new Set(folder?.listings.map(({ file }) => file));
    return readLogs(folder?.files.filter((file) => !listed.has(file)) ?? [sampleLogFolder], signal);
  }

  private forgetClosed(): void {
    const open = vscode.workspace.textDocuments.filter(({ isClosed }) => !isClosed);
    const wanted = new Set(open.flatMap(({ uri }) => [uri, parentUri(uri)].map(String)));
    for (const [key, { run }] of this.joins) {
      if (wanted.has(key)) continue;
      run.abort();
      this.joins.delete(key);
    }
  }
}
