import type { KeyLives } from '../audit/record/keyLives';
import type { KeyLife } from '../audit/record/keys';
import type { ExactNumber } from '../audit/text/exactNumber';
import { inParts } from '../audit/inParts';

/** So many keys are looked at between two steps: about a millisecond. */
const keysOfStep = 8192;

/** Gives a number to the keys that an event names: nearly always one, of a pair two. 0 is for events that name none. */
export class NamedKeys {
  private readonly first: ExactNumber[] = [0];
  /** All handles of the numbers that stand for several. */
  private readonly several = new Map<number, readonly ExactNumber[]>();
  private readonly ofOne = new Map<ExactNumber, number>();
  private readonly ofSeveral = new Map<string, number>();
  private lives: KeyLives | undefined;
  /** 1 for the numbers of handles that only session keys are known to have had. */
  ofSessions = new Uint8Array(0);
  /** Whether an event has a handle that its number does not stand for. */
  hasUnlisted = false;

  /** All numbers are below it. */
  get length(): number {
    return this.first.length;
  }

  handles(number: number): readonly ExactNumber[] {
    if (number === 0) return [];
    return this.several.get(number) ?? [this.first[number] ?? 0];
  }

  numberOf(handle: ExactNumber): number {
    let number = this.ofOne.get(handle);
    if (number === undefined) {
      number = this.first.push(handle) - 1;
      this.ofOne.set(handle, number);
    }
    return number;
  }

  numberOfAll(handles: readonly ExactNumber[]): number {
    const [first, second] = handles;
    if (first === undefined) return 0;
    if (second === undefined) return this.numberOf(first);
    for (const handle of handles) this.numberOf(handle);
    const name = handles.join();
    let number = this.ofSeveral.get(name);
    if (number === undefined) {
      number = this.first.push(first) - 1;
      this.ofSeveral.set(name, number);
      this.several.set(number, [...handles]);
    }
    return number;
  }

  /** 1 for the numbers that stand for one of some handles. */
  marksOf(handles: readonly ExactNumber[]): Uint8Array {
    const marks = new Uint8Array(this.length);
    for (const number of handles.flatMap((handle) => this.ofOne.get(handle) ?? []))
      marks[number] = 1;
    for (const [number, own] of this.several) {
      if (own.some((handle) => handles.includes(handle))) marks[number] = 1;
    }
    return marks;
  }

  /** Gives the counts of numbers that stand for several keys to those of each. */
  spread(counts: Uint32Array): void {
    for (const [number, handles] of this.several) {
      const count = counts[number] ?? 0;
      if (count === 0) continue;
      counts[number] = 0;
      for (const handle of handles) {
        const own = this.ofOne.get(handle) ?? 0;
        counts[own] = (counts[own] ?? 0) + count;
      }
    }
  }

  /** Takes what the record knows of keys, in steps. */
  *learn(keys: KeyLives): Generator<undefined, void, undefined> {
    const ofSessions = new Uint8Array(this.length);
    const ofTokens = new Uint8Array(this.length);
    const add = (from: number, to: number): void => {
      for (let index = from; index < to; index++) {
        const life = keys.at(index);
        const number = this.ofOne.get(life.handle);
        if (number === undefined) continue;
        const { kind } = life;
        if (kind === 'token') ofTokens[number] = 1;
        ofSessions[number] = Number(kind === 'session' && ofTokens[number] === 0);
      }
    };
    yield* inParts(0, keys.length, add, keysOfStep);
    this.lives = keys;
    this.ofSessions = ofSessions;
  }

  /** The keys that had a handle, the oldest first. */
  livesOf(handle: ExactNumber): readonly KeyLife[] {
    return [...(this.lives?.withHandle(handle) ?? [])];
  }

  /** The key that had the handle of a number at a time, Unix µs: an HSM uses handles again. */
  lifeOf(number: number, time: number): KeyLife | undefined {
    const [handle, second] = this.handles(number);
    if (handle === undefined || second !== undefined) return undefined;
    return this.lives?.withHandleAt(handle, time);
  }
}
