import * as l10n from '@vscode/l10n';
import { groupBy } from '../../log/collections/maps';
import { printable } from '../../log/text/printable';
import { formatDecimal } from '../../log/text/quantities';
import { comparisonSign } from '../../sources/model/alarms';
import type { ClusterAlarm } from '../../sources/model/healthSource';

/** One alarm, which the source lists once for each metric that it watches. */
type AlarmEntries = readonly [ClusterAlarm, ...ClusterAlarm[]];

export function groupAlarms(alarms: readonly ClusterAlarm[]): readonly AlarmEntries[] {
  return [...groupBy(alarms, ({ name }) => name).values()];
}

const stateNames = { ALARM: 'in alarm', OK: 'OK', INSUFFICIENT_DATA: 'not enough data' };

/** `Alarm hot: OK since 2026-03-26 06:50 UTC. Condition: HsmTemperature ≥ 90` */
export function describeAlarm(entries: AlarmEntries): string {
  const [{ name, state, changedMs }] = entries;
  const stateName = l10n.t(stateNames[state]);
  const since = changedMs === undefined ? undefined : new Date(changedMs).toISOString();
  return l10n.t(
    'Alarm {0}: {1}. Condition: {2}',
    printable(name),
    since
      ? l10n.t('{0} since {1} {2} UTC', stateName, since.slice(0, 10), since.slice(11, 16))
      : stateName,
    alarmCondition(entries),
  );
}

/**
 * `HsmSessionCount (hsm-a) ≥ 1,800`, `HsmKeysSessionOccupied, HsmKeysTokenOccupied: m1 + m2 ≥ 2,500`, `count(*) ≥ 1`
 */
function alarmCondition(alarms: AlarmEntries): string {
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
