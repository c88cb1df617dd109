import * as vscode from 'vscode';
import { joinSentences } from '../../cluster/phrases';
import { formatMetricValue } from '../../log/reference/metricValues';
import { printable } from '../../log/text/printable';
import { formatDecimal } from '../../log/text/quantities';
import type { ClusterHealth, MetricReading } from '../../sources/clusterHealth/healthReading';
import type { HumanError } from '../../sources/humanError';
import { describeAlarm, groupAlarms } from '../health/alarmText';
import {
  assessHealth,
  describeQuietAlarms,
  summariseHealth,
  type HealthAssessment,
} from '../health/healthSummary';
import { withRemedies } from './messageItems';
import type { HealthNode, StatusNode, TreeNode } from './nodes';

type Status = Pick<StatusNode, 'level' | 'reason' | 'detail' | 'tooltip'>;

/** A row for each thing that needs attention, or one that says that nothing does, and what was not read. */
export function buildHealthRows(parent: HealthNode, health: ClusterHealth): TreeNode[] {
  const assessment = assessHealth(health);
  const concerns = [...listFailures(assessment, health), ...listWarnings(assessment)];
  const rows = concerns.map((status, index): StatusNode => ({
    kind: 'status',
    parent,
    index,
    errors: [],
    ...status,
  }));
  const { errors, metrics } = health;
  if (metrics === undefined) {
    // Without metrics, the errors are what needs attention, unless the role is meant to lack them.
    const denied = errors.filter(isDenied);
    const others = buildErrorRows(
      parent,
      errors.filter((error) => !isDenied(error)),
    );
    if (denied.length === 0) return [...rows, ...others];
    const status = describeDenied(assessment);
    return [
      ...rows,
      ...others,
      { kind: 'status', parent, index: rows.length, errors: denied, ...status },
    ];
  }
  if (rows.length > 0 && assessment.unread === '' && errors.length === 0) return rows;
  const rest = describeRest(assessment, health, rows.length > 0);
  return [...rows, { kind: 'status', parent, index: rows.length, errors, ...rest }];
}

/** A denied request gets only its remedy, which names the permission. */
export function buildErrorRows(
  parent: HealthNode | StatusNode,
  errors: readonly HumanError[],
): TreeNode[] {
  return errors.flatMap((error, index) =>
    withRemedies({ kind: 'message', parent, error, index }).slice(isDenied(error) ? 1 : 0),
  );
}

function isDenied({ summary }: HumanError): boolean {
  return summary?.missingAction !== undefined;
}

function describeDenied({ unread }: HealthAssessment): Status {
  const advice = vscode.l10n.t('Expand this row for the permissions that Health needs.');
  const reason = vscode.l10n.t('No permission');
  return { level: 'low', reason, detail: unread, tooltip: joinSentences(unread, advice) };
}

function listFailures(
  { unhealthy, degraded }: HealthAssessment,
  { alarms = [] }: ClusterHealth,
): readonly Status[] {
  const firing = groupAlarms(alarms).filter(([{ state }]) => state === 'ALARM');
  return [
    ...unhealthy.map(({ hsm }) => ({
      reason: vscode.l10n.t('Unhealthy'),
      detail: hsm === undefined ? vscode.l10n.t('an HSM of the cluster') : printable(hsm),
      tooltip: vscode.l10n.t('AWS replaces an unhealthy HSM automatically.'),
    })),
    ...degraded.map((id) => ({
      reason: vscode.l10n.t('Degraded'),
      detail: printable(id),
      tooltip: vscode.l10n.t('CloudHSM reports {0} as degraded.', printable(id)),
    })),
    ...firing.map((entries) => ({
      reason: vscode.l10n.t('In alarm'),
      detail: printable(entries[0].name),
      tooltip: describeAlarm(entries),
    })),
  ].map((status) => ({ level: 'high', ...status }));
}

function listWarnings({ silent, strained, hasNoHsm }: HealthAssessment): readonly Status[] {
  const noHsm = {
    reason: vscode.l10n.t('No HSMs'),
    detail: '',
    tooltip: vscode.l10n.t('CloudHSM lists no HSM in the cluster.'),
  };
  return [
    ...silent.map((hsm) => ({
      reason: vscode.l10n.t('No recent data'),
      detail: printable(hsm),
      tooltip: vscode.l10n.t(
        '{0} has published nothing for 20 minutes. It may have failed or been deleted.',
        printable(hsm),
      ),
    })),
    ...strained.map(describeStrain),
    ...(hasNoHsm ? [noHsm] : []),
  ].map((status) => ({ level: 'medium', ...status }));
}

function describeStrain(reading: MetricReading): Omit<Status, 'level'> {
  const { metric, hsms, worst } = reading;
  const values = hsms.flatMap(({ hsm, value, state }) =>
    state === 'concern' && value !== undefined
      ? `${printable(hsm ?? vscode.l10n.t('whole cluster'))}: ${formatWithLimit(reading, value)}`
      : [],
  );
  return {
    reason: vscode.l10n.t('Warning level: {0}', vscode.l10n.t(metric.title)),
    detail: worst === undefined ? '' : formatWithLimit(reading, worst.value),
    tooltip: [
      ...values,
      vscode.l10n.t(metric.meaning),
      ...(metric.note === undefined ? [] : [vscode.l10n.t(metric.note)]),
    ].join('\n'),
  };
}

/** `412 connections of 2,048`, `49.4 °C, limit 110 °C` */
function formatWithLimit({ metric, limit }: MetricReading, value: number): string {
  const text = formatMetricValue(metric, value);
  if (limit === undefined) return text;
  // "49 °C of 110" would read oddly.
  return metric.unit === '°C'
    ? vscode.l10n.t('{0}, limit {1}', text, formatMetricValue(metric, limit))
    : vscode.l10n.t('{0} of {1}', text, formatDecimal(limit));
}

/** The last row, which says how much is known about everything else. */
function describeRest(
  { reporting, lacksStatus, unread }: HealthAssessment,
  health: ClusterHealth,
  hasConcerns: boolean,
): Status {
  const { sentence, level } = summariseHealth(health);
  const tooltip = joinSentences(sentence, unread);
  if (hasConcerns || (lacksStatus && reporting.length > 0))
    return { level: 'low', reason: vscode.l10n.t('Incomplete'), detail: unread, tooltip };
  if (reporting.length > 0) {
    return {
      level,
      reason: vscode.l10n.t('The HSMs are healthy'),
      detail: unread || describeQuietAlarms(health.alarms),
      tooltip: joinSentences(tooltip, vscode.l10n.t('For failures in the log, see Findings.')),
    };
  }
  const detail = unread || vscode.l10n.t('No HSM has published its status.');
  return { level, reason: vscode.l10n.t('Health is unknown'), detail, tooltip };
}
