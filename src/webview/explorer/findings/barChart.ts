import type { IncidentChartView } from '../../../answers/explorerModel/findings/findingsViewModel';
import { svgElement } from '../icon';

/**
 * Draws bars scaled to the highest count. Small counts stay visible, and so does a mark on an empty bar.
 * @param text the chart's text alternative
 * @param minPercent the height of the lowest bar, in percent
 */
export function renderBarChart(
  counts: readonly number[],
  text: string,
  minPercent: number,
  marked: IncidentChartView['marked'] = [],
): SVGSVGElement {
  const maxCount = Math.max(1, ...counts);
  const outline = (bar: number, count: number, width: number, lowest: number): string =>
    `M${bar} 100v-${Math.max(lowest, Math.round((100 * count) / maxCount))}h${width}V100Z`;
  const bars = counts.map((count, bar) =>
    count === 0 ? '' : outline(bar, count, 0.7, minPercent),
  );
  const own = marked.map(({ bar, count }) =>
    outline(bar, count, count === 0 ? 1 : 0.7, 2 * minPercent),
  );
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
