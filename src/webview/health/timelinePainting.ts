import type { TimeTick } from '../../answers/explorerModel/timeTicks';
import { binEvents } from './bins';
import type { HealthTimeline } from './messages';
import type { Theme } from './theme';
import {
  axisHeight,
  laneHeight,
  leftMargin,
  rightMargin,
  type TimelineScale,
} from './timelineScale';
import type { MsRange } from '../../log/time/units';

export interface TimelineMarks {
  readonly selection: MsRange | undefined;
  /** The event at the keyboard cursor. */
  readonly row: number | undefined;
}

/** In CSS pixels. */
export function timelineHeight({ lanes }: HealthTimeline): number {
  return lanes.length * laneHeight + axisHeight;
}

/** Paints one frame of the timeline: the events on lanes, binned per pixel. */
export class TimelinePainting {
  private readonly height: number;

  /** The context must be `scale.width` by `timelineHeight`. */
  constructor(
    private readonly timeline: HealthTimeline,
    private readonly context: CanvasRenderingContext2D,
    private readonly theme: Theme,
    private readonly scale: TimelineScale,
  ) {
    this.height = timelineHeight(timeline);
  }

  /** @param emptyText shown if there are no events */
  paint({ selection, row }: TimelineMarks, ticks: readonly TimeTick[], emptyText: string): void {
    this.context.clearRect(0, 0, this.scale.width, this.height);
    this.context.font = this.theme.font;
    if (selection !== undefined) this.paintSelection(selection);
    this.paintEvents();
    this.paintLanes();
    this.paintAxis(ticks);
    if (this.timeline.times.length === 0) this.paintEmpty(emptyText);
    if (row !== undefined) this.paintCursor(row);
  }

  private paintEvents(): void {
    const { context, theme, scale } = this;
    const { from, to } = scale.range;
    const columns = Math.floor(scale.plotWidth);
    const { counts, failed } = binEvents(this.timeline, from, to, columns);
    for (const [colour, values] of [
      [theme.event, counts],
      [theme.failure, failed],
    ] as const) {
      context.fillStyle = colour;
      for (let bin = 0; bin < values.length; bin++) {
        const count = values[bin] ?? 0;
        if (count === 0) continue;
        const lane = Math.floor(bin / columns);
        const tall = Math.min(laneHeight - 6, 6 + 3 * Math.log2(count));
        const y = lane * laneHeight + laneHeight - 3 - tall;
        context.fillRect(leftMargin + (bin % columns), y, 2, tall);
      }
    }
  }

  private paintEmpty(text: string): void {
    const { context, theme, scale } = this;
    context.fillStyle = theme.foreground;
    context.textAlign = 'center';
    // Centre it in a lane, or a divider would strike it through.
    const lane = Math.floor(this.timeline.lanes.length / 2);
    const middle = (lane + 0.5) * laneHeight;
    context.fillText(text, leftMargin + scale.plotWidth / 2, middle, scale.plotWidth);
    context.textAlign = 'start';
  }

  private paintLanes(): void {
    const { context, theme, scale } = this;
    context.textBaseline = 'middle';
    for (const [lane, name] of this.timeline.lanes.entries()) {
      const y = lane * laneHeight;
      context.fillStyle = theme.grid;
      context.fillRect(leftMargin, y + laneHeight - 1, scale.plotWidth, 1);
      context.fillStyle = theme.muted;
      context.fillText(name, 2, y + laneHeight / 2, leftMargin - 6);
    }
  }

  private paintAxis(ticks: readonly TimeTick[]): void {
    const { context, theme, scale } = this;
    context.fillStyle = theme.muted;
    context.textAlign = 'center';
    for (const { timeMs, label } of ticks) {
      const x = Math.round(scale.xOf(timeMs));
      context.fillRect(x, this.height - axisHeight, 1, 4);
      context.fillText(label, x, this.height - axisHeight / 2 + 2);
    }
    context.textAlign = 'start';
  }

  private paintSelection({ from, to }: MsRange): void {
    const { context, theme, scale } = this;
    const start = Math.max(leftMargin, scale.xOf(from));
    const end = Math.min(scale.width - rightMargin, scale.xOf(to));
    if (end <= start) return;
    context.globalAlpha = 0.2;
    context.fillStyle = theme.focus;
    context.fillRect(start, 0, end - start, this.height - axisHeight);
    context.globalAlpha = 1;
  }

  private paintCursor(row: number): void {
    const { context, theme, scale } = this;
    const x = scale.xOf(this.timeline.times[row] ?? 0);
    const lane = this.timeline.lane[row] ?? 0;
    context.fillStyle = theme.focus;
    context.fillRect(x, 0, 1, this.height - axisHeight);
    context.strokeStyle = theme.focus;
    context.lineWidth = 2;
    context.strokeRect(x - 4, lane * laneHeight + 1, 9, laneHeight - 3);
  }
}
