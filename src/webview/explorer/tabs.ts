import { takeKeys } from '../keyboard';
import { button, element } from '../rendering';
import type { Badge } from './messages';

/** The tabs of the views. They form one tab stop, and the arrow keys choose among them. */
export class Tabs<ViewId extends string> {
  readonly root = element('div', { class: 'tabs', role: 'tablist' });
  private readonly tabs = new Map<ViewId, HTMLButtonElement>();

  /** @param panels the element of each view, in the order of the tabs */
  constructor(
    private readonly strings: Readonly<Record<NoInfer<ViewId> | 'views', string>>,
    private readonly panels: ReadonlyMap<ViewId, { readonly root: HTMLElement }>,
    private readonly choose: (view: ViewId) => void,
  ) {
    this.root.setAttribute('aria-label', strings.views);
    for (const [view, { root }] of panels) {
      const attributes = { role: 'tab', id: `tab-${view}`, 'aria-controls': `view-${view}` };
      const tab = button(strings[view], () => choose(view), attributes);
      this.tabs.set(view, tab);
      this.root.append(tab);
      root.id = `view-${view}`;
      root.classList.add('view');
      root.setAttribute('role', 'tabpanel');
      root.setAttribute('aria-labelledby', tab.id);
    }
    takeKeys(this.root, (key, event) => this.handleKey(key, event));
  }

  show(chosen: ViewId): void {
    for (const [view, tab] of this.tabs) {
      tab.setAttribute('aria-selected', String(view === chosen));
      tab.tabIndex = view === chosen ? 0 : -1;
    }
    for (const [view, { root }] of this.panels) root.hidden = view !== chosen;
  }

  showBadge(view: ViewId, badge: Badge | undefined): void {
    const tab = this.tabs.get(view);
    if (tab === undefined) return;
    const name = this.strings[view];
    tab.replaceChildren(name);
    tab.title = badge?.label ?? '';
    tab.removeAttribute('aria-label');
    if (badge === undefined) return;
    const { count, label, isAlert } = badge;
    // Voice control finds a tab by its visible text, so its name must begin with that.
    const counted = label.startsWith(`${count} `) ? label : `${count}: ${label}`;
    tab.setAttribute('aria-label', `${name}, ${counted}`);
    tab.append(' ', element('span', { class: isAlert ? 'badge isAlert' : 'badge' }, count));
  }

  private handleKey(key: string, { target }: KeyboardEvent): boolean {
    const all = [...this.tabs];
    const at = all.findIndex(([, tab]) => tab === target);
    const to = { ArrowLeft: at - 1, ArrowRight: (at + 1) % all.length, Home: 0, End: -1 }[key];
    const next = to === undefined ? undefined : all.at(to);
    if (next === undefined) return false;
    next[1].focus();
    this.choose(next[0]);
    return true;
  }
}
