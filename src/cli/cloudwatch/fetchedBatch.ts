import type { EventOrigin } from '../../audit/export/exportedEvent';
import type { Who } from '../../audit/record/who';
import type { StreamEvent } from '../../sources/fetch/eventMerge';
import { type StrayText, LogBatch } from '../input/eventBatch';
import { JoinedTexts } from '../../audit/table/joinedLog';

export interface PrintedEvent extends StreamEvent {
  /** The event arrived late, so newer ones may have been printed already. */
  readonly isLate?: boolean;
}

/** Characters of stray text to show. */
const shownLength = 200;

/** Fetched events as a batch. Entries that are not audit events become stray text. */
export class FetchedBatch extends LogBatch {
  /** CloudWatch gives the stream of every event. */
  readonly isNamed = true;
  readonly isOneStream: boolean;
  readonly strayTexts: readonly StrayText[];
  /** Who sent a row's command. Only set if the format needs it. */
  whoOf: ((row: number) => Who) | undefined;
  /** Each row's index in `events`. */
  private readonly fetched: readonly number[];

  constructor(private readonly events: readonly PrintedEvent[]) {
    const texts = new JoinedTexts(events.map(({ event }) => event.message));
    super(texts.log);
    this.isOneStream = events.every(({ stream }) => stream === events[0]?.stream);
    this.fetched = Array.from({ length: this.length }, (_, row) => texts.textOf(row));
    const betweens: StrayText[] = [];
    let row = 0;
    for (const [index, { event }] of events.entries()) {
      const first = row;
      while (this.fetched[row] === index) row++;
      if (row > first) continue;
      const text = event.message.trim().slice(0, shownLength);
      betweens.push({ before: row, line: undefined, text });
    }
    this.strayTexts = betweens;
  }

  stream(row: number): string | undefined {
    return this.streamOf(row)?.name;
  }

  origin(row: number): EventOrigin {
    const stream = this.streamOf(row);
    const who = this.whoOf?.(row);
    return { cluster: stream?.cluster.name, stream: stream?.name, ...(who && { who }) };
  }

  isLate(row: number): boolean {
    return this.eventOf(row)?.isLate === true;
  }

  private streamOf(row: number) {
    return this.eventOf(row)?.stream;
  }

  private eventOf(row: number) {
    return this.events[this.fetched[row] ?? -1];
  }
}
