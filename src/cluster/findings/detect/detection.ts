import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/slices';
import type { Place } from '../../record/recordLog';
import type { AuditContext } from '../activity/auditContext';
import { deedOf, ruleOf, weightOf } from '../activity/stakes';
import { actionsIn } from '../activity/tables/actionTable';
import { gradeOf } from '../rules/levels';
import { isRule } from '../rules/rule';
import { addTo, endOf, groupedBy, startOf, visitInSteps } from '../series';
import type { Detector, Facts, Guidance } from './detector';
import { exposureOf } from './exposure';
import { byLevel } from './finding';
import { guidanceOf, ruleText, type Match } from './match';
import { unmetNeed } from './notTested';
import { detectors } from './registry';

/** What a detector found, with its place in the registry. */
interface Candidate {
  readonly detector: Detector;
  readonly found: Facts;
  readonly match: Match;
}

/** Runs every detector that has what it needs, and gives each finding its level and its words. */
export function* detected(context: AuditContext): Steps<readonly Match[]> {
  const candidates: Candidate[] = [];
  for (const detector of detectors) {
    const isWanted = detector.rules.some((id) => context.rule(id) !== undefined);
    if (!isWanted || unmetNeed(detector, context) !== undefined) continue;
    for (const found of detector.find(context)) {
      const match = found && matchOf(detector, found, context);
      if (found === undefined || match === undefined) yield;
      else if (candidates.push({ detector, found, match }) % 256 === 0) yield;
    }
  }
  // The sort is stable, so the registry decides between equals.
  candidates.sort((one, other) => byLevel(one.match, other.match));
  return withoutEchoes(yield* toldOnce(candidates, context), context);
}

function matchOf(detector: Detector, found: Facts, context: AuditContext): Match | undefined {
  const rule = context.rule(found.rule);
  if (rule === undefined) return undefined;
  const { activity, rows, stake, lowered = [] } = found;
  const own = activity && ruleOf(activity);
  const isExport = own === 'key-exported';
  const isSetUp =
    activity !== undefined && !isExport && found.isOngoing !== true && context.isSetUp(endOf(rows));
  const why = (): string | undefined => {
    if (isSetUp && own !== undefined) return setUpReason();
    const reason = detector.why?.(found, context);
    const exposure = isExport ? exposureOf(actionsIn(rows), context.facts) : undefined;
    return exposure === undefined ? reason : `${reason ?? ruleText(rule.description)} ${exposure}`;
  };
  const guidance = (): Guidance | undefined => {
    // Many acts call for the same as one of them.
    const fitting = activity?.verb === 'create' ? 'surge' : own;
    const other = isRule(rule, 'burst', 'spree') ? fitting && context.rule(fitting) : undefined;
    return detector.guidance?.(found, context) ?? (other && guidanceOf(other));
  };
  return {
    alsoExcusedBy: own,
    deed: activity && found.question !== 'stopped' ? deedOf(activity) : undefined,
    guidance,
    ...found,
    rule,
    ...gradeOf(((stake && context.rule(stake)) ?? rule).level, [...lowered, isSetUp && 'set-up']),
    isCircumstantial: detector.isCircumstantial,
    tell: (some) => detector.tell(found, some, context),
    why,
  };
}

/** Gives each act of an activity to the first finding that has it. */
function* toldOnce(
  candidates: readonly Candidate[],
  context: AuditContext,
): Steps<readonly Match[]> {
  /** For each act, the rules that agree with the finding that begins with it. */
  const byRule = new Map<unknown, Map<Place | undefined, string[] | undefined>>();
  const matches: Match[] = [];
  yield* visitInSteps(
    candidates,
    ({ detector, found, match }) => {
      if (found.activity === undefined || found.question === 'stopped')
        return void matches.push(match);
      // A login can be both late and one of a flood, but an export is one step of a story.
      const rule = ruleOf(found.activity) ?? found.rule;
      const told = byRule.get(rule) ?? new Map<Place | undefined, string[] | undefined>();
      byRule.set(rule, told);
      told.get(found.rows[0]?.event)?.push(found.rule);
      const rows = found.rows.filter(({ event }) => !told.has(event));
      const rest =
        rows.length === found.rows.length
          ? match
          : rows.length > 0 &&
            found.rule !== 'surge' &&
            matchOf(detector, { ...found, rows }, context);
      if (!rest) return;
      const agreeing: string[] = [];
      for (const [at, { event }] of rows.entries())
        told.set(event, at === 0 ? agreeing : undefined);
      matches.push({ ...rest, agreeing });
    },
    64,
  );
  return matches;
}

/**
 * One change shows in many activities: an application that stops no longer logs in, creates keys or
 * deletes them. Where a subject's findings answer the same question about the same time, those of
 * the rules for any act are left out after the first.
 */
function withoutEchoes(matches: readonly Match[], context: AuditContext): readonly Match[] {
  const { occasionPause } = context.thresholds;
  const isSpare = ({ rule }: Match): boolean =>
    isRule(rule, 'surge', 'unusual-command', 'routine-stopped');
  const weight = ({ activity, question }: Match): number =>
    activity === undefined || (question === 'stopped' && activity.verb === 'login')
      ? -100
      : weightOf(activity);
  const echoes = new Set<Match>();
  for (const [subject, own] of groupedBy(matches, ({ activity }) => activity?.subject)) {
    if (subject === undefined || !own.some(isSpare)) continue;
    const told = new Map<unknown, Match[]>();
    own.sort(
      (one, other) =>
        byLevel(one, other) ||
        Number(isSpare(one)) - Number(isSpare(other)) ||
        weight(one) - weight(other),
    );
    for (const match of own) {
      const { rows, question } = match;
      const topic = question === 'new' ? 'more' : question;
      const overlaps = (other: Match): boolean =>
        startOf(other.rows) <= endOf(rows) + occasionPause &&
        endOf(other.rows) >= startOf(rows) - occasionPause;
      if (isSpare(match) && told.get(topic)?.some(overlaps) === true) echoes.add(match);
      else addTo(told, topic, match);
    }
  }
  return matches.filter((match) => !echoes.has(match));
}

function setUpReason(): string {
  return l10n.t('It is part of the cluster’s set-up.');
}
