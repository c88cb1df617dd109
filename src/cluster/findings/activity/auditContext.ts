import { addTo, getOrAdd, groupBy } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import { dayUsecs } from '../../../log/time/units';
import {
  resolveThresholds,
  type Review,
  type Rule,
  type RuleId,
  type RuleSet,
  type Thresholds,
} from '../rules/rule';
import { dayOf, countDays, endUsecsOf, splitRuns, startUsecsOf, type Timed } from '../../series';
import type { Activity, AccountFamily, ActivitySubject } from './activity';
import type { ActivityHistory } from './history';
import type { RecordFacts } from './recordFacts';
import { ActionRow } from './tables/actionTable';
import type { FactRow } from './tables/factRow';

export interface AuditInput {
  readonly facts: RecordFacts;
  readonly history: ActivityHistory;
  readonly rules: RuleSet;
  /** The family of each account that belongs to one. */
  readonly families: ReadonlyMap<string, AccountFamily>;
  /** When a log group was read, Unix µs. */
  readonly readAtUsecs: number | undefined;
}

/** The members of a finding that `markIncidentActs` reads. */
interface ReportedActs {
  readonly activity?: Activity | undefined;
  readonly rows: readonly FactRow[];
  readonly evidence?: readonly FactRow[] | undefined;
}

/** What the detectors work on: the activities, the rules that are on, and their thresholds. */
export class AuditContext {
  readonly facts: RecordFacts;
  readonly history: ActivityHistory;
  readonly thresholds: Thresholds;
  readonly families: readonly AccountFamily[];
  private readonly bySubject: ReadonlyMap<ActivitySubject, readonly Activity[]>;
  private readonly byKind: ReadonlyMap<string, readonly Activity[]>;
  private readonly rules: ReadonlyMap<string, Rule>;
  /** The end of the cluster's set-up, Unix µs; -Infinity if the log does not show it. */
  private readonly setUpEnd: number;
  private readonly usual = new Map<Activity, Activity>();
  private reported: ReadonlyMap<ActivitySubject, readonly ReportedActs[]> = new Map();
  /**
   * For each subject, the periods to leave out of its usual work: from a login just before a finding to
   * the end of that finding's first occasion.
   */
  private readonly incidentLogins = new Map<ActivitySubject, Timed[]>();

  /**
   * @param activities those of every subject and kind, logins and failures included
   * @param routines the activities that are listed as routine
   */
  constructor(
    private readonly input: AuditInput,
    readonly activities: readonly Activity[] = [],
    readonly routines: readonly Activity[] = [],
  ) {
    const { facts, history, rules } = input;
    [this.facts, this.history, this.thresholds] = [facts, history, resolveThresholds(rules)];
    this.rules = new Map(rules.rules.filter(({ method }) => method).map((rule) => [rule.id, rule]));
    this.families = [...new Set(input.families.values())];
    this.setUpEnd = findInitialisationUsecs(facts) + this.thresholds.setUpPeriod;
    this.bySubject = groupBy(activities, ({ subject }) => subject);
    this.byKind = groupBy(activities, ({ kind }) => kind);
  }

  /** A built-in rule; undefined if it is off, or if a team's rule has replaced it. */
  rule(id: RuleId | undefined): Rule | undefined {
    return id && this.rules.get(id);
  }

  /** The reviews of this cluster's incidents. */
  get reviews(): readonly Review[] {
    return this.input.rules.reviews ?? [];
  }

  /** Whether the rules file sets any of these thresholds. */
  hasThreshold(...names: readonly (keyof Thresholds)[]): boolean {
    return names.some((name) => this.input.rules.thresholds?.[name] !== undefined);
  }

  /** Computes something that several detectors need, once. */
  shared<Value>(compute: (context: AuditContext) => Steps<Value>): Steps<Value> {
    return this.facts.shared(compute, this);
  }

  subjectOf(sender: ActivitySubject): ActivitySubject {
    return typeof sender === 'string' ? (this.input.families.get(sender) ?? sender) : sender;
  }

  activitiesOf(subject: ActivitySubject): readonly Activity[] {
    return this.bySubject.get(subject) ?? [];
  }

  /** The activities of all subjects with the same kind of act, its own included. */
  activitiesLike({ kind }: Activity): readonly Activity[] {
    return this.byKind.get(kind) ?? [];
  }

  /** The activities of a subject, without its failures. */
  workOf(subject: ActivitySubject): readonly Activity[] {
    return this.activitiesOf(subject).filter(({ verb }) => verb !== 'fail');
  }

  /**
   * Whether something happened on enough days, over a long enough time, to count as routine.
   * @param times ascending
   */
  isRegular(times: ArrayLike<number>): boolean {
    const { routineDays, routineSpan } = this.thresholds;
    const span = (dayOf(times[times.length - 1] ?? NaN) - dayOf(times[0] ?? NaN)) * dayUsecs;
    return span >= routineSpan && countDays(times, routineDays) >= routineDays;
  }

  /**
   * Whether an activity is routine. That of a family needs only a few occasions, because its accounts
   * are short-lived.
   */
  isRoutine(activity: Activity): boolean {
    if (this.isRegular(activity.times)) return true;
    const { occasionPause, habitOccasions } = this.thresholds;
    const isFamily = typeof activity.subject === 'object';
    return isFamily && [...activity.runs(occasionPause)].length > habitOccasions;
  }

  /** Records which acts belong to incidents, so that descriptions of usual work can leave them out. */
  markIncidentActs(reported: readonly ReportedActs[]): void {
    this.reported = groupBy(reported, ({ activity }) => activity?.subject);
    for (const { rows, evidence = [] } of reported)
      for (const own of [evidence, rows]) {
        const [first] = own;
        const login = first instanceof ActionRow ? first.login : undefined;
        if (!login || startUsecsOf(own) - login.timeUsecs > this.thresholds.occasionPause) continue;
        const lastUsecs = endUsecsOf(this.splitOccasions(own)[0] ?? []);
        addTo(this.incidentLogins, this.subjectOf(login.user), {
          timeUsecs: login.timeUsecs,
          lastUsecs,
        });
      }
  }

  /** Leaves out the acts that belong to incidents. Detectors cannot use this: they run before `markIncidentActs`. */
  withoutIncidents(activity: Activity): Activity {
    return getOrAdd(this.usual, activity, () => {
      const { subject, kind, refs } = activity;
      const own = this.reported.get(subject)?.filter((one) => one.activity?.kind === kind) ?? [];
      const apart = new Set(own.flatMap(({ rows }) => rows.map(({ event }) => event)));
      return apart.size === 0 ? activity : activity.filter((at) => !apart.has(refs.at(at)));
    });
  }

  /** Leaves out incidents, and whatever else was done in their logins. Displayed rates and routines use this. */
  withoutIncidentLogins(activity: Activity): Activity {
    const own = this.withoutIncidents(activity);
    const isApart = new Uint8Array(own.count);
    for (const { timeUsecs, lastUsecs = timeUsecs } of this.incidentLogins.get(activity.subject) ??
      [])
      isApart.fill(1, own.indexAt(timeUsecs), own.indexAt(lastUsecs + 1));
    return isApart.includes(1) ? own.filter((at) => isApart[at] === 0) : own;
  }

  /** Counts the days on which a subject had worked before a time, going by its most regular activity. */
  countPastDays(subject: ActivitySubject, timeUsecs: number, most = Infinity): number {
    const days = this.workOf(subject).map((own) =>
      countDays(own.times.subarray(0, own.indexAt(timeUsecs)), most),
    );
    return Math.max(0, ...days);
  }

  /** Whether a time is so early in the log that work which seems to begin then may be older than the log. */
  isEarly(timeUsecs: number): boolean {
    return timeUsecs - this.facts.firstUsecs < this.thresholds.learningPeriod;
  }

  isInSetUp(timeUsecs: number): boolean {
    return timeUsecs < this.setUpEnd;
  }

  /** The time that the log covers, up to the end of the audited period, in µs. */
  get length(): number {
    return this.facts.endUsecs - this.facts.firstUsecs;
  }

  /**
   * The time up to which the absence of events means that nothing happened, Unix µs. A file ends with
   * its last event. A log group also shows that nothing has been delivered since.
   */
  get horizonUsecs(): number {
    const { facts, thresholds } = this;
    const { readAtUsecs = -Infinity } = this.input;
    return Math.max(
      facts.readUntilUsecs,
      Math.min(facts.toUsecs - 1, readAtUsecs - thresholds.deliveryDelay),
    );
  }

  /** The time up to which a silence that has not ended is measured, Unix µs. */
  get nowUsecs(): number {
    return Math.max(
      this.horizonUsecs,
      Math.min(this.facts.toUsecs - 1, this.input.readAtUsecs ?? -Infinity),
    );
  }

  /** Until when a pause is known to have lasted, given the time of the next event, if any. Unix µs. */
  pauseEndUsecs(nextUsecs = Infinity): number {
    return nextUsecs < this.facts.unreadFromUsecs ? nextUsecs : this.horizonUsecs;
  }

  /** The same context, as if no event could be late. */
  withoutDelay(): AuditContext {
    const readAtUsecs = this.nowUsecs + this.thresholds.deliveryDelay;
    return new AuditContext({ ...this.input, readAtUsecs }, this.activities, this.routines);
  }

  get isTooShort(): boolean {
    return this.length < this.thresholds.routineSpan;
  }

  splitOccasions<Item extends Timed>(items: readonly Item[]): Item[][] {
    return splitRuns(items, this.thresholds.occasionPause);
  }
}

/**
 * When the cluster was initialised, or -Infinity. An HSM that is initialised after a login, or
 * then restored from a backup, joins an older cluster.
 */
export function findInitialisationUsecs(facts: RecordFacts): number {
  const { record, events } = facts;
  const firstLogin = record.logins.length > 0 ? record.logins.at(0).knownUsecs : Infinity;
  for (const event of events.ofCommand('initialise')) {
    const time = record.usecsOf(event);
    if (!(time <= firstLogin)) continue;
    const hsm = record.hsms.find(({ name }) => name === facts.hsmOf(event));
    const isRestored = hsm?.restores.some(
      ({ atUsecs, backup }) => atUsecs <= firstLogin && backup !== 'nothing',
    );
    if (isRestored !== true) return time;
  }
  return -Infinity;
}
