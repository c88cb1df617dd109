import * as l10n from '@vscode/l10n';
import * as vscode from 'vscode';
import { asHumanError, HumanError } from '../../sources/humanError';
import type { LogSource } from '../../sources/model/logSource';
import type { FetchedLog } from './fetchedLog';
import { FetchedTimeRange } from './fetchedTimeRange';
import { FetchedStream } from './fetchedStream';
import type { VirtualFile, VirtualFileSource } from '../files/readonlyFiles';
import { sourceUrisOf } from '../addresses/decodedAddress';
import { sameUri, textTabUris } from '../platform/openTexts';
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
  /** The streams whose last tab has closed. VS Code may keep their documents for minutes, and show them again. */
  private readonly closed = new WeakSet<FetchedLog>();
  private readonly subscription = vscode.window.tabGroups.onDidChangeTabs((change) =>
    this.onTabsChanged(change),
  );

  constructor(
    private readonly access: { readonly sourceOf: FindSource; readonly allowPrompts: () => void },
    private readonly store: StreamStore,
    private readonly nowMs: () => number,
    private readonly logError: (error: unknown) => void,
  ) {}

  /** The stream or range for a URI, fetched or not; undefined for other URIs. */
  get(uri: vscode.Uri): FetchedLog | undefined {
    const address = parseStreamUri(uri);
    return address && getOrAdd(this.streams, uri.toString(), () => this.create(address));
  }

  /** Fetches a stream's newest events, or a whole range, unless already loaded. */
  async open(uri: vscode.Uri, signal?: AbortSignal): Promise<FetchedLog> {
    const stream = this.require(uri);
    if (stream.isOutdated && !isShown(uri)) return this.reload(uri, signal);
    // The user may have clicked Try Again on a tab that VS Code could not open.
    if (!stream.isLoaded) this.access.allowPrompts();
    await stream.load(signal);
    return stream;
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
  async fetchNewer(uri: vscode.Uri, signal?: AbortSignal): Promise<number> {
    if (this.require(uri).isOutdated) return (await this.reload(uri, signal)).eventCount;
    return this.update(uri, signal, async (stream) => {
      if (stream.isLoaded) return stream.loadNewer(signal);
      await stream.load(signal);
      return stream.eventCount;
    });
  }

  /** Replaces a stream with its newest events, once those have arrived. */
  reload(uri: vscode.Uri, signal?: AbortSignal): Promise<FetchedLog> {
    return this.update(uri, signal, async ({ address }) => {
      const replacement = this.create(address);
      await replacement.load(signal, 'newest');
      // A cancelled time range resolves with the part that it has.
      signal?.throwIfAborted();
      this.streams.set(uri.toString(), replacement);
      return replacement;
    });
  }

  /** Repeats the failed fetches of a connection's open streams. */
  retryFailed(connection: string): void {
    for (const uri of shownLogUris()) {
      const stream = this.streams.get(uri.toString());
      if (stream?.address.connection !== connection || stream.isOutdated) continue;
      if (stream.hasFailed) this.fetchNewer(uri).catch(this.logError);
    }
  }

  /** Notifies editors that a stream's text or fetch state has changed. */
  notifyChanged(uri: vscode.Uri): void {
    this.changes.fire(uri);
  }

  /** A stream whose connection was edited or removed keeps its text, with a notice, only while a tab shows it. */
  connectionsChanged(): void {
    for (const [key, stream] of [...this.streams]) {
      if (stream.isLoaded && !stream.isOutdated) continue;
      const uri = vscode.Uri.parse(key, true);
      if (!stream.isLoaded || !isShown(uri)) this.forget(uri);
      this.notifyChanged(uri);
    }
  }

  /** Drops a closed stream, even one that this window never loaded. Reopening it fetches it again. */
  forget(uri: vscode.Uri): void {
    this.get(uri)?.close();
    this.streams.delete(uri.toString());
  }

  async read(uri: vscode.Uri): Promise<VirtualFile | undefined> {
    if (parseStreamUri(uri) === undefined) return undefined;
    return this.open(uri);
  }

  dispose(): void {
    vscode.Disposable.from(this.subscription, this.changes).dispose();
  }

  private create(address: StreamAddress): FetchedLog {
    const Fetched = address.range === undefined ? FetchedStream : FetchedTimeRange;
    return new Fetched(
      address,
      () => this.access.sourceOf(address.connection),
      this.store,
      this.nowMs,
    );
  }

  private require(uri: vscode.Uri): FetchedLog {
    const stream = this.get(uri);
    if (stream !== undefined) return stream;
    throw new HumanError(l10n.t('{0} is not the address of a log stream.', uri.toString()));
  }

  /** Runs a fetch, and shows in the stream's editors what has arrived and whether it failed. */
  private async update<Result>(
    uri: vscode.Uri,
    signal: AbortSignal | undefined,
    fetch: (stream: FetchedLog) => Promise<Result>,
  ): Promise<Result> {
    const stream = this.require(uri);
    const { failure } = stream;
    stream.failure = undefined;
    this.closed.delete(stream);
    try {
      return await fetch(stream);
    } catch (error) {
      if (stream.isLoaded)
        stream.failure = signal?.aborted === true ? failure : asHumanError(error);
      throw error;
    } finally {
      if (this.streams.get(uri.toString())?.isLoaded === true) this.notifyChanged(uri);
    }
  }

  private onTabsChanged({ opened, closed }: vscode.TabChangeEvent): void {
    for (const uri of shownLogUris([...opened, ...closed])) {
      const stream = this.streams.get(uri.toString());
      if (stream?.isLoaded !== true) continue;
      if (!isShown(uri)) this.closed.add(stream);
      else if (this.closed.has(stream)) this.fetchNewer(uri).catch(this.logError);
    }
  }
}

/** The logs that some tabs show as raw or decoded text; by default, all tabs. */
function shownLogUris(tabs?: readonly vscode.Tab[]): readonly vscode.Uri[] {
  return textTabUris(tabs).flatMap(sourceUrisOf);
}

function isShown(uri: vscode.Uri): boolean {
  return shownLogUris().some((shown) => sameUri(shown, uri));
}
