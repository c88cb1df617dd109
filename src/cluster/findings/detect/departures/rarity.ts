import * as l10n from '@vscode/l10n';
import type { Activity } from '../../activity/activity';
import { formatActivity, formatSubject } from '../../activity/activityWording';
import type { AuditContext } from '../../activity/auditContext';
import { formatUsualRate } from '../../activity/rates';
import { rankAct } from '../../activity/actRules';
import { formatLength, formatShortLength } from '../../../phrases';
import { countDays } from '../../../series';
import type { Reasons } from '../finding';

/** Says how rare some work of `count` acts is, and what its subject usually does. */
export function formatRarity(activity: Activity, count: number, context: AuditContext): Reasons {
  if (context.facts.isPart || context.isRoutine(activity)) return undefined;
  if (context.isTooShort) {
    const { routineSpan } = context.thresholds;
    return l10n.t(
      'Nothing shows that this is routine: that takes {0}, and the log covers {1}.',
      formatLength(routineSpan),
      formatShortLength(context.length, routineSpan),
    );
  }
  if (activity.knownBy === 'connection')
    return l10n.t('The log does not show who this was, so it cannot tell whether this is routine.');
  const own = context
    .activitiesOf(activity.subject)
    .filter((one) => one.subject !== undefined && one.object.endsWith('keys'))
    .filter((one) => context.isRoutine(context.withoutIncidentLogins(one)))
    .sort((one, other) => rankAct(one) - rankAct(other));
  const usual = own.find(({ verb }) => verb === activity.verb) ?? own[0];
  const rarity = formatDays(activity, count, context);
  if (usual === undefined || activity.object !== 'persistent keys') return rarity;
  return [
    rarity,
    l10n.t('It normally {0}, {1}.', formatActivity(usual), formatUsualRate(usual, context)),
  ];
}

/** Says on how few days some work was done; undefined if the log may lack others. */
function formatDays(activity: Activity, count: number, context: AuditContext): string | undefined {
  if (!context.facts.showsTotals) return undefined;
  const length = formatLength(context.length);
  const days = countDays(activity.times);
  const action = `${formatSubject(activity)} ${formatActivity(activity, 'past')}`;
  if (count === activity.count)
    return l10n.t('In {0} of log, this is the only time that {1}.', length, action);
  return days === 1
    ? l10n.t('In {0} of log, this is the only day on which {1}.', length, action)
    : l10n.t('In {0} of log, {1} on only {2} days.', length, action, days);
}
