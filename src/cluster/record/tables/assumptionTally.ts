import { dayUsecs } from '../../../log/time/units';

/** An assumption fails only after misses on this many days, because those of one day can be a single incident. */
const independentDays = 3;
/** An assumption that has never held also fails if `independentDays` misses span more than this many days. */
const incidentDays = 7;

/** Counts how often an assumption about the log was tested, and how often it held. */
export class AssumptionTally {
  count = 0;
  held = 0;
  private readonly missed = new Set<number>();

  /** @param minShare the fraction of tests in which the assumption must hold */
  constructor(private readonly minShare: number) {}

  add(isHeld: boolean, timeUsecs: number): void {
    this.count++;
    if (isHeld) this.held++;
    else this.missed.add(Math.floor(timeUsecs / dayUsecs));
  }

  addHeld(count: number): void {
    if (!(count > 0)) return;
    this.count += count;
    this.held += count;
  }

  /** On how many UTC days it did not hold. */
  get missedDays(): number {
    return this.missed.size;
  }

  get result(): 'holds' | 'fails' | 'not-seen' {
    if (this.held > 0 && this.held >= this.minShare * this.count) return 'holds';
    if (this.missed.size >= independentDays) return 'fails';
    const span = Math.max(...this.missed) - Math.min(...this.missed);
    const hasNeverHeld = this.held === 0 && this.count >= independentDays && span > incidentDays;
    return hasNeverHeld ? 'fails' : 'not-seen';
  }
}
