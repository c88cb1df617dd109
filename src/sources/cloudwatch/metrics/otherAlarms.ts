import type { CompositeAlarm, LogAlarm } from '@aws-sdk/client-cloudwatch';
import type { ClusterAlarm } from '../../clusterHealth/healthSource';

/*
 * Log alarms and composite alarms. Source: CloudWatch API Reference, LogAlarm and
 * PutCompositeAlarm.
 */

/** Converts a log alarm. Returns nothing if it does not query the log group. */
export function logAlarmOf(alarm: LogAlarm, logGroup: string): readonly ClusterAlarm[] {
  const { LogGroupIdentifiers = [], AggregationExpression } =
    alarm.ScheduledQueryConfiguration ?? {};
  const names = LogGroupIdentifiers.map((one) => one.replace(/^arn:.*?:log-group:|:\*$/g, ''));
  if (!names.includes(logGroup)) return [];
  return [
    {
      ...common(alarm),
      type: 'LogAlarm',
      comparison: alarm.ComparisonOperator ?? '',
      threshold: alarm.Threshold,
      ...(AggregationExpression !== undefined && { expression: AggregationExpression }),
    },
  ];
}

/**
 * Returns the composite alarms that depend, directly or indirectly, on a cluster's alarms.
 * @param known the cluster's other alarms
 */
export function compositeAlarmsOf(
  alarms: readonly CompositeAlarm[],
  known: readonly ClusterAlarm[],
): readonly ClusterAlarm[] {
  const names = new Set(known.map(({ name }) => name));
  const found = new Set<CompositeAlarm>();
  let before: number;
  do {
    before = found.size;
    for (const alarm of alarms) {
      if (![...names].some((name) => isNamed(alarm.AlarmRule ?? '', name))) continue;
      found.add(alarm);
      names.add(alarm.AlarmName ?? '');
    }
  } while (found.size > before);
  return [...found].map((alarm) => ({
    ...common(alarm),
    type: 'CompositeAlarm',
    comparison: '',
    threshold: undefined,
    ...(alarm.AlarmRule !== undefined && { expression: alarm.AlarmRule }),
  }));
}

/**
 * Whether a rule contains the exact name: `ALARM(name)`, `ALARM("name")`, or at the end of an ARN.
 */
function isNamed(rule: string, name: string): boolean {
  for (let at = rule.indexOf(name); at >= 0 && name !== ''; at = rule.indexOf(name, at + 1)) {
    if (/[\s(,":]/.test(rule.charAt(at - 1)) && /[\s),"]/.test(rule.charAt(at + name.length))) {
      return true;
    }
  }
  return false;
}

function common(alarm: CompositeAlarm | LogAlarm) {
  const { AlarmName, StateValue, StateTransitionedTimestamp, StateUpdatedTimestamp } = alarm;
  return {
    name: AlarmName ?? '',
    metric: undefined,
    metricName: undefined,
    hsm: undefined,
    state: StateValue ?? 'INSUFFICIENT_DATA',
    changed: (StateTransitionedTimestamp ?? StateUpdatedTimestamp)?.getTime(),
    compares: 'other',
    statistic: undefined,
    periodSeconds: undefined,
  } as const;
}
