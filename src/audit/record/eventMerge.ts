import { logOf, rowOf, type RecordLog } from './recordLog';
import type { StartEvents } from './startEvents';

/** Called with each event: the number of its start, its index there, and its time, NaN where it has none. */
export type VisitEvent = (start: number, index: number, time: number) => void;

/** So many events are visited between two steps: about a millisecond. */
const eventsOfStep = 1024;

/** Where the merge stands in one start. */
class Cursor {
  index = 0;
  /** The printed time of the next event and of the one behind it, Unix µs; NaN where they have none. */
  own = NaN;
  private following = NaN;
  /** When the next event is taken for having come. */
  time = NaN;

  constructor(
    readonly number: number,
    private readonly events: StartEvents,
    private readonly logs: readonly RecordLog[],
  ) {
    this.own = this.timeOf(0);
    this.following = this.timeOf(1);
    this.time = this.comes(-Infinity);
  }

  get isDone(): boolean {
    return this.index >= this.events.places.length;
  }

  private timeOf(index: number): number {
    const { places } = this.events;
    if (index >= places.length) return NaN;
    const place = places[index] ?? 0;
    return this.logs[logOf(place)]?.table.time(rowOf(place)) ?? NaN;
  }

  /** A clock that was wrong once must not hold up all that follows. */
  private comes(before: number): number {
    const { own, following } = this;
    if (Number.isNaN(own)) return before;
    return following < own ? following : own;
  }

  next(): void {
    this.index++;
    this.own = this.following;
    this.following = this.timeOf(this.index + 1);
    this.time = this.comes(this.time);
  }
}

/**
 * Visits the events of all starts in the order of time, those of one start in the order in which it wrote them. The
 * clocks of HSMs differ a little, so that the order across them is as good as they are. Goes on in steps.
 */
export function* visitInOrder(
  starts: readonly StartEvents[],
  logs: readonly RecordLog[],
  visit: VisitEvent,
): Generator<undefined, void, undefined> {
  const heap = starts.map((events, number) => new Cursor(number, events, logs));
  heap.sort((one, other) => one.time - other.time || one.number - other.number);
  while (heap.length > 0) {
    visitSome(heap, visit);
    yield;
  }
}

/** One step. A function of its own, as loops in generators run much slower. */
function visitSome(heap: Cursor[], visit: VisitEvent): void {
  for (let visited = 0; visited < eventsOfStep; visited++) {
    const cursor = heap[0];
    if (cursor === undefined) return;
    visit(cursor.number, cursor.index, cursor.own);
    cursor.next();
    settle(heap);
  }
}

/** Puts the first one where it belongs after it went on. */
function settle(heap: Cursor[]): void {
  const first = heap[0];
  const moved = first?.isDone === true ? heap.pop() : first;
  if (moved === undefined || heap.length === 0) return;
  let at = 0;
  for (;;) {
    const left = 2 * at + 1;
    if (left >= heap.length) break;
    const right = left + 1 < heap.length ? heap[left + 1] : undefined;
    let child = heap[left];
    let place = left;
    if (child !== undefined && right !== undefined && right.time < child.time) {
      child = right;
      place = left + 1;
    }
    if (child === undefined || child.time >= moved.time) break;
    heap[at] = child;
    at = place;
  }
  heap[at] = moved;
}
