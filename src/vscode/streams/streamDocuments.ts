import * as l10n from '@vscode/l10n';
import * as vscode from 'vscode';
import { HumanError } from '../../sources/humanError';
import type { LogSource } from '../../sources/model/logSource';
import type { FetchedLog } from './fetchedLog';
import { FetchedTimeRange } from './fetchedTimeRange';
import { FetchedStream } from './fetchedStream';
import type { VirtualFile, VirtualFileSource } from '../files/readonlyFiles';
import { parseStreamUri } from '../addresses/streamAddress';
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

  constructor(
    private readonly findSource: FindSource,
    private readonly store: StreamStore,
    private readonly nowMs: () => number,
  ) {}

  /** The stream or range for a URI, fetched or not; undefined for other URIs. */
  get(uri: vscode.Uri): FetchedLog | undefined {
    const address = parseStreamUri(uri);
    if (address === undefined) return undefined;
    return getOrAdd(this.streams, uri.toString(), () => {
      const source = (): LogSource => this.findSource(address.connection);
      const Fetched = address.range === undefined ? FetchedStream : FetchedTimeRange;
      return new Fetched(address, source, this.store, this.nowMs);
    });
  }

  /** Fetches a stream's newest events, or a whole range, unless already loaded. */
  async open(uri: vscode.Uri, signal?: AbortSignal): Promise<FetchedLog> {
    const stream = this.get(uri);
    if (stream === undefined) {
      throw new HumanError(l10n.t('{0} is not the address of a log stream.', uri.toString()));
    }
    await stream.load(signal);
    return stream;
  }

  /** Like `open`, but fetches newer events too if an event's text is not among the loaded ones. */
  async openWith(uri: vscode.Uri, event: string, signal: AbortSignal): Promise<FetchedLog> {
    const stream = await this.open(uri, signal);
    if (!stream.text.includes(event) && (await stream.loadNewer(signal)) > 0)
      this.notifyChanged(uri);
    return stream;
  }

  /** Notifies editors that a stream's text or fetch state has changed. */
  notifyChanged(uri: vscode.Uri): void {
    this.changes.fire(uri);
  }

  /** Drops streams whose connection was edited or removed: their text may be from another account. */
  connectionsChanged(): void {
    for (const [key, stream] of [...this.streams]) {
      if (!stream.isOutdated) continue;
      const uri = vscode.Uri.parse(key, true);
      this.forget(uri);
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
    this.changes.dispose();
  }
}
