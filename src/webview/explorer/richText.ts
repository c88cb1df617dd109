import type { ExplorerAction } from '../../answers/explorerModel/explorerAction';
import type { PageAction, RichText, PageNote } from '../../answers/explorerModel/viewModel';
import { button, element } from '../rendering';

/** Handles clicks on links in a sentence. */
export interface LinkHost {
  /** Adds a term to the search. */
  term(term: string, isNegated: boolean): void;
  /** Navigates to another search, and selects an event by its id. Escape goes back. */
  follow(search: string, event?: string): void;
  act(action: ExplorerAction): void;
}

/**
 * Renders a sentence as nodes, never as HTML.
 * @param isTabStop whether its links are tab stops
 */
export function renderRichText(parts: RichText, host: LinkHost, isTabStop = true): readonly Node[] {
  return parts.map(({ text, look, term, search = term, event, citation, action }) => {
    if (citation !== undefined) {
      return element('a', { class: 'link', href: citation.url, title: citation.tooltip }, text);
    }
    if (action !== undefined) return actionButton({ ...action, label: text }, host);
    if (search !== undefined) {
      const follow = ({ altKey }: MouseEvent): void =>
        altKey && term !== undefined ? host.term(term, true) : host.follow(search, event);
      const looks = { class: `link ${look ?? ''}` };
      if (isTabStop) return button(text, follow, looks);
      // A row cuts off a span that does not fit, but would drop a whole button.
      const link = element('span', { ...looks, role: 'button' }, text);
      link.addEventListener('click', follow);
      return link;
    }
    switch (look) {
      case undefined:
        return document.createTextNode(text);
      case 'strong':
        return element('strong', {}, text);
      case 'code':
        return element('code', {}, text);
      default:
        return element('span', { class: look }, text);
    }
  });
}

/** Renders a sentence that wraps. Ties punctuation to the button before it, or the line could break between them. */
export function renderParagraph(parts: RichText, host: LinkHost): readonly Node[] {
  return renderRichText(parts, host).map((node, at, nodes) => {
    const next = nodes[at + 1];
    if (!(node instanceof HTMLButtonElement && next instanceof Text)) return node;
    const [punctuation] = /^[,.;:!?)”]+/.exec(next.data) ?? [];
    if (punctuation === undefined) return node;
    next.deleteData(0, punctuation.length);
    return element('span', { class: 'unbroken' }, node, punctuation);
  });
}

/** A link that runs an action. */
export function actionButton(action: PageAction, host: LinkHost): HTMLButtonElement {
  return button(action.label, () => host.act(action), { class: 'link' });
}

/** Renders a note's sentence, followed by its action. */
export function renderNote(
  { content, action }: PageNote,
  host: LinkHost,
): readonly (Node | string)[] {
  const link = action === undefined ? [] : [' ', actionButton(action, host)];
  return [...renderRichText(content, host), ...link];
}
