import { firstAtLeast } from '../../log/collections/binarySearch';
import { findNearestRow, zoomRange } from './bins';
import { takeKeys } from '../keyboard';
import {
  formatPageCount,
  element,
  makeSlider,
  oncePerFrame,
  placeTip,
  setSlider,
} from '../rendering';
import type { HealthTimeline } from './messages';
import type { PlotContext } from './plotContext';
import { timelineHeight, TimelinePainting, type TimelineMarks } from './timelinePainting';
import { laneHeight, TimelineScale } from './timelineScale';
import type { MsRange } from '../../log/time/units';
import { formatChartRange, formatChartTime } from './values';

/** The hit radius of an event. */
const reachPixels = 6;

export interface TimelineHost extends PlotContext {
  /** Called after a pan or zoom. */
  onRangeChange(range: MsRange): void;
  /** Called with the selected range, or undefined when it is cleared. */
  onSelect(range: MsRange | undefined): void;
  open(row: number): void;
  /** Called with the hovered time in Unix ms, or undefined on leave. */
  point(timeMs: number | undefined): void;
}

/** The timeline canvas, with zoom, pan and selection by mouse and keyboard. */
export class TimelineView implements TimelineMarks {
  readonly root: HTMLElement;
  readonly canvas = element('canvas');
  private readonly tip = element('div', { class: 'tip', hidden: '' });
  /** The line at the hovered time. */
  private readonly pointer = element('div', { class: 'pointer', hidden: '' });
  selection: MsRange | undefined;
  row: number | undefined;
  private drag:
    | { readonly x: number; readonly moves: boolean; readonly range: MsRange }
    | undefined;
  readonly draw = oncePerFrame(() => this.paint());

  constructor(
    private readonly timeline: HealthTimeline,
    private readonly whole: MsRange,
    /** The visible part of `whole`. */
    private range: MsRange,
    private readonly host: TimelineHost,
    /** Shown if there are no events. */
    private readonly emptyText: string,
  ) {
    const { canvas } = this;
    makeSlider(canvas, this.label(), host.strings.timelineHelp);
    const { length } = timeline.times;
    setSlider(canvas, 0, length, length === 0 ? emptyText : this.counts());
    this.root = element('div', { class: 'timeline' }, canvas, this.pointer, this.tip);
    canvas.addEventListener('wheel', (event) => this.wheel(event), { passive: false });
    canvas.addEventListener('pointerdown', (event) => this.press(event));
    canvas.addEventListener('pointermove', (event) => this.move(event));
    canvas.addEventListener('pointerup', (event) => this.release(event));
    canvas.addEventListener('pointerleave', () => this.leave());
    takeKeys(canvas, (key, { shiftKey }) => this.handleKey(key, shiftKey));
    canvas.addEventListener('blur', () => this.leave());
  }

  show(range: MsRange): void {
    this.range = range;
    this.draw();
    this.host.onRangeChange(range);
  }

  choose(range: MsRange | undefined): void {
    this.selection = range;
    this.draw();
    this.host.onSelect(range);
  }

  /** Marks the time hovered in any view, in Unix ms; undefined hides it. */
  pointAt(timeMs: number | undefined): void {
    const isVisible = timeMs !== undefined && timeMs >= this.range.from && timeMs <= this.range.to;
    this.pointer.hidden = !isVisible;
    if (isVisible) this.pointer.style.transform = `translateX(${this.scale.xOf(timeMs)}px)`;
  }

  paint(): void {
    const { canvas, timeline, scale } = this;
    const { width } = scale;
    if (width === 0) return;
    const height = timelineHeight(timeline);
    const ratio = devicePixelRatio;
    if (
      canvas.width !== Math.round(width * ratio) ||
      canvas.height !== Math.round(height * ratio)
    ) {
      canvas.width = Math.round(width * ratio);
      canvas.height = Math.round(height * ratio);
      canvas.style.width = `${width}px`;
      canvas.style.height = `${height}px`;
    }
    const context = canvas.getContext('2d');
    if (context === null) return;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    const painting = new TimelinePainting(timeline, context, this.host.theme(), scale);
    painting.paint(this, this.host.ticks(this.range), this.emptyText);
  }

  private get scale(): TimelineScale {
    return new TimelineScale(this.root.clientWidth, this.range);
  }

  private rowAt(event: PointerEvent): number | undefined {
    const lane = Math.floor(event.offsetY / laneHeight);
    if (lane >= this.timeline.lanes.length) return undefined;
    const { scale } = this;
    return findNearestRow(
      this.timeline,
      lane,
      scale.msAt(event.offsetX),
      reachPixels * scale.msPerPixel,
    );
  }

  private wheel(event: WheelEvent): void {
    event.preventDefault();
    const { from } = this.range;
    const { msPerPixel } = this.scale;
    const sideways = event.shiftKey ? event.deltaY || event.deltaX : event.deltaX;
    if (Math.abs(sideways) > Math.abs(event.shiftKey ? 0 : event.deltaY)) {
      this.show(zoomRange(this.range, this.whole, 1, from, sideways * msPerPixel));
      return;
    }
    const factor = Math.exp(event.deltaY * 0.002);
    this.show(zoomRange(this.range, this.whole, factor, this.scale.msAt(event.offsetX)));
  }

  private press(event: PointerEvent): void {
    if (event.button > 1) return; // leave it to the context menu
    this.canvas.setPointerCapture(event.pointerId);
    this.drag = { x: event.offsetX, moves: event.altKey || event.button === 1, range: this.range };
  }

  private move(event: PointerEvent): void {
    if (this.drag === undefined) {
      this.hover(event);
      return;
    }
    const { x, moves, range } = this.drag;
    if (moves) {
      const { msPerPixel } = new TimelineScale(this.root.clientWidth, range);
      this.show(zoomRange(range, this.whole, 1, range.from, (x - event.offsetX) * msPerPixel));
    } else if (Math.abs(event.offsetX - x) > 3) {
      const one = this.scale.msAt(x);
      const other = this.scale.msAt(event.offsetX);
      this.selection = { from: Math.min(one, other), to: Math.max(one, other) };
      this.draw();
    }
  }

  private release(event: PointerEvent): void {
    const drag = this.drag;
    this.drag = undefined;
    if (drag === undefined || drag.moves) return;
    if (Math.abs(event.offsetX - drag.x) > 3) {
      this.choose(this.selection);
      return;
    }
    const row = this.rowAt(event);
    if (row !== undefined) this.host.open(row);
    else this.choose(undefined);
  }

  private leave(): void {
    this.tip.hidden = true;
    this.pointTo(undefined);
  }

  private pointTo(time: number | undefined): void {
    this.pointAt(time);
    this.host.point(time);
  }

  private hover(event: PointerEvent): void {
    const row = this.rowAt(event);
    const time = this.scale.msAt(event.offsetX);
    this.pointTo(time < this.range.from || time > this.range.to ? undefined : time);
    this.canvas.style.cursor = row === undefined ? 'crosshair' : 'pointer';
    this.showTip(row);
  }

  private showTip(row: number | undefined): void {
    this.tip.hidden = row === undefined;
    if (row === undefined) return;
    this.tip.replaceChildren(...this.tooltipLines(row).map((line) => element('div', {}, line)));
    const x = this.scale.xOf(this.timeline.times[row] ?? 0);
    placeTip(this.tip, x, this.root.clientWidth);
  }

  /** The tooltip lines for a row. */
  tooltipLines(row: number): readonly string[] {
    const { times, kind, kinds, source, sources, failed, lane, lanes } = this.timeline;
    const what = kinds[kind[row] ?? 0] ?? '';
    return [
      formatChartTime(this.host.formatter(), times[row] ?? 0),
      failed[row] === 1 ? `${what} (${this.host.strings.failed})` : what,
      `${sources[source[row] ?? 0] ?? ''} · ${lanes[lane[row] ?? 0] ?? ''}`,
    ];
  }

  private label(): string {
    return `${this.host.strings.timeline}, ${formatChartRange(this.host.formatter(), this.whole)}`;
  }

  private counts(): string {
    const { lanes, lane } = this.timeline;
    const counts = lanes.map(
      (name, index) => `${name}: ${formatPageCount(lane.filter((own) => own === index).length)}`,
    );
    return counts.join(', ');
  }

  private handleKey(key: string, shift: boolean): boolean {
    const { from, to } = this.range;
    const middle = (from + to) / 2;
    const tenth = (to - from) / 10;
    switch (key) {
      case 'ArrowLeft':
      case 'ArrowRight': {
        const sign = key === 'ArrowLeft' ? -1 : 1;
        if (shift) this.show(zoomRange(this.range, this.whole, 1, from, sign * tenth));
        else this.step(sign);
        return true;
      }
      case 'Home':
        this.goTo(0);
        return true;
      case 'End':
        this.goTo(this.timeline.times.length - 1);
        return true;
      case '+':
      case '=':
        this.show(zoomRange(this.range, this.whole, 0.5, this.centre(middle)));
        return true;
      case '-':
        this.show(zoomRange(this.range, this.whole, 2, this.centre(middle)));
        return true;
      case 'Enter':
        if (this.row === undefined) return false;
        this.host.open(this.row);
        return true;
      case 'm':
        this.choose(this.range);
        return true;
      case 'Escape':
        if (this.selection === undefined) return false;
        this.choose(undefined);
        return true;
      default:
        return false;
    }
  }

  /** The keyboard zooms around the current event if it is visible. */
  private centre(middle: number): number {
    const time = this.row === undefined ? undefined : this.timeline.times[this.row];
    return time !== undefined && time >= this.range.from && time <= this.range.to ? time : middle;
  }

  private step(sign: number): void {
    const { times, isDuplicate } = this.timeline;
    const start = firstAtLeast(times, this.range.from);
    let next = this.row === undefined ? (sign > 0 ? start : start - 1) : this.row + sign;
    // Stop only once at an event that is on two lanes.
    while (isDuplicate[next] === 1 && next + sign >= 0 && next + sign < times.length) next += sign;
    this.goTo(next);
  }

  private goTo(row: number): void {
    const { times } = this.timeline;
    if (times.length === 0) return;
    this.row = Math.min(times.length - 1, Math.max(0, row));
    const time = times[this.row] ?? 0;
    const { from, to } = this.range;
    if (time < from || time > to) {
      this.show(zoomRange(this.range, this.whole, 1, from, time - (from + to) / 2));
    }
    this.showTip(this.row);
    this.draw();
    this.pointTo(time);
    setSlider(this.canvas, this.row, times.length, this.tooltipLines(this.row).join(', '));
  }
}
