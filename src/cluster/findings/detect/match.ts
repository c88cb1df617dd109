import * as l10n from '@vscode/l10n';
import { printable } from '../../../log/text/printable';
import { placeOf, type Place } from '../../record/recordLog';
import type { Gap } from '../../record/tables/hsms';
import { actionsIn, type ActionRow } from '../activity/tables/actionTable';
import type { FactRow, LoginEvent } from '../activity/tables/factTable';
import { factTables } from '../activity/tables/factTables';
import type { Grade } from '../rules/levels';
import {
  atLeast,
  type Exception,
  type Level,
  type Review,
  type Rule,
  type Where,
} from '../rules/rule';
import { literal } from '../rules/values';
import { byTime, distinct, endOf, startOf } from '../series';
import type { Facts, Guidance } from './detector';
import type { Basis, Finding, IncidentStep } from './finding';

/** How a finding reads. What is left out comes from its first and last row. */
export interface Telling {
  readonly headline: string;
  readonly briefHeadline?: string;
  readonly keyPhrase?: string | undefined;
  readonly sentence: string;
  readonly events?: readonly Place[];
  readonly steps?: readonly IncidentStep[];
}

/** Facts with their rule, level and words. It can tell any part of its rows. */
export interface Match extends Omit<Facts, 'rule' | 'lowered'>, Grade {
  readonly rule: Rule;
  tell(rows: readonly FactRow[]): Telling;
  /** Why it stands out; by default the rule's description. */
  readonly why?: (() => string | undefined) | undefined;
  readonly guidance?: (() => Guidance | undefined) | undefined;
  /** The other rules that found its first act. */
  readonly agreeing?: readonly string[] | undefined;
  /** See `Detector.isCircumstantial`. */
  readonly isCircumstantial?: boolean | undefined;
  /** Routine work, which is a finding only as a step of an incident. */
  readonly isContext?: boolean | undefined;
  /** For the repeats of a habit: its first occasion. */
  readonly repeatOf?: Match | undefined;
  /** For an observation: what its incident is named after, and whether it has a time of its own. */
  readonly identity?: { readonly subject: string; readonly isDated: boolean } | undefined;
}

/** The longest text of a rules file that a finding or an incident repeats. */
const maxRuleText = 1000;

/** Translates a built-in rule's text, and keeps a team's text from driving a terminal. */
export function ruleText(text: string): string {
  return printable(l10n.t(text), maxRuleText);
}

/** What a rule says to do, and what else could explain its findings. */
export function guidanceOf({ advice = '', falsepositives }: Rule): Record<keyof Guidance, string> {
  const causes = falsepositives.map((cause) => ruleText(cause).replace(/\.?$/, '.'));
  return { advice: ruleText(advice), innocent: causes.join(' ') };
}

/** The most values that a proposed exception lists for one column. */
const maxSubjects = 20;

interface Involvement {
  readonly users: readonly string[];
  readonly keys: readonly string[];
  readonly hsms: readonly string[];
  readonly logins: readonly LoginEvent[];
}

/** A finding on some rows of a match. Details are lazy, because a team's rule can match very often. */
export class MatchFinding implements Finding {
  incident: string | undefined;
  review: Review | undefined;
  /** Gives `laterRows`. */
  findLater: (() => readonly FactRow[]) | undefined;
  private later: readonly FactRow[] | undefined;
  private knownActs: readonly ActionRow[] | undefined;
  private told: Telling | undefined;
  private known: Involvement | undefined;

  constructor(
    readonly match: Match,
    readonly rows: readonly FactRow[],
    readonly exception: Exception | undefined,
    /** The finding that this is the later part of. */
    private readonly whole?: MatchFinding,
  ) {}

  /** The part from a time on; undefined if it was over by then. */
  since(from: number): MatchFinding | undefined {
    const first = this.rows.findIndex(({ time, last = time }) => last >= from);
    if (first <= 0) return first === 0 ? this : undefined;
    const part = new MatchFinding(this.match, this.rows.slice(first), this.exception, this);
    return Object.assign(part, { incident: this.incident, review: this.review });
  }

  /** These repeats as a part of the habit's first finding, for a period that does not have that. */
  standingFor(first: MatchFinding, from: number): MatchFinding | undefined {
    const rows = this.rows.filter(({ time, last = time }) => last >= from);
    if (rows.length === 0) return undefined;
    const { level, lowered, why } = first.match;
    const match = { ...this.match, level, lowered, why, rows, occasions: undefined };
    const part = new MatchFinding(match, rows, undefined, first);
    return Object.assign(part, { incident: first.incident });
  }

  including(others: readonly Finding[]): Finding {
    if (others.length === 0) return this;
    const all = [this, ...others].filter((one) => one instanceof MatchFinding);
    const byEvent = new Map(all.flatMap(({ rows }) => rows.map((row) => [row.event ?? row, row])));
    const rows = [...byEvent.values()].sort(byTime);
    const isOngoing = all.some((one) => one.isOngoing);
    return new MatchFinding({ ...this.match, rows, isOngoing }, rows, undefined);
  }

  get deed(): string | undefined {
    return this.match.deed;
  }

  get occasions(): number {
    return this.rows[0] === this.match.rows[0] ? (this.match.occasions?.() ?? 1) : 1;
  }

  get isAboutHsm(): boolean {
    return this.match.joins === 'hsm';
  }

  get acts(): readonly ActionRow[] {
    const { activity, question } = this.match;
    // Commands that some HSMs lack are told by other findings too.
    const isOther =
      activity?.verb === 'fail' || activity?.verb === 'login' || question === 'differing';
    return (this.knownActs ??= isOther ? [] : actionsIn(this.rows));
  }

  get allRows(): readonly FactRow[] {
    return (this.whole ?? this).rows;
  }

  get laterRows(): readonly FactRow[] {
    return this.whole?.laterRows ?? (this.later ??= this.findLater?.() ?? []);
  }

  get advice(): string {
    return this.match.guidance?.()?.advice ?? guidanceOf(this.rule).advice;
  }

  get innocent(): string {
    return this.match.guidance?.()?.innocent ?? guidanceOf(this.rule).innocent;
  }

  get rule(): Rule {
    return this.match.rule;
  }

  /** Names are left out of it where there is an event, because later events can reveal them. */
  get identity(): string {
    if (this.whole !== undefined) return this.whole.identity;
    const isDated = this.match.identity?.isDated ?? !this.isState;
    // The members of a large group are not listed as its subject.
    const isGroup = this.match.identity !== undefined && this.match.rows.length > 1;
    const own = this.isState ? this.subject : undefined;
    const subject = isGroup ? [this.match.identity.subject, own] : own;
    return JSON.stringify([this.rule.id, isDated ? this.rows[0]?.time : undefined, subject]);
  }

  get otherIdentities(): readonly string[] {
    const { agreeing = [] } = this.match;
    return agreeing.map((id) => JSON.stringify([id, this.rows[0]?.time, undefined]));
  }

  /** What is failing now is high. */
  get level(): Level {
    const { lastingLevel, isOngoing, rule } = this;
    return isOngoing && rule.isLevelSet !== true ? atLeast(lastingLevel, 'high') : lastingLevel;
  }

  get lastingLevel(): Level {
    return this.rule.isLevelSet === true ? this.rule.level : this.match.level;
  }

  get basis(): Basis {
    const { question, measure, lowered } = this.match;
    return { question, measure, lowered: this.rule.isLevelSet === true ? [] : lowered };
  }

  get isCircumstantial(): boolean {
    return this.match.isCircumstantial === true;
  }

  get isState(): boolean {
    return this.rows[0]?.event === undefined;
  }

  get time(): number {
    const { match, rows } = this;
    return (rows[0] === match.rows[0] ? match.began : undefined) ?? startOf(rows);
  }

  get last(): number {
    return endOf(this.rows);
  }

  get count(): number {
    return this.rows.length;
  }

  get isOngoing(): boolean {
    return this.match.isOngoing === true && this.rows.at(-1) === this.match.rows.at(-1);
  }

  private get telling(): Telling {
    return (this.told ??= this.match.tell(this.rows));
  }

  get headline(): string {
    return this.telling.headline;
  }

  get briefHeadline(): string {
    return this.telling.briefHeadline ?? this.headline;
  }

  get keyPhrase(): string | undefined {
    return this.telling.keyPhrase;
  }

  get sentence(): string {
    return this.telling.sentence;
  }

  get why(): string {
    return this.match.why?.() ?? ruleText(this.rule.description);
  }

  private get ends(): readonly FactRow[] {
    return distinct([this.rows[0], this.rows.at(-1)]);
  }

  get sure(): 'recorded' | 'inferred' {
    return this.ends.some(({ sure }) => sure === 'inferred') ? 'inferred' : 'recorded';
  }

  get events(): readonly Place[] {
    return this.telling.events ?? distinct(this.ends.flatMap(({ events }) => events));
  }

  get allEvents(): readonly Place[] {
    const { match, events, rows } = this;
    return distinct([...events, ...[...(match.evidence ?? []), ...rows].map(({ event }) => event)]);
  }

  get event(): Place | undefined {
    const event = this.rows[0]?.event ?? this.events.at(-1);
    return event ?? (this.match.identity === undefined ? placeOf(0, 0) : undefined);
  }

  get steps(): readonly IncidentStep[] {
    const { time, sentence, events, event, sure } = this;
    return this.telling.steps ?? [{ time, sentence, events, event, sure }];
  }

  get gaps(): readonly Gap[] {
    return distinct(this.ends.flatMap(({ gaps }) => gaps));
  }

  private get involvement(): Involvement {
    if (this.known !== undefined) return this.known;
    const all = this.rows.map(({ involved }) => involved);
    const logins = new Map(all.map(({ login }) => [login?.event, login]));
    return (this.known = {
      users: distinct(all.flatMap(({ users = [] }) => users)),
      keys: distinct(all.flatMap(({ keys = [] }) => keys)),
      hsms: distinct(all.flatMap(({ hsms = [] }) => hsms)),
      logins: distinct(logins.values()),
    });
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

  get logins(): readonly LoginEvent[] {
    return this.involvement.logins;
  }

  get subject(): Where {
    const where: Record<string, string | readonly string[]> = {};
    const columns = this.match.joins === 'hsm' ? ['hsm'] : factTables[this.rule.table]?.subject;
    for (const column of columns ?? []) {
      const values = [...new Set(this.rows.map((row) => row.value(column)))];
      if (values.length > maxSubjects || !values.every((one) => typeof one === 'string')) continue;
      where[column] = values.length === 1 ? literal(values.join()) : values.map(literal);
    }
    return where;
  }
}
