import type uPlot from 'uplot';
import type { MetricChart, ThresholdMark } from './messages';
import { alarmDash, type Theme } from './theme';

/** A mark above this multiple of the highest value stays off the chart, or it would flatten the data. */
const maxMarkFactor = 2.5;

const usualDash = [5, 4];

/** The marks that the y axis includes. Temperature limits are always included because they give the scale. */
export function nearMarks(
  { marks, format }: Pick<MetricChart, 'marks' | 'format'>,
  highest: number,
): readonly ThresholdMark[] {
  return marks.filter(
    ({ kind, value }) => value <= highest * maxMarkFactor || (format === '°C' && kind !== 'alarm'),
  );
}

/** Draws thresholds as lines. Those off the chart are only named above it. */
export function paintMarks(plot: uPlot, marks: readonly ThresholdMark[], theme: Theme): void {
  const { ctx, bbox } = plot;
  const colours = { attention: theme.warning, limit: theme.failure, alarm: theme.foreground };
  const taken: number[] = [];
  ctx.save();
  ctx.lineWidth = devicePixelRatio;
  for (const { kind, value } of marks) {
    // Centre the line on a pixel to keep it sharp.
    let y = Math.floor(plot.valToPos(value, 'y', true)) + 0.5;
    const bottom = bbox.top + bbox.height;
    if (y < bbox.top || y > bottom) continue;
    // An alarm at the recommended value would hide that line.
    const room = 2 * devicePixelRatio;
    while (taken.some((other) => Math.abs(other - y) < room)) y += room;
    taken.push(y);
    ctx.strokeStyle = colours[kind];
    const dash = kind === 'alarm' ? alarmDash : usualDash;
    ctx.setLineDash(dash.map((length) => length * devicePixelRatio));
    ctx.beginPath();
    ctx.moveTo(bbox.left, y);
    ctx.lineTo(bbox.left + bbox.width, y);
    ctx.stroke();
  }
  ctx.restore();
}
