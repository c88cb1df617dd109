import { formatUtc } from '../../../log/time/moments';
import type { Place } from '../../record/recordLog';
import type { AuditContext } from '../activity/auditContext';
import { byLevel, isSerious, type Finding, type IncidentStep } from '../detect/finding';
import { isRule, type Covers, type Level, type Review } from '../rules/rule';
import { byTime, distinct } from '../series';
import { adviceOn } from './advice';
import { deedsOf, headlineOf, stepsOf, type Deed, type Told } from './story';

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
  readonly steps: readonly IncidentStep[];
  /** How many findings `steps` leaves out. */
  readonly moreFindings: number;
  /** Why its main finding stands out. */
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
  /** A review that no longer holds, because the incident has grown. */
  readonly lapsedReview: Review | undefined;
  /** What is new since that review, in phrases. */
  readonly news: readonly string[];
  /** The values with which a review closes it as it stands. */
  readonly extent: Extent;
}

export interface Extent {
  readonly findings: number;
  /** Its last event, and the start of its latest occasion. Unix µs, inclusive. */
  readonly through: number;
  readonly latest: number;
  readonly covers: Covers;
}

/** What an incident keeps when only some of its findings are shown. */
export type IncidentFacts = Pick<
  Incident,
  'id' | 'names' | 'formerIds' | 'review' | 'lapsedReview' | 'news'
> & {
  extent(): Extent;
  readonly context: AuditContext;
  /** The logins in which its findings happened. */
  readonly logins: readonly IncidentStep[];
};

/** The review that closes an incident as it stands, as a rules file writes it. */
export function writtenReview(
  { id, extent }: Pick<Incident, 'id' | 'extent'>,
  reason: string,
): object {
  const through = `${formatUtc(extent.through).replace(' ', 'T')}Z`;
  return { incident: id, findings: extent.findings, through, covers: extent.covers, reason };
}

/** Tells the story of some findings. */
export class FindingsIncident implements Incident {
  readonly findings: readonly Finding[];
  readonly level: Level;
  readonly time: number;
  readonly last: number;
  readonly isOngoing: boolean;
  /** 1 if something serious is failing now, and 2 if the log has changed, because all else rests on it. */
  readonly urgency: number;
  private knownWeights: readonly number[] | undefined;
  private knownDeeds: readonly Deed[] | undefined;
  private knownSteps: Told | undefined;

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
    if (this.knownWeights !== undefined) return this.knownWeights;
    const rules = new Set<string>();
    const leading = this.findings.filter(({ rule }) => rules.size < rules.add(rule.id).size);
    const serious = leading.filter(({ level }) => isSerious(level));
    return (this.knownWeights = [
      serious.length,
      Number(
        serious.some(({ rule }) =>
          isRule(rule, 'key-exported', 'key-deleted', 'admin-changed', 'quorum-changed'),
        ),
      ),
      leading.length,
      serious.reduce((most, { basis }) => Math.max(most, basis.measure?.days ?? 0), 0),
    ]);
  }

  get review(): Review | undefined {
    return this.facts.review;
  }

  get lapsedReview(): Review | undefined {
    return this.facts.lapsedReview;
  }

  get news(): readonly string[] {
    return this.facts.news;
  }

  get extent(): Extent {
    return this.facts.extent();
  }

  private get deeds(): readonly Deed[] {
    return (this.knownDeeds ??= deedsOf(this.findings));
  }

  get lead(): Finding | undefined {
    return this.deeds[0]?.whole;
  }

  get headline(): string {
    return headlineOf(this.deeds);
  }

  private get told(): Told {
    return (this.knownSteps ??= stepsOf(this.deeds, this.facts.logins, this.facts.context));
  }

  get steps(): readonly IncidentStep[] {
    return this.told.steps;
  }

  get moreFindings(): number {
    return this.told.moreFindings;
  }

  get events(): readonly Place[] {
    return distinct(this.steps.flatMap(({ events }) => events));
  }

  get why(): string {
    return this.deeds[0]?.parts[0]?.why ?? '';
  }

  get innocent(): string {
    return this.lead?.innocent ?? '';
  }

  get advice(): string {
    return adviceOn(this.deeds, this.facts.context.facts);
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
