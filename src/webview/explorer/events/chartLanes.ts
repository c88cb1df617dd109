import type { EventChart } from '../../../answers/explorerModel/viewModel';
import { svgElement } from '../icon';

type Lane = EventChart['lanes'][number];
/** Maps a time to x, clamped to the chart. */
type Scale = (timeMs: number) => number;

/** In CSS pixels. */
const letterWidth = 6;
const labelHeight = 13;
const minSpanWidth = 4;

const maxNameLength = 20;

/** A long name is cut in the middle, because the names of files often differ at either end. */
function nameOf({ name }: Lane): string {
  const half = maxNameLength / 2;
  return name.length > maxNameLength ? `${name.slice(0, half - 1)}…${name.slice(-half)}` : name;
}

/** The room that the names need to the left of the lanes. */
export function namesWidth(lanes: readonly Lane[]): number {
  return (Math.max(0, ...lanes.map((lane) => nameOf(lane).length)) + 2) * letterWidth;
}

function laneHeight(lanes: readonly Lane[]): number {
  return lanes.some(({ isLifetime }) => isLifetime) ? 16 : 12;
}

/** The labels of all marks, which share one row above the lanes. The first of each word leads, so that repeats cannot crowd it out. */
function labelsOf(lanes: readonly Lane[]): EventChart['ticks'] {
  const all = lanes
    .flatMap(({ marks }) => marks)
    .flatMap(({ timeMs, label }) => (label === undefined ? [] : { timeMs, label }))
    .sort((one, other) => one.timeMs - other.timeMs);
  const firsts = new Map(all.toReversed().map((one) => [one.label, one]));
  return [...new Set([...all.filter((one) => firsts.get(one.label) === one), ...all])];
}

export function lanesHeight(lanes: readonly Lane[]): number {
  return lanes.length * laneHeight(lanes) + (labelsOf(lanes).length === 0 ? 0 : labelHeight);
}

/** Draws a lane per HSM, with its marks and labels. */
export function renderLanes(lanes: readonly Lane[], x: Scale, top: number): readonly SVGElement[] {
  const step = laneHeight(lanes);
  const first = top + lanesHeight(lanes) - (lanes.length - 0.5) * step;
  return [
    ...fitLabels(labelsOf(lanes), x).map(({ label, start }) =>
      svgElement('text', { x: start, y: top + 10, class: 'label' }, label),
    ),
    ...lanes.map((lane, index) => {
      const y = first + index * step;
      const marks = lane.marks.map(({ timeMs, title, label, isWarning }) => {
        const isOrdinaryUse = lane.isLifetime === true && label === undefined && !isWarning;
        const size = isOrdinaryUse ? 3 : 5;
        return svgElement(
          'path',
          {
            d: `M${x(timeMs)} ${y - size}l${size} ${size}-${size} ${size}-${size}-${size}z`,
            class: isWarning ? 'moment isWarning' : 'moment',
          },
          svgElement('title', {}, title),
        );
      });
      return svgElement(
        'g',
        {},
        svgElement('title', {}, lane.title),
        ...laneLabels(lane, x, y + 3.5),
        ...renderSpans(lane, x, y),
        ...marks,
      );
    }),
  ];
}

function laneLabels(lane: Lane, x: Scale, y: number): readonly SVGElement[] {
  const { spans, before, after } = lane;
  const [start, end] = [x(spans[0]?.[0] ?? -Infinity) - 6, x(spans.at(-1)?.[1] ?? Infinity) + 8];
  const labels = [svgElement('text', { x: 0, y }, nameOf(lane))];
  if (before !== undefined && start - before.length * letterWidth > x(-Infinity)) {
    labels.push(svgElement('text', { x: start, y, 'text-anchor': 'end' }, before));
  }
  if (after !== undefined && end + after.length * letterWidth < x(Infinity)) {
    labels.push(svgElement('text', { x: end, y }, after));
  }
  return labels;
}

function renderSpans(
  { spans, isLifetime = false, isInferred = false, isShared = false }: Lane,
  x: Scale,
  y: number,
): readonly SVGElement[] {
  const band = (from: number, to: number, height: number, look: string): SVGElement =>
    svgElement('rect', {
      x: x(from),
      y: y - height / 2,
      width: Math.max(minSpanWidth, x(to) - x(from)),
      height,
      class: look,
    });
  return spans.flatMap(([from, to], at) => {
    if (isLifetime) return band(from, to, 7, isInferred && at === 0 ? 'life restored' : 'life');
    const before = spans[at - 1]?.[1];
    return [
      ...(before === undefined || isShared ? [] : [band(before, from, 6, 'hole')]),
      band(from, to, 2, 'span'),
    ];
  });
}

/** Draws the ticks whose labels fit. Those that give a year go first, since the others rely on them. */
export function renderTimeAxis(
  ticks: EventChart['ticks'],
  x: Scale,
  top: number,
): readonly SVGElement[] {
  const ranked = ticks.toSorted(
    (one, other) => Number(other.hasYear ?? false) - Number(one.hasYear ?? false),
  );
  return fitLabels(ranked, x).flatMap(({ timeMs, label, start }) => [
    svgElement('path', { d: `M${Math.floor(x(timeMs)) + 0.5} ${top}v4`, class: 'tickMark' }),
    svgElement(
      'text',
      {
        x: start + (label.length * letterWidth) / 2,
        y: top + 14,
        'text-anchor': 'middle',
        class: 'tick',
      },
      label,
    ),
  ]);
}

/** As many texts as fit in a row, in their order, each with the x at which it is centred on its time. */
function fitLabels(texts: EventChart['ticks'], x: Scale) {
  const taken: (readonly [from: number, to: number])[] = [];
  return texts.flatMap(({ timeMs, label }) => {
    const width = label.length * letterWidth;
    const start = Math.min(x(timeMs) - width / 2, x(Infinity) - width);
    const end = start + width + 8;
    if (start < 0 || taken.some(([from, to]) => start < to && from < end)) return [];
    taken.push([start, end]);
    return { timeMs, label, start };
  });
}

/** A hatch pattern, coloured by the style sheet. */
export function hatchPattern(id: string): SVGElement {
  const turned = { patternUnits: 'userSpaceOnUse', patternTransform: 'rotate(45)' };
  return svgElement(
    'pattern',
    { id, width: 5, height: 5, ...turned },
    svgElement('path', { d: 'M1 0V5' }),
  );
}
