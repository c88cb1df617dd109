import * as l10n from '@vscode/l10n';
import { actionsIn } from '../activity/tables/actionTable';
import type { HiddenNames } from '../../../log/table/hiddenNames';
import { formatInteger } from '../../../log/text/quantities';
import { formatUtc } from '../../../log/time/moments';
import { floorToMs } from '../../../log/time/units';
import { toEventRef, type EventRef } from '../../record/recordLog';
import type { HsmGap } from '../../record/tables/hsms';
import { toStep, type IncidentStep, type Wording } from '../activity/wording';
import {
  allRowsOf,
  outerRows,
  evidenceOf,
  listInvolved,
  isOpen,
  isState,
  listReasons,
  findingStartUsecs,
  type Finding,
  type FindingAlias,
  type InvolvedParties,
} from '../detect/finding';
import type { Exception, Level, Review, Rule } from '../rules/rule';
import { guidanceOf, formatLevelCounts } from '../rules/ruleWording';
import { tableSchemas } from '../rules/tableSchemas';
import { escapeWildcards, type Where } from '../rules/values';
import { distinct, endUsecsOf, startUsecsOf } from '../../series';

/** The most values that a subject lists for one column. */
const maxSubjects = 20;

/**
 * A finding as front ends show it. Its sentences contain names from the log, made printable. Text and
 * details are computed on demand, because a team's rule can match very often.
 */
export class DescribedFinding implements IncidentStep {
  readonly rule: Rule;
  readonly level: Level;
  /** The times of its first and last event, Unix µs. */
  readonly timeUsecs: number;
  readonly lastUsecs: number;
  readonly exception: Exception | undefined;
  /** The id of its incident; undefined for a minor change or a known exception. */
  readonly incident: string | undefined;
  readonly review: Review | undefined;
  private knownWording: Wording | undefined;
  private knownInvolvement: InvolvedParties | undefined;

  constructor(
    readonly plain: Finding,
    private readonly hiddenNames?: HiddenNames,
  ) {
    this.rule = plain.rule;
    this.level = plain.level;
    this.timeUsecs = findingStartUsecs(plain);
    this.lastUsecs = endUsecsOf(plain.rows);
    [this.exception, this.incident, this.review] = [plain.exception, plain.incident, plain.review];
  }

  get isState(): boolean {
    return isState(this.plain);
  }

  get isOngoing(): boolean {
    return this.plain.isOngoing === true;
  }

  /** How many commands, logins or gaps it covers. */
  get count(): number {
    return this.plain.rows.length;
  }

  /**
   * Distinguishes it from other findings, as the log grows and whatever the period. If it has an event,
   * names are left out, because later events can reveal them.
   */
  get identity(): string {
    return this.identityByName + (this.plain.content ?? '');
  }

  private get identityByName(): string {
    const finding = this.plain.whole ?? this.plain;
    const { anchor, rows, rule } = finding;
    const own = isState(finding) ? buildSubjectWhere(finding) : undefined;
    // A group may have too many members for `buildSubjectWhere`, so the hash of its members is added.
    const subject = anchor?.isGroup === true ? [anchor.subject, own] : own;
    const isDated = anchor?.isDated ?? !isState(finding);
    return JSON.stringify([rule.id, isDated ? rows[0]?.timeUsecs : undefined, subject]);
  }

  /**
   * Its identity under each of the other rules that found the same, or in a baseline of version 0.4.0. Up to
   * version 0.15.2, it could also begin with a query's row, which repeated its first event in whole milliseconds.
   */
  get otherIdentities(): readonly string[] {
    if (this.plain.content) return [this.identityByName];
    const { aliases = [], whole = this.plain, rule } = this.plain;
    const own = this.isState ? [] : [{ rule: rule.id, timeUsecs: startUsecsOf(whole.rows) }];
    const ofRows = [...own, ...aliases].flatMap((one) => {
      const timeUsecs = floorToMs(one.timeUsecs);
      return timeUsecs === one.timeUsecs ? [] : { ...one, timeUsecs };
    });
    return [...aliases, ...ofRows].map(identityOfAlias);
  }

  /** Whom or what it is about, as the conditions of an exception. */
  get subject(): Where {
    return buildSubjectWhere(this.plain);
  }

  /** Whether it, or a later occasion of it, is about a password that was typed as a user name. */
  get hasHiddenName(): boolean {
    const { hiddenNames, plain } = this;
    if (hiddenNames === undefined || hiddenNames.isEmpty) return false;
    return allRowsOf(plain).some(({ involved }) =>
      involved.users?.some((name) => hiddenNames.hides(name ?? '')),
    );
  }

  get wording(): Wording {
    return (this.knownWording ??= this.plain.describe(this.plain.rows));
  }

  /** A short form of the sentence, without a full stop. */
  get headline(): string {
    return this.wording.headline;
  }

  get sentence(): string {
    return this.wording.sentence;
  }

  /** Why it stands out, in numbers where there are any. */
  get reasons(): readonly string[] {
    const { whole } = this.plain;
    if (whole === undefined) return listReasons(this.plain);
    const began = l10n.t(
      'This began at {0} UTC, before the audited period. These reasons include that earlier part.',
      formatUtc(findingStartUsecs(whole)),
    );
    return [began, ...listReasons(whole)];
  }

  get why(): string {
    return this.reasons.join(' ');
  }

  /** What to do, and what else could explain it; empty if its rule does not say. */
  get advice(): string {
    return this.wording.guidance?.advice ?? guidanceOf(this.rule).advice;
  }

  get innocent(): string {
    return this.wording.guidance?.innocent ?? guidanceOf(this.rule).innocent;
  }

  get sure(): 'recorded' | 'inferred' {
    return outerRows(this.plain).some(({ sure }) => sure === 'inferred') ? 'inferred' : 'recorded';
  }

  /** The gaps in the logs that could change the result. */
  get gaps(): readonly HsmGap[] {
    return distinct(outerRows(this.plain).flatMap(({ gaps = [] }) => gaps));
  }

  /** The evidence for its first and last command, in time order. */
  get events(): readonly EventRef[] {
    return this.wording.events ?? evidenceOf(this.plain);
  }

  /** That evidence, and every command in between with the event of its wrapping key. */
  get allEvents(): readonly EventRef[] {
    const { evidence = [], rows } = this.plain;
    const commands = [...evidence, ...rows].map(({ event }) => event);
    const wrappings = actionsIn(rows).map(({ wrappingEvent }) => wrappingEvent);
    return distinct([...this.events, ...commands, ...wrappings]);
  }

  /** The event at which it is shown. */
  get event(): EventRef | undefined {
    const event = this.plain.rows[0]?.event ?? this.events.at(-1);
    return event ?? (this.plain.anchor === undefined ? toEventRef(0, 0) : undefined);
  }

  /** What it adds to the story of an incident. */
  get steps(): readonly IncidentStep[] {
    return this.wording.steps ?? [toStep(this)];
  }

  get involvement(): InvolvedParties {
    if (this.knownInvolvement !== undefined) return this.knownInvolvement;
    const involved = listInvolved(this.plain);
    const senders = actionsIn(this.plain.rows).map(({ shownBy }) => shownBy);
    const users = distinct([...involved.users, ...senders]);
    return (this.knownInvolvement = { ...involved, users });
  }

  get users(): readonly string[] {
    return this.involvement.users;
  }

  get keys(): readonly string[] {
    return this.involvement.keys;
  }

  get hsms(): readonly string[] {
    return this.involvement.hsms;
  }
}

/** The identity of a finding that begins with an event. */
export function identityOfAlias({ rule, timeUsecs }: FindingAlias): string {
  return JSON.stringify([rule, timeUsecs, undefined]);
}

/** The identity of a finding about the state of a user. */
export function identityOfUser(rule: string, name: string): string {
  return JSON.stringify([rule, undefined, { user: escapeWildcards(name) }]);
}

export function buildSubjectWhere({ joins, rule, rows }: Finding, most = maxSubjects): Where {
  const columns = joins === 'hsm' ? ['hsm'] : (tableSchemas[rule.table]?.subject ?? []);
  return buildWhere(rows, columns, most);
}

/** Lists the values of each column that all rows have, unless there are more than `most`. */
export function buildWhere(rows: Finding['rows'], columns: readonly string[], most: number): Where {
  const where: Record<string, string | readonly string[]> = {};
  for (const column of columns) {
    const values = [...new Set(rows.map((row) => row.value(column)))];
    if (values.length > most || !values.every((one) => typeof one === 'string')) continue;
    where[column] =
      values.length === 1 ? escapeWildcards(values.join()) : values.map(escapeWildcards);
  }
  return where;
}

/** Counts the open findings, and the others if there are any. */
export function formatFindingTotals(findings: readonly DescribedFinding[]): readonly string[] {
  const known = findings.filter(({ exception }) => exception !== undefined).length;
  const reviewed = findings.filter(({ review }) => review !== undefined).length;
  return [
    l10n.t('Findings: {0}.', formatLevelCounts(findings.filter(isOpen))),
    ...(reviewed > 0 ? [l10n.t('Reviewed findings: {0}.', formatInteger(reviewed))] : []),
    ...(known > 0
      ? [l10n.t('Findings that are known exceptions: {0}.', formatInteger(known))]
      : []),
  ];
}
