import { rowOf } from '../record/recordLog';
import type { RecordFacts } from './recordFacts';
import { bundledThresholds, type Rule, type RuleSet, type Thresholds } from './rule';
import { day, dayOf, daysOf, endOf, runsOf, startOf, type Timed } from './series';
import { amount } from './values';

/** What the detectors judge against: the rules that are on, their thresholds, and the log's extent. */
export class Baseline {
  readonly thresholds: Thresholds;
  private readonly rules: ReadonlyMap<string, Rule>;
  /** The end of the cluster's set-up, Unix µs; -Infinity if the log does not show it. */
  private readonly setUpEnd: number;

  constructor(
    readonly facts: RecordFacts,
    { rules, thresholds }: RuleSet,
  ) {
    const bundled = Object.entries(bundledThresholds).map(([name, one]) => [name, amount(one)]);
    this.thresholds = { ...(Object.fromEntries(bundled) as Thresholds), ...thresholds };
    this.rules = new Map(rules.filter(({ method }) => method).map((rule) => [rule.id, rule]));
    this.setUpEnd = initialisation(facts) + this.thresholds.setUpPeriod;
  }

  /** A built-in rule; undefined if it is off, or if a team's rule has replaced it. */
  rule(id: string): Rule | undefined {
    return this.rules.get(id);
  }

  /** Whether something happened on enough days, over a long enough time, to be routine. */
  isRoutine(items: readonly Timed[], days = this.thresholds.routineDays): boolean {
    const span = (dayOf(items.at(-1)?.time ?? NaN) - dayOf(startOf(items))) * day;
    return span >= this.thresholds.routineSpan && daysOf(items) >= days;
  }

  /** Whether a time is so early in the log that what begins then may be older than the log. */
  isEarly(time: number): boolean {
    return time - this.facts.first < this.thresholds.learningPeriod;
  }

  isSetUp(items: readonly Timed[]): boolean {
    return endOf(items) < this.setUpEnd;
  }

  /** The time that the log covers, up to the end of the audited period, in µs. */
  get length(): number {
    return this.facts.end - this.facts.first;
  }

  get isTooShort(): boolean {
    return this.length < this.thresholds.routineSpan;
  }

  occasionsOf<Item extends Timed>(items: readonly Item[]): Item[][] {
    return runsOf(items, this.thresholds.occasionPause);
  }
}

/**
 * When the cluster was initialised, or -Infinity. An HSM that is initialised after a login, or
 * then restored from a backup, joins an older cluster.
 */
export function initialisation(facts: RecordFacts): number {
  const { record, scan } = facts;
  const firstLogin = record.logins.length > 0 ? record.logins.at(0).known : Infinity;
  for (const event of scan.unordered('CN_INIT_TOKEN')) {
    const time = record.tableOf(event).time(rowOf(event));
    if (!(time <= firstLogin)) continue;
    const hsm = record.hsms.find(({ name }) => name === facts.hsmOf(event));
    const isRestored = hsm?.restores.some(
      ({ at, backup }) => at <= firstLogin && backup !== 'nothing',
    );
    if (isRestored !== true) return time;
  }
  return -Infinity;
}
