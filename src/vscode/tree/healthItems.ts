import * as vscode from 'vscode';
import { formatAxisValue, formatMetricValue } from '../../log/reference/metricValues';
import { formatDecimal } from '../../log/text/quantities';
import { printable } from '../../log/text/printable';
import { newerHsmType, type Metric } from '../../log/reference/metrics';
import { comparisonSign } from '../../sources/model/alarms';
import type {
  ClusterHealth,
  HealthState,
  HsmReading,
  MetricReading,
} from '../../sources/clusterHealth/healthReading';
import type { ClusterAlarm } from '../../sources/model/healthSource';
import type { AlarmNode, HealthNode, MetricNode, ReadingNode } from './nodes';
import { type TreeTimeFormat, setAccessibleLabel, themeIcon } from './itemText';

export function healthItem({ list }: HealthNode, time: TreeTimeFormat): vscode.TreeItem {
  const item = new vscode.TreeItem(
    vscode.l10n.t('Health'),
    vscode.TreeItemCollapsibleState.Collapsed,
  );
  item.iconPath = themeIcon('pulse');
  item.tooltip = vscode.l10n.t(
    "The metrics of the cluster and its HSMs, and CloudWatch's alarms on them.",
  );
  if (list.last !== undefined) {
    item.description = vscode.l10n.t('as of {0} UTC', time.short(list.last.now));
  }
  setAccessibleLabel(item, item.tooltip);
  return item;
}

export function metricItem({ reading, health }: MetricNode, time: TreeTimeFormat): vscode.TreeItem {
  const { metric, hsms } = reading;
  const item = new vscode.TreeItem(
    metric.title,
    hsms.length > 0
      ? vscode.TreeItemCollapsibleState.Collapsed
      : vscode.TreeItemCollapsibleState.None,
  );
  const value = formatReading(reading);
  const state = vscode.l10n.t(states[reading.state].name);
  item.iconPath = stateIcon(reading.state);
  item.description = value;
  item.tooltip = tooltip(reading, health, time);
  item.accessibilityInformation = { label: [metric.title, value, state].join(', ') };
  return item;
}

export function readingItem(
  { reading, parent }: ReadingNode,
  time: TreeTimeFormat,
): vscode.TreeItem {
  const { metric } = parent.reading;
  const item = new vscode.TreeItem(formatHsm(reading.hsm));
  item.iconPath = stateIcon(reading.state);
  item.description = formatHsmReading(metric, reading, time);
  item.tooltip = [
    reading.value === undefined
      ? `${formatHsm(reading.hsm)}: ${item.description}`
      : `${formatHsm(reading.hsm)}: ${formatMetricValue(metric, reading.value)}`,
    ...(reading.at === undefined ? [] : [time.long(reading.at)]),
    ...(reading.hsmState === undefined
      ? []
      : [vscode.l10n.t('State in CloudHSM: {0}', printable(reading.hsmState))]),
  ].join('\n');
  setAccessibleLabel(item, vscode.l10n.t(states[reading.state].name));
  return item;
}

export function alarmItem({ alarms }: AlarmNode, time: TreeTimeFormat): vscode.TreeItem {
  const [alarm] = alarms;
  const item = new vscode.TreeItem(printable(alarm.name));
  const state = alarmState(alarm.state);
  item.iconPath =
    alarm.state === 'ALARM'
      ? themeIcon('bell-dot', 'problemsErrorIcon.foreground')
      : themeIcon('bell');
  const since = (form: 'short' | 'long'): string =>
    alarm.changed === undefined
      ? state
      : vscode.l10n.t('{0} since {1}', state, time[form](alarm.changed));
  item.description = since('short');
  item.tooltip = [
    vscode.l10n.t('Alarm {0}', printable(alarm.name)),
    alarmCondition(alarms),
    since('long'),
  ].join('\n');
  item.accessibilityInformation = {
    label: vscode.l10n.t('Alarm {0}, {1}', printable(alarm.name), item.description),
  };
  return item;
}

/** A value, plus its time if it is stale and the HSM's state unless that is ACTIVE. */
function formatHsmReading(metric: Metric, reading: HsmReading, time: TreeTimeFormat): string {
  const { hsmState } = reading;
  const text = formatPoint(metric, reading, time);
  return hsmState === undefined || hsmState === 'ACTIVE' ? text : `${text}, ${printable(hsmState)}`;
}

function formatPoint(
  metric: Metric,
  { value, at, state, isUnread }: HsmReading,
  time: TreeTimeFormat,
): string {
  if (value === undefined || at === undefined) {
    return isUnread ? vscode.l10n.t('could not be read') : vscode.l10n.t('no data points');
  }
  const text = formatMetricValue(metric, value);
  if (state === 'gone') {
    return vscode.l10n.t('{0} at {1}, no longer in the cluster', text, time.short(at));
  }
  return state === 'unknown' ? vscode.l10n.t('{0} at {1}, none since', text, time.short(at)) : text;
}

function formatHsm(hsm: string | undefined): string {
  return hsm === undefined ? vscode.l10n.t('whole cluster') : printable(hsm);
}

/** `412 connections of 2,048`, `49.4 °C, limit 110 °C`, `1 of 3 HSMs is silent`, or why there is no value. */
function formatReading(reading: MetricReading): string {
  const { metric, state, worst, isUnread, silent } = reading;
  if (state === 'unpublished') return vscode.l10n.t('not published on {0}', newerHsmType);
  if (worst === undefined) {
    return isUnread ? vscode.l10n.t('could not be read') : vscode.l10n.t('no data points');
  }
  const isStatus = metric.name === 'HsmUnhealthy';
  const doubts = [...(isStatus ? formatDegraded(reading) : []), ...formatSilent(reading, silent)];
  const isHealthInDoubt = isStatus && worst.value === 0 && doubts.length > 0;
  return (isHealthInDoubt ? doubts : [valueOfLimit(reading, worst.value), ...doubts]).join(', ');
}

function valueOfLimit({ metric, limit }: MetricReading, worst: number): string {
  const value = formatMetricValue(metric, worst);
  if (limit === undefined) return value;
  // "49 °C of 110" would read oddly.
  return metric.unit === '°C'
    ? vscode.l10n.t('{0}, limit {1}', value, formatMetricValue(metric, limit))
    : vscode.l10n.t('{0} of {1}', value, formatDecimal(limit));
}

function formatSilent({ hsms }: MetricReading, silent: readonly string[]): readonly string[] {
  if (silent.length === 0) return [];
  const all = hsms.filter(({ hsm, state }) => hsm !== undefined && state !== 'gone').length;
  return silent.length === 1
    ? [vscode.l10n.t('1 of {0} HSMs is silent', all)]
    : [vscode.l10n.t('{0} of {1} HSMs are silent', silent.length, all)];
}

function formatDegraded({ hsms }: MetricReading): readonly string[] {
  const count = hsms.filter(({ hsmState }) => hsmState === 'DEGRADED').length;
  if (count === 0) return [];
  return [
    count === 1
      ? vscode.l10n.t('1 HSM is DEGRADED')
      : vscode.l10n.t('{0} HSMs are DEGRADED', count),
  ];
}

const states: Readonly<Record<HealthState, { name: string; icon: string; colour?: string }>> = {
  alarm: { name: 'in alarm', icon: 'error', colour: 'problemsErrorIcon.foreground' },
  concern: { name: 'needs attention', icon: 'warning', colour: 'problemsWarningIcon.foreground' },
  fine: { name: 'fine', icon: 'pass', colour: 'testing.iconPassed' },
  unknown: { name: 'unknown', icon: 'question' },
  unpublished: { name: 'not published', icon: 'circle-slash' },
  gone: { name: 'no longer in the cluster', icon: 'circle-slash' },
};

function stateIcon(state: HealthState): vscode.ThemeIcon {
  return themeIcon(states[state].icon, states[state].colour);
}

function tooltip(reading: MetricReading, health: ClusterHealth, time: TreeTimeFormat): string {
  const { metric, worst, limit, threshold, state, alarms, isUnread, silent } = reading;
  const lines = [`${metric.title} (${metric.name})`, vscode.l10n.t(metric.meaning)];
  if (metric.note !== undefined) lines.push(vscode.l10n.t(metric.note));
  if (limit !== undefined) lines.push(vscode.l10n.t('Limit: {0}', formatAxisValue(metric, limit)));
  if (threshold !== undefined) {
    const at = formatAxisValue(metric, threshold.at);
    const text =
      threshold.side === 'above'
        ? vscode.l10n.t('Needs attention at {0} or more', at)
        : vscode.l10n.t('Needs attention at {0} or less', at);
    lines.push(
      threshold.from === 'guidance'
        ? vscode.l10n.t('{0}, according to AWS guidance.', text)
        : vscode.l10n.t('{0}.', text),
    );
  }
  if (isUnread) {
    lines.push(vscode.l10n.t('CloudWatch did not return all recent data points.'));
  }
  if (silent.length > 0) {
    lines.push(
      vscode.l10n.t(
        'No data in the last 20 minutes: {0}. An HSM that has failed may publish nothing.',
        silent.map((hsm) => printable(hsm)).join(', '),
      ),
    );
  }
  if (worst !== undefined) lines.push(vscode.l10n.t('Newest point: {0}', time.long(worst.at)));
  else if (state === 'unpublished') {
    lines.push(vscode.l10n.t('HSMs of the type {0} do not publish it.', newerHsmType));
  } else if (!metric.onNewerType && health.facts?.hsmType === undefined) {
    lines.push(
      vscode.l10n.t(
        'CloudWatch has no data for the last few hours. HSMs of the type {0} do not publish it.',
        newerHsmType,
      ),
    );
  } else if (!isUnread) lines.push(vscode.l10n.t('CloudWatch has no data for the last few hours.'));
  for (const alarm of alarms) lines.push(`${printable(alarm.name)}: ${alarmState(alarm.state)}`);
  return lines.join('\n');
}

function alarmState(state: ClusterAlarm['state']): string {
  const names = { ALARM: 'in alarm', OK: 'OK', INSUFFICIENT_DATA: 'not enough data' };
  return vscode.l10n.t(names[state]);
}

/**
 * `HsmSessionCount (hsm-a) ≥ 1,800`, `HsmKeysSessionOccupied, HsmKeysTokenOccupied: m1 + m2 ≥ 2,500`, `count(*) ≥ 1`
 */
function alarmCondition(alarms: AlarmNode['alarms']): string {
  const [alarm] = alarms;
  const watched = alarms.flatMap(({ metricName, hsm }) => {
    if (metricName === undefined) return [];
    return hsm === undefined
      ? printable(metricName)
      : `${printable(metricName)} (${printable(hsm)})`;
  });
  const { expression } = alarm;
  const what = [
    ...(watched.length === 0 ? [] : [watched.join(', ')]),
    ...(expression === undefined ? [] : [printable(expression, 300)]),
  ].join(': ');
  const threshold = alarm.threshold === undefined ? '' : formatDecimal(alarm.threshold, 2);
  const sign = printable(comparisonSign(alarm));
  return `${what} ${sign} ${threshold}`.trim();
}
