import * as l10n from '@vscode/l10n';
import { auditMetricNamespace } from '../../log/reference/metrics';
import type { Alarm, MetricFilter } from './alarmPlan';

/** An alarm on audit events, with the metric filters that count them. */
export interface AuditAlarm {
  readonly filters: readonly MetricFilter[];
  readonly alarm: Alarm;
}

/**
 * The alarms that AWS recommends on audit events.
 * @param cluster the cluster id
 */
export function buildAuditAlarms(cluster: string): readonly AuditAlarm[] {
  const buildAlarm = (
    id: string,
    patterns: readonly string[],
    statistic: 'Maximum' | 'Sum',
    threshold: number,
    why: string,
  ): AuditAlarm => {
    const metric = { namespace: auditMetricNamespace(cluster), name: id };
    return {
      filters: patterns.map((pattern, index) => ({
        id: index === 0 ? id : `${id}${index + 1}`,
        pattern,
        metric,
      })),
      alarm: {
        id,
        watched: { metric: { ...metric, dimensions: {} } },
        statistic,
        comparison: 'GreaterThanOrEqualToThreshold',
        threshold,
        points: 1,
        why,
      },
    };
  };
  return [
    buildAlarm(
      'CryptoOfficerCreated',
      ['CN_CREATE_CO'],
      'Maximum',
      1,
      l10n.t('Someone created an admin, who manages users.'),
    ),
    buildAlarm('UserCreated', ['CN_CREATE_USER'], 'Maximum', 1, l10n.t('Someone created a user.')),
    buildAlarm('UserDeleted', ['CN_DELETE_USER'], 'Maximum', 1, l10n.t('Someone deleted a user.')),
    buildAlarm(
      'LoginOfUnknownUser',
      // Response 206 as real logs print it, and 157 as AWS documents it.
      ['"Error: This user doesn\'t exist"', '"user with this name doesn\'t exist"'],
      'Sum',
      2,
      l10n.t('Someone tries to log in as users that do not exist.'),
    ),
    buildAlarm(
      'LoginFailed',
      ['RET_USER_LOGIN_FAILURE'],
      'Sum',
      2,
      l10n.t('Someone tries to log in with a wrong password.'),
    ),
    buildAlarm(
      'KeyDestroyed',
      ['CN_DESTROY_OBJECT SUCCESS', 'CN_TOMBSTONE_OBJECT SUCCESS'],
      'Sum',
      1,
      l10n.t(
        'Someone destroyed a key. Session keys are destroyed in usual work: raise the number to what is usual.',
      ),
    ),
  ];
}
