/** Finds the routine work that belongs to the story of a serious finding. It is shown only in an incident. */
import { groupedBy } from '../../../log/maps';
import type { Steps } from '../../../log/slices';
import type { Place } from '../../record/recordLog';
import { describeActions } from '../activity/actionWords';
import type { Activity } from '../activity/activity';
import { describeActs } from '../activity/activityWords';
import type { AuditContext } from '../activity/auditContext';
import { isHarmful, mergeKeyOf, ruleOf } from '../activity/stakes';
import { actionsIn } from '../activity/tables/actionTable';
import type { FactRow } from '../activity/tables/factRow';
import type { Wording } from '../activity/wording';
import { actsOf, isState, timeOf, type Finding } from '../detect/finding';
import { gradeOf } from '../rules/levels';
import { isSerious, type Rule } from '../rules/rule';
import { day, dayOf, endOf } from '../series';

/**
 * Finds the routine exports, shares and deletions of a user who logs in just after a serious password
 * reset. They may be those of an intruder.
 */
export function workAfterResets(
  findings: readonly Finding[],
  context: AuditContext,
): readonly Finding[] {
  const byActivity = groupedBy(findings, ({ activity }) => activity);
  const acts = findings.filter(({ level }) => isSerious(level)).flatMap(actsOf);
  const resets = groupedBy(
    acts.filter((act) => act.verb === 'resetPassword' && !act.isOwnAccount),
    ({ user }) => user,
  );
  return context.activities.flatMap((activity) => {
    if (activity.object !== 'persistent keys' || !isHarmful(activity)) return [];
    const rule = context.rule(ruleOf(activity));
    if (rule === undefined || rule.isLevelSet === true) return [];
    const own = byActivity.get(activity)?.filter(({ question }) => question !== 'stopped') ?? [];
    const reported = new Set(own.flatMap(({ rows }) => rows.map(({ event }) => event)));
    return (resets.get(activity.user ?? '') ?? []).flatMap(({ time }): Finding | [] => {
      const to = activity.indexAt(time + context.thresholds.occasionPause);
      const rows = activity
        .rows({ from: activity.indexAt(time), to })
        .filter(({ login, event }) => (login?.time ?? time) > time && !reported.has(event));
      if (rows.length === 0) return [];
      for (const { event } of rows) reported.add(event);
      return {
        ...gradeOf(rule, ['same-login']),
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
 * Finds the routine commands of a background rule within a day of a serious finding, such as the
 * password reset before an export.
 */
export function* backgroundWork(
  findings: readonly Finding[],
  context: AuditContext,
): Steps<readonly Finding[]> {
  const backgroundRuleOf = (activity: Activity | undefined): Rule | undefined => {
    const rule = activity && context.rule(ruleOf(activity));
    return rule?.isBackground === true ? rule : undefined;
  };
  const days = new Set<number>();
  const reported = new Set<Place | undefined>();
  for (const finding of findings) {
    const { level, rows, activity, joins } = finding;
    if (joins !== 'start' && backgroundRuleOf(activity) !== undefined)
      for (const { event } of rows) reported.add(event);
    if (joins === 'none' || !isSerious(level)) continue;
    const start = timeOf(finding);
    const end = joins === 'start' || isState(finding) ? start : endOf(rows);
    for (let at = dayOf(start - day); at <= dayOf(end + day); at++) days.add(at);
  }
  const related: Finding[] = [];
  const describe = (rows: readonly FactRow[]): Wording => describeActions(actionsIn(rows));
  for (const activity of context.activities) {
    const rule = backgroundRuleOf(activity);
    if (rule === undefined) continue;
    const isNear = (index: number): boolean => days.has(dayOf(activity.times[index] ?? 0));
    const step = { ...gradeOf(rule), isContext: true, mergeKey: mergeKeyOf(activity), describe };
    for (const range of activity.runs(context.thresholds.occasionPause)) {
      if (!isNear(range.from) && !isNear(range.to - 1)) continue;
      const rows = activity.rows(range).filter(({ event }) => !reported.has(event));
      if (rows.length > 0 && related.push({ ...step, rows }) % 64 === 0) yield;
    }
  }
  return related;
}
