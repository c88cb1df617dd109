import { element } from '../rendering';

export type HtmlCell = Node | string;

/**
 * A table with column headers. The first cell of each row is its row header.
 * @param name a label, for screen readers only, if a heading above the table already says it
 */
export function renderHtmlTable(
  name: { readonly caption: HtmlCell } | { readonly label: string },
  head: readonly string[],
  rows: Iterable<readonly HtmlCell[]>,
): HTMLTableElement {
  return element(
    'table',
    'label' in name ? { 'aria-label': name.label } : {},
    ...('caption' in name ? [element('caption', {}, name.caption)] : []),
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
