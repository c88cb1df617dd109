/** Finds the routine work that belongs to the story of a serious finding. It is shown only in an incident. */
import { groupBy } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import { dayUsecs } from '../../../log/time/units';
import type { EventRef } from '../../record/recordLog';
import { describeActions } from '../activity/actionWording';
import type { Activity } from '../activity/activity';
import { describeActs } from '../activity/activityWording';
import type { AuditContext } from '../activity/auditContext';
import { isHarmful, mergeKeyOf, ruleForAct } from '../activity/actRules';
import { actionsIn, type ActionRow } from '../activity/tables/actionTable';
import type { FactRow } from '../activity/tables/factRow';
import type { Wording } from '../activity/wording';
import { actsOf, isState, findingStartUsecs, type Finding } from '../detect/finding';
import { gradeFinding } from '../rules/levels';
import { isSerious, type Rule } from '../rules/rule';
import { dayOf, endUsecsOf, startUsecsOf } from '../../series';

/**
 * Finds routine exports, shares and deletions in the login of a serious finding, or just after a password
 * reset. They may be part of the attack.
 */
export function findSameLoginWork(
  findings: readonly Finding[],
  context: AuditContext,
): readonly Finding[] {
  const byActivity = groupBy(findings, ({ activity }) => activity);
  const serious = findings.filter(({ level }) => isSerious(level));
  const resets = groupBy(
    serious.flatMap(actsOf).filter((act) => act.verb === 'resetPassword' && !act.isOwnAccount),
    ({ user }) => user,
  );
  return context.activities.flatMap((activity) => {
    if (activity.object !== 'persistent keys' || !isHarmful(activity)) return [];
    const rule = context.rule(ruleForAct(activity));
    if (rule === undefined || rule.isLevelSet === true) return [];
    const acts = byActivity.get(activity)?.filter(({ question }) => question !== 'stopped') ?? [];
    const reported = new Set(acts.flatMap(({ rows }) => rows.map(({ event }) => event)));
    const occasions = [
      ...acts.flatMap(({ level, rows }) => (isSerious(level) ? [actionsIn(rows)] : [])),
      ...(resets.get(activity.user ?? '') ?? []).map((reset) => [reset]),
    ];
    return occasions.flatMap((occasion): Finding | [] => {
      const rows = findNearbyActs(activity, occasion, reported, context);
      if (rows.length === 0) return [];
      return {
        ...gradeFinding(rule, ['same-login']),
        rows,
        activity,
        mergeKey: mergeKeyOf(activity),
        isContext: true,
        isCircumstantial: true,
        describe: (some) => describeActs(activity, actionsIn(some)),
        why: () => [],
      };
    });
  });
}

/**
 * The other acts of an activity in the logins of some commands, or in those that follow a reset.
 * @param reported the acts that are in some finding; those that are returned are added to it
 */
function findNearbyActs(
  activity: Activity,
  rows: readonly ActionRow[],
  reported: Set<EventRef | undefined>,
  { thresholds: { occasionPause } }: AuditContext,
): readonly ActionRow[] {
  const [start, end] = [startUsecsOf(rows), endUsecsOf(rows)];
  const logins = new Set(rows.map(({ login }) => login?.event));
  const reset = rows[0]?.verb === 'resetPassword' ? start : Infinity;
  const rest: ActionRow[] = [];
  const last = activity.indexAt(end + occasionPause);
  for (let at = activity.indexAt(start - occasionPause); at < last; at++) {
    if (reported.has(activity.refs.at(at))) continue;
    const row = activity.rowAt(at);
    const { login, timeUsecs } = row;
    if (login === undefined || !(logins.has(login.event) || login.timeUsecs > reset)) continue;
    // If an application has been logged in for days, its usual work goes on in the same login.
    const isFresh = start - login.timeUsecs <= occasionPause;
    const mayBeAlike = activity.verb === 'export' && timeUsecs >= start && timeUsecs <= end;
    if (isFresh || (mayBeAlike && row.wrappingKey === undefined)) rest.push(row);
  }
  for (const { event } of rest) reported.add(event);
  return rest;
}

/**
 * Finds the routine commands of a background rule within a day of a serious finding, such as the
 * password reset before an export.
 */
export function* findBackgroundWork(
  findings: readonly Finding[],
  context: AuditContext,
): Steps<readonly Finding[]> {
  const backgroundRuleOf = (activity: Activity | undefined): Rule | undefined => {
    const rule = activity && context.rule(ruleForAct(activity));
    return rule?.isBackground === true ? rule : undefined;
  };
  const days = new Set<number>();
  const reported = new Set<EventRef | undefined>();
  for (const finding of findings) {
    const { level, rows, activity, joins } = finding;
    if (joins !== 'start' && backgroundRuleOf(activity) !== undefined)
      for (const { event } of rows) reported.add(event);
    if (joins === 'none' || !isSerious(level)) continue;
    const start = findingStartUsecs(finding);
    // No event of the log has a time.
    if (!Number.isFinite(start)) continue;
    const end = joins === 'start' || isState(finding) ? start : endUsecsOf(rows);
    for (let at = dayOf(start - dayUsecs); at <= dayOf(end + dayUsecs); at++) days.add(at);
  }
  const related: Finding[] = [];
  const describe = (rows: readonly FactRow[]): Wording => describeActions(actionsIn(rows));
  for (const activity of context.activities) {
    const rule = backgroundRuleOf(activity);
    if (rule === undefined) continue;
    const isNear = (index: number): boolean => days.has(dayOf(activity.times[index] ?? 0));
    const step = {
      ...gradeFinding(rule),
      isContext: true,
      mergeKey: mergeKeyOf(activity),
      describe,
    };
    for (const range of activity.runs(context.thresholds.occasionPause)) {
      if (!isNear(range.from) && !isNear(range.to - 1)) continue;
      const rows = activity.rows(range).filter(({ event }) => !reported.has(event));
      if (rows.length > 0 && related.push({ ...step, rows }) % 64 === 0) yield;
    }
  }
  return related;
}
