import { lastNotAbove } from '../../../log/collections/binarySearch';
import type { ExactNumber } from '../../../log/text/exactNumber';
import type { EventRef } from '../recordLog';
import type { Hsm } from './hsms';
import { KeyIs, type KeyColumns } from './keyColumns';
import type { KeyEntry, KeyOrigin } from './keys';
import { none, RowViews } from './columns';
import { lastRestore, type Change, type PresenceMark } from './presence';

/** Keys grouped by handle number. Group n runs from `starts[n]` up to `starts[n + 1]`. */
interface ByHandle {
  readonly keys: Int32Array;
  readonly starts: Int32Array;
}

/** The keys of a record, in the order of their first events. */
export class KeyEntries extends RowViews<KeyEntry> {
  private byHandle: ByHandle | undefined;

  constructor(private readonly columns: KeyColumns) {
    super(columns.length, (key) => new KeyView(columns, key));
  }

  /** The keys that had a handle, oldest first. HSMs reuse handles. */
  withHandle(handle: ExactNumber): RowViews<KeyEntry> {
    const { keys, from, count } = this.rangeOf(handle);
    return new RowViews(count, (index) => this.at(keys[from + index] ?? 0));
  }

  /** The key that had a handle at a time (Unix µs), or else the first to get it later. */
  withHandleAt(handle: ExactNumber, timeUsecs: number): KeyEntry | undefined {
    const key = this.indexAt(handle, timeUsecs);
    return key === none ? undefined : this.at(key);
  }

  /** The index of that key, or `none`. */
  indexAt(handle: ExactNumber, timeUsecs: number): number {
    const { keys, from, count } = this.rangeOf(handle);
    if (count === 0) return none;
    const { since } = this.columns;
    const index = lastNotAbove(count, (at) => since.at(keys[from + at] ?? 0), timeUsecs);
    return keys[from + Math.max(0, index)] ?? 0;
  }

  /**
   * Like `indexAt`, for the events of one handle in time order. Session keys are local to an HSM, so
   * an HSM keeps its key when another HSM gives out the same handle.
   * @param found receives the index of each event's key
   */
  assign(
    handle: ExactNumber,
    timesUsecs: Float64Array,
    found: Int32Array,
    refOf: (event: number) => EventRef,
    hsmOf: (event: number) => string | undefined,
  ): void {
    const { columns } = this;
    const { keys, from, count } = this.rangeOf(handle);
    found.fill(count === 0 ? none : (keys[from] ?? 0));
    if (count < 2) return;
    const lastOnHsm = new Map<string | undefined, number>();
    let next = from + 1;
    for (let event = 0; event < found.length; event++) {
      const time = timesUsecs[event] ?? 0;
      while (next < from + count && columns.since.at(keys[next] ?? 0) <= time) next++;
      let key = keys[next - 1] ?? 0;
      if (columns.hsms.length > 1) {
        const hsm = hsmOf(event);
        const last = lastOnHsm.get(hsm) ?? key;
        const mayBeDisplaced = columns.is(last, KeyIs.replaced) && !columns.is(key, KeyIs.token);
        if (mayBeDisplaced && !columns.marksOf(key).some((mark) => mark.hsm.name === hsm))
          key = last;
        lastOnHsm.set(hsm, key);
      }
      // The next key may have the same time as a deletion, or an earlier one if the clock was set back.
      const previous = keys[Math.max(from, next - 2)] ?? 0;
      const deletesPrevious =
        columns.end.at(previous) === refOf(event) && !columns.is(previous, KeyIs.replaced);
      found[event] = deletesPrevious ? previous : key;
    }
  }

  /** The keys that may exist at a time, Unix µs. Excludes those created later or permanently deleted. */
  candidatesAt(timeUsecs: number): RowViews<KeyEntry> {
    const { columns } = this;
    const restored = columns.hsms.reduce(
      (last, hsm) => Math.max(last, lastRestore(hsm, timeUsecs)?.atUsecs ?? last),
      -Infinity,
    );
    const found: number[] = [];
    for (let key = 0; key < this.length; key++) {
      if (columns.beginTime.at(key) > timeUsecs && columns.is(key, KeyIs.created | KeyIs.appeared))
        continue;
      const end = columns.endTime.at(key);
      const isDeleted = end <= timeUsecs && columns.hasEnded(key);
      if (!isDeleted || (restored > end && columns.kindOf(key) !== 'session')) found.push(key);
    }
    return new RowViews(found.length, (index) => this.at(found[index] ?? 0));
  }

  private rangeOf(handle: ExactNumber): { keys: Int32Array; from: number; count: number } {
    const { keys, starts } = (this.byHandle ??= this.sortByHandle());
    const number = this.columns.handles.find(handle);
    if (number === none) return { keys, from: 0, count: 0 };
    const from = starts[number] ?? 0;
    return { keys, from, count: (starts[number + 1] ?? from) - from };
  }

  /** A counting sort. */
  private sortByHandle(): ByHandle {
    const { handle, handles } = this.columns;
    const starts = new Int32Array(handles.length + 1);
    for (let key = 0; key < this.length; key++)
      starts[handle.at(key)] = (starts[handle.at(key)] ?? 0) + 1;
    for (let number = 0, sum = 0; number < starts.length; number++)
      starts[number] = sum += starts[number] ?? 0;
    const keys = new Int32Array(this.length);
    for (let key = this.length - 1; key >= 0; key--) {
      const at = (starts[handle.at(key)] ?? 0) - 1;
      starts[handle.at(key)] = at;
      keys[at] = key;
    }
    return { keys, starts };
  }
}

const noHsms: readonly Hsm[] = [];

class KeyView implements KeyEntry {
  private knownMarks: readonly PresenceMark[] | undefined;

  constructor(
    private readonly columns: KeyColumns,
    private readonly key: number,
  ) {}

  private is(bits: number): boolean {
    return this.columns.is(this.key, bits);
  }

  private get begin(): Change {
    const { columns, key } = this;
    return { timeUsecs: columns.beginTime.at(key), event: columns.begin.at(key) };
  }

  get handle(): ExactNumber {
    return this.columns.handleOf(this.key);
  }

  get kind(): KeyEntry['kind'] {
    return this.columns.kindOf(this.key);
  }

  get origin(): KeyOrigin | undefined {
    if (this.is(KeyIs.generated)) return 'generated';
    if (this.is(KeyIs.imported)) return 'imported';
    return this.is(KeyIs.derived) ? 'derived' : undefined;
  }

  get created(): Change | undefined {
    if (!this.is(KeyIs.created)) return undefined;
    return this.is(KeyIs.createdInGap) ? { ...this.begin, isCopy: true } : this.begin;
  }

  get appeared(): Change | undefined {
    return this.is(KeyIs.appeared) ? this.begin : undefined;
  }

  get ended(): Change | undefined {
    const { columns, key } = this;
    if (!columns.hasEnded(key)) return undefined;
    return { timeUsecs: columns.endTime.at(key), event: columns.end.at(key) };
  }

  get endedUnlogged(): boolean {
    return this.is(KeyIs.disconnected | KeyIs.replaced) && this.columns.hasEnded(this.key);
  }

  get isBackedUp(): boolean {
    return this.kind !== 'session';
  }

  get marks(): readonly PresenceMark[] {
    return (this.knownMarks ??= this.columns.marksOf(this.key));
  }

  get keptOn(): readonly Hsm[] {
    return noHsms;
  }
}
