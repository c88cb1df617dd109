import { lastNotAbove } from '../record/numberList';
import type { Place } from '../record/recordLog';
import type { RecordRow } from './recordTable';

/** Collects the events that a report cites and numbers them in file order. */
export class Citations {
  private readonly rows: { evidence: readonly number[] }[] = [];

  /** Attaches evidence to a row. `number` later replaces the places with citation numbers. */
  cite(row: object, events: readonly (Place | undefined)[]): RecordRow {
    const cited = { ...row, evidence: events.filter((event) => event !== undefined) };
    this.rows.push(cited);
    return cited;
  }

  /** Numbers the citations and returns their distinct places. Call once, after the last `cite`. */
  number(): Float64Array {
    const places = Float64Array.from(new Set(this.rows.flatMap(({ evidence }) => evidence))).sort();
    for (const row of this.rows) {
      const numbers = row.evidence.map(
        (event) => lastNotAbove(places.length, (index) => places[index] ?? 0, event) + 1,
      );
      row.evidence = [...new Set(numbers)].sort((one, other) => one - other);
    }
    return places;
  }
}
