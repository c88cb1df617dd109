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
  isDone = false;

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
        this.isDone = true;
        return;
      }
      if (value.length === 0) continue;
      this.batch = value;
      this.key = orderKey(value, 0, this.key);
      return;
    }
  }
}
