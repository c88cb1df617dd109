import * as l10n from '@vscode/l10n';
import * as vscode from 'vscode';
import type { Connections } from '../../sources/connections/connections';
import { asHumanError, HumanError } from '../../sources/humanError';
import type { LogSource } from '../../sources/model/logSource';
import type { FetchedLog } from './fetchedLog';
import { FetchedTimeRange } from './fetchedTimeRange';
import { FetchedStream } from './fetchedStream';
import { OlderPages } from './olderPages';
import type { VirtualFile, VirtualFileSource } from '../files/readonlyFiles';
import { DocumentOwners } from '../files/documentOwners';
import { CancelledFetch, TabFetches } from '../files/tabFetches';
import { isCancellation } from '../platform/cancellation';
import { sameUri } from '../platform/openTexts';
import { PinnedConnection } from '../platform/pinnedConnection';
import { tellScreenReader } from '../ui/screenReader';
import { parseStreamUri, type StreamAddress } from '../addresses/streamAddress';
import type { StreamStore } from './streamStore';
import { getOrAdd } from '../../log/collections/maps';

/** Finds a connection's source by name. Throws `HumanError` if there is none. */
export type FindSource = (connection: string) => LogSource;

/** Serves fetched streams and time ranges as `cloudhsm-log` files. Raw and decoded tabs share them. */
export class StreamDocuments implements VirtualFileSource, vscode.Disposable {
  private readonly streams = new Map<string, FetchedLog>();
  private readonly changes = new vscode.EventEmitter<vscode.Uri>();
  /** Fires when a stream's text or fetch state changes. */
  readonly onDidChange = this.changes.event;
  /** Shared with the decoded views, which own the streams that they show. */
  readonly owners = new DocumentOwners();
  /** The streams that have been without an owner since their last fetch. VS Code may show their documents again. */
  private readonly closed = new WeakSet<FetchedLog>();
  /** Shared with the decoded views too. */
  readonly tabFetches = new TabFetches();
  /** The running calls of `restore`. VS Code reads a file several times at once. */
  private readonly restoring = new Map<FetchedLog, Promise<FetchedLog>>();
  private readonly olderPages = new OlderPages();

  constructor(
    private readonly access: {
      readonly connections: Connections;
      readonly allowPrompts: () => void;
    },
    private readonly store: StreamStore,
    private readonly nowMs: () => number,
    private readonly logError: (error: unknown) => void,
  ) {
    this.owners.onDidOpen((uri) => {
      const stream = this.streams.get(uri.toString());
      if (stream?.isLoaded === true && this.closed.has(stream)) this.fetchForTab(uri);
      else this.checkStart(uri);
    });
    this.owners.onDidClose((uri) => {
      const stream = this.streams.get(uri.toString());
      stream?.stopFetching();
      stream?.stopShowingEmpty();
      if (stream?.isLoaded === true) this.closed.add(stream);
    });
    this.owners.onDidDrop((uri) => {
      // A restored tab that was never shown has no stream yet, but a remembered extent.
      this.get(uri)?.close();
      this.streams.delete(uri.toString());
    });
  }

  /** The stream or range for a URI, fetched or not; undefined for other URIs. */
  get(uri: vscode.Uri): FetchedLog | undefined {
    const address = parseStreamUri(uri);
    return address && getOrAdd(this.streams, uri.toString(), () => this.create(address));
  }

  /** Fetches a stream's newest events, or a whole range, unless already loaded. */
  async open(uri: vscode.Uri, signal?: AbortSignal): Promise<FetchedLog> {
    const stream = this.require(uri);
    if (stream.isLoaded && stream.isOutdated && !this.owners.isShown(uri))
      return this.reload(uri, signal);
    const isFirst = !stream.isLoaded;
    // The user may have clicked Try Again on a tab that VS Code could not open.
    if (isFirst) this.access.allowPrompts();
    const { isShownEmpty } = stream;
    await stream.load(signal);
    if (isShownEmpty) this.notifyChanged(uri);
    if (isFirst) this.checkStart(uri);
    return stream;
  }

  /**
   * Like `open`, for a tab that no command has prepared. The user can cancel a slow fetch. If nothing is cached, the
   * stream is then empty and has a notice, because VS Code calls every failed read an unexpected error.
   */
  restore(uri: vscode.Uri): Promise<FetchedLog> {
    const stream = this.require(uri);
    if (stream.isLoaded) return this.open(uri);
    if (stream.isShownEmpty) return Promise.resolve(stream);
    const name = stream.address.stream;
    const fetch = async (cancelled: AbortSignal): Promise<FetchedLog> => {
      // If its connection is edited meanwhile, the stream leaves `streams`, and nothing else stops it.
      const closing = this.owners.onDidClose((one) => sameUri(one, uri) && stream.stopFetching());
      try {
        return await this.open(uri, cancelled);
      } catch (error) {
        if (!cancelled.aborted || !isCancellation(error)) throw error;
        if (!this.owners.isShown(uri)) throw new CancelledFetch(name);
        stream.isShownEmpty = true;
        stream.failure = new CancelledFetch(name);
        tellScreenReader(() => stream.notice ?? '');
        return stream;
      } finally {
        closing.dispose();
        this.restoring.delete(stream);
      }
    };
    return getOrAdd(this.restoring, stream, () => this.tabFetches.run(name, fetch));
  }

  /** Like `open`, but fetches newer events too if an event's text is not among the loaded ones. */
  async openWith(uri: vscode.Uri, event: string, signal: AbortSignal): Promise<FetchedLog> {
    const { text } = await this.open(uri, signal);
    if (!text.includes(event)) await this.fetchNewer(uri, signal);
    return this.require(uri);
  }

  /**
   * Brings a stream up to date. If its connection has changed, that replaces its events.
   * @returns the number of new events
   */
  async fetchNewer(uri: vscode.Uri, cancelled?: AbortSignal): Promise<number> {
    if (this.require(uri).isOutdated) return (await this.reload(uri, cancelled)).eventCount;
    return this.update(uri, cancelled, async (stream, signal) => {
      if (stream.isLoaded) return stream.loadNewer(signal);
      await stream.load(signal);
      return stream.eventCount;
    });
  }

  /** Replaces a stream with its newest events, once those have arrived. */
  reload(uri: vscode.Uri, cancelled?: AbortSignal): Promise<FetchedLog> {
    return this.update(uri, cancelled, async ({ address }, signal) => {
      const replacement = this.create(address);
      await replacement.load(signal, 'newest');
      // A cancelled time range resolves with the part that it has.
      signal.throwIfAborted();
      this.stopStartCheck(uri.toString());
      this.streams.set(uri.toString(), replacement);
      return replacement;
    });
  }

  /** Repeats the failed fetches of a connection's open streams. */
  retryFailed(connection: string): void {
    for (const [key, { address, hasFailed, isOutdated }] of this.streams) {
      if (address.connection === connection && hasFailed && !isOutdated)
        this.fetchForTab(vscode.Uri.parse(key, true));
    }
  }

  /** Notifies editors that a stream's text or fetch state has changed. */
  notifyChanged(uri: vscode.Uri): void {
    this.changes.fire(uri);
  }

  /** A stream keeps its text, and has a notice while its connection is edited or removed. */
  connectionsChanged(): void {
    for (const [key, { isLoaded, isOutdated }] of [...this.streams]) {
      if (isOutdated) this.stopStartCheck(key);
      if (!isLoaded && isOutdated) this.streams.delete(key);
      this.notifyChanged(vscode.Uri.parse(key, true));
    }
  }

  /** Fetches only if there is no text yet. */
  async read(uri: vscode.Uri): Promise<VirtualFile | undefined> {
    const stream = this.get(uri);
    if (stream?.isLoaded === false) return this.restore(uri);
    return stream && this.olderPages.nextFile(uri, stream);
  }

  dispose(): void {
    vscode.Disposable.from(this.owners, this.olderPages, this.changes).dispose();
  }

  /** Brings a stream up to date in the background, if a tab shows it. */
  private fetchForTab(uri: vscode.Uri): void {
    if (!this.owners.isShown(uri)) return;
    this.fetchNewer(uri).catch((error: unknown) => {
      if (!isCancellation(error)) this.logError(error);
    });
  }

  /**
   * Finds out in the background whether a tab has its whole stream, and whether earlier events have expired. If that
   * fails, it still offers older events.
   */
  checkStart(uri: vscode.Uri): void {
    const stream = this.streams.get(uri.toString());
    if (stream === undefined || !this.owners.isShown(uri)) return;
    const check = async (): Promise<void> => {
      if (stream instanceof FetchedStream && (await stream.checkStart())) this.notifyChanged(uri);
      if (this.owners.isShown(uri) && (await stream.checkExpiry())) this.notifyChanged(uri);
    };
    check().catch((error: unknown) => {
      if (!isCancellation(error) && !(error instanceof HumanError)) this.logError(error);
    });
  }

  private stopStartCheck(key: string): void {
    const stream = this.streams.get(key);
    if (stream instanceof FetchedStream) stream.stopStartCheck();
  }

  private create(address: StreamAddress): FetchedLog {
    const Fetched = address.range === undefined ? FetchedStream : FetchedTimeRange;
    const { checkedSource } = new PinnedConnection(
      address.connection,
      this.access.connections,
      l10n.t('The connection has changed. Run Reload Stream to use its new settings.'),
    );
    return new Fetched(address, checkedSource, this.store, this.nowMs);
  }

  private require(uri: vscode.Uri): FetchedLog {
    const stream = this.get(uri);
    if (stream !== undefined) return stream;
    throw new HumanError(l10n.t('{0} is not the address of a log stream.', uri.toString()));
  }

  /** Runs a fetch, and shows in the stream's editors what has arrived and whether it failed. */
  private async update<Result>(
    uri: vscode.Uri,
    cancelled: AbortSignal | undefined,
    fetch: (stream: FetchedLog, signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const stream = this.require(uri);
    const signal = stream.fetchSignal(cancelled);
    const { failure, isOutdated } = stream;
    // Without its notice, a tab that has no events yet would look like an empty stream.
    if (!stream.isShownEmpty) stream.failure = undefined;
    this.closed.delete(stream);
    try {
      const result = await fetch(stream, signal);
      this.checkStart(uri);
      return result;
    } catch (error) {
      // What went wrong with other settings does not hold once their edit is undone.
      const isOwn = !signal.aborted && !isOutdated && !stream.isOutdated;
      if (stream.hasText) stream.failure = isOwn ? asHumanError(error) : failure;
      signal.throwIfAborted();
      throw error;
    } finally {
      if (this.streams.get(uri.toString())?.hasText === true) this.notifyChanged(uri);
    }
  }
}
