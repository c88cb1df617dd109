import * as vscode from 'vscode';
import type { Search } from '../audit/search/search';
import { type HumanError, asHumanError } from '../sources/humanError';
import type { ReadLogs, Audience, ReadableLogs, Tell } from './readableLogs';

/** The logs of one address, read once for all explorers and texts that show them. */
export class LogReading implements vscode.Disposable {
  private readonly changes = new vscode.EventEmitter<void>();
  /** Fires when there is more, and when reading or following begins or ends. */
  readonly onDidChange = this.changes.event;
  soFar: ReadLogs = { logs: [], edition: 0, readTo: '' };
  /** Why not everything could be read. */
  error: HumanError | undefined;
  private readonly lifetime = new AbortController();
  private queue = Promise.resolve();
  private waiting = 0;
  private following: AbortController | undefined;
  private readonly audiences = new Set<Audience>();

  /** @param report takes every error, for the log */
  constructor(
    readonly source: ReadableLogs,
    private readonly report: (error: unknown) => void,
  ) {}

  get isReading(): boolean {
    return this.waiting > 0;
  }

  get isFollowing(): boolean {
    return this.following !== undefined;
  }

  /**
   * Reads what a search needs, after what was asked for before. Never rejects: see `error`.
   *
   * @param outdated aborts what is fetched for this search alone
   */
  cover(search: Search, outdated?: AbortSignal): Promise<void> {
    const { source, lifetime } = this;
    if (!source.needs(search)) return this.queue;
    const signal =
      outdated !== undefined && source.canFetch
        ? AbortSignal.any([outdated, lifetime.signal])
        : lifetime.signal;
    this.waiting++;
    this.queue = this.queue.then(async () => {
      if (!signal.aborted && source.needs(search)) {
        this.error = undefined;
        await this.settle(source.read(search, this.tell, signal), signal);
      }
      this.waiting--;
      this.changes.fire();
    });
    this.changes.fire();
    return this.queue;
  }

  /** Adds events as they come, until the last audience has left. */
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
    void this.settle(source.follow(all, this.tell, controller.signal), controller.signal).then(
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

  private readonly tell: Tell = (read) => {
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
