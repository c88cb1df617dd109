import type { TimeFormatter } from '../../answers/explorerModel/timeFormatter';
import { secondsToMs } from '../../log/time/units';
import { element, formatPageCount, fillPlaceholders } from '../rendering';
import type { MetricChart, HealthStrings } from './messages';
import { renderHtmlTable } from './table';
import { formatThresholds, summariseSeries, formatChartTime, formatChartValue } from './values';

/** A chart's content as tables, for screen readers and for the values as numbers. */
export function renderMetricTables(
  chart: MetricChart,
  strings: HealthStrings,
  formatter: TimeFormatter,
): HTMLElement {
  const { title, meaning, message, alarms } = chart;
  const section = element(
    'section',
    { 'data-metric': chart.metric },
    element('h2', {}, title),
    element('p', {}, meaning),
  );
  const marks = formatThresholds(chart);
  if (marks !== '') section.append(element('p', {}, marks));
  if (message !== undefined) section.append(element('p', {}, message));
  else section.append(summaries(chart, strings), allPoints(chart, strings, formatter));
  if (alarms.length > 0) section.append(alarmThresholds(chart, strings));
  if (chart.shades.length > 0) section.append(alarmTimes(chart, strings, formatter));
  return section;
}

function summaries({ title, series, format }: MetricChart, strings: HealthStrings): HTMLElement {
  const word = (value: number | undefined): string => formatChartValue(format, value, strings);
  const rows = series.map(({ name, values }) => {
    const { newest, lowest, highest, points } = summariseSeries(values);
    return [name, word(newest), word(lowest), word(highest), formatPageCount(points)];
  });
  const head = [strings.hsm, strings.newest, strings.lowest, strings.highest, strings.points];
  return renderHtmlTable({ label: title }, head, rows);
}

function alarmThresholds({ alarms }: MetricChart, strings: HealthStrings): HTMLElement {
  const rows = alarms.map(({ name, hsm, condition, unmarked }) => [
    name,
    hsm,
    condition,
    unmarked ?? strings.yes,
  ]);
  const head = [strings.alarmName, strings.hsm, strings.condition, strings.marked];
  return renderHtmlTable({ caption: strings.alarms }, head, rows);
}

function alarmTimes(
  { shades }: MetricChart,
  strings: HealthStrings,
  formatter: TimeFormatter,
): HTMLElement {
  const rows = shades.map(({ alarm, fromSeconds, toSeconds }) => [
    alarm,
    formatChartTime(formatter, secondsToMs(fromSeconds)),
    formatChartTime(formatter, secondsToMs(toSeconds)),
  ]);
  return renderHtmlTable(
    { caption: strings.alarmTimes },
    [strings.alarmName, strings.from, strings.to],
    rows,
  );
}

/** A table of all points. It is built when expanded, because a full cluster has 100,000. */
function allPoints(
  chart: MetricChart,
  strings: HealthStrings,
  formatter: TimeFormatter,
): HTMLElement {
  const { title, timesSeconds, series, format } = chart;
  const rows = [...timesSeconds.keys()].filter((at) =>
    series.some(({ values }) => typeof values[at] === 'number'),
  );
  const name =
    rows.length === 1
      ? strings.allPointsOfOneTime
      : fillPlaceholders(strings.allPoints, formatPageCount(rows.length));
  const details = element('details', {}, element('summary', {}, name));
  details.addEventListener('toggle', () => {
    if (details.querySelector('table') !== null) return;
    const head = [strings.time, ...series.map((one) => one.name)];
    const cells = rows.reverse().map((at) => [
      formatChartTime(formatter, secondsToMs(timesSeconds[at] ?? 0)),
      ...series.map(({ values }) => {
        const value = values[at];
        return typeof value === 'number' ? formatChartValue(format, value, strings) : '';
      }),
    ]);
    const scroller = element('div', {
      class: 'wide',
      tabindex: '0',
      role: 'region',
      'aria-label': title,
    });
    scroller.append(renderHtmlTable({ label: title }, head, cells));
    details.append(scroller);
  });
  return details;
}
