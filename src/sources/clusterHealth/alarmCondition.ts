import type { Metric } from '../../audit/reference/metrics';
import type { ClusterAlarm } from './healthSource';

const signs: Readonly<Record<string, string>> = {
  GreaterThanOrEqualToThreshold: '≥',
  GreaterThanThreshold: '>',
  LessThanOrEqualToThreshold: '≤',
  LessThanThreshold: '<',
};

/** Returns a sign such as `≥`, or CloudWatch's operator name if there is none. */
export function comparisonSign({ comparison }: Pick<ClusterAlarm, 'comparison'>): string {
  return signs[comparison] ?? comparison;
}

/**
 * Returns the alarm's threshold if it is fixed and applies to the displayed value, which for a
 * counter is its rate.
 */
export function shownThreshold(
  { threshold, compares }: Pick<ClusterAlarm, 'threshold' | 'compares'>,
  { isCounter }: Pick<Metric, 'isCounter'>,
): number | undefined {
  return compares === (isCounter ? 'rate' : 'value') ? threshold : undefined;
}
