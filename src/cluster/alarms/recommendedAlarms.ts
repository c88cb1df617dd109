import * as l10n from '@vscode/l10n';
import { maxAlarmMetrics, type AlarmTarget, type AlarmPlan } from './alarmPlan';
import { listPublishingHsms, buildMetricAlarms } from './metricAlarms';
import { buildAuditAlarms } from './auditAlarms';
import { newerHsmType, type PublishedMetric } from '../../log/reference/metrics';

export interface WatchedCluster {
  readonly id: string;
  readonly logGroup: string;
  readonly target: AlarmTarget;
  /** Undefined if it could not be read. */
  readonly hsmType: string | undefined;
  /** The metrics that CloudWatch lists for the cluster; empty if they could not be read. */
  readonly published: readonly PublishedMetric[];
}

/**
 * The alarms that AWS recommends, plus alarms on limits for which it gives no threshold. Sources:
 * AWS Prescriptive Guidance, "Monitoring AWS CloudHSM" (metrics, filters and thresholds); AWS
 * Knowledge Center (patterns for destroyed keys).
 */
export function planRecommendedAlarms(cluster: WatchedCluster): AlarmPlan {
  const audits = buildAuditAlarms(cluster.id);
  return {
    title: l10n.t('Recommended alarms for {0}', cluster.id),
    notes: listNotes(cluster),
    logGroup: cluster.logGroup,
    prefix: `cloudhsm-${cluster.id}`,
    target: cluster.target,
    filters: audits.flatMap(({ filters }) => filters),
    alarms: [...buildMetricAlarms(cluster), ...audits.map(({ alarm }) => alarm)],
  };
}

function listNotes({ hsmType, published }: WatchedCluster): readonly string[] {
  const type =
    hsmType === undefined
      ? l10n.t(
          'The type of the HSMs could not be read. On hsm2m.medium the alarm on the temperature has no data.',
        )
      : l10n.t('The HSMs are {0}.', hsmType);
  const hsms = listPublishingHsms(published);
  return [
    type,
    (hsmType === undefined || hsmType === newerHsmType) &&
      l10n.t(
        'hsm2m.medium holds 16,666 keys, but at most 3,333 asymmetric ones, and its metrics do not tell them apart. If few of your keys are asymmetric, raise the alarms on keys from 2,500 to 12,500.',
      ),
    published.length === 0
      ? l10n.t(
          'CloudWatch did not list the metrics of the cluster, so that their dimensions are assumed. An alarm has data only with the very dimensions that its metric is published with: compare ClusterId with what this lists: aws cloudwatch list-metrics --namespace AWS/CloudHSM',
        )
      : l10n.t('The dimensions are those that CloudWatch lists for the cluster.'),
    hsms.length > 0 &&
      l10n.t(
        'Some alarms name the current HSMs ({0}). Regenerate them when an HSM is added, removed or replaced.',
        hsms.join(', '),
      ),
    (hsms.length < 2 || hsms.length > maxAlarmMetrics) &&
      l10n.t(
        'Different numbers of keys or users on two HSMs of the cluster mean that they are not in step. No alarm here says that, as one may compare from two to ten HSMs: compare them under Health.',
      ),
    l10n.t(
      'AWS advises a rule of EventBridge too, which is no alarm and not in here: source aws.cloudhsm, detail-type "AWS API Call via CloudTrail", for the calls DeleteHsm, CopyBackupToRegion and ModifyCluster.',
    ),
    l10n.t('AWS charges for each alarm, and for each metric that a filter makes.'),
  ].filter((note) => note !== false);
}
