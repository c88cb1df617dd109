import type { ClusterAlarm } from '../sources/clusterHealth/healthSource';
import type { AlarmNode } from './nodes';

/** Groups by name: the source lists an alarm once for each of its metrics. */
export function alarmsByName(told: readonly ClusterAlarm[]): readonly AlarmNode['alarms'][] {
  const alarms = new Map<string, [ClusterAlarm, ...ClusterAlarm[]]>();
  for (const alarm of told) {
    const same = alarms.get(alarm.name);
    if (same === undefined) alarms.set(alarm.name, [alarm]);
    else same.push(alarm);
  }
  return [...alarms.values()];
}
