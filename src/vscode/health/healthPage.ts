import * as l10n from '@vscode/l10n';
import { formatLength } from '../../cluster/phrases';
import { formatList } from '../../log/text/lists';
import { printable } from '../../log/text/printable';
import {
  metricNames,
  metrics,
  newerHsmType,
  type Metric,
  computeRates,
} from '../../log/reference/metrics';
import { hourMs, minuteMs, type MsRange, msToSeconds, msToUsecs } from '../../log/time/units';
import { estimateAlarmTimes } from '../../sources/model/alarms';
import type {
  ClusterMetrics,
  ClusterAlarm,
  MetricSeries,
  AlarmTime,
} from '../../sources/model/healthSource';
import type {
  MetricChart,
  ChartSeries,
  HealthPage,
  AlarmShade,
  HealthSpan,
} from '../../webview/health/messages';
import { describeAlarm, groupAlarms } from './alarmText';
import { buildChartMarks } from './chartMarks';

export const spanLengthMs: Readonly<Record<HealthSpan, number>> = {
  hour: hourMs,
  day: 24 * hourMs,
  week: 7 * 24 * hourMs,
  month: 30 * 24 * hourMs,
};

export interface HealthPageParts {
  readonly title: string;
  readonly summary: HealthPage['summary'];
  readonly span: HealthSpan;
  readonly range: MsRange;
  /** Undefined if the metrics could not be read. */
  readonly metrics: ClusterMetrics | undefined;
  readonly alarms: readonly ClusterAlarm[];
  /** Undefined if the alarm history could not be read; the times are then computed. */
  readonly alarmTimes: readonly AlarmTime[] | undefined;
  readonly hsmType: string | undefined;
  readonly notes: readonly string[];
}

/** Turns metrics and alarms into plain data for the page: one chart per metric, one series per HSM. */
export function buildHealthPage(parts: HealthPageParts): HealthPage {
  const series = parts.metrics?.series ?? [];
  const hsms = [...new Set(series.map(seriesName))].sort();
  const all = metricNames.map((name) => metrics[name]);
  const unpublished = all.filter(
    ({ name, onNewerType }) =>
      parts.hsmType === newerHsmType &&
      !onNewerType &&
      !series.some(({ metric }) => metric === name),
  );
  const shown = all.filter((metric) => !unpublished.includes(metric));
  return {
    title: printable(parts.title),
    summary: parts.summary,
    span: parts.span,
    from: parts.range.from,
    to: parts.range.to,
    hsms: hsms.map((hsm) => printable(hsm)),
    notes: parts.notes.map((note) => printable(note, Infinity)),
    charts: shown.map((metric) => buildChart(metric, series, hsms, parts)),
    resolution: describeResolution(shown, parts.metrics?.periodMs),
    footnotes: [
      ...describeUnpublished(unpublished),
      ...groupAlarms(parts.alarms).map(describeAlarm),
    ],
  };
}

function describeResolution(shown: readonly Metric[], periodMs = minuteMs): string {
  if (periodMs <= minuteMs) return '';
  const sentences = [
    l10n.t('Each point is the highest value in {0}.', formatLength(msToUsecs(periodMs))),
  ];
  const lowest = shown.filter(({ statistic }) => statistic === 'Minimum');
  if (lowest.length > 0)
    sentences.push(l10n.t('For “{0}”, it is the lowest.', formatTitles(lowest)));
  if (shown.some(({ isCounter }) => isCounter)) sentences.push(l10n.t('Traffic is an average.'));
  return sentences.join(' ');
}

function formatTitles(some: readonly Metric[]): string {
  return formatList(some.map(({ title }) => l10n.t(title)));
}

function describeUnpublished(unpublished: readonly Metric[]): readonly string[] {
  if (unpublished.length === 0) return [];
  const titles = formatTitles(unpublished);
  return [l10n.t('Not shown, because {0} does not publish them: {1}.', newerHsmType, titles)];
}

function buildChart(
  metric: Metric,
  all: readonly MetricSeries[],
  hsms: readonly string[],
  parts: HealthPageParts,
): MetricChart {
  const { metrics: read, hsmType } = parts;
  const alarms = parts.alarms.filter((alarm) => alarm.metric === metric.name);
  const own = all
    .filter((one) => one.metric === metric.name)
    .map((one) => ({ name: seriesName(one), ...(metric.isCounter ? computeRates(one) : one) }));
  const times = [...new Set(own.flatMap((one) => one.timesMs))].sort((one, other) => one - other);
  const withGaps = insertGaps(times, read?.periodMs ?? hourMs);
  const isUnread = read?.unread.some((one) => one.metric === metric.name) !== false;
  const message = emptyChartMessage(metric, own.length === 0, isUnread, hsmType);
  return {
    metric: metric.name,
    title: l10n.t(metric.title),
    meaning: l10n.t(metric.meaning),
    format: formatOf(metric),
    ...(message !== undefined && { message }),
    timesSeconds: withGaps.map(msToSeconds),
    // Include every HSM so that its colour is the same in all charts.
    series: own.length === 0 ? [] : hsms.map((hsm) => alignSeries(hsm, own, withGaps)),
    ...buildChartMarks(metric, hsmType, alarms),
    shades: alarms.flatMap((alarm) => shadesOf(alarm, all, parts)),
  };
}

function seriesName({ hsm }: MetricSeries): string {
  return hsm ?? l10n.t('whole cluster');
}

function formatOf({ unit }: Metric): MetricChart['format'] {
  return unit === 'yes or no' || unit === '°C' || unit === 'bytes/s' ? unit : 'count';
}

function emptyChartMessage(
  metric: Metric,
  isEmpty: boolean,
  isUnread: boolean,
  hsmType: string | undefined,
): string | undefined {
  if (!isEmpty) return undefined;
  if (isUnread) return l10n.t('could not be read');
  return metric.onNewerType || hsmType !== undefined
    ? l10n.t('no data points')
    : l10n.t('no data points; {0} does not publish it', newerHsmType);
}

/** Inserts a time into each gap, so that no line is drawn across missing data. */
function insertGaps(times: readonly number[], periodMs: number): readonly number[] {
  return times.flatMap((time, index) => {
    const before = times[index - 1];
    return before !== undefined && time - before > 1.5 * periodMs
      ? [before + periodMs, time]
      : [time];
  });
}

function alignSeries(
  hsm: string,
  own: readonly (Pick<MetricSeries, 'timesMs' | 'values'> & { readonly name: string })[],
  times: readonly number[],
): ChartSeries {
  const one = own.find(({ name }) => name === hsm);
  const values = new Map(one?.timesMs.map((time, index) => [time, one.values[index] ?? null]));
  return { name: printable(hsm), values: times.map((time) => values.get(time) ?? null) };
}

/** When an alarm was active: from its history, or else estimated from the data points. */
function shadesOf(
  alarm: ClusterAlarm,
  all: readonly MetricSeries[],
  { alarmTimes, metrics: read, range }: HealthPageParts,
): readonly AlarmShade[] {
  const own = all.filter(({ metric }) => metric === alarm.metric);
  const times =
    alarmTimes?.filter((time) => time.alarm === alarm.name) ??
    estimateAlarmTimes(alarm, own, read?.periodMs ?? hourMs, range);
  return times.map(({ from, to }) => ({
    fromSeconds: msToSeconds(from),
    toSeconds: msToSeconds(to),
    alarm: printable(alarm.name),
  }));
}
