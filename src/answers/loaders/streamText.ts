import { partitionPoint } from '../../log/collections/binarySearch';
import { ChainedText } from '../../log/text/chainedText';
import type { LogText } from '../../log/text/logText';
import type { MsRange } from '../../log/time/units';
import { createKnownEventFilter } from '../../sources/model/knownEvents';
import type { StoredEvent } from '../../sources/model/logGroup';
import {
  compareEvents,
  joinMessages,
  separatorAfter,
  sortStoredEvents,
} from '../../sources/model/storedEvents';

/** A part of the text grows up to about this length. Appending copies only the last part. */
const partLength = 1 << 16;

/** The text of a stream at one moment. Later events do not change it. */
export interface TextVersion {
  readonly text: LogText;
  /** The length of the prefix that it shares with the previous version. */
  readonly unchanged: number;
}

/** The events of a stream in order, kept once: as their joined text, and where each is in it. */
export class StreamText {
  private readonly text = new ChainedText();
  /** By event: its timestamp in Unix ms, and the offset and length of its message. */
  private readonly timestamps: number[] = [];
  private readonly starts: number[] = [];
  private readonly lengths: number[] = [];
  /** Where the text first differs from the last version; undefined if it does not. */
  private changedAt: number | undefined = 0;

  /** In UTF-16 code units. */
  get length(): number {
    return this.text.length;
  }

  /** The timestamps of all events, ascending. Unix ms. */
  get times(): readonly number[] {
    return this.timestamps;
  }

  /** Returns the text, or undefined if it has not changed since the last call. */
  takeVersion(): TextVersion | undefined {
    const { changedAt: unchanged, text } = this;
    this.changedAt = undefined;
    return unchanged === undefined ? undefined : { text: text.copy(), unchanged };
  }

  /** Drops the known events. They are sorted, so only those of the same times are compared. */
  dropKnown(events: readonly StoredEvent[]): readonly StoredEvent[] {
    const from = events[0]?.timestamp ?? Infinity;
    const to = (events.at(-1)?.timestamp ?? 0) + 1;
    return createKnownEventFilter(this.eventsIn({ from, to }))(events);
  }

  /**
   * @param events new ones, in order
   * @returns whether they all follow the known events
   */
  insert(events: readonly StoredEvent[]): boolean {
    const [first] = events;
    if (first === undefined) return true;
    const { length } = this.timestamps;
    let kept = this.indexAt(first.timestamp + 1);
    while (kept > 0 && compareEvents(this.eventAt(kept - 1), first) > 0) kept--;
    const later = this.slice(kept, length);
    this.text.truncate(this.starts[kept] ?? this.length);
    this.changedAt = Math.min(this.changedAt ?? Infinity, this.length);
    for (const column of [this.timestamps, this.starts, this.lengths]) column.length = kept;
    this.append(sortStoredEvents([...later, ...events]));
    return kept === length;
  }

  eventsIn({ from, to }: MsRange): readonly StoredEvent[] {
    return this.slice(this.indexAt(from), this.indexAt(to));
  }

  /** The total length of the messages in a time range. */
  countCharacters({ from, to }: MsRange): number {
    const lengths = this.lengths.slice(this.indexAt(from), this.indexAt(to));
    return lengths.reduce((sum, length) => sum + length, 0);
  }

  private append(events: readonly StoredEvent[]): void {
    let end = this.length;
    let first = 0;
    for (const [index, { timestamp, message }] of events.entries()) {
      this.timestamps.push(timestamp);
      this.starts.push(end);
      this.lengths.push(message.length);
      end += message.length + separatorAfter(message).length;
      if (end - this.length < partLength && index < events.length - 1) continue;
      this.text.extend(joinMessages(events.slice(first, index + 1)), partLength);
      first = index + 1;
    }
  }

  /** The first event at or after a time. */
  private indexAt(timeMs: number): number {
    const { timestamps } = this;
    return partitionPoint(timestamps.length, (at) => (timestamps[at] ?? 0) < timeMs);
  }

  private slice(from: number, to: number): readonly StoredEvent[] {
    return Array.from({ length: to - from }, (_, at) => this.eventAt(from + at));
  }

  private eventAt(index: number): StoredEvent {
    const start = this.starts[index] ?? 0;
    const message = this.text.slice(start, start + (this.lengths[index] ?? 0));
    return { timestamp: this.timestamps[index] ?? 0, message };
  }
}
