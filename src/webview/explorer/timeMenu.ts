import { takeKeys } from '../keyboard';
import { button, element } from '../rendering';
import { svgIcon } from './icon';

export interface TimeMenuItem {
  readonly label: string;
  readonly isChosen: boolean;
  readonly choose: () => void;
}

/** The time range menu. Its button shows the active range. */
export class TimeMenu {
  readonly root: HTMLElement;
  private readonly opener: HTMLButtonElement;
  private readonly list = element('div', { class: 'popup', role: 'menu', hidden: '' });
  private times: readonly TimeMenuItem[] = [];

  constructor(private readonly title: string) {
    this.opener = button('', () => (this.list.hidden ? this.open() : this.close()));
    this.opener.setAttribute('aria-haspopup', 'menu');
    this.opener.setAttribute('aria-expanded', 'false');
    this.root = element('div', { class: 'menu' }, this.opener, this.list);
    takeKeys(this.root, (key, event) => this.handleKey(key, event));
    this.root.addEventListener('focusout', ({ relatedTarget }) => {
      if (!this.root.contains(relatedTarget as Node | null)) this.close();
    });
  }

  show(times: readonly TimeMenuItem[]): void {
    this.times = times;
    const chosen = times.find(({ isChosen }) => isChosen)?.label ?? '';
    this.opener.replaceChildren(element('span', {}, chosen), svgIcon('down'));
    this.opener.title = this.title;
    this.opener.setAttribute('aria-label', `${this.title}: ${chosen}`);
  }

  open(): void {
    const item = ({ label, isChosen, choose }: TimeMenuItem): HTMLElement => {
      const option = button(label, () => {
        this.close();
        this.opener.focus();
        choose();
      });
      option.setAttribute('role', 'menuitemradio');
      option.setAttribute('aria-checked', String(isChosen));
      option.tabIndex = -1;
      return option;
    };
    this.list.replaceChildren(...this.times.map(item));
    this.list.hidden = false;
    this.opener.setAttribute('aria-expanded', 'true');
    const items = this.items;
    (items.find((each) => each.getAttribute('aria-checked') === 'true') ?? items[0])?.focus();
  }

  private get items(): readonly HTMLElement[] {
    return [...this.list.querySelectorAll('button')];
  }

  private close(): void {
    this.list.hidden = true;
    this.opener.setAttribute('aria-expanded', 'false');
  }

  private handleKey(key: string, { target }: KeyboardEvent): boolean {
    const { items } = this;
    if (this.list.hidden) {
      if (key !== 'ArrowDown') return false;
      this.open();
      return true;
    }
    const at = items.indexOf(target as HTMLElement);
    const step = { ArrowDown: 1, ArrowUp: -1 }[key];
    if (step !== undefined) items[(at + step + items.length) % items.length]?.focus();
    else if (key === 'Escape') {
      this.close();
      this.opener.focus();
    } else return false;
    return true;
  }
}
