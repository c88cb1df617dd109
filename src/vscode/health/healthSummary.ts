import * as l10n from '@vscode/l10n';
import { formatSome, joinSentences } from '../../cluster/phrases';
import { formatList } from '../../log/text/lists';
import { printable } from '../../log/text/printable';
import {
  hasRecentPoint,
  type HealthParts,
  type HsmReading,
  type MetricReading,
  buildMetricReadings,
} from '../../sources/clusterHealth/healthReading';
import type { ClusterAlarm } from '../../sources/model/healthSource';
import type { HealthSummary } from '../../webview/health/messages';

/** What is wrong with a cluster now, for the sidebar's rows and the page's summary. */
export interface HealthAssessment {
  /** The HSMs that have published their status recently. */
  readonly reporting: readonly HsmReading[];
  /** Whether the status of some HSM could not be read. */
  readonly lacksStatus: boolean;
  readonly unhealthy: readonly HsmReading[];
  /** The ids of the cluster and the HSMs that CloudHSM reports as degraded. */
  readonly degraded: readonly string[];
  /** The metrics at their warning level. */
  readonly strained: readonly MetricReading[];
  readonly silent: readonly string[];
  readonly hasNoHsm: boolean;
  /** Sentences about what could not be read or determined; may be empty. */
  readonly unread: string;
}

export function assessHealth(parts: HealthParts): HealthAssessment {
  const { metrics } = parts;
  const facts = parts.facts.value;
  const readings = metrics ? buildMetricReadings(metrics, facts, metrics.range.to) : [];
  const current = (reading: MetricReading | undefined): readonly HsmReading[] =>
    reading?.hsms.filter(
      (one) => one.state !== 'gone' && hasRecentPoint(one, metrics?.range.to ?? NaN),
    ) ?? [];
  const status = readings.find(({ metric }) => metric.name === 'HsmUnhealthy');
  const reporting = current(status);
  const resources = facts ? [facts, ...facts.hsms] : [];
  return {
    reporting,
    lacksStatus: status?.hsms.some(({ isUnread }) => isUnread) === true,
    unhealthy: reporting.filter(({ value = 0 }) => value > 0),
    degraded: resources.flatMap(({ id, state }) => (state === 'DEGRADED' ? id : [])),
    strained: readings.filter(
      (one) => one !== status && current(one).some(({ state }) => state === 'concern'),
    ),
    silent: status?.silent ?? [],
    hasNoHsm: facts?.hsms.length === 0,
    unread: describeUnread(parts),
  };
}

export function summariseHealth(parts: HealthParts): HealthSummary {
  const { alarms, facts } = parts;
  const assessment = assessHealth(parts);
  const { reporting, strained, silent, hasNoHsm, unread } = assessment;
  const failures = describeFailures(assessment, alarms ?? []);
  const silence = describeNamed(silent, 'No recent data from {0}.');
  // Without CloudHSM's list, a silent HSM may simply have been deleted.
  const isListed = facts.value !== undefined;
  const warnings = joinSentences(
    describeNamed(
      strained.map(({ metric }) => l10n.t(metric.title)),
      'At the warning level: {0}.',
    ),
    isListed && silence,
    hasNoHsm && l10n.t('CloudHSM lists no HSM in the cluster.'),
  );
  const caveat = joinSentences(!isListed && silence, unread);
  const healthy = reporting.every(({ state }) => state === 'fine') && describeHealthy(reporting);
  if (failures !== '' || warnings !== '') {
    const level = failures === '' ? 'medium' : 'high';
    return { level, sentence: joinSentences(failures, warnings, healthy), caveat };
  }
  const sentence = joinSentences(healthy, describeQuietAlarms(alarms));
  return { level: reporting.length > 0 && caveat === '' ? 'tick' : 'low', sentence, caveat };
}

/** For alarms of which none is on; empty if they were not read. */
export function describeQuietAlarms(alarms: HealthParts['alarms']): string {
  if (alarms === undefined) return '';
  return alarms.length === 0 ? l10n.t('No alarms are set up.') : l10n.t('No alarm is on.');
}

function describeFailures(
  { unhealthy, degraded }: HealthAssessment,
  alarms: readonly ClusterAlarm[],
): string {
  return joinSentences(
    describeNamed(hsmIds(unhealthy), '{0} is unhealthy.', '{0} are unhealthy.') ||
      (unhealthy.length > 0 && l10n.t('An HSM is unhealthy.')),
    describeNamed(degraded, 'CloudHSM reports {0} as degraded.'),
    describeNamed(alarmNames(alarms, 'ALARM'), 'Alarm {0} is on.', 'Alarms {0} are on.'),
  );
}

function describeHealthy(reporting: readonly HsmReading[]): string {
  if (reporting.length === 0) return l10n.t('The health of the HSMs is unknown.');
  const { length } = hsmIds(reporting);
  if (length === 0) return l10n.t('The cluster reports no unhealthy HSM.');
  return length === 1 ? l10n.t('1 HSM is healthy.') : l10n.t('{0} HSMs are healthy.', length);
}

function describeUnread({ metrics, alarms, facts }: HealthParts): string {
  const isFactsUnread = facts.causes.length > 0;
  const unread = [
    metrics === undefined
      ? l10n.t('the metrics')
      : metrics.unread.length > 0 && l10n.t('some metrics'),
    alarms === undefined && l10n.t('the alarms'),
    isFactsUnread && l10n.t('the list of HSMs'),
  ].filter((part) => part !== false);
  return joinSentences(
    describeNamed(
      alarmNames(alarms ?? [], 'INSUFFICIENT_DATA'),
      'Alarm {0} has too little data.',
      'Alarms {0} have too little data.',
    ),
    !isFactsUnread && facts.value === undefined && l10n.t('CloudHSM does not list this cluster.'),
    unread.length > 0 && l10n.t('Not read: {0}.', formatList(unread)),
  );
}

/** A reading of the whole cluster has no id. */
function hsmIds(readings: readonly HsmReading[]): readonly string[] {
  return readings.flatMap(({ hsm }) => hsm ?? []);
}

/** An alarm is listed once for each metric that it watches. */
function alarmNames(
  alarms: readonly ClusterAlarm[],
  wanted: ClusterAlarm['state'],
): readonly string[] {
  return [...new Set(alarms.flatMap(({ name, state }) => (state === wanted ? name : [])))];
}

/** Puts names into the singular or plural form of a sentence; empty without names. */
function describeNamed(names: readonly string[], one: string, many = one): string {
  const list = formatSome(names, (name) => printable(name));
  return names.length === 0 ? '' : l10n.t(names.length === 1 ? one : many, list);
}
