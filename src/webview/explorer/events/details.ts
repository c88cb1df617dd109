import type { Details, RawLook } from '../../../answers/explorerModel/shown';
import { element } from '../../rendering';
import type { PageWords } from '../messages';
import { actionButton, renderWords, type LinkHost } from '../wording';

/** The details and raw text of the selected event. */
export class DetailsView {
  readonly root: HTMLElement;
  private readonly meaning = element('div', { class: 'meaning' });
  private readonly raw = element('div', { class: 'raw' });
  /** Skips identical renders, which would lose the scroll position and text selection. */
  private shown = '';
  private text: HTMLElement | undefined;

  constructor(
    words: PageWords,
    private readonly host: LinkHost,
  ) {
    this.root = element('section', { class: 'details', hidden: '' }, this.meaning, this.raw);
    this.root.setAttribute('aria-label', words.details);
  }

  get hasFocus(): boolean {
    return this.root.contains(document.activeElement);
  }

  show(details: Details | undefined): void {
    this.root.hidden = details === undefined;
    const shown = JSON.stringify(details);
    if (details === undefined || shown === this.shown) return;
    this.shown = shown;
    const { host, hasFocus } = this;
    const { title, paragraphs, facts, rawTitle, raw, actions = [] } = details;
    this.meaning.replaceChildren(
      element('h2', {}, title),
      ...paragraphs.map((words) => element('p', {}, ...renderWords(words, host))),
      element(
        'dl',
        {},
        ...facts.flatMap(({ label, value }) => [
          element('dt', {}, label),
          element('dd', {}, ...renderWords(value, host)),
        ]),
      ),
    );
    this.text = element('pre', { tabindex: '0' }, ...raw.flatMap(coloured));
    this.text.setAttribute('aria-label', rawTitle);
    this.raw.replaceChildren(
      element(
        'header',
        {},
        element('span', {}, rawTitle),
        ...actions.map((action) => actionButton(action, host)),
      ),
      this.text,
    );
    this.meaning.scrollTop = 0;
    if (hasFocus) this.focusText();
  }

  focusText(): boolean {
    if (this.root.hidden) return false;
    this.text?.focus();
    return true;
  }
}

function coloured(
  parts: readonly { readonly text: string; readonly look: RawLook }[],
): readonly (Node | string)[] {
  const line = parts.map(({ text, look }) =>
    look === 'plain' ? text : element('span', { class: `raw-${look}` }, text),
  );
  return [...line, '\n'];
}
