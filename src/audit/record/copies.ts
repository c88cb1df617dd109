import type { ExactNumber } from '../text/exactNumber';
import { logOf, rowOf, type Place } from './recordLog';
import { IntegerList, none, NumberList } from './numberList';

/** A list that is cheaper to make than an array. */
interface HsmChain {
  readonly hsm: number;
  readonly others: HsmChain | undefined;
}

function includes(chain: HsmChain | undefined, hsm: number): boolean {
  let link = chain;
  while (link !== undefined && link.hsm !== hsm) link = link.others;
  return link !== undefined;
}

/** A command whose copies may still come. */
interface Action {
  readonly subject: Subject;
  /** Who sent it, where that is known. */
  readonly by: string | undefined;
  readonly event: Place;
  readonly time: number;
  /** The HSMs that have recorded it. */
  hsms: HsmChain;
  /** The one before on the same subject, and how many there are. */
  readonly before: Action | undefined;
  readonly depth: number;
}

/** An event, and the HSM that recorded it. */
interface HsmEvent {
  readonly place: Place;
  readonly time: number;
  readonly start: { readonly hsmNumber: number };
}

/** No more of the same commands are looked through, however fast they come. */
const mostAtOnce = 64;

/** What a command was run on, told apart by value. */
type Subject = string | ExactNumber | undefined;

/** So much later, in µs, another HSM may record the same command. */
const longestDelay = 1_000_000;
/** And so much later a key that has left one HSM enters another. */
const longestWay = 5_000_000;
/** No more commands of this kind are remembered than twice as many, unless they come that fast. */
const mostRemembered = 1000;

/** The latest commands of one kind. */
class Recent {
  /** Mostly the only one whose copies may still come, so that the map stays empty. */
  private newest: Action | undefined;
  private readonly others = new Map<Subject, Action>();
  private oldest = -Infinity;

  constructor(private readonly longest: number) {}

  private lastOn(subject: Subject): Action | undefined {
    const { newest, others } = this;
    if (newest !== undefined && newest.subject === subject) return newest;
    return others.size === 0 ? undefined : others.get(subject);
  }

  find(subject: Subject, { start, time }: HsmEvent, by: string | undefined): Action | undefined {
    let action = this.lastOn(subject);
    for (; action !== undefined && time - action.time <= this.longest; action = action.before) {
      const maySame = by === undefined || action.by === undefined || action.by === by;
      if (maySame && !includes(action.hsms, start.hsmNumber)) return action;
    }
    return undefined;
  }

  add(subject: Subject, { start, time, place }: HsmEvent, by: string | undefined): void {
    const { newest, others, longest } = this;
    const last = this.lastOn(subject);
    const isInTime = last !== undefined && time - last.time <= longest;
    const before = isInTime && last.depth < mostAtOnce ? last : undefined;
    const depth = before === undefined ? 0 : before.depth + 1;
    if (newest !== undefined && time - newest.time <= longest) others.set(newest.subject, newest);
    const hsms = { hsm: start.hsmNumber, others: undefined };
    this.newest = { subject, by, event: place, time, hsms, before, depth };
    if (others.size > mostRemembered && time - this.oldest > longest) {
      for (const [old, action] of others) {
        if (time - action.time > longest) others.delete(old);
      }
      this.oldest = time;
    }
  }
}

/** Folds what several HSMs have recorded of one command: its first event is the original, the others are copies. */
export class Copies {
  private readonly copies = new NumberList();
  private readonly originals = new NumberList();
  /** For each row of each log, its index among the copies. */
  private readonly indexes: (IntegerList | undefined)[] = [];
  private readonly commands = new Map<string, Recent>();
  private readonly ways = new Recent(longestWay);

  add(copy: Place, original: Place): void {
    (this.indexes[logOf(copy)] ??= new IntegerList()).set(rowOf(copy), this.copies.length);
    this.copies.add(copy);
    this.originals.add(original);
  }

  /**
   * Finds the event of which this one is a copy, and remembers it: the same command on the same subject, on another HSM
   * shortly before. Two of the same HSM are two commands.
   *
   * @param by who sent it, where that is known: commands of two users are two commands
   */
  fold(
    command: string,
    subject: Subject,
    event: HsmEvent,
    by: string | undefined,
  ): Action | undefined {
    let recent = this.commands.get(command);
    if (recent === undefined) this.commands.set(command, (recent = new Recent(longestDelay)));
    return this.folded(recent, subject, event, by);
  }

  private folded(
    recent: Recent,
    subject: Subject,
    event: HsmEvent,
    by: string | undefined,
  ): Action | undefined {
    const original = recent.find(subject, event, by);
    if (original === undefined) {
      recent.add(subject, event, by);
      return undefined;
    }
    original.hsms = { hsm: event.start.hsmNumber, others: original.hsms };
    this.add(event.place, original.event);
    return original;
  }

  /** A key leaves an HSM. */
  keyOut(handle: ExactNumber, event: HsmEvent): void {
    this.ways.add(handle, event, undefined);
  }

  /** A key enters an HSM: a copy of its leaving another one. */
  keyIn(handle: ExactNumber, event: HsmEvent): void {
    this.folded(this.ways, handle, event, undefined);
  }

  /** The event of which another one is a copy; undefined where it is none. */
  originalOf(event: Place): Place | undefined {
    const index = this.indexes[logOf(event)]?.at(rowOf(event)) ?? none;
    return index === none ? undefined : this.originals.at(index);
  }

  /** Calls `visit` with each copy and its original. */
  visit(visit: (copy: Place, original: Place) => void): void {
    const originals = this.originals.values();
    this.copies.values().forEach((copy, index) => visit(copy, originals[index] ?? 0));
  }
}
