import type { Metric } from '../../log/reference/metrics';
import { mergeRanges } from './timeRange';
import type { MsRange } from '../../log/time/units';
import type { ClusterAlarm, MetricSeries, AlarmTime } from './healthSource';

export interface AlarmChange {
  readonly timeMs: number;
  /** `OK`, `ALARM`, `INSUFFICIENT_DATA`. */
  readonly from: string;
  readonly to: string;
}

/**
 * Derives an alarm's ALARM periods from its history.
 * @param changes the changes within the range, in any order
 */
export function alarmTimesFromHistory(
  alarm: ClusterAlarm,
  changes: readonly AlarmChange[],
  range: MsRange,
): readonly AlarmTime[] {
  const ordered = [...changes].sort((one, other) => one.timeMs - other.timeMs);
  const times: AlarmTime[] = [];
  let isOn = (ordered[0]?.from ?? alarm.state) === 'ALARM';
  // Without history, the current state has held since the last change.
  let since = ordered.length > 0 ? range.from : Math.max(range.from, alarm.changedMs ?? range.from);
  for (const { timeMs, to } of ordered) {
    if (isOn) times.push({ alarm: alarm.name, from: since, to: timeMs });
    isOn = to === 'ALARM';
    since = timeMs;
  }
  if (isOn) times.push({ alarm: alarm.name, from: since, to: range.to });
  return times;
}

interface Comparison {
  readonly sign: string;
  readonly isBeyond: (value: number, threshold: number) => boolean;
}

const comparisons: Readonly<Record<string, Comparison>> = {
  GreaterThanOrEqualToThreshold: { sign: '≥', isBeyond: (value, limit) => value >= limit },
  GreaterThanThreshold: { sign: '>', isBeyond: (value, limit) => value > limit },
  LessThanOrEqualToThreshold: { sign: '≤', isBeyond: (value, limit) => value <= limit },
  LessThanThreshold: { sign: '<', isBeyond: (value, limit) => value < limit },
};

/**
 * Estimates ALARM periods from data points and the last state change. Only the history is exact: an
 * alarm may wait for several points or treat missing ones as breaching.
 * @param own the series of the alarm's metric
 * @param periodMs the period of one point
 */
export function estimateAlarmTimes(
  alarm: ClusterAlarm,
  own: readonly Pick<MetricSeries, 'hsm' | 'timesMs' | 'values'>[],
  periodMs: number,
  range: MsRange,
): readonly AlarmTime[] {
  const { threshold, changedMs, state, name, expression, compares } = alarm;
  const isBeyond = comparisons[alarm.comparison]?.isBeyond;
  const spans: MsRange[] = [];
  if (state === 'ALARM' && changedMs !== undefined && changedMs < range.to) {
    spans.push({ from: Math.max(changedMs, range.from), to: range.to });
  }
  // Expressions, sums and sample counts cannot be derived from the points.
  if (isBeyond !== undefined && threshold !== undefined && compares === 'value' && !expression) {
    for (const [time, value] of watchedPoints(alarm, own)) {
      if (isBeyond(value, threshold)) spans.push({ from: time, to: time + periodMs });
    }
  }
  return mergeRanges(spans).map((span) => ({ alarm: name, ...span }));
}

/** Returns the points of the alarm's HSM, or the worst across the cluster. */
function watchedPoints(
  { hsm, statistic }: ClusterAlarm,
  own: readonly Pick<MetricSeries, 'hsm' | 'timesMs' | 'values'>[],
): ReadonlyMap<number, number> {
  const points = new Map<number, number>();
  for (const one of own) {
    if (hsm !== undefined && hsm !== one.hsm) continue;
    for (const [index, time] of one.timesMs.entries()) {
      const value = one.values[index];
      if (value === undefined) continue;
      const known = points.get(time) ?? value;
      points.set(time, statistic === 'Minimum' ? Math.min(known, value) : Math.max(known, value));
    }
  }
  return points;
}

/** Returns a sign such as `≥`, or CloudWatch's operator name if there is none. */
export function comparisonSign({ comparison }: Pick<ClusterAlarm, 'comparison'>): string {
  return comparisons[comparison]?.sign ?? comparison;
}

/**
 * Returns the alarm's threshold if it is fixed and applies to the displayed value, which for a
 * counter is its rate.
 */
export function displayedThreshold(
  { threshold, compares }: Pick<ClusterAlarm, 'threshold' | 'compares'>,
  { isCounter }: Pick<Metric, 'isCounter'>,
): number | undefined {
  return compares === (isCounter ? 'rate' : 'value') ? threshold : undefined;
}
