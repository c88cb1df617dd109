import * as l10n from '@vscode/l10n';
import { groupBy } from '../../log/collections/maps';
import { formatAxisValue } from '../../log/reference/metricValues';
import { formatDecimal } from '../../log/text/quantities';
import { metricLimitOf, type Metric } from '../../log/reference/metrics';
import { printable } from '../../log/text/printable';
import { displayedThreshold, comparisonSign } from '../../sources/model/alarms';
import type { ClusterAlarm } from '../../sources/model/healthSource';
import type { MetricChart, ThresholdMark } from '../../webview/health/messages';

/**
 * The thresholds in a metric's chart: its warning level, its limit and its alarms.
 * @param alarms the alarms on this metric
 */
export function buildChartMarks(
  metric: Metric,
  hsmType: string | undefined,
  alarms: readonly ClusterAlarm[],
): Pick<MetricChart, 'marks' | 'alarms' | 'unmarked'> {
  const isDrawn = (alarm: ClusterAlarm): boolean => displayedThreshold(alarm, metric) !== undefined;
  // One line per condition: a cluster may have the same alarm on every HSM.
  const drawn = groupBy(alarms.filter(isDrawn), (alarm) => formatCondition(metric, alarm));
  const others = alarms.filter((alarm) => !isDrawn(alarm));
  return {
    marks: [
      ...ownMarks(metric, hsmType),
      ...Array.from(drawn, ([condition, same]): ThresholdMark => ({
        kind: 'alarm',
        value: same[0].threshold ?? NaN,
        label:
          same.length === 1
            ? l10n.t('alarm {0} {1}', formatAlarmName(same[0]), condition)
            : l10n.t('{0} alarms {1}', same.length, condition),
      })),
    ],
    alarms: alarms.map((alarm) => ({
      name: printable(alarm.name),
      hsm: alarm.hsm === undefined ? l10n.t('whole cluster') : printable(alarm.hsm),
      condition: formatCondition(metric, alarm),
      ...(!isDrawn(alarm) && { unmarked: whyUnmarked(alarm) }),
    })),
    unmarked: Array.from(groupBy(others, whyUnmarked), ([why, same]) =>
      same.length === 1
        ? l10n.t('alarm {0} has no line: {1}', formatAlarmName(same[0]), why)
        : l10n.t('{0} alarms have no line: {1}', same.length, why),
    ),
  };
}

function ownMarks(metric: Metric, hsmType: string | undefined): readonly ThresholdMark[] {
  const { threshold } = metric;
  const limit = metricLimitOf(metric, hsmType);
  const marks: ThresholdMark[] = [];
  if (threshold !== undefined && metric.unit !== 'yes or no') {
    const value = formatDecimal(threshold.at);
    marks.push({
      kind: 'attention',
      value: threshold.at,
      label:
        threshold.side === 'above'
          ? l10n.t('warning at {0}', value)
          : l10n.t('warning at {0} or less', value),
    });
  }
  if (limit !== undefined) {
    marks.push({ kind: 'limit', value: limit, label: l10n.t('limit {0}', formatDecimal(limit)) });
  }
  return marks;
}

/** `≥ 1,800`, `> 1.2 MB/s`, or CloudWatch's operator name if there is no fixed threshold. */
function formatCondition(metric: Metric, alarm: ClusterAlarm): string {
  const { threshold } = alarm;
  const sign = printable(comparisonSign(alarm));
  if (threshold === undefined) return sign;
  const isRate = metric.isCounter && displayedThreshold(alarm, metric) !== undefined;
  return `${sign} ${isRate ? formatAxisValue(metric, threshold) : formatDecimal(threshold, 2)}`;
}

/** Why an alarm's threshold cannot be drawn on the chart. */
function whyUnmarked({ threshold, expression, compares, statistic }: ClusterAlarm): string {
  if (threshold === undefined) return l10n.t('it has no fixed threshold');
  if (expression !== undefined) return l10n.t('it compares {0}', printable(expression));
  return compares === 'value'
    ? l10n.t('it compares the counter, and the chart shows its rate')
    : l10n.t('it compares the {0} of a period', printable(statistic ?? ''));
}

function formatAlarmName({ name, hsm }: ClusterAlarm): string {
  return hsm === undefined ? printable(name) : `${printable(name)} (${printable(hsm)})`;
}
