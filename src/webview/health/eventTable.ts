import type { TimeFormatter } from '../../answers/explorerModel/timeFormatter';
import { button, element, formatPageCount, fillPlaceholders } from '../rendering';
import type { HealthTimeline, HealthStrings } from './messages';
import { renderHtmlTable, renderHtmlRow, type HtmlCell } from './table';
import { formatChartTime } from './values';

const rowsAtOnce = 200;

/**
 * The timeline as a table, newest first, with more rows on demand.
 * @param open called with the timeline row
 */
export function renderEventTable(
  events: HealthTimeline,
  strings: HealthStrings,
  format: TimeFormatter,
  open: (row: number) => void,
): HTMLElement {
  const rows = [...events.times.keys()].filter((row) => events.isDuplicate[row] !== 1).reverse();
  const cellsOf = (row: number): readonly HtmlCell[] => {
    const { times, kind, kinds, source, sources, lane, lanes, failed } = events;
    const what = kinds[kind[row] ?? 0] ?? '';
    return [
      formatChartTime(format, times[row] ?? 0),
      lanes[lane[row] ?? 0] ?? '',
      button(failed[row] === 1 ? `${what} (${strings.failed})` : what, () => open(row), {
        class: 'link',
      }),
      sources[source[row] ?? 0] ?? '',
    ];
  };
  let visibleCount = Math.min(rowsAtOnce, rows.length);
  const captionText = (): string => {
    if (rows.length === 1) return strings.oneEvent;
    const count = formatPageCount(rows.length);
    return rows.length > visibleCount
      ? fillPlaceholders(strings.newestEvents, count, formatPageCount(visibleCount))
      : fillPlaceholders(strings.events, count);
  };
  const section = element('section', { class: 'events' });
  if (rows.length === 0) {
    section.append(element('h2', {}, strings.timeline), element('p', {}, strings.noEvents));
    return section;
  }
  const head = [strings.time, strings.lane, strings.event, strings.hsm];
  const caption = element('h2', {}, captionText());
  const grid = renderHtmlTable({ caption }, head, rows.slice(0, visibleCount).map(cellsOf));
  section.append(grid);
  const moreText = (): string =>
    fillPlaceholders(
      strings.more,
      formatPageCount(Math.min(rowsAtOnce, rows.length - visibleCount)),
    );
  if (rows.length > visibleCount) {
    const more = button(moreText(), () => {
      const next = rows
        .slice(visibleCount, visibleCount + rowsAtOnce)
        .map((row) => renderHtmlRow(cellsOf(row)));
      visibleCount += next.length;
      grid.tBodies[0]?.append(...next);
      caption.textContent = captionText();
      next[0]?.querySelector('button')?.focus();
      more.textContent = moreText();
      more.hidden = visibleCount >= rows.length;
    });
    more.className = 'link';
    section.append(more);
  }
  return section;
}
