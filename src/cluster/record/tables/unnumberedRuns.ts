import type { UsecsRange } from '../../../log/time/units';
import { dayOf } from '../../series';
import type { TimedEvent } from '../recordLog';

/** Consecutive events of an HSM that have no sequence numbers. Its time reaches to the numbers on either side. */
export interface UnnumberedRun extends UsecsRange {
  /** The first event of each day. */
  readonly days: readonly TimedEvent[];
}

interface OpenRun extends UnnumberedRun {
  to: number;
  readonly days: TimedEvent[];
  events: number;
  /** The boot of the number before it. */
  readonly boot: object | undefined;
}

/** Follows where the events of an HSM lack sequence numbers, so that nothing would show if some were missing. */
export class UnnumberedRuns {
  /** In time order, without the runs whose events the numbers around them count. */
  readonly uncounted: UnnumberedRun[] = [];
  /** The boot of the previous event, if that had a number. */
  numberedBoot: object | undefined;
  private open: OpenRun | undefined;

  /** Whether the log begins with an uncounted run, which has lasted until now. */
  get isInFirstRun(): boolean {
    return this.open?.from === -Infinity && this.uncounted.length > 0;
  }

  /**
   * @param sinceUsecs the time of the HSM's previous event
   * @param isBesideNumber whether its neighbour in the file has a number. One such event is merely damaged.
   */
  addUnnumbered({ ref, timeUsecs }: TimedEvent, sinceUsecs: number, isBesideNumber: boolean): void {
    const boot = this.numberedBoot;
    const from = boot === undefined ? -Infinity : Math.min(sinceUsecs + 1, timeUsecs);
    const run = (this.open ??= { from, to: Infinity, days: [], events: 0, boot });
    this.numberedBoot = undefined;
    if (dayOf(timeUsecs) !== dayOf(run.days.at(-1)?.timeUsecs ?? NaN))
      run.days.push({ ref, timeUsecs });
    run.events++;
    const isDamaged = run.events === 1 && isBesideNumber;
    if (!isDamaged && this.uncounted.at(-1) !== run) this.uncounted.push(run);
  }

  /** Needs to be called only if the boot is not `numberedBoot`. */
  addNumbered(boot: object, sequence: number, timeUsecs: number): void {
    const { open: run } = this;
    this.numberedBoot = boot;
    this.open = undefined;
    if (run === undefined) return;
    run.to = timeUsecs;
    // Numbers start at 0, so they also count the events before the first of them.
    const isCounted = run.boot === undefined ? sequence === run.events : run.boot === boot;
    if (isCounted && this.uncounted.at(-1) === run) this.uncounted.pop();
  }
}
