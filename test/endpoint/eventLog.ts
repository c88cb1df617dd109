import {
  eventKey,
  keyAfter,
  keyAtTime,
  keyBefore,
  LOWEST_KEY,
  type EventKey,
  type LogEvent,
} from './eventKey';

/** One stream's events, sorted by time and then arrival. */
export class EventLog {
  /** The time of the oldest event that has expired, Unix ms. */
  firstExpired: number | undefined;
  /** The time of the newest event that has expired, Unix ms. */
  lastExpired = -Infinity;
  private readonly events: LogEvent[] = [];

  get length(): number {
    return this.events.length;
  }

  get last(): LogEvent | undefined {
    return this.events.at(-1);
  }

  add(events: readonly LogEvent[]): void {
    let sorted = true;
    for (const event of events) {
      const last = this.last;
      if (last !== undefined && compare(last, event) > 0) sorted = false;
      this.events.push(event);
    }
    if (!sorted) this.events.sort(compare);
  }

  /** Removes the events before a time, as the retention period does. */
  expire(before: number): void {
    const expired = this.events.splice(0, this.indexOf(keyAtTime(before)));
    this.firstExpired ??= expired[0]?.timestamp;
    this.lastExpired = expired.at(-1)?.timestamp ?? this.lastExpired;
  }

  /** The times of the events that had arrived by a time; undefined if none had. */
  asOf(time: number): { first: number; last: number; ingested: number } | undefined {
    let times;
    for (const { timestamp, ingestionTime } of this.events) {
      if (ingestionTime > time) continue;
      times ??= { first: timestamp, last: timestamp, ingested: ingestionTime };
      times.last = timestamp;
      times.ingested = Math.max(times.ingested, ingestionTime);
    }
    return times;
  }

  at(index: number): LogEvent | undefined {
    return this.events[index];
  }

  /** The index of the first event at or after the key, or the length if there is none. */
  indexOf(key: EventKey): number {
    let low = 0;
    let high = this.events.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const event = this.events[middle];
      if (event !== undefined && eventKey(event) < key) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The boundary before the event at the index; at the length, the one after the last event. */
  boundaryAt(index: number): EventKey {
    const before = this.events[index - 1];
    if (before !== undefined) return keyAfter(before);
    const after = this.events[index];
    return after === undefined ? LOWEST_KEY : keyBefore(after);
  }
}

function compare(left: LogEvent, right: LogEvent): number {
  return left.timestamp - right.timestamp || left.sequence - right.sequence;
}
