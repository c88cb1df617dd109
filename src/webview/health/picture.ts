import type { TimeFormatter } from '../../answers/explorerModel/timeFormatter';
import type { MetricChartView } from './chart';
import type { MetricChart, HealthPage } from './messages';
import { alarmDash, type Theme } from './theme';
import type { MsRange } from '../../log/time/units';
import { formatThresholds, formatChartRange } from './values';
import { wrapAtSpaces } from '../../log/text/wrappedLines';

/** In CSS pixels. */
const margin = 16;
const lineHeight = 22;
const keyWidth = 24;
const keyGap = keyWidth + 5;
/** The plot height if no chart has data. */
const usualHeight = 106;

export interface PictureParts {
  readonly page: HealthPage;
  /** Messages about what could not be loaded. */
  readonly notes: readonly string[];
  /** The visible time range. */
  readonly visibleRange: MsRange;
  readonly charts: readonly MetricChartView[];
  readonly timeline: HTMLCanvasElement | undefined;
  /** The width of the chart grid in CSS pixels. */
  readonly width: number;
  readonly theme: Theme;
  readonly format: TimeFormatter;
}

/** Renders the timeline and charts as a PNG data URL at the screen's pixel ratio. */
export function drawPicture(parts: PictureParts): string {
  const { page, visibleRange, charts, timeline, width, theme } = parts;
  const ratio = devicePixelRatio;
  const drawn = charts.flatMap(({ canvas }) => canvas ?? []);
  const cellWidth = Math.max(
    ...drawn.map((canvas) => canvas.width / ratio),
    drawn.length ? 1 : width,
  );
  const plotHeight = Math.max(
    ...drawn.map((canvas) => canvas.height / ratio),
    drawn.length ? 1 : usualHeight,
  );
  const columns = Math.max(1, Math.floor((width + margin) / (cellWidth + margin)));
  const contentWidth = Math.max(
    (timeline?.width ?? 0) / ratio,
    columns * (cellWidth + margin) - margin,
  );
  const picture = document.createElement('canvas');
  const context = picture.getContext('2d');
  if (context === null) return picture.toDataURL('image/png');
  context.font = theme.font;
  const widthOf = (text: string): number => context.measureText(text).width;
  const fits = (text: string): boolean => widthOf(text) <= contentWidth;
  const summary = [`${page.summary.sentence} ${page.summary.caveat}`, page.resolution]
    .filter((text) => text !== '')
    .flatMap((text) => wrapAtSpaces(text, fits));
  const notes = [...summary, ...parts.notes.flatMap((note) => wrapAtSpaces(note, fits))];
  const keys = layOutLegend(page.hsms, contentWidth, widthOf);
  const timelineTop = margin + lineHeight * (1 + notes.length);
  const timelineHeight = timeline === undefined ? 0 : timeline.height / ratio + margin;
  const top = timelineTop + timelineHeight;
  const cells: Cell[] = [];
  let cellTop = top;
  for (let first = 0; first < charts.length; first += columns) {
    const row = charts.slice(first, first + columns).map(({ chart, canvas }, index) => {
      const keys = layOutLegend(alarmLabels(chart), cellWidth, widthOf);
      return { chart, canvas, keys, x: margin + index * (cellWidth + margin), y: cellTop };
    });
    const plotTop = lineHeight * (1 + Math.max(...row.map(({ keys }) => linesOf(keys))));
    cells.push(...row.map((cell) => ({ ...cell, plotTop })));
    cellTop += plotTop + plotHeight + margin;
  }
  const legendTop = cellTop;

  // Resizing a canvas resets its context.
  picture.width = Math.ceil((contentWidth + 2 * margin) * ratio);
  picture.height = Math.ceil((legendTop + linesOf(keys) * lineHeight + margin) * ratio);
  context.scale(ratio, ratio);
  context.fillStyle = theme.background;
  context.fillRect(0, 0, picture.width, picture.height);
  const write = (text: string, x: number, y: number, colour: string, maxWidth?: number): void => {
    context.fillStyle = colour;
    context.fillText(text, x, y, maxWidth);
  };
  const copy = (canvas: HTMLCanvasElement, x: number, y: number): void =>
    context.drawImage(canvas, x, y, canvas.width / ratio, canvas.height / ratio);

  context.font = `bold ${theme.font}`;
  const time = formatChartRange(parts.format, visibleRange);
  write(`${page.title}  ${time}`, margin, margin + 8, theme.foreground, contentWidth);
  context.font = theme.font;
  for (const [index, note] of notes.entries()) {
    const colour = index < summary.length ? theme.foreground : theme.warning;
    write(note, margin, margin + 8 + lineHeight * (index + 1), colour);
  }
  if (timeline !== undefined) copy(timeline, margin, timelineTop);
  const drawKey = (x: number, y: number, colour: string, dash: readonly number[]): void => {
    context.strokeStyle = colour;
    context.setLineDash([...dash]);
    context.beginPath();
    context.moveTo(x, y);
    context.lineTo(x + keyWidth, y);
    context.stroke();
    context.setLineDash([]);
  };
  for (const { chart, canvas, keys: alarms, x, y, plotTop } of cells) {
    context.font = `bold ${theme.font}`;
    write(chart.title, x, y + 10, theme.foreground);
    const titleWidth = widthOf(chart.title) + margin;
    const marks = formatThresholds(chart);
    context.font = theme.font;
    const room = cellWidth - titleWidth;
    write(marks, x + cellWidth - Math.min(room, widthOf(marks)), y + 10, theme.muted, room);
    context.lineWidth = 1.5;
    const lines = chart.marks.filter(({ kind }) => kind === 'alarm').length;
    for (const [index, key] of alarms.entries()) {
      const at = y + lineHeight * (1 + key.line);
      if (index < lines) drawKey(x + key.x, at + 6, theme.foreground, alarmDash);
      const text = truncate(key.name, cellWidth - key.x - keyGap, widthOf);
      write(text, x + key.x + (index < lines ? keyGap : 0), at + 10, theme.foreground);
    }
    if (canvas !== undefined) {
      copy(canvas, x, y + plotTop);
      continue;
    }
    const message = chart.message ?? '';
    context.strokeStyle = theme.grid;
    context.lineWidth = 1;
    context.strokeRect(x + 0.5, y + plotTop + 0.5, cellWidth - 1, plotHeight - 1);
    const messageWidth = Math.min(cellWidth - margin, widthOf(message));
    const middle = y + plotTop + plotHeight / 2;
    write(message, x + (cellWidth - messageWidth) / 2, middle, theme.muted, cellWidth - margin);
  }
  context.lineWidth = 3;
  for (const [index, key] of keys.entries()) {
    const [x, y] = [margin + key.x, legendTop + key.line * lineHeight];
    const { colour, dash } = theme.series(index);
    drawKey(x, y + 5, colour, dash);
    write(key.name, x + keyGap, y + 9, theme.foreground);
  }
  return picture.toDataURL('image/png');
}

/** A legend entry. */
interface LegendEntry {
  readonly name: string;
  readonly x: number;
  /** Zero-based. */
  readonly line: number;
}

/** Lays out legend entries in wrapping lines. */
function layOutLegend(
  names: readonly string[],
  width: number,
  widthOf: (text: string) => number,
): readonly LegendEntry[] {
  let x = 0;
  let row = 0;
  return names.map((name) => {
    const own = keyGap + widthOf(name) + margin;
    if (x > 0 && x + own > width) {
      x = 0;
      row += 1;
    }
    const entry = { name, x, line: row };
    x += own;
    return entry;
  });
}

function linesOf(keys: readonly LegendEntry[]): number {
  return (keys.at(-1)?.line ?? -1) + 1;
}

/** Truncates text to a width. */
function truncate(text: string, width: number, widthOf: (text: string) => number): string {
  if (widthOf(text) <= width) return text;
  let end = text.length;
  while (end > 0 && widthOf(`${text.slice(0, end)}…`) > width) end -= 1;
  return `${text.slice(0, end)}…`;
}

/** Alarms with a line come first. */
function alarmLabels({ marks, unmarked }: MetricChart): readonly string[] {
  return [...marks.filter(({ kind }) => kind === 'alarm').map(({ label }) => label), ...unmarked];
}

/** A positioned chart. The plot is below its title and alarm legend. */
interface Cell {
  readonly chart: MetricChart;
  readonly canvas: HTMLCanvasElement | undefined;
  readonly keys: readonly LegendEntry[];
  readonly x: number;
  readonly y: number;
  readonly plotTop: number;
}
