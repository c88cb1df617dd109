/** Words an incident from all its findings: the headline, and the steps with their reasons. */
import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import type { Place } from '../../record/recordLog';
import { verbOf } from '../activity/actionWords';
import type { AuditContext } from '../activity/auditContext';
import { byLevel, isSerious, type Finding, type IncidentStep } from '../detect/finding';
import { formatTimes } from '../phrases';
import { isRule } from '../rules/rule';
import { byTime, distinct, groupedBy } from '../series';
import { backgroundOf } from './background';
import { joinHeadlines } from './headlines';

/** Findings that are told as one. */
export interface Deed {
  /** Highest level first. */
  readonly parts: readonly Finding[];
  /** The first of them, with the commands of all. */
  readonly whole: Finding;
}

function deedOf(parts: readonly Finding[]): Deed | [] {
  const [first, ...others] = parts;
  return first === undefined ? [] : { parts, whole: first.including(others) };
}

/**
 * What was done, the most telling first. Exports that two rules found, or that went through three
 * HSMs, are one deed.
 * @param findings highest level first
 */
export function deedsOf(findings: readonly Finding[]): readonly Deed[] {
  const rules = new Set<string>();
  const all = [...groupedBy(findings, (one) => one.deed ?? one).values()].flatMap(deedOf);
  const isFirst = ({ whole }: Deed): boolean => rules.size < rules.add(whole.rule.id).size;
  const firsts = new Set(all.filter(isFirst));
  return all.sort(
    (one, other) =>
      Number(firsts.has(other)) - Number(firsts.has(one)) ||
      byLevel(one.whole, other.whole) ||
      weightOf(other.whole) - weightOf(one.whole) ||
      byTime(other.whole, one.whole),
  );
}

/**
 * Among equals, what still goes on leads an incident, then what happened to keys. An hour says
 * least, and so does a surge, which mostly follows from the rest. HSMs that differ explain refusals.
 */
function weightOf({ isOngoing, keys, basis, rule }: Finding): number {
  const saysLittle = basis.question === 'off-hours' || isRule(rule, 'surge');
  const saysMuch = keys.length > 0 || basis.question === 'differing';
  return 2 * Number(isOngoing) + Number(saysMuch) - Number(saysLittle);
}

/** The main deed, with how it began or, if it came first, what followed. Without a full stop. */
export function headlineOf(deeds: readonly Deed[]): string {
  const [main, ...others] = deeds.map(({ whole }) => whole);
  if (main === undefined) return '';
  const other = companionOf(main, others);
  const alike = others.filter(
    (one) => isAlike(one, main) && one.level === main.level && one !== other,
  );
  const isCause = other !== undefined && other.time < main.time;
  const headline = isCause ? joinHeadlines(other, main) : main.headline;
  if (alike.length > 0)
    return alike.every((one) => one.headline === main.headline)
      ? `${headline}, ${formatTimes(alike.length + 1)}`
      : l10n.t('{0} (and {1} more like it)', headline, formatInteger(alike.length));
  const { occasions } = main;
  if (other !== undefined && !isCause && (occasions === 1 || isSerious(other.level)))
    return joinHeadlines(main, other);
  return occasions > 1
    ? l10n.t('{0}, the first of {1} such occasions', headline, formatInteger(occasions))
    : headline;
}

/** One rule may cover several acts, such as creating an admin and resetting its password. */
function isAlike(one: Finding, other: Finding): boolean {
  const verb = ({ acts }: Finding): string | undefined => verbOf(acts[0]?.opcode ?? '');
  return one.rule === other.rule && (one.rule.method === undefined || verb(one) === verb(other));
}

/** What a headline tells beside the main deed: its cause if there is one, or else what followed. */
function companionOf(main: Finding, others: readonly Finding[]): Finding | undefined {
  // A weak circumstance is a step, and no part of the headline.
  const apart = others.filter(
    ({ event, time, isCircumstantial, level, rule, deed, basis, users }) =>
      event !== main.event &&
      time !== main.time &&
      (!isCircumstantial || isSerious(level)) &&
      // Of several who came at an odd hour, some may have come only through the deed.
      (basis.question !== 'off-hours' || !isCircumstantial || users.length < 2) &&
      (rule !== main.rule || (deed !== undefined && main.acts.length > 0)),
  );
  const before = apart.filter(({ time }) => time < main.time).sort(byTime);
  // A user's change of its own password is seldom how a story begins.
  const causes = before.filter(
    ({ rule, users }) => !(isRule(rule, 'user-changed') && users.length === 1),
  );
  const users = new Set(main.users);
  const cause = causes.find((one) => one.users.some((user) => users.has(user))) ?? causes[0];
  return cause ?? before[0] ?? apart[0];
}

/** The steps of an incident, and how many of its findings they leave out. */
export interface Told {
  /** In time order. */
  readonly steps: readonly IncidentStep[];
  readonly moreFindings: number;
}

const maxTold = 12;

/** @param logins the logins in which the findings happened */
export function stepsOf(
  deeds: readonly Deed[],
  logins: readonly IncidentStep[],
  context: AuditContext,
): Told {
  const [firsts, later] = [[] as Deed[], [] as Deed[]];
  for (const deed of deeds)
    for (const [at, one] of occasionsOf(deed).entries()) (at === 0 ? firsts : later).push(one);
  const all = [...firsts, ...later];
  const told = all.slice(0, maxTold).sort((one, other) => byTime(one.whole, other.whole));
  const isReturnTold = told.some(
    ({ whole }) => whole.basis.question === 'back' && whole.acts.length === 0,
  );
  const said = new Set<string>();
  const steps = new Map<Place | IncidentStep, IncidentStep>();
  for (const { parts, whole } of told) {
    const telling = parts.filter((one) => isSerious(one.level) || one.isCircumstantial);
    const why = [
      ...telling.slice(0, maxTold).map((one) => one.why),
      ...(isSerious(whole.level) ? backgroundOf(whole, isReturnTold, context) : []),
    ]
      .flatMap((text) => text.split(/(?<=\.) (?=It normally )/))
      .filter((text) => text !== '' && said.size < said.add(text).size);
    for (const [at, step] of whole.steps.entries()) {
      const key = whole.isState ? step : (step.event ?? step);
      const same = steps.get(key);
      const isFuller = same === undefined || step.sentence.startsWith(same.sentence.slice(0, -1));
      // The reason for a return makes no sense without the length of the silence.
      const silence = !isFuller && whole.basis.question === 'back' ? step.sentence : undefined;
      const reasons = distinct([same?.why, silence, ...(at === 0 ? why : [])]);
      steps.set(key, { ...(isFuller ? step : same), why: reasons.join(' ') || undefined });
    }
  }
  const cited = new Set([...steps.values()].flatMap(({ events }) => events));
  const start = told[0]?.whole.time ?? Infinity;
  for (const login of logins) {
    const { event, time } = login;
    if (event !== undefined && time > start && cited.has(event) && !steps.has(event))
      steps.set(event, login);
  }
  const moreFindings = all.slice(maxTold).reduce((sum, { parts }) => sum + parts.length, 0);
  return { steps: [...steps.values()].sort(byTime), moreFindings };
}

/** Splits a deed into steps, highest level first. Commands of one login, or at the same time, are one. */
function occasionsOf(deed: Deed): readonly Deed[] {
  if (deed.parts.length === 1) return [deed];
  const runs: Finding[][] = [];
  let [end, login] = [-Infinity, undefined as Place | undefined];
  for (const part of deed.parts.toSorted(byTime)) {
    const own = part.acts[0]?.login;
    const isFresh = own !== undefined && own.event === login && part.time - end < maxPause;
    if (part.acts.length > 0 && (part.time <= end || isFresh)) runs.at(-1)?.push(part);
    else runs.push([part]);
    [end, login] = [Math.max(end, part.last), own?.event];
  }
  return runs
    .flatMap((run) => deedOf(run.sort(byLevel)))
    .sort((one, other) => byLevel(one.whole, other.whole));
}

/** After a longer pause in µs, the commands of one login are another step. */
const maxPause = 600e6;
