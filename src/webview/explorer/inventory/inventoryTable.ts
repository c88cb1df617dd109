import type {
  InventoryLine,
  InventoryRow,
  ColumnView,
  Sorting,
} from '../../../answers/explorerModel/inventory/inventoryViewModel';
import { takeKeys } from '../../keyboard';
import { button, hasChangedParts, element, oncePerFrame } from '../../rendering';
import { DrawnRows, type DrawnLine } from '../events/drawnRows';
import { LineStore } from '../events/lineStore';
import { ScrollBar } from '../scrollBar';
import { Scroller } from '../scroller';
import type { LinkHost } from '../richText';
import type { FromInventory, InventoryUpdate } from './inventoryMessages';
import { renderInventoryRow, type InventoryRowContext } from './inventoryRow';

/** In CSS pixels; must match the style sheet. */
const headHeight = 24;
const columnGap = 8;
/** The margins, the incident's mark and the scroll bar. */
const fixedWidth = 40;
/** A narrower table, as at 400 % zoom, must scroll sideways anyway, and so keeps all its columns. */
const minRoom = 480;

export interface InventoryTableHost extends LinkHost {
  /** For screen readers. */
  readonly label: string;
  /** `(inferred)`, from the page's strings. */
  readonly inferredMark: string;
  /** Unique in the page. */
  readonly id: string;
  /** In CSS pixels. */
  readonly lineHeight: number;
  send(message: FromInventory): void;
  sort(sorting: Sorting | undefined): void;
  select(row: InventoryRow): void;
}

/** A sortable table of users or keys. Only visible rows exist in the DOM. */
export class InventoryTable {
  readonly root: HTMLElement;
  private readonly grid: HTMLElement;
  private readonly head = element('div', {
    class: 'entry titles',
    role: 'row',
    'aria-rowindex': '1',
  });
  private readonly rows = element('div', { class: 'rows', role: 'rowgroup' });
  private readonly scroller: Scroller;
  private readonly bar: ScrollBar;
  private readonly store: LineStore<InventoryLine>;
  private readonly drawn: DrawnRows<DrawnLine<InventoryLine>>;
  private displayed: InventoryUpdate | undefined;
  private rowContext: InventoryRowContext | undefined;
  private active: number | undefined;
  /** Whether the active line was chosen before its row had arrived. */
  private isUnreported = false;
  private readonly draw = oncePerFrame(() => this.paint());

  constructor(private readonly host: InventoryTableHost) {
    this.scroller = new Scroller(host.lineHeight);
    this.bar = new ScrollBar(this.scroller, () => this.draw());
    this.store = new LineStore((request) => host.send(request));
    this.drawn = new DrawnRows(this.rows, (line) => this.renderRow(line));
    const attributes = { class: 'grid', role: 'grid', tabindex: '0', 'aria-label': host.label };
    this.grid = element('div', attributes, this.head, this.rows);
    this.root = element('div', { class: 'entries' }, this.grid, this.bar.root);
    this.root.style.setProperty('--height', `${host.lineHeight}px`);
    this.root.addEventListener('wheel', (event) => this.bar.wheel(event), { passive: false });
    // Keep focus on the grid, because rows are replaced while scrolling.
    this.rows.addEventListener('mousedown', (event) => event.preventDefault());
    this.rows.addEventListener('click', ({ target }) => {
      const line = (target as Element).closest<HTMLElement>('.entry')?.dataset.line;
      if (line === undefined) return;
      this.select(Number(line));
      this.open();
    });
    takeKeys(this.grid, (key, { target }) => target === this.grid && this.handleKey(key));
    const observer = new ResizeObserver(() => this.layOut());
    for (const part of [this.root, this.rows]) observer.observe(part);
  }

  show(update: InventoryUpdate): void {
    const { inventory, strings, top, selected, isSame } = update;
    const { version, lines } = inventory;
    const before = this.displayed?.inventory;
    this.displayed = update;
    this.root.hidden = lines === 0;
    this.root.style.flexBasis = `${headHeight + lines * this.host.lineHeight}px`;
    this.root.style.minHeight = `${headHeight + Math.min(lines, 3) * this.host.lineHeight}px`;
    this.grid.setAttribute('aria-rowcount', String(lines + 1));
    this.grid.setAttribute('aria-description', strings.help);
    this.store.resize(lines);
    this.store.reset(version);
    this.store.add(version, 0, top);
    // The extension may not have heard of a row that was selected a moment ago.
    const isKept = isSame && (this.active ?? lines) < lines;
    this.active = selected ?? (isKept ? this.active : undefined);
    this.layOut(hasChangedParts(before, inventory, 'columns', 'sorting'));
    if (!isSame) this.scroller.moveTo(0);
    const isFirstTable = before === undefined || before.count === '';
    if (isFirstTable && selected !== undefined) this.scroller.reveal(selected);
  }

  add(version: number, first: number, lines: readonly InventoryLine[]): void {
    if (!this.store.add(version, first, lines)) return;
    if (this.isUnreported) this.reportSelection();
    this.draw();
  }

  focus(): void {
    this.grid.focus({ preventScroll: true });
  }

  private layOut(hasOtherColumns = false): void {
    const { clientWidth } = this.root;
    const { clientHeight } = this.rows;
    if (this.displayed === undefined) return;
    const { strings, inventory } = this.displayed;
    const { columns, sorting, lines } = inventory;
    const dropped =
      clientWidth === 0
        ? (this.rowContext?.dropped ?? new Set<string>())
        : droppedColumns(columns, clientWidth);
    // Makes room for the horizontal scroll bar, if there is one.
    this.root.style.paddingBottom = `${this.grid.offsetHeight - this.grid.clientHeight}px`;
    this.scroller.resize(lines, clientHeight);
    this.draw();
    if (!hasOtherColumns && dropped.size === this.rowContext?.dropped.size) return;
    const { inferredMark } = this.host;
    this.rowContext = { strings, inferredMark, links: this.host, columns, dropped };
    const shown = columns.filter(({ id }) => !dropped.has(id));
    this.root.style.setProperty('--width', `${sumWidths(shown)}px`);
    const tracks = shown.map(({ width, grow }) =>
      grow ? `minmax(${width}px, ${grow}fr)` : `${width}px`,
    );
    this.root.style.setProperty('--columns', `14px ${tracks.join(' ')}`);
    const focused = this.head.querySelector<HTMLElement>(':focus')?.dataset.column;
    this.head.replaceChildren(
      element(
        'span',
        { role: 'columnheader' },
        element('span', { class: 'said' }, strings.incident),
      ),
      ...columns.map((column) => this.renderHeader(column, sorting, dropped.has(column.id))),
    );
    if (focused !== undefined)
      this.head.querySelector<HTMLElement>(`[data-column="${focused}"]`)?.focus();
    this.drawn.show([]);
    this.paint();
  }

  /** A click sorts by the column, a second turns the order round, and a third goes back to the default. */
  private renderHeader(
    column: ColumnView,
    sorting: Sorting | undefined,
    isDropped: boolean,
  ): HTMLElement {
    const { id, title, startsDown = false } = column;
    const isDown = sorting?.column === id ? sorting.isDown : undefined;
    const next =
      isDown === !startsDown
        ? undefined
        : { column: id, isDown: isDown === undefined ? startsDown : !isDown };
    const order = isDown === undefined ? 'none' : isDown ? 'descending' : 'ascending';
    const attributes = { role: 'columnheader', 'aria-sort': order, class: isDropped ? 'said' : '' };
    const sort = button(title, () => this.host.sort(next), { 'data-column': id });
    return element('span', attributes, isDropped ? title : sort);
  }

  private renderRow({ line, content, isActive }: DrawnLine<InventoryLine>): HTMLElement {
    const row = this.rowContext ? renderInventoryRow(content, this.rowContext) : element('div');
    row.id = `${this.host.id}-${line}`;
    row.dataset.line = String(line);
    row.setAttribute('aria-rowindex', String(line + 2));
    row.setAttribute('aria-selected', String(isActive));
    return row;
  }

  private paint(): void {
    const { scroller, store, active, grid, host } = this;
    const { first, end } = scroller.visible;
    store.request(first, end);
    this.bar.paint();
    const lines = Array.from({ length: Math.max(0, end - first) }, (_, at) => {
      const line = first + at;
      const y = line * host.lineHeight - scroller.offset;
      const content = store.get(line);
      const key = content?.kind === 'row' ? content.search : undefined;
      return { line, key, content, y, isActive: line === active };
    });
    this.drawn.show(lines);
    if (active === undefined || active < first || active >= end)
      grid.removeAttribute('aria-activedescendant');
    else grid.setAttribute('aria-activedescendant', `${host.id}-${active}`);
  }

  private select(line: number): void {
    this.active = line;
    this.scroller.reveal(line, line === 1 ? this.host.lineHeight : 0);
    this.reportSelection();
    this.paint();
    // In a low window, the view around the table scrolls too.
    document.getElementById(`${this.host.id}-${line}`)?.scrollIntoView({ block: 'nearest' });
  }

  private reportSelection(): void {
    const line = this.store.get(this.active ?? -1);
    this.isUnreported = line === undefined;
    if (line?.kind === 'row') this.host.select(line);
  }

  private open(): void {
    const line = this.store.get(this.active ?? -1);
    if (line?.kind === 'row') this.host.follow(line.search);
  }

  private handleKey(key: string): boolean {
    const { scroller, store } = this;
    const lines = this.displayed?.inventory.lines ?? 0;
    const from = this.active ?? scroller.visible.first - 1;
    const steps: Partial<Record<string, number>> = {
      ArrowDown: 1,
      ArrowUp: -1,
      PageDown: scroller.pageLines,
      PageUp: -scroller.pageLines,
      Home: -lines,
      End: lines,
      'Ctrl+Home': -lines,
      'Ctrl+End': lines,
    };
    const step = steps[key];
    if (key === 'Enter') this.open();
    if (step === undefined) return key === 'Enter';
    const line = Math.min(lines - 1, Math.max(0, from + step));
    const isHeading = store.get(line)?.kind === 'heading';
    this.select(isHeading ? line + (line === 0 ? 1 : Math.sign(step)) : line);
    return true;
  }
}

function sumWidths(columns: readonly ColumnView[]): number {
  return columns.reduce((sum, column) => sum + column.width + columnGap, fixedWidth);
}

/** The columns to leave out so that the table fits. */
function droppedColumns(columns: readonly ColumnView[], room: number): ReadonlySet<string> {
  if (room < minRoom) return new Set();
  let width = sumWidths(columns);
  const dropped = new Set<string>();
  for (const column of columns.toSorted((one, other) => (other.drop ?? 0) - (one.drop ?? 0))) {
    if (width <= room || column.drop === undefined) break;
    dropped.add(column.id);
    width -= column.width + columnGap;
  }
  return dropped;
}
