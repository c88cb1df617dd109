import { element } from '../rendering';

export type HtmlCell = Node | string;

/** A table with column headers. The first cell of each row is its row header. */
export function renderHtmlTable(
  caption: string,
  head: readonly string[],
  rows: Iterable<readonly HtmlCell[]>,
): HTMLTableElement {
  return element(
    'table',
    {},
    element('caption', {}, caption),
    element(
      'thead',
      {},
      element('tr', {}, ...head.map((text) => element('th', { scope: 'col' }, text))),
    ),
    element('tbody', {}, ...Array.from(rows, renderHtmlRow)),
  );
}

export function renderHtmlRow([name = '', ...cells]: readonly HtmlCell[]): HTMLElement {
  return element(
    'tr',
    {},
    element('th', { scope: 'row' }, name),
    ...cells.map((cell) => element('td', {}, cell)),
  );
}
