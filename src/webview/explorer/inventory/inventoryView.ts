import type {
  InventoryKind,
  GroupView,
} from '../../../answers/explorerModel/inventory/inventoryViewModel';
import type { PageNote } from '../../../answers/explorerModel/viewModel';
import { button, hasChangedParts, element } from '../../rendering';
import { svgIcon } from '../icon';
import type { PageView, PageViewModule, ViewHost } from '../pageView';
import { actionButton, renderNote, renderRichText, type LinkHost } from '../richText';
import style from './inventory.css';
import type {
  FromInventory,
  InventoryState,
  InventoryStrings,
  InventoryUpdate,
  ToInventory,
} from './inventoryMessages';
import { InventoryTable } from './inventoryTable';

/** In CSS pixels. A user has two lines of text. */
const lineHeights = { users: 48, keys: 23 } as const;
const expandedAtFirst = { users: ['deleted', 'unknown'], keys: [] as readonly string[] };

/** Renders the Users view or the Keys view. */
class InventoryView implements PageView<ToInventory> {
  readonly root: HTMLElement;
  readonly tools = element('div', { class: 'asOf', role: 'group' });
  readonly replacesTime = true;
  private readonly notes = element('div', { class: 'sources' });
  private readonly empty = element('div', { class: 'nothing', tabindex: '-1' });
  private readonly groups = element('div', { class: 'groups' });
  private readonly table: InventoryTable;
  private state: InventoryState;
  private displayed: InventoryUpdate | undefined;

  constructor(
    private readonly kind: InventoryKind,
    private readonly host: ViewHost<FromInventory, InventoryState>,
  ) {
    this.state = host.savedState ?? {};
    this.table = new InventoryTable({
      ...host,
      label: host.strings[kind],
      inferredMark: host.strings.inferredMark,
      id: kind,
      lineHeight: lineHeights[kind],
      sort: (sorting) => {
        this.saveState({ sorting });
        host.send({ type: 'sort', sorting });
      },
      select: ({ search }) => {
        this.saveState({ selected: search });
        host.send({ type: 'select', row: search });
      },
    });
    this.table.root.hidden = true;
    const parts = [this.notes, this.table.root, this.empty, this.groups];
    this.root = element('div', { class: `inventory ${kind}` }, ...parts);
  }

  receive(message: ToInventory): void {
    if (message.type === 'lines') {
      this.table.add(message.version, message.first, message.lines);
      return;
    }
    const { inventory, strings } = message;
    const before = this.displayed?.inventory;
    const hadFocus = [this.empty, this.table.root].some((one) =>
      one.contains(document.activeElement),
    );
    this.displayed = message;
    if (before === undefined || hasChangedParts(before, inventory, 'asOf', 'hasEnded'))
      this.showTime(message);
    if (hasChangedParts(before, inventory, 'notes', 'listings', 'command')) this.showNotes(message);
    if (hasChangedParts(before, inventory, 'empty'))
      this.empty.replaceChildren(
        ...(inventory.empty ? [renderNoteLine(inventory.empty, this.host)] : []),
      );
    if (hasChangedParts(before, inventory, 'groups'))
      this.groups.replaceChildren(
        ...inventory.groups.map((group) => this.renderGroup(group, strings)),
      );
    this.table.show(message);
    if (hadFocus && (before?.lines ?? 0) * inventory.lines === 0) this.focus();
    const notes = [...inventory.listings.filter(({ isWarning }) => isWarning), ...inventory.notes];
    if (inventory.count !== '') this.host.report({ answers: [inventory.count], notes });
  }

  focus(): void {
    if (this.table.root.hidden) this.empty.focus();
    else this.table.focus();
  }

  private saveState(change: InventoryState): void {
    this.state = { ...this.state, ...change };
    this.host.saveState(this.state);
  }

  private showTime({ inventory: { asOf, hasEnded }, strings }: InventoryUpdate): void {
    const { tools, host } = this;
    const focused = [...tools.querySelectorAll('button')].findIndex((one) => one.matches(':focus'));
    const buttons = [
      button(hasEnded ? strings.lastEvent : strings.now, () => host.send({ type: 'now' }), {
        title: strings.nowTitle,
        'aria-pressed': String(asOf === undefined),
      }),
      button(asOf ?? strings.chooseTime, () => host.send({ type: 'chooseTime' }), {
        'aria-pressed': String(asOf !== undefined),
      }),
    ];
    tools.setAttribute('aria-label', strings.asOf);
    tools.replaceChildren(
      element('span', { 'aria-hidden': 'true' }, strings.asOf),
      element('div', {}, ...buttons),
    );
    buttons[focused]?.focus();
  }

  private showNotes({
    inventory: { notes, listings, command, add },
    strings,
  }: InventoryUpdate): void {
    const { host } = this;
    const lines = listings.map((note) => renderNoteLine(note, host));
    if (command !== undefined) {
      const copy = (): void => host.send({ type: 'copyCommand' });
      const link = button(strings.copy, copy, { class: 'link', 'aria-label': strings.copyTitle });
      lines.push(element('p', { class: 'command' }, element('code', {}, command), link));
    }
    lines[0]?.prepend(svgIcon('file'));
    lines.at(-1)?.append(' ', actionButton(add, host));
    this.notes.replaceChildren(
      ...(lines.length === 0
        ? []
        : [element('span', { class: 'legend inferred' }, strings.dotted)]),
      ...lines,
      ...notes.map((note) => renderNoteLine(note, host)),
    );
  }

  private renderGroup(
    { id, title, summary, items, isCompact, search }: GroupView,
    strings: InventoryStrings,
  ): HTMLElement {
    const { host } = this;
    const list = element(
      'ul',
      { class: isCompact === true ? 'chips' : '' },
      ...items.map((item) => element('li', {}, ...renderRichText(item, host))),
    );
    const show = (isExpanded: boolean): void => {
      list.hidden = !isExpanded;
      toggle.setAttribute('aria-expanded', String(isExpanded));
    };
    const toggle = button(svgIcon('right'), () => {
      const isExpanded = list.hidden === true;
      show(isExpanded);
      this.saveState({ expanded: { ...this.state.expanded, [id]: isExpanded } });
    });
    toggle.append(
      element('strong', {}, title),
      element('span', { class: 'quiet', title: summary }, summary),
    );
    show(this.state.expanded?.[id] ?? expandedAtFirst[this.kind].includes(id));
    const events =
      search === undefined ? [] : renderRichText([{ text: strings.showEvents, search }], host);
    return element('section', {}, element('h2', {}, toggle, ...events), list);
  }
}

function renderNoteLine(note: PageNote, links: LinkHost): HTMLElement {
  return element('p', { class: note.isWarning ? 'isWarning' : '' }, ...renderNote(note, links));
}

export function inventoryView(kind: InventoryKind): PageViewModule {
  return {
    style: kind === 'users' ? style : '', // one sheet serves both
    create: (host) => new InventoryView(kind, host as ViewHost<FromInventory, InventoryState>),
  };
}
