import type { Action, Words } from '../../explorerModel/shown';
import { button, element } from '../element';

/** What a click on a part of a sentence does. */
export interface WordHost {
  /** Adds a term to the search. */
  term(term: string, not: boolean): void;
  /** Shows another search, from which Escape leads back. */
  follow(search: string): void;
  act(id: string): void;
}

/**
 * The parts of a sentence as elements; all text stays text.
 *
 * @param isReached whether the Tab key stops at what a click searches for
 */
export function worded(words: Words, host: WordHost, isReached = true): readonly Node[] {
  return words.map(({ text, look, term, search = term }) => {
    if (search !== undefined) {
      const made = element('button', { type: 'button', class: `link ${look ?? ''}` }, text);
      if (!isReached) made.tabIndex = -1;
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

/** What a click on its link does. */
export function actionButton({ id, label }: Action, host: WordHost): HTMLButtonElement {
  const made = button(label, () => host.act(id));
  made.className = 'link';
  return made;
}

/** A sentence as plain text. */
export function plain(words: Words): string {
  return words.map(({ text }) => text).join('');
}
