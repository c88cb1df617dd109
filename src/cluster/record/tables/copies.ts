import type { Verb } from '../../../log/reference/opcode';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { verbOf } from '../commands';
import { logOf, noEvent, type EventRef, rowOf } from '../recordLog';
import { IntegerList, none, NumberList } from './columns';
import {
  type CommandTarget,
  type HsmEvent,
  type PendingCommand,
  RecentCommands,
} from './recentCommands';

/**
 * How far apart two HSMs may record one command, in either order, in µs. It allows for an error in
 * the estimate of their clocks, which can be as large as a login is slow.
 */
export const copyDelayUsecs = 10_000_000;
/** A client that is refused may try again on another HSM, so the copy of a failure must be closer. */
const failureDelayUsecs = 1_000_000;
/** A change of a user or of the quorum is sent to every HSM, so a slow one's event is hardly another command. */
const changeDelayUsecs = 60_000_000;
const changeVerbs = new Set<Verb | undefined>([
  'createUser',
  'deleteUser',
  'resetPassword',
  'changeQuorum',
]);

/** Pairs the events that several HSMs record for one command. The first is the original, the rest are copies. */
export class Copies {
  private readonly copies = new NumberList<EventRef>();
  private readonly originals = new NumberList<EventRef>();
  /** By log and row, the index in `copies`. */
  private readonly indexes: (IntegerList | undefined)[] = [];
  /** The copies of each command whose sender was unknown, as a linked list of such indexes: its head, and each predecessor. */
  private readonly lastCopies: (IntegerList | undefined)[] = [];
  private readonly copyBefore = new IntegerList();
  private readonly commands = new Map<string, RecentCommands>();
  private readonly extractions = new RecentCommands(copyDelayUsecs);
  /** The insertions that have no matching extraction yet. */
  private readonly insertions = new RecentCommands(copyDelayUsecs);
  /** See `HsmClocks.maxError`. */
  clockErrorUsecs = 0;
  /** See `ClusterRecord.isOutOfOrder`. */
  isOutOfOrder = false;

  add(copy: EventRef, original: EventRef): void {
    (this.indexes[logOf(copy)] ??= new IntegerList()).set(rowOf(copy), this.copies.length);
    this.copies.add(copy);
    this.originals.add(original);
  }

  /**
   * Records an event and returns its original, if any: the same command on the same target,
   * shortly before on another HSM.
   * @param by the sender, if known; commands from different users never match
   */
  pair(
    command: string,
    target: CommandTarget,
    event: HsmEvent,
    by: string | undefined,
    hasFailed: boolean,
  ): PendingCommand | undefined {
    let recent = this.commands.get(command);
    if (recent === undefined) {
      const successDelay = changeVerbs.has(verbOf(command)) ? changeDelayUsecs : copyDelayUsecs;
      // A failure's copy may seem later by as much as the estimate of the clocks is wrong.
      const delay = hasFailed
        ? Math.min(failureDelayUsecs + this.clockErrorUsecs, copyDelayUsecs)
        : successDelay;
      this.commands.set(command, (recent = new RecentCommands(delay)));
    }
    const original = this.pairAmong(recent, target, event, by);
    if (original !== undefined && original.by === undefined) {
      const heads = (this.lastCopies[logOf(original.event)] ??= new IntegerList());
      this.copyBefore.set(this.copies.length - 1, heads.at(rowOf(original.event)));
      heads.set(rowOf(original.event), this.copies.length - 1);
    }
    return original;
  }

  private find(
    recent: RecentCommands,
    target: CommandTarget,
    event: HsmEvent,
    by?: string,
  ): PendingCommand | undefined {
    return this.isOutOfOrder
      ? recent.findByTime(target, event, by)
      : recent.find(target, event, by);
  }

  private pairAmong(
    recent: RecentCommands,
    target: CommandTarget,
    event: HsmEvent,
    by: string | undefined,
  ): PendingCommand | undefined {
    const original = this.find(recent, target, event, by);
    if (original === undefined) {
      recent.add(target, event, by);
      return undefined;
    }
    original.hsms = { hsm: event.boot.hsmNumber, others: original.hsms };
    this.add(event.ref, original.event);
    return original;
  }

  /**
   * Records that an HSM generated or imported a key. Its deletion there is no copy of an earlier one: session keys on
   * two HSMs can have one handle.
   * @param deletions the opcodes that delete keys
   */
  addCreation(handle: ExactNumber, event: HsmEvent, deletions: Iterable<string>): void {
    const untilUsecs = this.isOutOfOrder ? event.timeUsecs - event.boot.aheadUsecs : Infinity;
    for (const opcode of deletions) this.commands.get(opcode)?.exclude(handle, event, untilUsecs);
  }

  /** Records that a key was extracted. Its insertion may seem earlier, if that HSM's clock is behind. */
  addExtraction(handle: ExactNumber, event: HsmEvent): void {
    const insertion = this.find(this.insertions, handle, event);
    if (insertion !== undefined) {
      insertion.hsms = { hsm: event.boot.hsmNumber, others: insertion.hsms };
      this.add(insertion.event, event.ref);
    }
    this.extractions.add(handle, event, undefined);
  }

  /** Records that a key was inserted, as a copy of its extraction from another HSM. */
  addInsertion(handle: ExactNumber, event: HsmEvent): void {
    const isExtracted = this.find(this.extractions, handle, event) !== undefined;
    this.pairAmong(isExtracted ? this.extractions : this.insertions, handle, event, undefined);
  }

  /** Undefined if the event is not a copy. */
  originalOf(event: EventRef): EventRef | undefined {
    const index = this.indexes[logOf(event)]?.at(rowOf(event)) ?? none;
    return index === none ? undefined : this.originals.at(index);
  }

  /** The copies of a command, if its sender was unknown when it was replayed. */
  copiesOfUnnamed(original: EventRef): readonly EventRef[] {
    const copies: EventRef[] = [];
    const last = this.lastCopies[logOf(original)]?.at(rowOf(original)) ?? none;
    for (let index = last; index !== none; index = this.copyBefore.at(index))
      copies.push(this.copies.at(index));
    return copies.reverse();
  }

  visit(visit: (copy: EventRef, original: EventRef) => void): void {
    const originals = this.originals.values();
    this.copies.values().forEach((copy, index) => visit(copy, originals[index] ?? noEvent));
  }
}
