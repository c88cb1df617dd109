import type { ExactNumber } from '../../../log/text/exactNumber';
import { logOf, noEvent, type Place, rowOf, type TimedEvent } from '../recordLog';
import { IntegerList, none, NumberList } from './columns';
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
interface Action {
  readonly target: CommandTarget;
  /** The sender, if known. */
  readonly by: string | undefined;
  readonly event: Place;
  /** By the cluster's clock: see `BootConnections.aheadUsecs`. */
  readonly time: number;
  /** The HSMs that have recorded it. */
  hsms: HsmChain;
  /** The previous action on the same target, and the length of that chain. */
  readonly before: Action | undefined;
  readonly depth: number;
}

/** An event, and the HSM that recorded it. */
interface HsmEvent extends TimedEvent {
  readonly start: HsmClock;
}

/** Limits the search through a burst of identical commands. */
const maxAtOnce = 64;

/** The target of a command, compared by value. */
type CommandTarget = string | ExactNumber | undefined;

/**
 * How far apart two HSMs may record one command, in either order, in µs. It allows for an error in
 * the estimate of their clocks, which can be as large as a login is slow.
 */
export const copyDelay = 10_000_000;
/** A client that is refused may try again on another HSM, so the copy of a failure must be closer. */
const failureDelay = 1_000_000;
/** Above this size, expired commands are evicted. */
const maxRemembered = 32;

/** The latest commands of one kind. */
class Recent {
  /** Usually the only pending action, so the maps stay empty. */
  private newest: Action | undefined;
  private others = new Map<CommandTarget, Action>();
  /** The previous generation of `others`. Dropping a whole map is cheaper than deleting its entries. */
  private older = new Map<CommandTarget, Action>();
  private renewed = -Infinity;

  constructor(private readonly longest: number) {}

  private lastOn(target: CommandTarget): Action | undefined {
    const { newest, others } = this;
    if (newest !== undefined && newest.target === target) return newest;
    return others.get(target) ?? this.older.get(target);
  }

  find(target: CommandTarget, event: HsmEvent, by: string | undefined): Action | undefined {
    const { start } = event;
    const time = event.time - start.ahead;
    let action = this.lastOn(target);
    for (; action !== undefined && time - action.time <= this.longest; action = action.before) {
      const maySame = by === undefined || action.by === undefined || action.by === by;
      if (maySame && !includes(action.hsms, start.hsmNumber)) return action;
    }
    return undefined;
  }

  add(target: CommandTarget, event: HsmEvent, by: string | undefined): void {
    const { start, place } = event;
    const time = event.time - start.ahead;
    const { newest, others, longest } = this;
    const last = this.lastOn(target);
    const isInTime = last !== undefined && time - last.time <= longest;
    const before = isInTime && last.depth < maxAtOnce ? last : undefined;
    const depth = before === undefined ? 0 : before.depth + 1;
    if (newest !== undefined && time - newest.time <= longest) others.set(newest.target, newest);
    const hsms = { hsm: start.hsmNumber, others: undefined };
    this.newest = { target, by, event: place, time, hsms, before, depth };
    if (others.size > maxRemembered && time - this.renewed > longest)
      [this.older, this.others, this.renewed] = [others, new Map<CommandTarget, Action>(), time];
  }
}

/** Pairs the events that several HSMs record for one command. The first is the original, the rest are copies. */
export class Copies {
  private readonly copies = new NumberList<Place>();
  private readonly originals = new NumberList<Place>();
  /** By log and row, the index in `copies`. */
  private readonly indexes: (IntegerList | undefined)[] = [];
  private readonly commands = new Map<string, Recent>();
  private readonly extractions = new Recent(copyDelay);
  /** The insertions that have no matching extraction yet. */
  private readonly insertions = new Recent(copyDelay);
  /** See `HsmClocks.maxError`. */
  clockError = 0;

  add(copy: Place, original: Place): void {
    (this.indexes[logOf(copy)] ??= new IntegerList()).set(rowOf(copy), this.copies.length);
    this.copies.add(copy);
    this.originals.add(original);
  }

  /**
   * Records an event and returns its original, if any: the same command on the same target,
   * shortly before on another HSM.
   * @param by the sender, if known; commands from different users never match
   */
  fold(
    command: string,
    target: CommandTarget,
    event: HsmEvent,
    by: string | undefined,
    hasFailed: boolean,
  ): Action | undefined {
    let recent = this.commands.get(command);
    if (recent === undefined) {
      // A failure's copy may seem later by as much as the estimate of the clocks is wrong.
      const delay = hasFailed ? Math.min(failureDelay + this.clockError, copyDelay) : copyDelay;
      this.commands.set(command, (recent = new Recent(delay)));
    }
    return this.folded(recent, target, event, by);
  }

  private folded(
    recent: Recent,
    target: CommandTarget,
    event: HsmEvent,
    by: string | undefined,
  ): Action | undefined {
    const original = recent.find(target, event, by);
    if (original === undefined) {
      recent.add(target, event, by);
      return undefined;
    }
    original.hsms = { hsm: event.start.hsmNumber, others: original.hsms };
    this.add(event.place, original.event);
    return original;
  }

  /** Records that a key was extracted. Its insertion may seem earlier, if that HSM's clock is behind. */
  keyOut(handle: ExactNumber, event: HsmEvent): void {
    const insertion = this.insertions.find(handle, event, undefined);
    if (insertion !== undefined) {
      insertion.hsms = { hsm: event.start.hsmNumber, others: insertion.hsms };
      this.add(insertion.event, event.place);
    }
    this.extractions.add(handle, event, undefined);
  }

  /** Records that a key was inserted, as a copy of its extraction from another HSM. */
  keyIn(handle: ExactNumber, event: HsmEvent): void {
    const isExtracted = this.extractions.find(handle, event, undefined) !== undefined;
    this.folded(isExtracted ? this.extractions : this.insertions, handle, event, undefined);
  }

  /** Undefined if the event is not a copy. */
  originalOf(event: Place): Place | undefined {
    const index = this.indexes[logOf(event)]?.at(rowOf(event)) ?? none;
    return index === none ? undefined : this.originals.at(index);
  }

  visit(visit: (copy: Place, original: Place) => void): void {
    const originals = this.originals.values();
    this.copies.values().forEach((copy, index) => visit(copy, originals[index] ?? noEvent));
  }
}
