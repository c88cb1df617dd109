import type { TimeFormatter } from '../../answers/explorerModel/timeFormatter';
import { type TimeTick, chooseTimeTicks } from '../../answers/explorerModel/timeTicks';
import type { MsRange } from '../../log/time/units';

/** In CSS pixels. */
export const laneHeight = 22;
export const axisHeight = 20;
/** Margins shared by the timeline and charts, so that their time axes align. */
export const leftMargin = 72;
export const rightMargin = 8;
/** The average width of a character in a tick's label. */
const characterWidth = 6;

/** Maps between times and x positions. */
export class TimelineScale {
  constructor(
    readonly width: number,
    readonly range: MsRange,
  ) {}

  get plotWidth(): number {
    return Math.max(1, this.width - leftMargin - rightMargin);
  }

  /** In ms. */
  get msPerPixel(): number {
    return (this.range.to - this.range.from) / this.plotWidth;
  }

  /** As many ticks as have room for their labels. */
  ticks(format: TimeFormatter, maxTicks = 8): readonly TimeTick[] {
    const ticks = chooseTimeTicks(this.range.from, this.range.to, format, 'date', maxTicks);
    const widthOf = ({ label }: TimeTick): number => (label.length + 1) * characterWidth;
    const [first = 0, second = Infinity] = ticks.map(({ timeMs }) => this.xOf(timeMs));
    if (maxTicks > 1 && ticks.some((tick) => widthOf(tick) > second - first))
      return this.ticks(format, maxTicks - 1);
    return ticks.filter((tick) => this.xOf(tick.timeMs) + widthOf(tick) / 2 <= this.width);
  }

  xOf(timeMs: number): number {
    const { from, to } = this.range;
    return leftMargin + ((timeMs - from) / (to - from)) * this.plotWidth;
  }

  msAt(x: number): number {
    return this.range.from + (x - leftMargin) * this.msPerPixel;
  }
}
