import type {
  Cell,
  InventoryLine,
  ShownColumn,
} from '../../../answers/explorerModel/inventory/shownInventory';
import { textOf, type Words } from '../../../answers/explorerModel/shown';
import { element } from '../../rendering';
import { icon, shape } from '../icon';
import { type LinkHost, renderWords } from '../wording';
import type { InventoryWords } from './inventoryMessages';

export interface RowDrawing {
  readonly words: InventoryWords;
  readonly links: LinkHost;
  readonly columns: readonly ShownColumn[];
  /** The columns that the table has no room for. Screen readers and the tooltip still have them. */
  readonly dropped: ReadonlySet<string>;
}

/** @param line undefined while it loads */
export function inventoryRow(line: InventoryLine | undefined, drawing: RowDrawing): HTMLElement {
  const row = element('div', { class: 'entry', role: 'row' });
  if (line === undefined) return row;
  if (line.kind === 'heading') {
    row.className = 'entry heading';
    row.append(element('span', { role: 'rowheader' }, line.text));
    return row;
  }
  const { incident, cells } = line;
  const { columns, dropped } = drawing;
  const mark = element('span', { role: 'gridcell', class: incident?.level ?? '' });
  if (incident !== undefined) {
    mark.title = incident.label;
    mark.append(shape(incident.level), element('span', { class: 'said' }, incident.label));
  }
  const shown = cells.map((cell, at) =>
    cellView(cell, dropped.has(columns[at]?.id ?? ''), drawing),
  );
  const rest = cells.flatMap((cell, at) =>
    dropped.has(columns[at]?.id ?? '') ? `${columns[at]?.title}: ${cellText(cell, ', ')}` : [],
  );
  const [name] = shown;
  if (name !== undefined) name.title = [name.title, ...rest].join('\n');
  row.append(mark, ...shown);
  return row;
}

function cellText({ words, below }: Cell, separator: string): string {
  return [words, ...(below === undefined ? [] : [below])].map(textOf).join(separator);
}

function cellView(cell: Cell, isDropped: boolean, { words, links }: RowDrawing): HTMLElement {
  const lineOf = (parts: Words, name: string): HTMLElement => {
    const isInferred = parts.some(({ look }) => look === 'inferred');
    const nodes = renderWords(parts, links).map((node) =>
      node instanceof Text ? element('span', {}, node) : node,
    );
    const said = isInferred ? [element('span', { class: 'said' }, words.inferred)] : [];
    return element('span', { class: name }, ...nodes, ...said);
  };
  const lines = [
    lineOf(cell.words, 'first'),
    ...(cell.below ? [lineOf(cell.below, 'second')] : []),
  ];
  const last = lines.at(-1);
  if (cell.tone !== undefined) last?.classList.add('toned', cell.tone);
  if (cell.tone === 'warning')
    last?.append(
      icon('warning'),
      element('span', { class: 'said' }, `${words.warning}. ${cell.title ?? ''}`),
    );
  const title = [cellText(cell, '\n'), cell.title ?? []].flat().join('\n');
  return element('span', { role: 'gridcell', class: isDropped ? 'said' : 'cell', title }, ...lines);
}
