import type { Overview } from '../../../answers/explorerModel/viewModel';
import { button, element } from '../../rendering';
import type { FromPage, ExplorerStrings } from '../messages';
import { ZoneSwitch } from '../zoneSwitch';
import { renderExtraCell } from './lineView';

/** The table's column headers, with the switches for the time zone and the order. */
export class TableHead {
  readonly root: HTMLElement;
  private readonly time: HTMLElement;
  private readonly zones: ZoneSwitch;
  private readonly sorter: HTMLButtonElement;
  private readonly hsm = element('span', { role: 'columnheader', class: 'hsms' });
  private readonly hint: HTMLElement;
  private order: Overview['order'] = 'newest';

  constructor(
    private readonly strings: ExplorerStrings,
    send: (message: FromPage) => void,
  ) {
    this.zones = new ZoneSwitch(strings, (zone) => send({ type: 'zone', zone }));
    this.sorter = button('', () =>
      send({ type: 'order', order: this.order === 'newest' ? 'oldest' : 'newest' }),
    );
    this.hint = element('span', { class: 'hint inferred', 'aria-hidden': 'true', hidden: '' });
    this.hint.textContent = strings.inferred;
    const header = { role: 'columnheader' };
    this.time = element(
      'span',
      { ...header, class: 'when', 'aria-label': strings.time },
      this.sorter,
      this.zones.root,
    );
    this.root = element(
      'div',
      { class: 'row head', role: 'row', 'aria-rowindex': '1' },
      element('span', { ...header, class: 'said' }, strings.status),
      this.time,
      element('span', header, strings.who),
      element('span', header, strings.what, this.hint),
      this.hsm,
    );
  }

  show(content: Pick<Overview, 'zone' | 'order' | 'hasHsmColumn' | 'columns'>): void {
    const { zone, order, hasHsmColumn, columns } = content;
    const { strings, sorter } = this;
    this.hsm.textContent = hasHsmColumn ? 'HSM' : '';
    const isNewest = (this.order = order) === 'newest';
    this.zones.show(zone);
    sorter.textContent = isNewest ? '↓' : '↑';
    sorter.title = isNewest ? strings.newestFirst : strings.oldestFirst;
    sorter.setAttribute('aria-label', sorter.title);
    this.time.setAttribute('aria-sort', isNewest ? 'descending' : 'ascending');
    for (const head of this.root.querySelectorAll('.added')) head.remove();
    this.hsm.after(
      ...columns.map(({ title, width }) => renderExtraCell('columnheader', title, width)),
    );
  }

  /** Shows the hint only if the drawn rows need it. */
  match(rows: HTMLElement): void {
    this.hint.hidden = rows.querySelector('.inferred') === null;
  }
}
