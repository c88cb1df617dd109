import type { EventBatch } from './eventBatch';
import { compareKeys, orderKey, type OrderKey } from './timeOrder';

/** Rows [from, to) of a batch that are adjacent in the merged order. */
export interface EventRun {
  readonly batch: EventBatch;
  readonly from: number;
  readonly to: number;
}

/** The merge's position in one file. */
export class Cursor {
  private batch: EventBatch | undefined;
  private row = 0;
  private hasEnded = false;

  /**
   * @param key the key of the next event
   * @param index the file's position, which breaks ties
   * @param batches the file's events in order, read lazily
   */
  constructor(
    private key: OrderKey,
    private readonly index: number,
    private readonly batches: AsyncIterator<EventBatch>,
  ) {}

  get ended(): boolean {
    return this.hasEnded;
  }

  isBefore(other: Cursor): boolean {
    return (compareKeys(this.key, other.key) || this.index - other.index) < 0;
  }

  /** Whether `fill` must be awaited before the next run. */
  get isEmpty(): boolean {
    return this.batch === undefined;
  }

  /**
   * Takes the buffered events that precede the other cursor's next one. Undefined if none are
   * buffered.
   */
  nextRun(other: Cursor | undefined): EventRun | undefined {
    const { batch } = this;
    if (batch === undefined) return undefined;
    const from = this.row;
    do {
      this.row++;
      if (this.row === batch.length) break;
      this.key = orderKey(batch, this.row, this.key);
    } while (other === undefined || this.isBefore(other) || Number.isNaN(batch.time(this.row)));
    const to = this.row;
    if (to === batch.length) this.batch = undefined;
    return { batch, from, to };
  }

  /** Reads the next non-empty batch, or reaches the end of the file. */
  async fill(): Promise<void> {
    this.row = 0;
    for (;;) {
      const { done, value } = (await this.batches.next()) as IteratorResult<EventBatch, undefined>;
      if (done === true) {
        this.batch = undefined;
        this.hasEnded = true;
        return;
      }
      if (value.length === 0) continue;
      this.batch = value;
      this.key = orderKey(value, 0, this.key);
      return;
    }
  }
}

/** A min-heap of cursors. */
export class CursorHeap {
  private readonly cursors: Cursor[];

  constructor(cursors: readonly Cursor[]) {
    this.cursors = [...cursors].sort((a, b) => (a.isBefore(b) ? -1 : 1));
  }

  get least(): Cursor | undefined {
    return this.cursors[0];
  }

  /** The next cursor after `least`. */
  get second(): Cursor | undefined {
    const left = this.cursors[1];
    const right = this.cursors[2];
    return left === undefined || right === undefined || left.isBefore(right) ? left : right;
  }

  /** Restores the heap after `least` has advanced. */
  settle(): void {
    const { cursors } = this;
    const first = cursors[0];
    if (first === undefined) return;
    const last = first.ended ? cursors.pop() : first;
    if (last === undefined || cursors.length === 0) return;
    let at = 0;
    for (;;) {
      const left = 2 * at + 1;
      const right = left + 1;
      let child = cursors[left];
      let place = left;
      const other = cursors[right];
      if (child !== undefined && other?.isBefore(child) === true) {
        child = other;
        place = right;
      }
      if (child?.isBefore(last) !== true) break;
      cursors[at] = child;
      at = place;
    }
    cursors[at] = last;
  }
}
