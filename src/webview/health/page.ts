import plotStyle from 'uplot/dist/uPlot.min.css';
import { TimeFormatter } from '../../answers/explorerModel/timeFormatter';
import bannersStyle from '../explorer/events/banners.css';
import explorerStyle from '../explorer/explorer.css';
import controlsStyle from '../explorer/searchLine.css';
import tabsStyle from '../explorer/tabs.css';
import { MetricChartView, type MetricChartHost } from './chart';
import { button, element, adoptStyle, fillPlaceholders } from '../rendering';
import { watchHost } from '../hostWatch';
import { leaveChords } from '../keyboard';
import { renderEventTable } from './eventTable';
import type {
  FromPage,
  HealthLayout,
  HealthState,
  HealthPage,
  HealthTimeline,
  ToPage,
  HealthStrings,
} from './messages';
import { renderMetricTables } from './metricTables';
import { drawPicture } from './picture';
import type { PlotContext } from './plotContext';
import { onThemeChange, readTheme, stripes, type Theme } from './theme';
import { TimelineScale } from './timelineScale';
import { type MsRange, msToUsecs } from '../../log/time/units';
import { TimelineView } from './timelineView';
import { Toolbar } from './toolbar';
import pageStyle from './page.css';
import { formatChartRange } from './values';

declare function acquireVsCodeApi(): {
  postMessage(message: FromPage): void;
  setState(state: HealthState): void;
};

/** The timeline follows a gesture immediately, the charts after this pause. */
const debounceMs = 80;

/** The health page. Renders the extension's messages and sends back user input. */
class Page {
  private readonly toolbar: Toolbar;
  private readonly context: PlotContext;
  private format: TimeFormatter;
  /** In CSS pixels. */
  private chartWidth = 0;
  private isLoading = true;
  private theme: Theme = readTheme();
  private page: HealthPage | undefined;
  private events: HealthTimeline | undefined;
  /** Whether an empty table would wrongly say that nothing happened. */
  private areEventsUnknown = false;
  private charts: readonly MetricChartView[] = [];
  private timeline: TimelineView | undefined;
  private range: MsRange | undefined;
  private debounceTimer: ReturnType<typeof setTimeout> | undefined;
  private readonly notes = element('div', { class: 'faults', role: 'status' });
  private readonly plots = element('div');
  private readonly over = element('div', { class: 'over' });
  private readonly lanes = element('div', { class: 'lanes' });
  private readonly rangeBar = element('div', { class: 'range', hidden: '' });
  private readonly grid = element('div', { class: 'grid column' });
  private readonly legend = element('ul', { class: 'legend' });
  private readonly resolution = element('p', { class: 'resolution' });
  private readonly footnotes = element('div', { class: 'footnotes' });
  private readonly table = element('div', { class: 'tables' });
  private readonly live = element('div', { class: 'said', 'aria-live': 'polite' });

  constructor(
    private readonly strings: HealthStrings,
    zone: string | undefined,
    private readonly send: (message: FromPage) => void,
    layout: HealthLayout = {},
  ) {
    this.range = layout.zoom ?? undefined;
    this.grid.classList.toggle('column', layout.isSideBySide !== true);
    this.format = this.createFormatter(zone);
    this.context = {
      strings,
      theme: () => this.theme,
      formatter: () => this.format,
      // The timeline takes the charts' ticks, even if those are narrower.
      ticks: (range) => new TimelineScale(this.chartWidth, range).ticks(this.format),
    };
    const views = new Map([
      ['charts', { root: this.plots }],
      ['table', { root: this.table }],
    ] as const);
    this.toolbar = new Toolbar(
      strings,
      views,
      {
        read: (span) => send({ type: 'span', span }),
        setZone: (chosen) => this.setZone(chosen),
        showView: (view) => {
          this.toolbar.tabs.show(view);
          send({ type: 'layout', layout: { view } });
          this.showTables();
          this.redraw();
        },
        toggleColumn: () => {
          const isOne = this.grid.classList.toggle('column');
          send({ type: 'layout', layout: { isSideBySide: !isOne } });
          this.redraw();
          return isOne;
        },
        savePicture: () => this.sendPicture(),
        savePoints: () => send({ type: 'csv' }),
      },
      layout,
    );
    this.toolbar.zones.show(this.format.zone);
    this.over.append(this.lanes, this.rangeBar);
    this.plots.append(this.over, this.legend, this.resolution, this.grid, this.footnotes);
    document.body.replaceChildren(
      element('main', {}, ...this.toolbar.roots, this.notes, this.plots, this.table, this.live),
    );
    onThemeChange(() => this.redraw());
    new ResizeObserver(() => this.resize()).observe(this.grid);
  }

  receive(message: ToPage): void {
    switch (message.type) {
      case 'strings':
      case 'state':
        break;
      case 'loading':
        this.isLoading = true;
        this.toolbar.showStatus(this.strings.loading, message.span);
        break;
      case 'page':
        this.show(message.page);
        break;
      case 'failed':
        this.showReadTime();
        this.toolbar.showSummary(undefined); // it may no longer be true
        this.showNotes([message.sentence, ...(this.page?.notes ?? [])]);
        if (this.events === undefined) this.showWhole();
        break;
      case 'timeline':
        this.showReadTime();
        this.showNotes([...(this.page?.notes ?? []), ...message.notes]);
        if (message.hasNoLogs === true) this.offerLogCheck();
        this.showTimeline(message.timeline, message.notes.length > 0);
        break;
    }
  }

  /** Hides the summary while nothing can update it. */
  showHostState(isSilent: boolean): void {
    this.toolbar.hideSummary(isSilent);
  }

  /** “Today” is the day on which the metrics were read, which is fixed for the sample. */
  private createFormatter(zone: string | undefined): TimeFormatter {
    const nowMs = (): number => this.page?.to ?? Date.now();
    return new TimeFormatter({ nowMs, locale: document.documentElement.lang, zone });
  }

  private setZone(zone: string | undefined): void {
    this.format = this.createFormatter(zone);
    this.send({ type: 'zone', zone });
    this.toolbar.zones.show(this.format.zone);
    if (!this.isLoading) this.showReadTime();
    if (this.timeline !== undefined) this.showRange(this.timeline.selection);
    this.showTables();
    this.redraw();
  }

  /** Shows when the metrics were read, with the date, because the tab may stay open for days. */
  private showReadTime(): void {
    const { page, format, strings } = this;
    this.isLoading = false;
    const usecs = msToUsecs(page?.to ?? NaN);
    const text = page && fillPlaceholders(strings.readAt, format.date(usecs), format.minute(usecs));
    this.toolbar.showStatus(text ?? '', page?.span);
  }

  private show(page: HealthPage): void {
    const { strings } = this;
    performance.mark('health-received');
    const kept = this.keptRange(page);
    this.page = page;
    this.events = undefined;
    this.timeline = undefined;
    this.range = kept ?? { from: page.from, to: page.to };
    this.lanes.replaceChildren(element('p', { class: 'waiting' }, strings.loadingEvents));
    this.rangeBar.hidden = true;
    this.toolbar.show(page);
    this.showNotes(page.notes);
    this.resolution.textContent = page.resolution;
    this.footnotes.replaceChildren(...page.footnotes.map((text) => element('p', {}, text)));
    this.showLegend();
    const host: MetricChartHost = {
      ...this.context,
      choose: (from, to) => this.timeline?.choose({ from, to }),
      point: (chart, time) => {
        this.timeline?.pointAt(time);
        this.pointCharts(time, chart);
      },
    };
    for (const chart of this.charts) chart.dispose();
    this.charts = page.charts.map((chart) => new MetricChartView(chart, host));
    this.grid.replaceChildren(...this.charts.map(({ root }) => root));
    this.drawCharts(this.range);
    this.showTables();
    // uPlot draws in microtasks queued before this one.
    queueMicrotask(() => performance.measure('health-drawn', 'health-received'));
  }

  /** Resets the zoom, which the user cannot do without the timeline. */
  private showWhole(): void {
    this.lanes.replaceChildren();
    const { page } = this;
    if (page === undefined) return;
    this.range = { from: page.from, to: page.to };
    for (const chart of this.charts) chart.show(page.from, page.to);
  }

  /** The zoomed range to keep after a refresh or a window reload, if the new page still covers it. */
  private keptRange({ span, from, to }: HealthPage): MsRange | undefined {
    const { page, range } = this;
    if (range === undefined || (page !== undefined && page.span !== span)) return undefined;
    const isPart = range.from !== page?.from || range.to !== page.to;
    return isPart && range.from >= from && range.to <= to ? range : undefined;
  }

  /** @param isPart some events could not be read */
  private showTimeline(events: HealthTimeline, isPart: boolean): void {
    const { strings, page } = this;
    if (page === undefined) return;
    this.events = events;
    this.areEventsUnknown = isPart && events.times.length === 0;
    const whole = { from: page.from, to: page.to };
    this.timeline = new TimelineView(
      events,
      whole,
      this.range ?? whole,
      {
        ...this.context,
        open: (row) => this.send({ type: 'open', row }),
        onRangeChange: (range) => this.onRangeChange(range),
        onSelect: (range) => this.showRange(range),
        point: (time) => this.pointCharts(time),
      },
      isPart ? '' : strings.noEvents,
    );
    this.lanes.replaceChildren(this.timeline.root);
    this.timeline.paint();
    this.showRange(undefined); // offers “Show all” if zoomed in
    this.showTables();
  }

  private pointCharts(time: number | undefined, except?: MetricChartView): void {
    for (const chart of this.charts) if (chart !== except) chart.pointAt(time);
  }

  private onRangeChange(range: MsRange): void {
    this.range = range;
    if (this.rangeBar.hidden) this.showRange(undefined);
    clearTimeout(this.debounceTimer);
    this.debounceTimer = setTimeout(() => {
      for (const chart of this.charts) chart.show(range.from, range.to);
      this.send({
        type: 'layout',
        layout: { zoom: (this.page && this.keptRange(this.page)) ?? null },
      });
    }, debounceMs);
  }

  private showRange(range: MsRange | undefined): void {
    const { strings, page } = this;
    if (page === undefined) return;
    const whole = { from: page.from, to: page.to };
    const isPart = this.range?.from !== whole.from || this.range.to !== whole.to;
    this.rangeBar.hidden = range === undefined && !isPart;
    const show = (visible: MsRange): void => {
      this.timeline?.show(visible);
      this.timeline?.choose(undefined);
      this.timeline?.canvas.focus(); // the button that had the focus is gone
    };
    const link = { class: 'link' };
    const showAll = button(strings.wholeRange, () => show(whole), link);
    if (range === undefined) {
      this.rangeBar.replaceChildren(showAll);
      return;
    }
    this.rangeBar.replaceChildren(
      element('span', {}, formatChartRange(this.format, range)),
      button(strings.openRange, () => this.send({ type: 'openRange', ...range }), link),
      button(strings.zoomRange, () => show(range), link),
      showAll,
    );
    this.live.textContent = this.rangeBar.firstElementChild?.textContent ?? '';
  }

  private showNotes(notes: readonly string[]): void {
    this.notes.replaceChildren(...[...new Set(notes)].map((note) => element('p', {}, note)));
  }

  private offerLogCheck(): void {
    const check = (): void => this.send({ type: 'checkLogs' });
    this.notes.append(element('p', {}, button(this.strings.checkLogs, check, { class: 'link' })));
  }

  private showLegend(): void {
    this.legend.replaceChildren(
      ...(this.page?.hsms ?? []).map((hsm, index) => {
        const { colour, dash } = this.theme.series(index);
        const key = element('span', { class: 'key' });
        key.style.background = stripes(colour, dash);
        return element('li', {}, key, hsm);
      }),
    );
  }

  private showTables(): void {
    const { strings, page, events, format } = this;
    if (page === undefined || this.table.hidden) return;
    this.table.replaceChildren(
      ...(events && !this.areEventsUnknown
        ? [renderEventTable(events, strings, format, (row) => this.send({ type: 'open', row }))]
        : []),
      this.resolution.cloneNode(true),
      ...page.charts.map((chart) => renderMetricTables(chart, strings, format)),
    );
  }

  private redraw(): void {
    this.theme = readTheme();
    const { page, range } = this;
    if (page === undefined || range === undefined) return;
    this.showLegend();
    this.drawCharts(range);
    this.timeline?.paint();
  }

  private resize(): void {
    this.measureCharts();
    for (const chart of this.charts) chart.resize();
    this.timeline?.draw();
  }

  private sendPicture(): void {
    const { page, range, grid } = this;
    if (page === undefined || range === undefined) return;
    const { hidden } = this.plots;
    // If the charts were hidden by the tables, their size and colours may be stale.
    this.plots.hidden = false;
    if (hidden) this.redraw();
    // uPlot draws in microtasks queued before this one.
    queueMicrotask(() => {
      try {
        const { charts, timeline, theme } = this;
        // The lanes show a message while events load.
        const waiting = timeline === undefined ? this.lanes.innerText : '';
        const notes = [...this.notes.children].map((note) => note.textContent);
        const url = drawPicture({
          page,
          notes: waiting === '' ? notes : [waiting, ...notes],
          visibleRange: range,
          charts,
          timeline: timeline?.canvas,
          width: grid.clientWidth,
          theme,
          format: this.format,
        });
        this.send({ type: 'png', url });
      } finally {
        this.plots.hidden = hidden;
      }
    });
  }

  private drawCharts({ from, to }: MsRange): void {
    this.measureCharts();
    for (const chart of this.charts) chart.draw(from, to);
  }

  private measureCharts(): void {
    this.chartWidth = this.charts[0]?.root.clientWidth ?? 0;
  }
}

adoptStyle(explorerStyle, controlsStyle, tabsStyle, bannersStyle, plotStyle, pageStyle);
leaveChords();
const api = acquireVsCodeApi();
let page: Page | undefined;
window.addEventListener('message', ({ data }) => {
  const message = data as ToPage;
  if (message.type === 'strings')
    page ??= new Page(
      message.strings,
      message.zone,
      (sent) => api.postMessage(sent),
      message.layout,
    );
  else if (message.type === 'state') api.setState(message.state);
  else page?.receive(message);
});
watchHost(
  (ping) => api.postMessage(ping),
  (isSilent) => page?.showHostState(isSilent),
);
api.postMessage({ type: 'ready' });
