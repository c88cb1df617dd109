import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../log/collections/maps';
import type { Clock } from '../clock';
import { findActiveStreams } from '../fetch/activeStreams';
import { fewStreams } from '../fetch/fetchPlan';
import { readSmallStreams } from '../fetch/smallStreams';
import { HumanError } from '../humanError';
import type { Cluster, LogStream } from '../model/logGroup';
import { listAllStreams, type LogSource } from '../model/logSource';
import { EndlessPagesError } from '../pageGuard';
import { endOfTimeMs } from '../model/timeRange';
import { maxDelayMs } from './seenEvents';
import { TailedStream } from './tailedStream';

/** What to tail. */
export interface TailScope {
  readonly source: LogSource;
  readonly cluster: Cluster;
  /** Defaults to all streams, including new ones. */
  readonly streams?: readonly string[] | undefined;
  /**
   * Returns the start time in Unix ms.
   * @param nowMs when the tail started, by the service's clock
   */
  readonly sinceMs: (nowMs: number) => number;
  /** Likewise the end time, exclusive. By default there is none. */
  readonly untilMs?: (nowMs: number) => number;
  /** How many events of each stream to remember, if not the default. */
  readonly maxKnown?: number;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** How often to look for new streams, in ms. */
const listEveryMs = 60_000;
/** How often idle streams are asked whether they have woken up, if that takes few requests. */
const checkEveryMs = 10_000;
/** How long after the end time its last events may take to arrive, in ms. */
const deliveryMs = 10_000;
/** How long a stream whose pages never end is left alone. */
const suspensionMs = 300_000;

/** A tail's streams, and which of them are worth a request. */
export class TailedStreams {
  private idleNote: string | undefined;
  private readonly suspended = new Map<TailedStream, { untilMs: number; note: string }>();
  private readonly streams = new Map<string, TailedStream>();
  private listed: readonly LogStream[] = [];
  private active: readonly string[];
  /** By this machine's clock, in Unix ms. */
  private readonly startedAtMs: number;
  private readonly next = { list: -Infinity, check: -Infinity };
  /** Idle streams have no unread events before this time, by the service's clock. */
  private idleUntil = 0;

  constructor(private readonly scope: TailScope) {
    this.startedAtMs = scope.clock.nowMs();
    this.active = scope.streams ?? [];
  }

  /** A warning about the streams that are not being read, if any. */
  get unasked(): string | undefined {
    const notes = Array.from(this.suspended.values(), ({ note }) => note);
    return notes.length === 0 ? this.idleNote : notes.concat(this.idleNote ?? []).join(' ');
  }

  /** A warning if a stream has had too many events to look for late ones in the whole last hour. */
  get tooBusy(): string | undefined {
    for (const { isTooBusy } of this.streams.values()) {
      if (!isTooBusy) continue;
      return l10n.t(
        'This log is too busy to check the whole last hour for late events, so some may be missing. To be sure, read it again later.',
      );
    }
    return undefined;
  }

  get hasSuspended(): boolean {
    return this.suspended.size > 0;
  }

  /** The streams that may have events which no page has brought yet. */
  get unconfirmed(): readonly TailedStream[] {
    return [...this.streams.values()].filter(({ isUnconfirmed }) => isUnconfirmed);
  }

  /** The `unconfirmed` streams, and those that have gone quiet before their last hour was read again. */
  get unsettled(): readonly TailedStream[] {
    return [...this.streams.values()].filter((one) => one.isUnconfirmed || one.isHourDue);
  }

  get endMs(): number {
    return this.scope.untilMs?.(this.toServiceTime(this.startedAtMs)) ?? endOfTimeMs;
  }

  hasEnded(): boolean {
    return this.toServiceTime(this.scope.clock.nowMs()) >= this.endMs + deliveryMs;
  }

  /**
   * The streams to read now. After a transient failure, continues with the known ones.
   * @param isThorough looks for new and woken streams even if that is not due
   */
  async findDue(isThorough: boolean): Promise<readonly TailedStream[]> {
    const { clock, streams } = this.scope;
    try {
      if (streams === undefined && (isThorough || clock.nowMs() >= this.next.check))
        await this.refreshActive(isThorough);
    } catch (error) {
      const passes = error instanceof HumanError && error.nature === 'passing';
      if (!passes || isThorough || this.streams.size === 0) throw error;
    }
    return [
      ...new Set([...this.active.map((name) => this.getOrCreate(name)), ...this.unconfirmed]),
    ];
  }

  /**
   * Stops reading a stream for a while if its pages never end, so that the others go on. Returns whether it did.
   * A tail with an end time fails instead, because its output must be complete.
   */
  suspendIfEndless(tailed: TailedStream, error: unknown): boolean {
    if (!(error instanceof EndlessPagesError) || this.endMs < endOfTimeMs) return false;
    const note = l10n.t(
      'Events of {0} may be missing. It is read again every five minutes. {1}',
      tailed.stream.name,
      error.message,
    );
    this.suspended.set(tailed, { untilMs: this.scope.clock.nowMs() + suspensionMs, note });
    return true;
  }

  isSuspended(tailed: TailedStream): boolean {
    return this.scope.clock.nowMs() < (this.suspended.get(tailed)?.untilMs ?? -Infinity);
  }

  /** Call when a stream has been read to its end. */
  resume(tailed: TailedStream): void {
    this.suspended.delete(tailed);
  }

  /**
   * Forgets an idle stream if it was deleted, as is common in test clusters. Returns whether it was.
   * @param isQuiet whether it was read only for late events, and so counts as idle
   */
  async forgetDeleted({ stream: { name } }: TailedStream, isQuiet: boolean): Promise<boolean> {
    const { source, cluster, signal } = this.scope;
    if (!isQuiet && this.active.includes(name)) return false;
    this.listed = await listAllStreams(source, cluster, signal);
    return this.listed.every((one) => one.name !== name) && this.streams.delete(name);
  }

  /**
   * Gets or creates a stream.
   * @param earlier how long before the tail's start a new one begins, in ms
   */
  getOrCreate(name: string, earlier = 0): TailedStream {
    const { cluster, clock, maxKnown } = this.scope;
    return getOrAdd(
      this.streams,
      name,
      () =>
        new TailedStream(
          { cluster, name },
          () => Math.max(0, this.begin - earlier),
          clock,
          maxKnown,
        ),
    );
  }

  private async refreshActive(mustList: boolean): Promise<void> {
    const { cluster, clock, signal, source } = this.scope;
    const now = clock.nowMs();
    if (mustList || now >= this.next.list) {
      this.listed = await listAllStreams(source, cluster, signal);
      this.next.list = now + listEveryMs;
    }
    // This must follow the list request, whose response gives the clock skew.
    const from = Math.min(Math.max(this.begin - maxDelayMs, this.idleUntil), this.endMs - 1);
    const range = { from, to: this.endMs };
    const { active, unknown, unasked } = await findActiveStreams(this.listed, range, this.scope);
    const added = active.filter(({ name }) => !this.streams.has(name));
    if (this.idleUntil === 0) await this.preload(added);
    // These streams were idle at the last check, so even an event from before the start has just arrived.
    else for (const { name } of added) this.getOrCreate(name, maxDelayMs);
    for (const { name } of [...active, ...unknown]) this.getOrCreate(name).isUnconfirmed = true;
    const recent = this.toServiceTime(now) - maxDelayMs;
    if (unasked === undefined) this.idleUntil = recent;
    const awake = [...active, ...unknown].filter(
      ({ name, lastEventTime = 0 }) =>
        Math.max(lastEventTime, this.getOrCreate(name).lastMs) >= recent,
    );
    const names = [...active.slice(0, fewStreams), ...awake].map(({ name }) => name).sort();
    for (const name of this.active)
      if (!names.includes(name)) this.streams.get(name)?.requestLastLook();
    this.active = names;
    this.idleNote = unasked;
    this.next.check = now + (unknown.length > fewStreams ? listEveryMs : checkEveryMs);
  }

  /** Fetches the backlogs of many small streams together. */
  private async preload(streams: readonly LogStream[]): Promise<void> {
    const range = { from: Math.max(0, this.begin - maxDelayMs), to: this.endMs };
    const all = streams.map((stream) => ({ stream, range }));
    for await (const batch of readSmallStreams(all, this.scope))
      for (const { wanted, events } of batch)
        this.getOrCreate(wanted.stream.name).preloaded = events;
  }

  /** Unix ms. Capped at the service's current time, as a future start would show nothing. */
  private get begin(): number {
    const now = this.toServiceTime(this.startedAtMs);
    return Math.min(this.scope.sinceMs(now), now);
  }

  private toServiceTime(time: number): number {
    return time + (this.scope.source.clockAhead ?? 0);
  }
}
