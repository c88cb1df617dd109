import { formatUtc } from '../../log/time/moments';
import type { Place } from '../record/recordLog';
import type { Finding, Step } from './finding';
import { joinHeadlines } from './headlines';
import { ruleText } from './match';
import { isRule, rankOf, type Level, type Review } from './rule';
import { byTime, distinct } from './series';

/** Findings that belong together. Its sentences contain names from the log, made printable. */
export interface Incident {
  /** Stays the same as the log grows: `20260417-183124-9f2c`, or `log-changed-5d41402a`. */
  readonly id: string;
  /** The ids that it may have had in an earlier audit, which found less. */
  names(): readonly string[];
  /** Those among them that a review names, other than its id. */
  readonly formerIds: readonly string[];
  /** The highest level of its findings. */
  readonly level: Level;
  /** Whether it was still going on at the end of the period. */
  readonly isOngoing: boolean;
  /** Without a full stop. */
  readonly headline: string;
  /** In time order. Those of the highest findings, if there are very many. */
  readonly steps: readonly Step[];
  /** How many findings `steps` leaves out. */
  readonly moreFindings: number;
  /** Why it stands out. */
  readonly why: string;
  /** What else could explain it; empty if its rule does not say. */
  readonly innocent: string;
  /** What to do; empty if its rule does not say. */
  readonly advice: string;
  /** The times of its first and last event, Unix µs. */
  readonly time: number;
  readonly last: number;
  readonly users: readonly string[];
  readonly keys: readonly string[];
  readonly hsms: readonly string[];
  /** The evidence of its steps. */
  readonly events: readonly Place[];
  /** The finding that the headline is mainly about. */
  readonly lead: Finding | undefined;
  /** Highest level first, then in time order. */
  readonly findings: readonly Finding[];
  /** The review that has closed it, if any. */
  readonly review: Review | undefined;
  /** A review that no longer holds, because the incident has gained a finding. */
  readonly lapsedReview: Review | undefined;
  /** The values with which a review closes it as it stands. `through` is in Unix µs, inclusive. */
  readonly extent: { readonly findings: number; readonly through: number };
}

/** What an incident keeps when only some of its findings are shown. */
export type IncidentFacts = Pick<
  Incident,
  'id' | 'names' | 'formerIds' | 'review' | 'lapsedReview' | 'extent'
> & {
  /** The logins in which its findings happened. */
  readonly logins: readonly Step[];
};

/** The review that closes an incident as it stands, as a rules file writes it. */
export function writtenReview(
  { id, extent }: Pick<Incident, 'id' | 'extent'>,
  reason: string,
): object {
  const through = `${formatUtc(extent.through).replace(' ', 'T')}Z`;
  return { incident: id, findings: extent.findings, through, reason };
}

const maxTold = 12;
/** How many different rules an explanation draws on. */
const maxReasons = 2;

/** Tells the story of some findings. */
export class FindingsIncident implements Incident {
  readonly findings: readonly Finding[];
  readonly level: Level;
  readonly time: number;
  readonly last: number;
  readonly isOngoing: boolean;
  /** 1 if something serious is failing now, and 2 if the log has changed, because all else rests on it. */
  readonly urgency: number;
  /** The highest finding of each rule, highest first. */
  readonly leading: readonly Finding[];
  private known: readonly number[] | undefined;

  constructor(
    readonly facts: IncidentFacts,
    findings: readonly Finding[],
  ) {
    this.findings = findings.toSorted((one, other) => byLevel(one, other) || byTime(one, other));
    this.level = this.findings[0]?.level ?? 'informational';
    this.time = findings.reduce((least, { time }) => Math.min(least, time), Infinity);
    this.last = findings.reduce((most, { last }) => Math.max(most, last), -Infinity);
    this.isOngoing = findings.some(({ isOngoing }) => isOngoing);
    const serious = findings.filter(({ level }) => isSerious(level));
    this.urgency = serious.some(({ rule }) => isRule(rule, 'log-changed'))
      ? 2
      : Number(serious.some(({ isOngoing }) => isOngoing));
    const rules = new Set<string>();
    this.leading = this.findings
      .filter(({ rule }) => rules.size < rules.add(rule.id).size)
      .sort(
        (one, other) =>
          byLevel(one, other) || weightOf(other) - weightOf(one) || byTime(other, one),
      );
  }

  get id(): string {
    return this.facts.id;
  }

  names(): readonly string[] {
    return this.facts.names();
  }

  get formerIds(): readonly string[] {
    return this.facts.formerIds;
  }

  /** What ranks it among incidents of its level, the most telling first. */
  get weights(): readonly number[] {
    const serious = this.leading.filter(({ level }) => isSerious(level));
    return (this.known ??= [
      serious.length,
      Number(
        serious.some(({ rule }) =>
          isRule(rule, 'key-exported', 'key-deleted', 'admin-changed', 'quorum-changed'),
        ),
      ),
      this.leading.length,
      serious.reduce((most, { basis }) => Math.max(most, basis.measure?.days ?? 0), 0),
    ]);
  }

  get review(): Review | undefined {
    return this.facts.review;
  }

  get lapsedReview(): Review | undefined {
    return this.facts.lapsedReview;
  }

  get extent(): Incident['extent'] {
    return this.facts.extent;
  }

  get lead(): Finding | undefined {
    return this.leading[0];
  }

  /** The main finding, with how it began or, if it came first, what followed. */
  get headline(): string {
    const [main, ...others] = this.leading;
    if (main === undefined) return '';
    // A weak circumstance is a step, and no part of the headline.
    const apart = others.filter(
      ({ event, time, isCircumstantial, level }) =>
        event !== main.event && time !== main.time && (!isCircumstantial || isSerious(level)),
    );
    const before = apart.filter(({ time }) => time < main.time).sort(byTime);
    // A user's change of its own password is seldom how a story begins.
    const isOwnChange = ({ rule, users }: Finding): boolean =>
      isRule(rule, 'user-changed') && users.length === 1;
    const causes = before.filter((one) => !isOwnChange(one));
    const users = new Set(main.users);
    const cause = causes.find((one) => one.users.some((user) => users.has(user))) ?? causes[0];
    const other = cause ?? before[0] ?? apart[0];
    if (other === undefined) return main.headline;
    return other.time < main.time ? joinHeadlines(other, main) : joinHeadlines(main, other);
  }

  private get told(): readonly Finding[] {
    return distinct([...this.leading, ...this.findings.slice(0, maxTold)]).slice(0, maxTold);
  }

  get moreFindings(): number {
    return Math.max(0, this.findings.length - maxTold);
  }

  get steps(): readonly Step[] {
    const steps = new Map<Place | Step, Step>();
    for (const finding of this.told) {
      for (const [at, step] of finding.steps.entries()) {
        const why = at === 0 && isSerious(finding.level) ? finding.why : undefined;
        if (!steps.has(step.event ?? step)) steps.set(step.event ?? step, { ...step, why });
      }
    }
    const cited = new Set([...steps.values()].flatMap(({ events }) => events));
    for (const login of this.facts.logins) {
      const { event, time } = login;
      if (event !== undefined && time > this.time && cited.has(event) && !steps.has(event))
        steps.set(event, login);
    }
    return [...steps.values()].sort(byTime);
  }

  get events(): readonly Place[] {
    return distinct(this.steps.flatMap(({ events }) => events));
  }

  private get reasons(): readonly Finding[] {
    return this.leading
      .filter(({ level }) => isSerious(level) || level === this.level)
      .slice(0, maxReasons);
  }

  get why(): string {
    return distinct(this.reasons.flatMap(({ why }) => why.split(/(?<=\.) (?=It normally )/)))
      .join(' ')
      .trim();
  }

  get innocent(): string {
    const causes = this.leading[0]?.rule.falsepositives ?? [];
    return causes.map((cause) => ruleText(cause).replace(/\.?$/, '.')).join(' ');
  }

  get advice(): string {
    return ruleText(this.leading[0]?.rule.advice ?? '');
  }

  get users(): readonly string[] {
    return distinct(this.findings.flatMap(({ users }) => users));
  }

  get keys(): readonly string[] {
    return distinct(this.findings.flatMap(({ keys }) => keys));
  }

  get hsms(): readonly string[] {
    return distinct(this.findings.flatMap(({ hsms }) => hsms));
  }
}

/** Whether findings of a level make an incident. Lower ones alone are only changes. */
export function isSerious(level: Level): boolean {
  return rankOf(level) >= rankOf('medium');
}

/** Highest first. */
export function byLevel(one: { readonly level: Level }, other: { readonly level: Level }): number {
  return rankOf(other.level) - rankOf(one.level);
}

/**
 * Among equals, what still goes on leads an incident, then what happened to keys. An hour says
 * least, and so does a surge, which mostly follows from the rest.
 */
function weightOf({ isOngoing, keys, basis, rule }: Finding): number {
  const saysLittle = basis.question === 'off-hours' || isRule(rule, 'surge');
  return 2 * Number(isOngoing) + Number(keys.length > 0) - Number(saysLittle);
}

/**
 * Open before reviewed, then what is failing now, then by level. Among equals: more rules that agree,
 * keys or control at stake, more steps, more history against it, and the newest.
 */
export function byRank(one: FindingsIncident, other: FindingsIncident): number {
  return (
    Number(one.review !== undefined) - Number(other.review !== undefined) ||
    other.urgency - one.urgency ||
    byLevel(one, other) ||
    one.weights.reduce((order, weight, at) => order || (other.weights[at] ?? 0) - weight, 0) ||
    other.time - one.time
  );
}
