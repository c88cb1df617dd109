import type { ClusterMetrics, MetricSeries } from '../clusterHealth/healthSource';
import type { TimeRange } from '../timeRange';
import type { StoredSeries } from './sampleFiles';

const minute = 60_000;

/** @param periodMs a whole number of minutes; each point is the worst value in its period */
export function sampleMetrics(
  stored: readonly StoredSeries[],
  range: TimeRange,
  periodMs: number,
): ClusterMetrics {
  const series = stored
    .map((one) => seriesIn(one, range, periodMs))
    .filter(({ times }) => times.length > 0);
  return { range, periodMs, series, unread: [], notes: [] };
}

function seriesIn(
  { metric, hsm, from, changes }: StoredSeries,
  range: TimeRange,
  periodMs: number,
): MetricSeries {
  const worst = metric === 'HsmUsersAvailable' ? Math.min : Math.max;
  const start = Math.floor(range.from / periodMs) * periodMs;
  // Long periods use the same sampling interval as the alarms.
  const step = Math.min(periodMs, 5 * minute);
  const times: number[] = [];
  const values: number[] = [];
  let sum = 0;
  let time = Date.parse(from);
  for (let at = 0; at < changes.length && time < range.to; at++, time += minute) {
    sum += changes[at] ?? 0;
    if (time < start || time % step !== 0 || changes[at] === null) continue;
    const value = Math.round(sum * 10) / 10;
    const period = time - (time % periodMs);
    if (times.at(-1) === period) {
      values.push(worst(values.pop() ?? value, value));
    } else {
      times.push(period);
      values.push(value);
    }
  }
  return { metric, hsm, times, values };
}
