import type { Action, Words } from '../../explorerModel/shown';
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
  return words.map(({ text, look, term, search = term }) => {
    if (search !== undefined) {
      const made = element('button', { type: 'button', class: `link ${look ?? ''}` }, text);
      if (!isTabStop) made.tabIndex = -1;
      made.addEventListener('click', ({ altKey }) =>
        altKey && term !== undefined ? host.term(term, true) : host.follow(search),
      );
      return made;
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
  const made = button(label, () => host.act(id));
  made.className = 'link';
  return made;
}

/** A sentence as plain text. */
export function plain(words: Words): string {
  return words.map(({ text }) => text).join('');
}
