import { describeActions } from '../../activity/actionWords';
import type { Activity } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import { ruleOf } from '../../activity/stakes';
import type { ActionRow } from '../../activity/tables/actionTable';
import { formatRarity } from '../departures/rarity';
import type { Detector } from '../detector';

/** Changes to admins and to the quorum are findings however regular they are. */
export const changesOfControl: Detector<ActionRow> = {
  rules: ['admin-changed', 'quorum-changed', 'user-changed'],
  needs: [],
  *find(context) {
    for (const activity of context.activities) {
      const rule = ruleOf(activity);
      if (rule === undefined || !isAlwaysReported(activity, context)) continue;
      for (const range of activity.runs(context.thresholds.occasionPause))
        yield {
          rule,
          activity,
          rows: activity.rows(range),
          describe: describeActions,
          why: (rows) => formatRarity(activity, rows.length, context),
        };
    }
  },
};

/**
 * Whether every occasion of an activity is a finding. That includes changes to other users if the rules
 * file sets their level.
 */
export function isAlwaysReported(activity: Activity, context: AuditContext): boolean {
  const rule = ruleOf(activity);
  if (rule === 'user-changed') return context.rule(rule)?.isLevelSet === true;
  return rule === 'admin-changed' || rule === 'quorum-changed';
}
