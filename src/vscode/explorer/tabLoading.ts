import * as vscode from 'vscode';
import type { Search } from '../../log/search/search';
import { type HumanError, asHumanError } from '../../sources/humanError';
import type {
  LoadedLogs,
  LoadListener,
  LogLoader,
  TailViewer,
} from '../../answers/loaders/logLoader';
import { LoadQueue } from '../../answers/loaders/loadQueue';

/** The logs of one address, read once for all tabs and text views that show them. */
export class TabLoading implements vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<void>();
  /** Fires on new data, and when reading or following starts or stops. */
  readonly onDidChange = this.changes.event;
  loaded: LoadedLogs = { logs: [], edition: 0, progressText: '' };
  /** Why the last read was incomplete. */
  error: HumanError | undefined;
  /** Unlike `error`, this stays set while the read is repeated. */
  hasLastReadFailed = false;
  isSuspended = false;
  /** Ends all reads, when the logs are closed or suspended. */
  private lifetime = new AbortController();
  private queue = Promise.resolve();
  private stale: LoadedLogs | undefined;
  private waiting = 0;
  private lastSearch: Search | undefined;
  private following: AbortController | undefined;
  private readonly audiences = new Set<TailViewer>();

  /** @param loadQueue the queue that all tabs share for requests to AWS */
  constructor(
    readonly loader: LogLoader,
    private readonly logError: (error: unknown) => void,
    readonly loadQueue = new LoadQueue(),
  ) {}

  get isReading(): boolean {
    return this.waiting > 0;
  }

  get isFollowing(): boolean {
    return this.following !== undefined;
  }

  /** A failure ends every subscription, and each viewer restarts only its own. */
  isFollowedBy(viewer: TailViewer): boolean {
    return this.isFollowing && this.audiences.has(viewer);
  }

  /**
   * Queues a read of what a search needs. Never rejects: see `error`.
   * @param outdated aborts fetches that only this search needs
   * @param isVisible whether the user can see the search's tab
   */
  loadFor(search: Search, outdated?: AbortSignal, isVisible = () => true): Promise<void> {
    const { loader, lifetime, loadQueue } = this;
    if (this.isSuspended) return Promise.resolve();
    // For a cluster, skip the queue: its last entry may belong to a hidden tab, which can wait a long time.
    if (!loader.needsRead(search)) return loader.canFetch ? Promise.resolve() : this.queue;
    const read = async (interrupted: AbortSignal): Promise<void> => {
      const signal = loader.canFetch
        ? AbortSignal.any([interrupted, lifetime.signal].concat(outdated ?? []))
        : lifetime.signal;
      if (signal.aborted || !loader.needsRead(search)) return;
      this.error = undefined;
      this.lastSearch = search;
      await this.catchErrors(loader.read(search, this.onRead, signal), signal);
    };
    this.waiting++;
    this.queue = loadQueue.enqueue({ loader: this, isVisible, read }).then(() => {
      this.waiting--;
      this.hasLastReadFailed = this.error !== undefined;
      this.changes.fire();
    });
    this.changes.fire();
    return this.queue;
  }

  /** Repeats the last read if it failed, after those of visible tabs. It starts no tail. */
  retryFailed(): void {
    if (this.error !== undefined && this.lastSearch !== undefined)
      void this.loadFor(this.lastSearch, undefined, () => false);
  }

  /** Reloads files that changed after they were indexed. Does so once per version, and not during a load. */
  reloadStale(logs: LoadedLogs | undefined, search: Search): void {
    if (this.isReading || logs !== this.loaded || logs === this.stale) return;
    this.stale = logs;
    this.loader.request({ kind: 'replaceFiles' }, search);
    void this.loadFor(search);
  }

  /** Adds events as they arrive, until the last subscriber leaves. */
  follow(viewer: TailViewer): void {
    const { audiences, loader } = this;
    audiences.add(viewer);
    if (loader.follow === undefined || this.following !== undefined || this.isSuspended) return;
    const controller = (this.following = new AbortController());
    const all: TailViewer = {
      wantsLive: () => [...audiences].some(({ wantsLive }) => wantsLive()),
      isVisible: () => [...audiences].some(({ isVisible }) => isVisible()),
      isViewed: () => [...audiences].some(({ isViewed }) => isViewed?.() === true),
      usedAtMs: () => Math.max(...[...audiences].map(({ usedAtMs }) => usedAtMs?.() ?? -Infinity)),
      isPaused: () => [...audiences].every(({ isPaused }) => isPaused?.() === true),
    };
    this.error = undefined;
    void this.catchErrors(
      loader.follow(all, this.onRead, controller.signal),
      controller.signal,
    ).then(() => {
      if (this.following === controller) {
        this.following = undefined;
        // Otherwise Try Again in one tab could start the billed session of another.
        audiences.clear();
      }
      this.changes.fire();
    });
  }

  unfollow(viewer: TailViewer): void {
    this.audiences.delete(viewer);
    if (this.audiences.size > 0) return;
    this.following?.abort();
    this.following = undefined;
  }

  /** Ends the reads that are running or waiting, as if they had failed. Later ones are not affected. */
  cancel(reason: HumanError): void {
    if (!this.isReading) return;
    this.lifetime.abort(reason);
    this.lifetime = new AbortController();
    this.error = reason;
  }

  /** Keeps what has been loaded, and reads nothing more until `resume`. */
  suspend(reason: HumanError): void {
    this.lifetime.abort();
    this.following?.abort();
    this.following = undefined;
    this.isSuspended = true;
    this.error = reason;
    this.changes.fire();
  }

  resume(): void {
    if (!this.isSuspended) return;
    this.lifetime = new AbortController();
    this.isSuspended = false;
    this.error = undefined;
    for (const viewer of this.audiences) this.follow(viewer);
    // The suspension may have cut a read short.
    if (this.lastSearch !== undefined) void this.loadFor(this.lastSearch);
    this.changes.fire();
  }

  dispose(): void {
    this.lifetime.abort();
    this.following?.abort();
    this.changes.dispose();
  }

  private readonly onRead: LoadListener = (read) => {
    this.loaded = read;
    this.changes.fire();
  };

  private async catchErrors(work: Promise<void>, signal: AbortSignal): Promise<void> {
    try {
      await work;
    } catch (error) {
      if (signal.aborted) return;
      this.logError(error);
      this.error = asHumanError(error);
    }
  }
}
