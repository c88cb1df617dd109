import {
  type CellView,
  type InventoryLine,
  type InventoryRow,
  type ColumnView,
  dashText,
} from '../../../answers/explorerModel/inventory/inventoryViewModel';
import {
  hasDottedName,
  toPlainText,
  toQualifiedText,
  type RichText,
} from '../../../answers/explorerModel/viewModel';
import { element } from '../../rendering';
import { svgIcon, levelIcon } from '../icon';
import { type LinkHost, renderRichText } from '../richText';
import { joinWithPauses } from '../spokenStatus';
import type { InventoryStrings } from './inventoryMessages';

export interface InventoryRowContext {
  readonly strings: InventoryStrings;
  /** `(inferred)`, from the page's strings. */
  readonly inferredMark: string;
  readonly links: LinkHost;
  readonly columns: readonly ColumnView[];
  /** The columns that the table has no room for. Screen readers and the tooltip still have them. */
  readonly dropped: ReadonlySet<string>;
}

/** @param line undefined while it loads */
export function renderInventoryRow(
  line: InventoryLine | undefined,
  context: InventoryRowContext,
): HTMLElement {
  const row = element('div', { class: 'entry', role: 'row' });
  if (line === undefined) return row;
  if (line.kind === 'heading') {
    row.className = 'entry heading';
    row.append(element('span', { role: 'rowheader' }, line.text));
    return row;
  }
  const { incident, cells } = line;
  const { columns, dropped } = context;
  const mark = element('span', { role: 'gridcell', class: incident?.level ?? '' });
  if (incident !== undefined) {
    mark.title = incident.label;
    mark.append(levelIcon(incident.level), element('span', { class: 'said' }, incident.label));
  }
  const rendered = cells.map((cell, at) =>
    renderCell(cell, dropped.has(columns[at]?.id ?? ''), context),
  );
  const rest = cells.flatMap((cell, at) =>
    dropped.has(columns[at]?.id ?? '') ? `${columns[at]?.title}: ${cellText(cell, ', ')}` : [],
  );
  const [name] = rendered;
  if (name !== undefined) name.title = [name.title, ...rest].join('\n');
  row.append(mark, ...rendered);
  row.setAttribute('aria-label', formatLabel(line, context));
  return row;
}

/** For screen readers: the user or key, then each cell after its column's title, then the incident. */
function formatLabel(
  { cells, incident }: InventoryRow,
  { columns, strings, inferredMark }: InventoryRowContext,
): string {
  const texts = cells.flatMap(({ content, below = [], tone, title = '' }, at) => {
    const lines = [content, below].map((parts) => toQualifiedText(parts, inferredMark));
    const text = lines.filter(Boolean).join(', ');
    if (at > 0 && ['', dashText].includes(text)) return [];
    const warning = tone === 'warning' ? [strings.warning, title] : [];
    return [at === 0 ? text : `${columns[at]?.title}: ${text}`, ...warning];
  });
  return joinWithPauses([...texts, incident?.label ?? '']);
}

function cellText({ content, below }: CellView, separator: string): string {
  return [content, ...(below === undefined ? [] : [below])].map(toPlainText).join(separator);
}

function renderCell(
  cell: CellView,
  isDropped: boolean,
  { strings, inferredMark, links }: InventoryRowContext,
): HTMLElement {
  const lineOf = (parts: RichText, name: string): HTMLElement => {
    const isInferred = hasDottedName(parts);
    const nodes = renderRichText(parts, links).map((node) =>
      node instanceof Text ? element('span', {}, node) : node,
    );
    const spoken = isInferred ? [element('span', { class: 'said' }, inferredMark)] : [];
    return element('span', { class: name }, ...nodes, ...spoken);
  };
  const lines = [
    lineOf(cell.content, 'first'),
    ...(cell.below ? [lineOf(cell.below, 'second')] : []),
  ];
  const last = lines.at(-1);
  if (cell.tone !== undefined) last?.classList.add('toned', cell.tone);
  if (cell.tone === 'warning')
    last?.append(
      svgIcon('warning'),
      element('span', { class: 'said' }, `${strings.warning}. ${cell.title ?? ''}`),
    );
  const title = [cellText(cell, '\n'), cell.title ?? []].flat().join('\n');
  return element('span', { role: 'gridcell', class: isDropped ? 'said' : 'cell', title }, ...lines);
}
