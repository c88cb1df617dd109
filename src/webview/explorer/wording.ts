import type { Action, Words } from '../../answers/explorerModel/shown';
import { button, element } from '../rendering';

/** Handles clicks on links in a sentence. */
export interface LinkHost {
  /** Adds a term to the search. */
  term(term: string, not: boolean): void;
  /** Navigates to another search. Escape goes back. */
  follow(search: string): void;
  act(id: string): void;
}

/**
 * Renders a sentence as nodes, never as HTML.
 * @param isTabStop whether its links are tab stops
 */
export function renderWords(words: Words, host: LinkHost, isTabStop = true): readonly Node[] {
  return words.map(({ text, look, term, search = term, citation, action }) => {
    if (citation !== undefined) {
      return element('a', { class: 'link', href: citation.url, title: citation.tooltip }, text);
    }
    if (action !== undefined) return actionButton({ id: action, label: text }, host);
    if (search !== undefined) {
      const follow = ({ altKey }: MouseEvent): void =>
        altKey && term !== undefined ? host.term(term, true) : host.follow(search);
      return button(text, follow, {
        class: `link ${look ?? ''}`,
        ...(!isTabStop && { tabindex: '-1' }),
      });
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

/** A link that runs an action. */
export function actionButton({ id, label }: Action, host: LinkHost): HTMLButtonElement {
  return button(label, () => host.act(id), { class: 'link' });
}
