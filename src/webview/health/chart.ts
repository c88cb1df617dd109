import './validLocale';
import uPlot from 'uplot';
import { msToSeconds, secondsToMs } from '../../log/time/units';
import { takeKeys } from '../keyboard';
import { element, fillPlaceholders, makeSlider, placeTip, setSlider } from '../rendering';
import type { MetricChart } from './messages';
import { nearMarks, paintMarks } from './markPainting';
import type { PlotContext } from './plotContext';
import { alarmDash, stripes, type Theme } from './theme';
import { leftMargin, rightMargin } from './timelineScale';
import { formatThresholds, summariseSeries, formatChartTime, formatChartValue } from './values';

/** A taller tooltip would hide the chart. */
const maxTipLines = 8;

/** The allowed tick intervals of a value axis: whole numbers, as keys and connections are counted. */
const wholeSteps = Array.from({ length: 15 }, (_, power) =>
  [1, 2, 5].map((digit) => digit * 10 ** power),
).flat();

export interface MetricChartHost extends PlotContext {
  /** Called when a range is selected, in Unix ms. */
  choose(fromMs: number, toMs: number): void;
  /** Called with the hovered time in Unix ms, or undefined on leave. */
  point(chart: MetricChartView, timeMs: number | undefined): void;
}

/** A metric's uPlot chart: one line per HSM, threshold lines and shaded alarm periods. */
export class MetricChartView {
  readonly root: HTMLElement;
  private readonly tip = element('div', { class: 'tip', hidden: '' });
  private readonly box = element('div', { class: 'plot' });
  private plot: uPlot | undefined;
  private index: number | undefined;
  private isPointing = false;

  constructor(
    readonly chart: MetricChart,
    private readonly host: MetricChartHost,
  ) {
    const { title, metric, meaning, message } = chart;
    const heading = element('h2', { title: meaning }, title);
    const marks = element('span', { class: 'marks' }, formatThresholds(chart));
    this.root = element(
      'section',
      { class: 'chart', 'data-metric': metric },
      element('header', {}, heading, marks),
      ...renderAlarmLegend(chart),
    );
    if (message !== undefined) {
      this.root.append(element('p', { class: 'message' }, message));
      return;
    }
    makeSlider(this.box, this.label(), host.strings.chartHelp);
    this.setAriaValue(chart.timesSeconds.length - 1);
    takeKeys(this.box, (key) => this.handleKey(key));
    this.box.addEventListener('blur', () => {
      this.index = undefined;
      this.leave();
      this.pointAt(undefined);
    });
    this.root.append(this.box, this.tip);
  }

  /** Rebuilds the plot at its current size. */
  draw(fromMs: number, toMs: number): void {
    this.plot?.destroy();
    this.plot = undefined;
    const { clientWidth: width, clientHeight: height } = this.box;
    if (this.chart.message !== undefined || width === 0) return;
    const { timesSeconds, series } = this.chart;
    const data = [
      timesSeconds,
      ...series.map(({ values }) => values),
    ] as unknown as uPlot.AlignedData;
    this.plot = new uPlot(this.options({ width, height }, fromMs, toMs), data, this.box);
  }

  /** Sets the visible range, in Unix ms. */
  show(fromMs: number, toMs: number): void {
    this.plot?.setScale('x', { min: msToSeconds(fromMs), max: msToSeconds(toMs) });
  }

  dispose(): void {
    this.plot?.destroy();
  }

  resize(): void {
    const { clientWidth: width, clientHeight: height } = this.box;
    if (this.plot !== undefined && width > 0) this.plot.setSize({ width, height });
  }

  /** Mirrors the cursor of another view, in Unix ms; undefined hides it. */
  pointAt(timeMs: number | undefined): void {
    const { plot } = this;
    if (plot === undefined) return;
    const x = timeMs === undefined ? -10 : plot.valToPos(msToSeconds(timeMs), 'x');
    const isInside = x >= 0 && x <= plot.over.clientWidth;
    plot.setCursor({ left: isInside ? x : -10, top: isInside ? 0 : -10 }, false);
  }

  /** For the PNG export. */
  get canvas(): HTMLCanvasElement | undefined {
    return this.plot?.ctx.canvas;
  }

  /** The summary for screen readers. */
  private label(): string {
    const { title, series, format, marks, shades } = this.chart;
    const { strings } = this.host;
    const parts = series.slice(0, maxTipLines).map(({ name, values }) => {
      const { newest, lowest, highest } = summariseSeries(values);
      const text = (value: number | undefined): string => formatChartValue(format, value, strings);
      return `${name}: ${strings.newest} ${text(newest)}, ${strings.lowest} ${text(lowest)}, ${strings.highest} ${text(highest)}`;
    });
    const more = series.length - parts.length;
    return [
      title,
      ...marks.map(({ label }) => label),
      ...parts,
      ...(more > 0 ? [fillPlaceholders(strings.more, more)] : []),
      ...(shades.length > 0 ? [`${strings.alarmTimes}: ${shades.length}`] : []),
    ].join('. ');
  }

  /** Exposes a point's values to screen readers. */
  private setAriaValue(index: number): void {
    setSlider(this.box, index, this.chart.timesSeconds.length, this.tooltipLines(index).join(', '));
  }

  private options(
    size: { readonly width: number; readonly height: number },
    from: number,
    to: number,
  ): uPlot.Options {
    const { format, series } = this.chart;
    const theme = this.host.theme();
    const ticks = ({ scales: { x } }: uPlot) =>
      this.host.ticks({ from: secondsToMs(x?.min ?? 0), to: secondsToMs(x?.max ?? 0) });
    const axis = {
      stroke: theme.muted,
      font: theme.font,
      grid: { stroke: theme.grid, width: 1, dash: [1, 3] },
      ticks: { stroke: theme.grid, width: 1, size: 4 },
    };
    return {
      ...size,
      // Aligns the time axis with the timeline.
      padding: [8, rightMargin, 0, 0],
      legend: { show: false },
      // Dragging only selects; the page zooms all charts together.
      cursor: {
        y: false,
        drag: { x: true, y: false, setScale: false },
        points: { size: 5 },
      },
      select: { show: true, left: 0, top: 0, width: 0, height: 0 },
      scales: {
        x: { min: msToSeconds(from), max: msToSeconds(to) },
        y: { range: (_plot, min, max) => this.range(min, max) },
      },
      axes: [
        {
          ...axis,
          size: 24,
          splits: (plot) => ticks(plot).map(({ timeMs }) => msToSeconds(timeMs)),
          values: (plot) => ticks(plot).map(({ label }) => label),
        },
        {
          ...axis,
          size: leftMargin,
          incrs: wholeSteps,
          values: (_plot, splits) =>
            splits.map((value) => formatChartValue(format, value, this.host.strings)),
          ...(format === 'yes or no' && { splits: () => [0, 1] }),
        },
      ],
      series: [
        {},
        ...series.map(({ name }, index): uPlot.Series => {
          const { colour, dash } = theme.series(index);
          return {
            label: name,
            stroke: colour,
            width: 1.5,
            dash,
            spanGaps: false,
            // An isolated point has no line, so draw a dot.
            points: { show: false, size: 4, fill: colour, filter: lonePoints },
          };
        }),
      ],
      hooks: {
        drawClear: [(plot) => this.shade(plot, theme)],
        draw: [(plot) => paintMarks(plot, this.chart.marks, theme)],
        setCursor: [(plot) => this.point(plot)],
        setSelect: [(plot) => this.select(plot)],
      },
    };
  }

  /** The y range: from zero (except for temperatures), with room for nearby thresholds. */
  private range(min: number | null, max: number | null): [number, number] {
    const { format } = this.chart;
    if (format === 'yes or no') return [-0.1, 1.2];
    const low = min ?? 0;
    const high = max ?? 1;
    const top = Math.max(high, ...nearMarks(this.chart, high).map(({ value }) => value));
    const bottom = format === '°C' ? Math.min(low, top) - 5 : Math.min(0, low);
    const room = (top - bottom) * 0.08 || 1;
    return [bottom, top + room];
  }

  private shade(plot: uPlot, { failure }: Theme): void {
    const { ctx, bbox } = plot;
    ctx.save();
    ctx.fillStyle = failure;
    ctx.globalAlpha = 0.16;
    for (const { fromSeconds, toSeconds } of this.chart.shades) {
      const left = Math.max(bbox.left, plot.valToPos(fromSeconds, 'x', true));
      const right = Math.min(bbox.left + bbox.width, plot.valToPos(toSeconds, 'x', true));
      if (right > left) ctx.fillRect(left, bbox.top, Math.max(2, right - left), bbox.height);
    }
    ctx.restore();
  }

  private select(plot: uPlot): void {
    const { left, width } = plot.select;
    if (width < 4) return;
    const from = secondsToMs(plot.posToVal(left, 'x'));
    const to = secondsToMs(plot.posToVal(left + width, 'x'));
    plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
    this.host.choose(from, to);
  }

  /** Shows the values at the mouse or keyboard cursor. */
  private point(plot: uPlot): void {
    const { idx, left: x = -1 } = plot.cursor;
    if (idx === null || idx === undefined || x < 0) {
      this.leave();
      return;
    }
    this.isPointing = true;
    this.host.point(this, secondsToMs(plot.posToVal(x, 'x')));
    this.tip.replaceChildren(...this.tooltipLines(idx).map((line) => element('div', {}, line)));
    this.tip.hidden = false;
    const at = plot.valToPos(this.chart.timesSeconds[idx] ?? 0, 'x') + plot.over.offsetLeft;
    placeTip(this.tip, at, this.box.clientWidth);
  }

  private tooltipLines(index: number): readonly string[] {
    const { timesSeconds, series, format } = this.chart;
    const { strings } = this.host;
    const seconds = timesSeconds[index] ?? 0;
    const values = series
      .flatMap(({ name, values: own }) => {
        const value = own[index];
        return value === null || value === undefined ? [] : [{ name, value }];
      })
      .sort((one, other) => other.value - one.value);
    const more = values.length - maxTipLines;
    const shades = this.chart.shades.filter(
      ({ fromSeconds, toSeconds }) => fromSeconds <= seconds && seconds < toSeconds,
    );
    return [
      formatChartTime(this.host.formatter(), secondsToMs(seconds)),
      ...values
        .slice(0, maxTipLines)
        .map(({ name, value }) => `${name}: ${formatChartValue(format, value, strings)}`),
      ...(more > 0 ? [fillPlaceholders(strings.more, more)] : []),
      ...shades.map(({ alarm }) => fillPlaceholders(strings.alarm, alarm)),
    ];
  }

  private handleKey(key: string): boolean {
    const last = this.chart.timesSeconds.length - 1;
    const at = this.index ?? last;
    const steps: Readonly<Record<string, number>> = {
      ArrowLeft: at - 1,
      ArrowRight: at + 1,
      PageUp: at - 20,
      PageDown: at + 20,
      Home: 0,
      End: last,
    };
    const next = steps[key];
    if (next === undefined || this.plot === undefined) return false;
    this.index = Math.min(last, Math.max(0, next));
    const seconds = this.chart.timesSeconds[this.index] ?? 0;
    this.plot.setCursor({ left: this.plot.valToPos(seconds, 'x'), top: 10 });
    this.setAriaValue(this.index);
    return true;
  }

  private leave(): void {
    this.tip.hidden = true;
    if (!this.isPointing) return; // every redraw reports an empty cursor
    this.isPointing = false;
    this.host.point(this, undefined);
  }
}

/** The legend of a metric's alarms, including those without a line. */
function renderAlarmLegend({ marks, unmarked }: MetricChart): readonly HTMLElement[] {
  const keys = marks
    .filter(({ kind }) => kind === 'alarm')
    .map(({ label }) => {
      const key = element('span', { class: 'key' });
      key.style.background = stripes('currentColor', alarmDash);
      return element('li', {}, key, element('span', {}, label));
    });
  const others = unmarked.map((sentence) => element('li', {}, sentence));
  const all = [...keys, ...others];
  return all.length === 0 ? [] : [element('ul', { class: 'alarms' }, ...all)];
}

/** The points of a series that have no neighbour. */
function lonePoints({ data }: uPlot, series: number): number[] {
  const values = data[series] ?? [];
  const isThere = (index: number): boolean => typeof values[index] === 'number';
  return [...values.keys()].filter(
    (index) => isThere(index) && !isThere(index - 1) && !isThere(index + 1),
  );
}
