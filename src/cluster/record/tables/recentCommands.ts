import { partitionPoint } from '../../../log/collections/binarySearch';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { type EventRef, maxLateUsecs, type TimedEvent } from '../recordLog';
import type { HsmClock } from './loginColumns';

/** A linked list, which is cheaper to allocate than an array. */
interface HsmChain {
  readonly hsm: number;
  readonly others: HsmChain | undefined;
}

function includes(chain: HsmChain | undefined, hsm: number): boolean {
  let link = chain;
  while (link !== undefined && link.hsm !== hsm) link = link.others;
  return link !== undefined;
}

/** A command that other HSMs may still record. */
export interface PendingCommand {
  readonly target: CommandTarget;
  /** The sender, if known. */
  readonly by: string | undefined;
  readonly event: EventRef;
  /** By the cluster's clock: see `BootConnections.aheadUsecs`. */
  readonly time: number;
  /** The HSMs that have recorded it, or no longer can. */
  hsms: HsmChain;
  /** The previous action on the same target, and the length of that chain. */
  readonly before: PendingCommand | undefined;
  readonly depth: number;
}

/** An event, and the HSM that recorded it. */
export interface HsmEvent extends TimedEvent {
  readonly boot: HsmClock;
}

/** Limits the search through a burst of identical commands. */
const maxAtOnce = 64;

/** The target of a command, compared by value. */
export type CommandTarget = string | ExactNumber | undefined;

/** Above this size, expired commands are evicted. */
const maxRemembered = 32;

/** The latest commands of one kind. */
export class RecentCommands {
  /** Usually the only pending action, so the maps stay empty. */
  private newest: PendingCommand | undefined;
  private others = new Map<CommandTarget, PendingCommand>();
  /** The previous generation of `others`. Dropping a whole map is cheaper than deleting its entries. */
  private older = new Map<CommandTarget, PendingCommand>();
  private rotatedAt = -Infinity;
  /** Every command that a late event may still belong to, in time order. */
  private readonly byTime: PendingCommand[] = [];

  constructor(private readonly maxDelayUsecs: number) {}

  private lastOn(target: CommandTarget): PendingCommand | undefined {
    const { newest, others } = this;
    if (newest !== undefined && newest.target === target) return newest;
    return others.get(target) ?? this.older.get(target);
  }

  find(target: CommandTarget, event: HsmEvent, by: string | undefined): PendingCommand | undefined {
    const { boot } = event;
    const time = event.timeUsecs - boot.aheadUsecs;
    let pending = this.lastOn(target);
    for (
      ;
      pending !== undefined && time - pending.time <= this.maxDelayUsecs;
      pending = pending.before
    ) {
      if (mayBeSame(pending, boot, by)) return pending;
    }
    return undefined;
  }

  /** Like `find`, if events come out of order. Without an earlier command, it takes the nearest later one. */
  findByTime(
    target: CommandTarget,
    event: HsmEvent,
    by: string | undefined,
  ): PendingCommand | undefined {
    const { byTime, maxDelayUsecs } = this;
    const time = event.timeUsecs - event.boot.aheadUsecs;
    const later = this.indexAfter(time);
    for (const step of [-1, 1]) {
      for (let at = step < 0 ? later - 1 : later; ; at += step) {
        const pending = byTime[at];
        if (pending === undefined || Math.abs(pending.time - time) > maxDelayUsecs) break;
        if (pending.target === target && mayBeSame(pending, event.boot, by)) return pending;
      }
    }
    return undefined;
  }

  private indexAfter(time: number): number {
    const { byTime } = this;
    return partitionPoint(byTime.length, (at) => (byTime[at]?.time ?? Infinity) <= time);
  }

  /**
   * Keeps an HSM's later events from being paired with the commands on a target so far.
   * @param untilUsecs spares the commands after this time, by the cluster's clock
   */
  exclude(target: CommandTarget, { boot }: HsmEvent, untilUsecs: number): void {
    for (let pending = this.lastOn(target); pending !== undefined; pending = pending.before) {
      if (pending.time <= untilUsecs && !includes(pending.hsms, boot.hsmNumber))
        pending.hsms = { hsm: boot.hsmNumber, others: pending.hsms };
    }
  }

  add(target: CommandTarget, event: HsmEvent, by: string | undefined): void {
    const { boot, ref } = event;
    const time = event.timeUsecs - boot.aheadUsecs;
    const { newest, others, maxDelayUsecs } = this;
    const last = this.lastOn(target);
    const isInTime = last !== undefined && time - last.time <= maxDelayUsecs;
    const before = isInTime && last.depth < maxAtOnce ? last : undefined;
    const depth = before === undefined ? 0 : before.depth + 1;
    if (newest !== undefined && time - newest.time <= maxDelayUsecs)
      others.set(newest.target, newest);
    const hsms = { hsm: boot.hsmNumber, others: undefined };
    this.newest = { target, by, event: ref, time, hsms, before, depth };
    this.keepForLateEvents(this.newest);
    if (others.size <= maxRemembered || time - this.rotatedAt <= maxDelayUsecs) return;
    this.older = others;
    this.others = new Map();
    this.rotatedAt = time;
  }

  private keepForLateEvents(command: PendingCommand): void {
    const { byTime } = this;
    const { time } = command;
    const latest = byTime.at(-1)?.time ?? -Infinity;
    if (time >= latest) byTime.push(command);
    else if (time >= latest - maxLateUsecs) byTime.splice(this.indexAfter(time), 0, command);
    // Dropping the older half at once keeps the cost for each command constant.
    const half = byTime.length >> 1;
    const isExpired = (byTime[half]?.time ?? time) < time - maxLateUsecs - this.maxDelayUsecs;
    if (half > maxRemembered && isExpired) byTime.splice(0, half);
  }
}

function mayBeSame(
  pending: PendingCommand,
  { hsmNumber }: HsmClock,
  by: string | undefined,
): boolean {
  const maySendersMatch = by === undefined || pending.by === undefined || pending.by === by;
  return maySendersMatch && !includes(pending.hsms, hsmNumber);
}
