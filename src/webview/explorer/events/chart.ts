import type { EventChart } from '../../../answers/explorerModel/viewModel';
import { takeKeys } from '../../keyboard';
import {
  element,
  fillPlaceholders,
  formatPageCount,
  makeSlider,
  placeTip,
  setSlider,
} from '../../rendering';
import { hatchPattern, renderLanes, lanesHeight, namesWidth, renderTimeAxis } from './chartLanes';
import { svgElement } from '../icon';
import type { ExplorerStrings } from '../messages';

/** In CSS pixels. */
const barsHeight = 26;
const minLeft = 40;

export interface HistogramHost {
  readonly strings: ExplorerStrings;
  choose(fromMs: number, toMs: number): void;
}

/** Bars [from, to]. */
interface Bars {
  readonly from: number;
  readonly to: number;
}

/** A histogram of events with a lane per HSM. A time range can be selected by mouse or keyboard. */
export class HistogramView {
  readonly root = element('div', { class: 'chart', hidden: '' });
  private readonly slider = element('div', { class: 'slider' });
  private readonly tip = element('div', { class: 'tip', hidden: '' });
  private chart: EventChart | undefined;
  /** The bar at the mouse or keyboard cursor. */
  private cursor: number | undefined;
  /** The bar where the selection started. */
  private anchor: number | undefined;
  private isDragged = false;
  /** Measured only on resize, because measuring lays out the page. */
  private width = 0;
  /** Where the bars and lanes begin. */
  private left = minLeft;

  constructor(private readonly host: HistogramHost) {
    const { slider } = this;
    makeSlider(slider, host.strings.chart, host.strings.chartHelp);
    this.root.append(slider, this.tip);
    slider.addEventListener('pointerdown', (event) => this.press(event));
    slider.addEventListener('pointermove', (event) => this.goTo(this.barAt(event)));
    slider.addEventListener('pointerup', () => this.release());
    slider.addEventListener('pointerleave', () => this.leave());
    slider.addEventListener('blur', () => this.leave());
    takeKeys(slider, (key, event) => this.handleKey(key, event));
    new ResizeObserver(() => {
      const width = slider.clientWidth;
      if (width === this.width) return;
      this.width = width;
      this.draw();
    }).observe(slider);
  }

  show(chart: EventChart | undefined): void {
    this.chart = chart;
    this.root.hidden = chart === undefined;
    if (chart === undefined) return;
    this.left = Math.max(minLeft, namesWidth(chart.lanes));
    const last = chart.events.length - 1;
    if (this.cursor !== undefined && this.cursor > last) this.cursor = undefined;
    this.setAriaValue();
    this.draw();
  }

  private get barWidth(): number {
    return Math.max(1, this.width - this.left) / Math.max(1, this.chart?.events.length ?? 1);
  }

  private get chosen(): Bars | undefined {
    const { cursor, anchor } = this;
    if (cursor === undefined) return undefined;
    const other = anchor ?? cursor;
    return { from: Math.min(cursor, other), to: Math.max(cursor, other) };
  }

  private draw(): void {
    const { chart, left } = this;
    if (chart === undefined) return;
    const width = Math.max(left + 1, this.width);
    const { from, to, lanes, ticks, chosen, unread = [], hidesBars = false } = chart;
    const x = (time: number): number =>
      left + Math.min(1, Math.max(0, (time - from) / (to - from || 1))) * (width - left);
    const lanesTop = hidesBars ? 0 : barsHeight + 5;
    const bottom = lanesTop + lanesHeight(lanes);
    const tall = hidesBars ? bottom : barsHeight + 3;
    const parts = [
      svgElement('defs', {}, ...['missing', 'unread', 'restored'].map(hatchPattern)),
      ...unread.flatMap(([start, end]) => this.renderUnread(x(start), x(end), tall)),
      ...(hidesBars ? [] : this.renderBars(chart)),
      ...renderLanes(lanes, x, lanesTop),
      ...renderTimeAxis(ticks, x, bottom),
      ...(chosen === undefined ? [] : outlineRange(x(chosen[0]), x(chosen[1]), tall)),
    ];
    const marked = this.chosen;
    if (marked !== undefined) {
      parts.push(
        svgElement('rect', {
          x: left + marked.from * this.barWidth,
          y: 0,
          width: (marked.to - marked.from + 1) * this.barWidth,
          height: tall,
          class: this.isDragged || this.anchor !== undefined ? 'marked' : 'pointed',
        }),
      );
    }
    const height = bottom + 17;
    this.slider.replaceChildren(
      svgElement('svg', { width, height, 'aria-hidden': 'true' }, ...parts),
    );
  }

  private renderUnread(start: number, end: number, height: number): readonly SVGElement[] {
    const width = end - start;
    if (width < 1) return [];
    const area = svgElement('rect', { x: start, y: 0, width, height, class: 'unread' });
    return width < 60
      ? [area]
      : [area, svgElement('text', { x: start + 6, y: 18 }, this.host.strings.unread)];
  }

  private renderBars({ from, to, events, failed, chosen }: EventChart): readonly SVGElement[] {
    const { width, left, barWidth } = this;
    const maxCount = Math.max(1, ...events);
    const parts: SVGElement[] = [svgElement('text', { x: 0, y: 9 }, formatPageCount(maxCount))];
    events.forEach((count, bar) => {
      if (count === 0) return;
      // A square-root scale keeps 3 events visible next to 84.
      const tall = Math.max(2, Math.sqrt(count / maxCount) * barsHeight);
      const failedHeight =
        (failed[bar] ?? 0) === 0 ? 0 : Math.max(2, (tall * (failed[bar] ?? 0)) / count);
      const box = { x: left + bar * barWidth, width: Math.max(1.5, barWidth - 1.2) };
      const time = from + ((bar + 0.5) * (to - from)) / events.length;
      const isOut = chosen !== undefined && (time < chosen[0] || time > chosen[1]);
      const look = isOut ? ' isOut' : '';
      const base = 2 + barsHeight;
      if (tall > failedHeight) {
        parts.push(
          svgElement('rect', {
            ...box,
            y: base - tall + failedHeight,
            height: tall - failedHeight,
            class: `bar${look}`,
          }),
        );
      }
      if (failedHeight > 0) {
        parts.push(
          svgElement('rect', { ...box, y: base - tall, height: failedHeight, class: `bad${look}` }),
        );
      }
    });
    parts.push(svgElement('path', { d: `M${left} ${barsHeight + 2.5}H${width}`, class: 'axis' }));
    return parts;
  }

  private barAt(event: PointerEvent): number {
    const x = event.clientX - this.slider.getBoundingClientRect().left;
    const last = (this.chart?.events.length ?? 1) - 1;
    return Math.min(last, Math.max(0, Math.floor((x - this.left) / this.barWidth)));
  }

  private press(event: PointerEvent): void {
    if (event.button !== 0) return;
    this.slider.setPointerCapture(event.pointerId);
    this.isDragged = true;
    this.anchor = this.cursor = this.barAt(event);
    this.goTo(this.cursor);
  }

  private release(): void {
    if (!this.isDragged) return;
    this.isDragged = false;
    this.applySelection();
  }

  private leave(): void {
    if (this.isDragged) return;
    this.anchor = undefined;
    this.cursor = undefined;
    this.tip.hidden = true;
    this.draw();
  }

  private applySelection(): void {
    const { chart, chosen } = this;
    this.anchor = undefined;
    if (chart === undefined || chosen === undefined) return;
    const { from, to, events } = chart;
    const time = (bar: number): number => Math.round(from + (bar * (to - from)) / events.length);
    this.host.choose(time(chosen.from), time(chosen.to + 1));
    this.draw();
  }

  private goTo(bar: number): void {
    this.cursor = bar;
    this.setAriaValue();
    this.draw();
    this.tip.textContent = this.describeChosen();
    this.tip.hidden = this.tip.textContent === '';
    placeTip(this.tip, this.left + (bar + 0.5) * this.barWidth, this.width, 20);
  }

  private setAriaValue(): void {
    const at = this.cursor ?? 0;
    setSlider(this.slider, at, this.chart?.events.length ?? 0, this.describeChosen());
  }

  /** The time and the totals of the chosen bars, or else of the first. */
  private describeChosen(): string {
    if (this.chart === undefined) return '';
    const { edges, events, failed } = this.chart;
    const { from, to } = this.chosen ?? { from: 0, to: 0 };
    const sum = (counts: readonly number[]): number =>
      counts.slice(from, to + 1).reduce((total, count) => total + count, 0);
    const times = from === to ? [edges[from]] : [edges[from], edges[to + 1]];
    const { chartOneEvent, chartEvents } = this.host.strings;
    return fillPlaceholders(
      sum(events) === 1 ? chartOneEvent : chartEvents,
      [...new Set(times)].join(' – '),
      formatPageCount(sum(events)),
      formatPageCount(sum(failed)),
    );
  }

  private handleKey(key: string, { shiftKey }: KeyboardEvent): boolean {
    const last = (this.chart?.events.length ?? 1) - 1;
    const from = this.cursor ?? (key === 'ArrowRight' ? -1 : last + 1);
    const to = {
      ArrowLeft: from - 1,
      ArrowRight: from + 1,
      Home: 0,
      End: last,
    }[key];
    if (to !== undefined) {
      this.anchor = shiftKey ? (this.anchor ?? this.cursor) : undefined;
      this.goTo(Math.min(last, Math.max(0, to)));
      return true;
    }
    if (key === 'Enter' && this.cursor !== undefined) {
      this.applySelection();
      return true;
    }
    if (key === 'Escape' && this.cursor !== undefined) {
      this.leave();
      return true;
    }
    return false;
  }
}

/** Outlines the search's time range. */
function outlineRange(start: number, end: number, height: number): readonly SVGElement[] {
  // Pad it, or the borders would hide a short range.
  const first = start - 2;
  const last = Math.max(end, start + 2) + 2;
  return [
    svgElement('rect', { x: first, y: 0, width: last - first, height, class: 'chosen' }),
    svgElement('path', { d: `M${first} 0v${height}M${last} 0v${height}`, class: 'border' }),
  ];
}
