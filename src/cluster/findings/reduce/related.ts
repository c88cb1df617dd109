/** Whoever takes keys in one login takes them all, also those with which nothing stands out. */
import { rowOf, type Place } from '../../record/recordLog';
import type { Activity } from '../activity/activity';
import { tellActs } from '../activity/activityWords';
import type { AuditContext } from '../activity/auditContext';
import { isHarmful, ruleOf } from '../activity/stakes';
import { actionsIn, type ActionRow } from '../activity/tables/actionTable';
import { isSerious } from '../detect/finding';
import type { Match } from '../detect/match';
import { gradeOf } from '../rules/levels';
import type { Rule } from '../rules/rule';
import { distinct, endOf, groupedBy, startOf } from '../series';

/** The routine acts on persistent keys, and the few failures, in the same login as a serious finding. */
export function restOfLogins(found: readonly Match[], context: AuditContext): readonly Match[] {
  const failures = new Set(
    found.flatMap(({ activity, rows }) =>
      activity?.verb === 'fail' ? rows.map(({ event }) => event) : [],
    ),
  );
  return [...groupedBy(found, ({ activity }) => activity)].flatMap(([activity, own]) => {
    if (activity?.verb === 'fail') return otherFailures(activity, own, failures, context);
    if (activity?.object !== 'persistent keys' || !isHarmful(activity)) return [];
    const rule = context.rule(ruleOf(activity) ?? 'burst');
    if (rule === undefined || rule.isLevelSet === true) return [];
    const acts = own.filter(({ question }) => question !== 'stopped');
    const told = new Set(acts.flatMap(({ rows }) => rows.map(({ event }) => event)));
    return acts.flatMap((match): Match | [] => {
      const rows = isSerious(match.level) ? around(activity, match, told, context) : [];
      if (rows.length === 0) return [];
      return {
        ...stepOf(rule, rows, activity),
        deed: match.deed,
        tell: (some) => tellActs(activity, actionsIn(some)),
      };
    });
  });
}

/** Other commands that were refused for the same reason, too few for a finding of their own. */
function otherFailures(
  failing: Activity,
  found: readonly Match[],
  told: Set<Place | undefined>,
  context: AuditContext,
): readonly Match[] {
  const { record } = context.facts;
  const responseOf = ({ tally: { places } }: Activity): unknown =>
    record.tableOf(places.at(0)).responseCode(rowOf(places.at(0)));
  const serious = found.filter(
    ({ level, rule, question }) =>
      isSerious(level) && question === 'failing' && rule.isLevelSet !== true,
  );
  if (serious.length === 0) return [];
  const others = context
    .activitiesOf(failing.subject)
    .filter((one) => one.verb === 'fail' && responseOf(one) === responseOf(failing));
  return serious.flatMap((match) =>
    others.flatMap((activity): Match | [] => {
      const rows = activity === failing ? [] : around(activity, match, told, context);
      if (rows.length === 0) return [];
      const { rule, deed } = match;
      return { ...stepOf(rule, rows, activity), deed, tell: (some) => match.tell(some) };
    }),
  );
}

function stepOf(rule: Rule, rows: readonly ActionRow[], activity: Activity): Omit<Match, 'tell'> {
  const grade = gradeOf(rule.level, ['same-login']);
  return { rule, rows, activity, ...grade, isContext: true, isCircumstantial: true, why: () => '' };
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
