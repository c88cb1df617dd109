/** Whoever takes keys in one login takes them all, also those with which nothing stands out. */
import type { Place } from '../record/recordLog';
import type { Activity } from './activity';
import { tellActs } from './activityWords';
import type { AuditContext } from './auditContext';
import { isSerious } from './finding';
import { gradeOf } from './levels';
import type { Match } from './match';
import { distinct, endOf, groupedBy, startOf } from './series';
import { isHarmful, ruleOf } from './stakes';
import { actionsIn, type ActionRow } from './tables/actionTable';

/** The routine acts on persistent keys that belong to the same login as a serious finding. */
export function restOfLogins(found: readonly Match[], context: AuditContext): readonly Match[] {
  return [...groupedBy(found, ({ activity }) => activity)].flatMap(([activity, own]) => {
    if (activity?.object !== 'persistent keys' || !isHarmful(activity)) return [];
    const rule = context.rule(ruleOf(activity) ?? 'burst');
    if (rule === undefined || rule.isLevelSet === true) return [];
    const acts = own.filter(({ question }) => question !== 'stopped');
    const told = new Set(acts.flatMap(({ rows }) => rows.map(({ event }) => event)));
    return acts.flatMap((match): Match | [] => {
      const rows = isSerious(match.level) ? around(activity, match, told, context) : [];
      if (rows.length === 0) return [];
      return {
        ...{ rule, rows, activity, deed: match.deed, isContext: true, isCircumstantial: true },
        ...gradeOf(rule.level, ['same-login']),
        tell: (some) => tellActs(activity, actionsIn(some)),
        why: () => '',
      };
    });
  });
}

/** @param told the acts that are in a finding; those that are returned are added */
function around(
  activity: Activity,
  { rows }: Match,
  told: Set<Place | undefined>,
  { thresholds: { occasionPause } }: AuditContext,
): readonly ActionRow[] {
  const { tally } = activity;
  const [start, end] = [startOf(rows), endOf(rows)];
  const logins = new Set(distinct(actionsIn(rows).map(({ login }) => login?.event)));
  const rest: ActionRow[] = [];
  const last = tally.indexAt(end + occasionPause);
  for (let at = tally.indexAt(start - occasionPause); at < last; at++) {
    if (told.has(tally.places.at(at))) continue;
    const row = activity.rowAt(at);
    const { login, time } = row;
    if (login === undefined || !logins.has(login.event)) continue;
    // In an application's login of days, other work goes on as usual.
    const isFresh = start - login.time <= occasionPause;
    const mayBeAlike = activity.verb === 'export' && time >= start && time <= end;
    if (isFresh || (mayBeAlike && row.wrappingKey === undefined)) rest.push(row);
  }
  for (const { event } of rest) told.add(event);
  return rest;
}
