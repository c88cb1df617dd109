import { firstAtLeast } from '../../../log/ordering/binarySearch';
import type { Place } from '../../record/recordLog';
import { NumberList } from '../../record/tables/columns';
import { day, dayOf } from '../series';

/** Events in time order, without an object for each. */
export class Tally {
  readonly places = new NumberList();
  /** Unix µs. */
  readonly times = new NumberList();

  add(place: Place, time: number): void {
    this.places.add(place);
    this.times.add(time);
  }

  get count(): number {
    return this.places.length;
  }

  get first(): number {
    return this.times.at(0);
  }

  get last(): number {
    return this.times.at(this.count - 1);
  }

  /** The index of the first event at or after a time, which is also how many came before it. */
  indexAt(time: number): number {
    return firstAtLeast(this.times.values(), time);
  }

  /** How many events are in [from, to). */
  between(from: number, to: number): number {
    return this.indexAt(to) - this.indexAt(from);
  }

  /** The UTC days that have events, each by its start in Unix µs. */
  get perDay(): readonly { readonly day: number; readonly count: number }[] {
    const days = [];
    for (let from = 0; from < this.count;) {
      const start = dayOf(this.times.at(from)) * day;
      const to = Math.max(from + 1, this.indexAt(start + day));
      days.push({ day: start, count: to - from });
      from = to;
    }
    return days;
  }
}
