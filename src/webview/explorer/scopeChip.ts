import type { Overview } from '../../answers/explorerModel/viewModel';
import { element } from '../rendering';
import { iconButton } from './icon';
import type { LinkHost } from './richText';

/** The streams that the tab is limited to, before the search box. */
export class ScopeChip {
  readonly root = element('div', { class: 'scope', hidden: '' });

  constructor(private readonly host: Pick<LinkHost, 'act'>) {}

  show(scope: Overview['scope']): void {
    this.root.hidden = scope === undefined;
    if (scope === undefined) return;
    const { label, title, remove } = scope;
    this.root.replaceChildren(
      element('span', { title }, label),
      iconButton('close', remove.label, () => this.host.act(remove)),
    );
  }
}
