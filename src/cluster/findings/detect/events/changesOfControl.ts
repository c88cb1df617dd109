import * as l10n from '@vscode/l10n';
import { describeActions } from '../../activity/actionWording';
import type { Activity } from '../../activity/activity';
import type { AuditContext } from '../../activity/auditContext';
import { ruleForAct } from '../../activity/actRules';
import type { ActionRow } from '../../activity/tables/actionTable';
import { formatRarity } from '../departures/rarity';
import type { Detector } from '../detector';

/** Changes to admins and to the quorum are findings however regular they are. */
export const changesOfControl: Detector<ActionRow> = {
  rules: ['admin-changed', 'quorum-changed', 'user-changed'],
  needs: [],
  *find(context) {
    for (const activity of context.activities) {
      const rule = ruleForAct(activity);
      if (rule === undefined || !isAlwaysReported(activity, context)) continue;
      for (const range of activity.runs(context.thresholds.occasionPause))
        yield {
          rule,
          activity,
          rows: activity.rows(range),
          describe: (rows) => ({
            ...describeActions(rows),
            ...(isActivation(rows) && { guidance: activationGuidance() }),
          }),
          why: (rows) =>
            isActivation(rows)
              ? l10n.t('Whoever activates a cluster sets the password of its first admin.')
              : formatRarity(activity, rows.length, context),
        };
    }
  },
};

const isActivation = (rows: readonly ActionRow[]) => rows.every((row) => row.isActivation);

const activationGuidance = () => ({
  advice: l10n.t('Confirm that your team activated the cluster, and who has that password.'),
  innocent: l10n.t('Every new cluster is activated once.'),
});

/**
 * Whether every occasion of an activity is a finding. That includes changes to other users if the rules
 * file sets their level.
 */
export function isAlwaysReported(activity: Activity, context: AuditContext): boolean {
  const rule = ruleForAct(activity);
  if (rule === 'user-changed') return context.rule(rule)?.isLevelSet === true;
  return rule === 'admin-changed' || rule === 'quorum-changed';
}
