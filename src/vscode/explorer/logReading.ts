import * as vscode from 'vscode';
import type { Search } from '../../log/search/search';
import { type HumanError, asHumanError } from '../../sources/humanError';
import {
  type ReadLogs,
  type Audience,
  type ReadableLogs,
  type ReadListener,
  ReadAction,
} from '../../answers/reading/readableLogs';
import { ReadingTurns } from '../../answers/reading/readingTurns';

/** The logs of one address, read once for all tabs and text views that show them. */
export class LogReading implements vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<void>();
  /** Fires on new data, and when reading or following starts or stops. */
  readonly onDidChange = this.changes.event;
  soFar: ReadLogs = { logs: [], edition: 0, readTo: '' };
  /** Why the last read was incomplete. */
  error: HumanError | undefined;
  private readonly lifetime = new AbortController();
  private queue = Promise.resolve();
  private stale: ReadLogs | undefined;
  private waiting = 0;
  private following: AbortController | undefined;
  private readonly audiences = new Set<Audience>();

  /** @param turns the queue that all tabs share for requests to AWS */
  constructor(
    readonly source: ReadableLogs,
    private readonly report: (error: unknown) => void,
    readonly turns = new ReadingTurns(),
  ) {}

  get isReading(): boolean {
    return this.waiting > 0;
  }

  get isFollowing(): boolean {
    return this.following !== undefined;
  }

  /**
   * Queues a read of what a search needs. Never rejects: see `error`.
   * @param outdated aborts fetches that only this search needs
   * @param isShown whether the user can see the search's tab
   */
  cover(search: Search, outdated?: AbortSignal, isShown = () => true): Promise<void> {
    const { source, lifetime, turns } = this;
    // For a cluster, skip the queue: its last entry may belong to a hidden tab, which can wait a long time.
    if (!source.needs(search)) return source.canFetch ? Promise.resolve() : this.queue;
    const read = async (interrupted: AbortSignal): Promise<void> => {
      const signal = source.canFetch
        ? AbortSignal.any([interrupted, lifetime.signal].concat(outdated ?? []))
        : lifetime.signal;
      if (signal.aborted || !source.needs(search)) return;
      this.error = undefined;
      await this.settle(source.read(search, this.onRead, signal), signal);
    };
    this.waiting++;
    this.queue = turns.take({ logs: this, isShown, read }).then(() => {
      this.waiting--;
      this.changes.fire();
    });
    this.changes.fire();
    return this.queue;
  }

  /** Reloads files that changed after they were indexed. Does so once per version, and not during a load. */
  reloadStale(logs: ReadLogs | undefined, search: Search): void {
    if (this.isReading || logs !== this.soFar || logs === this.stale) return;
    this.stale = logs;
    this.source.want(ReadAction.reloadFiles, search);
    void this.cover(search);
  }

  /** Adds events as they arrive, until the last subscriber leaves. */
  follow(audience: Audience): void {
    const { audiences, source } = this;
    audiences.add(audience);
    if (source.follow === undefined || this.following !== undefined) return;
    const controller = (this.following = new AbortController());
    const all: Audience = {
      isAsked: () => [...audiences].some(({ isAsked }) => isAsked()),
      isShown: () => [...audiences].some(({ isShown }) => isShown()),
    };
    this.error = undefined;
    void this.settle(source.follow(all, this.onRead, controller.signal), controller.signal).then(
      () => {
        if (this.following === controller) this.following = undefined;
        this.changes.fire();
      },
    );
  }

  leave(audience: Audience): void {
    this.audiences.delete(audience);
    if (this.audiences.size > 0) return;
    this.following?.abort();
    this.following = undefined;
  }

  dispose(): void {
    this.lifetime.abort();
    this.following?.abort();
    this.changes.dispose();
  }

  private readonly onRead: ReadListener = (read) => {
    this.soFar = read;
    this.changes.fire();
  };

  private async settle(work: Promise<void>, signal: AbortSignal): Promise<void> {
    try {
      await work;
    } catch (error) {
      if (signal.aborted) return;
      this.report(error);
      this.error = asHumanError(error);
    }
  }
}
