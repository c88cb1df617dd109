import { lastAtOrBefore } from '../../audit/ordering/binarySearch';
import type { LogEvent } from '../../audit/event/auditEvent';
import type { EventOrigin } from '../../audit/export/exportedEvent';
import type { StrayText, EventBatch } from './eventBatch';

/** Joins the batches of one file, optionally reordering the rows. */
export class JoinedBatch implements EventBatch {
  readonly length: number;
  readonly strayTexts: readonly StrayText[] = [];
  readonly client: EventBatch['client'];
  /** The first row of each batch. */
  private readonly firsts: readonly number[];

  /** @param rows the row order; defaults to file order */
  constructor(
    private readonly batches: readonly EventBatch[],
    private readonly rows?: Uint32Array,
  ) {
    const firsts: number[] = [];
    let length = 0;
    for (const batch of batches) {
      firsts.push(length);
      length += batch.length;
    }
    this.firsts = firsts;
    this.length = length;
    if (batches[0]?.client !== undefined) {
      this.client = (row) =>
        this.at(row, (batch, its) => {
          if (batch.client === undefined) throw new TypeError('events among the lines of a client');
          return batch.client(its);
        });
    }
  }

  time(row: number): number {
    return this.at(row, (batch, its) => batch.time(its));
  }

  sequence(row: number): bigint | undefined {
    return this.at(row, (batch, its) => batch.sequence(its));
  }

  event(row: number): LogEvent {
    return this.at(row, (batch, its) => batch.event(its));
  }

  eventText(row: number): string {
    return this.at(row, (batch, its) => batch.eventText(its));
  }

  stream(row: number): string | undefined {
    return this.at(row, (batch, its) => batch.stream(its));
  }

  origin(row: number): EventOrigin {
    return this.at(row, (batch, its) => batch.origin(its));
  }

  /** Calls `value` with the batch that holds a row, and the row's number there. */
  at<Value>(row: number, value: (batch: EventBatch, row: number) => Value): Value {
    const joined = this.rows?.[row] ?? row;
    const index = lastAtOrBefore(this.firsts, joined);
    const batch = this.batches[index];
    if (batch === undefined) throw new RangeError(`no event ${row} of ${this.length}`);
    return value(batch, joined - (this.firsts[index] ?? 0));
  }
}
