import type { EventRef } from '../../record/recordLog';
import type { AuditContext } from '../activity/auditContext';
import { ActionRow } from '../activity/tables/actionTable';
import type { IncidentStep } from '../activity/wording';
import { hasActs, isNotable, isOpen } from '../detect/finding';
import type { IncidentRecord } from '../incidents/grouping';
import { areLinked } from '../incidents/links';
import { chooseGroup } from '../incidents/rank';
import type { IncidentExtent, ReviewState } from '../incidents/reviews';
import { byLevel, type UrgencyGroup, type Level, type Review } from '../rules/rule';
import { byTime, distinct, once } from '../../series';
import { buildAdvice } from './advice';
import type { DescribedFinding } from './describedFinding';
import { buildHeadline, describeLockout } from './headlines';
import { describeJobExceptions } from './jobExceptions';
import { buildIncidentStory } from './story';
import { groupTopics } from './topics';
import { findIncidentEdges, type UnreadEdges } from './unreadEdges';
import type { UnreadTimes } from '../../unreadTimes';

/** Findings that belong together, with their story. Its sentences contain names from the log, made printable. */
export class Incident implements ReviewState {
  readonly id: string;
  readonly formerIds: readonly string[];
  readonly review: Review | undefined;
  readonly lapsedReview: Review | undefined;
  readonly news: readonly string[];
  /** Highest level first, then in time order. */
  readonly findings: readonly DescribedFinding[];
  /** The highest level of its findings. */
  readonly level: Level;
  readonly group: UrgencyGroup;
  /** The times of its first and last event, Unix µs. */
  readonly timeUsecs: number;
  readonly lastUsecs: number;
  /** Whether it was still going on at the end of the period. */
  readonly isOngoing: boolean;
  private readonly topics = once(() => groupTopics(this.findings));
  private readonly title = once(() => this.findHeadline());
  private readonly story = once(() => buildIncidentStory(this.topics(), this.context));
  private readonly edges = once(() => findIncidentEdges(this.findings, this.context));

  constructor(
    readonly record: IncidentRecord,
    findings: readonly DescribedFinding[],
    private readonly context: AuditContext,
    /** The part of it that a period or a search has selected; undefined if that is all of it. */
    readonly part?: Incident,
  ) {
    [this.id, this.formerIds] = [record.id, record.formerIds];
    // The occasions that are still open may all lie outside the period.
    this.review = record.review ?? (findings.some(isOpen) ? undefined : findings[0]?.review);
    [this.lapsedReview, this.news] = this.review
      ? [undefined, []]
      : [record.lapsedReview, record.news];
    this.findings = findings.toSorted((one, other) => byLevel(one, other) || byTime(one, other));
    this.level = this.findings[0]?.level ?? 'informational';
    this.group = chooseGroup(findings.map(({ plain }) => plain));
    this.timeUsecs = findings.reduce(
      (least, { timeUsecs }) => Math.min(least, timeUsecs),
      Infinity,
    );
    this.lastUsecs = findings.reduce((most, { lastUsecs }) => Math.max(most, lastUsecs), -Infinity);
    this.isOngoing = findings.some(({ isOngoing }) => isOngoing);
  }

  get cluster(): readonly string[] {
    return this.context.facts.record.ids(this.extent.through);
  }

  get extent(): IncidentExtent {
    return this.record.extent();
  }

  get unread(): UnreadTimes {
    return this.context.facts.unread;
  }

  get unreadEdges(): UnreadEdges {
    return this.edges();
  }

  /** Whether it had this id before it gained calls. */
  hasOutgrown(id: string): boolean {
    return this.findings[0]?.plain.growth?.findAdded(id) !== undefined;
  }

  /** The finding that the headline is mainly about. */
  get lead(): DescribedFinding | undefined {
    return this.topics()[0]?.merged;
  }

  /** Without a full stop. */
  get headline(): string {
    return this.title();
  }

  private findHeadline(): string {
    const { length } = distinct(this.findings.map(({ plain }) => plain.occasionUsecs));
    const topics = this.topics().map(({ merged }) => merged);
    const { facts, thresholds } = this.context;
    const lockout = length === 1 ? describeLockout(topics, this.context) : undefined;
    return (
      lockout ??
      buildHeadline(topics, (...pair) => areLinked(pair, thresholds), length, facts.unread)
    );
  }

  /** In time order. If there are very many findings, only the most serious have a step. */
  get steps(): readonly IncidentStep[] {
    return this.story().steps;
  }

  /** How many findings `steps` leaves out. */
  get moreFindings(): number {
    return this.story().moreFindings;
  }

  /** The evidence of its steps. */
  get events(): readonly EventRef[] {
    return distinct(this.steps.flatMap(({ events }) => events));
  }

  /** Why its main finding stands out. */
  get why(): string {
    return this.topics()[0]?.parts[0]?.why ?? '';
  }

  /** What to do; empty if its rule does not say. */
  get advice(): string {
    return buildAdvice(this.topics(), this.context.facts);
  }

  /** How to accept it if it is a new job; empty if it does not look like one. */
  get jobAdvice(): string {
    return describeJobExceptions(this.findings, this.context);
  }

  /** Empty for an outage: that a change was planned does not excuse the failures that followed it. */
  get innocent(): string {
    const { lead } = this;
    const isChange = lead?.plain.rows[0] instanceof ActionRow && lead.plain.question !== 'failing';
    const isOutage = (finding: DescribedFinding): boolean => {
      const { plain } = finding;
      const hasFailed =
        plain.activity?.verb === 'fail' || (plain.causedBy !== undefined && !hasActs(plain));
      return (
        (isChange && hasFailed) || (isNotable(plain) && finding.wording.guidance?.isOutage === true)
      );
    };
    return this.findings.some(isOutage) ? '' : (lead?.innocent ?? '');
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
