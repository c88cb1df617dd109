import type { Facet } from '../../../answers/explorerModel/viewModel';
import { takeKeys } from '../../keyboard';
import { element, fillPlaceholders, formatPageCount, button } from '../../rendering';
import type { ExplorerStrings } from '../messages';
import type { LinkHost } from '../richText';

export interface FacetHost extends LinkHost {
  readonly strings: ExplorerStrings;
  /** Starts a term in the search box, for values that are not listed. */
  beginTerm(field: string): void;
}

/** Lists of values to filter by. They form one tab stop, navigated with the arrow keys. */
export class FacetsView {
  readonly root: HTMLElement;
  /** The term of the value that is the tab stop. */
  private tabStop: string | undefined;
  private scrollTop = 0;

  constructor(private readonly host: FacetHost) {
    const { strings } = host;
    this.root = element('section', { class: 'facets', id: 'facets' });
    this.root.setAttribute('aria-label', strings.filters);
    this.root.addEventListener('scroll', () => (this.scrollTop = this.root.scrollTop));
    takeKeys(this.root, (key, event) => this.handleKey(key, event));
    this.root.addEventListener('focusin', ({ target }) => {
      this.tabStop = (target as HTMLElement).dataset.term;
      this.markStop();
    });
  }

  show(facets: readonly Facet[]): void {
    const hadFocus = this.root.contains(document.activeElement);
    this.root.replaceChildren(...facets.flatMap((facet) => this.renderFacet(facet)));
    // Use the saved offset, and only if needed: reading or setting `scrollTop` forces a layout.
    if (this.scrollTop > 0) this.root.scrollTop = this.scrollTop;
    this.markStop();
    if (hadFocus) this.buttons.find(({ tabIndex }) => tabIndex === 0)?.focus();
  }

  private get buttons(): readonly HTMLButtonElement[] {
    return [...this.root.querySelectorAll('button')];
  }

  private renderFacet({ title, values, more }: Facet): readonly HTMLElement[] {
    const { host } = this;
    const { strings } = host;
    const list = element('div', { role: 'group', 'aria-label': title });
    for (const { label, count, term, state, isFailed } of values) {
      const item = button(element('span', {}, label), ({ altKey }) => host.term(term, altKey), {
        class: isFailed === true ? `${state} isFailed` : state,
        'aria-pressed': String(state !== 'none'),
        'data-term': term,
        title: `${label}\n${strings.filterHelp}`,
      });
      item.append(element('span', {}, count));
      list.append(item);
    }
    const field = /^-?[^:"\s]+:/.exec(values[0]?.term ?? '')?.[0];
    if (more > 0 && field !== undefined) {
      const label = fillPlaceholders(strings.more, formatPageCount(more));
      list.append(
        button(label, () => host.beginTerm(field), { class: 'link', 'data-term': `${field}…` }),
      );
    }
    return [element('h2', { 'aria-hidden': 'true' }, title), list];
  }

  private markStop(): void {
    const { buttons } = this;
    const stop = buttons.find(({ dataset }) => dataset.term === this.tabStop) ?? buttons[0];
    for (const each of buttons) each.tabIndex = each === stop ? 0 : -1;
  }

  private handleKey(key: string, { target }: KeyboardEvent): boolean {
    const { buttons } = this;
    const at = buttons.indexOf(target as HTMLButtonElement);
    const focused = buttons[at];
    if (focused === undefined) return false;
    const last = buttons.length - 1;
    const to = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: last }[key];
    if (to !== undefined) buttons[Math.min(last, Math.max(0, to))]?.focus();
    // The browser's synthetic click may lose the Alt key.
    else if (key === 'Alt+Enter' || key === 'Alt+ ')
      focused.dispatchEvent(new MouseEvent('click', { altKey: true, bubbles: true }));
    else return false;
    return true;
  }
}
