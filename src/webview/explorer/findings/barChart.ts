import type { ShownChart } from '../../../answers/explorerModel/findings/shownFindings';
import { svgElement } from '../icon';

/**
 * Draws bars scaled to the highest count. Small counts stay visible, and so does a mark on an empty bar.
 * @param text the chart's text alternative
 * @param least the height of the lowest bar, in percent
 */
export function barChart(
  counts: readonly number[],
  text: string,
  least: number,
  marked: ShownChart['marked'] = [],
): SVGSVGElement {
  const most = Math.max(1, ...counts);
  const outline = (bar: number, count: number, width: number, lowest: number): string =>
    `M${bar} 100v-${Math.max(lowest, Math.round((100 * count) / most))}h${width}V100Z`;
  const bars = counts.map((count, bar) => (count === 0 ? '' : outline(bar, count, 0.7, least)));
  const own = marked.map(({ bar, count }) => outline(bar, count, count === 0 ? 1 : 0.7, 2 * least));
  return svgElement(
    'svg',
    {
      class: 'bars',
      viewBox: `0 0 ${counts.length} 100`,
      preserveAspectRatio: 'none',
      role: 'img',
      'aria-label': text,
    },
    svgElement('path', { d: bars.join('') }),
    svgElement('path', { class: 'ofIncident', d: own.join('') }),
  );
}
