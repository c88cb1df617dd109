import type { Steps } from '../../../log/collections/slices';
import { getOrAdd } from '../../../log/collections/maps';
import type { KeyEntries } from '../../../cluster/record/tables/keyEntries';
import type { KeyEntry } from '../../../cluster/record/tables/keys';
import type { ExactNumber } from '../../../log/text/exactNumber';
import { inBatches } from '../../../log/collections/batches';

/** About a millisecond of work. */
const keysPerStep = 8192;

/** Interns the key handles that an event names (usually one, two for a key pair) as one number. 0 means none. */
export class KeyHandles {
  private readonly first: ExactNumber[] = [0];
  /** The handles of each number that stands for more than one. */
  private readonly several = new Map<number, readonly ExactNumber[]>();
  private readonly byHandle = new Map<ExactNumber, number>();
  private readonly byHandles = new Map<string, number>();
  private entries: KeyEntries | undefined;
  /** By number: 1 if the handle is only known to have belonged to session keys. */
  isSessionKey = new Uint8Array(0);
  /** Whether any event has a further handle that is not interned here, so that a search must read the rows. */
  hasUnlisted = false;

  get length(): number {
    return this.first.length;
  }

  handles(number: number): readonly ExactNumber[] {
    if (number === 0) return [];
    return this.several.get(number) ?? [this.first[number] ?? 0];
  }

  intern(handle: ExactNumber): number {
    return getOrAdd(this.byHandle, handle, () => this.first.push(handle) - 1);
  }

  internAll(handles: readonly ExactNumber[]): number {
    const [first, second] = handles;
    if (first === undefined) return 0;
    if (second === undefined) return this.intern(first);
    for (const handle of handles) this.intern(handle);
    return getOrAdd(this.byHandles, handles.join(), () => {
      const number = this.first.push(first) - 1;
      this.several.set(number, [...handles]);
      return number;
    });
  }

  /** By number: 1 if it includes one of the handles. */
  match(handles: readonly ExactNumber[]): Uint8Array {
    const marks = new Uint8Array(this.length);
    for (const number of handles.flatMap((handle) => this.byHandle.get(handle) ?? []))
      marks[number] = 1;
    const wanted = new Set(handles);
    for (const [number, own] of this.several) {
      if (own.some((handle) => wanted.has(handle))) marks[number] = 1;
    }
    return marks;
  }

  /** Moves the count of each key pair to its individual keys. */
  splitPairCounts(counts: Uint32Array): void {
    for (const [number, handles] of this.several) {
      const count = counts[number] ?? 0;
      if (count === 0) continue;
      counts[number] = 0;
      for (const handle of handles) {
        const own = this.byHandle.get(handle) ?? 0;
        counts[own] = (counts[own] ?? 0) + count;
      }
    }
  }

  /** Loads the record's key lifetimes. */
  *loadEntries(keys: KeyEntries): Steps<void> {
    const isSessionKey = new Uint8Array(this.length);
    const wasTokenKey = new Uint8Array(this.length);
    const add = (from: number, to: number): void => {
      for (let index = from; index < to; index++) {
        const key = keys.at(index);
        const number = this.byHandle.get(key.handle);
        if (number === undefined) continue;
        const { kind } = key;
        if (kind === 'token') wasTokenKey[number] = 1;
        isSessionKey[number] = Number(kind === 'session' && wasTokenKey[number] === 0);
      }
    };
    yield* inBatches(0, keys.length, add, keysPerStep);
    this.entries = keys;
    this.isSessionKey = isSessionKey;
  }

  /** The keys that have had a handle, oldest first. */
  entriesOf(handle: ExactNumber): readonly KeyEntry[] {
    return [...(this.entries?.withHandle(handle) ?? [])];
  }

  /** The key that had the handle at a time, Unix µs. HSMs reuse handles. */
  entryAt(number: number, timeUsecs: number): KeyEntry | undefined {
    const [handle, second] = this.handles(number);
    if (handle === undefined || second !== undefined) return undefined;
    return this.entries?.withHandleAt(handle, timeUsecs);
  }
}
