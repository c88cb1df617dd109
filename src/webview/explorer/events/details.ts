import type { Details, RawLook } from '../../../answers/explorerModel/shown';
import { element } from '../../rendering';
import { iconButton } from '../icon';
import type { PageWords } from '../messages';
import { actionButton, renderParagraph, type LinkHost } from '../wording';

/** The details and raw text of the selected event. */
export class DetailsView {
  readonly root: HTMLElement;
  private readonly meaning = element('div', { class: 'meaning' });
  private readonly raw = element('div', { class: 'raw' });
  /** Skips identical renders, which would lose the scroll position and text selection. */
  private shown: string | undefined;
  private text: HTMLElement | undefined;
  /** Whether the text was asked for before it arrived. */
  private isFocusDue = false;

  constructor(
    words: PageWords,
    private readonly host: LinkHost,
    close: () => void,
  ) {
    const closer = iconButton('close', words.closeDetails, close);
    closer.className = 'close';
    this.root = element(
      'section',
      { class: 'details', hidden: '' },
      element('div', { class: 'parts' }, this.meaning, this.raw),
      closer,
    );
    this.root.setAttribute('aria-label', words.details);
  }

  get hasFocus(): boolean {
    return this.root.contains(document.activeElement);
  }

  show(details: Details | undefined): void {
    this.root.hidden = details === undefined;
    const shown = JSON.stringify(details);
    if (details !== undefined && shown !== this.shown) this.draw(details);
    this.shown = shown;
    if (this.isFocusDue) this.text?.focus();
    this.isFocusDue = false;
  }

  private draw(details: Details): void {
    const { host } = this;
    const hasFocus = [this.meaning, this.raw].some((part) => part.contains(document.activeElement));
    const { title, paragraphs, facts, rawTitle, raw, actions = [] } = details;
    this.meaning.replaceChildren(
      element('h2', {}, title),
      ...paragraphs.map((words) => element('p', {}, ...renderParagraph(words, host))),
      element(
        'dl',
        {},
        ...facts.flatMap(({ label, value }) => [
          element('dt', {}, label),
          element('dd', {}, ...renderParagraph(value, host)),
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

  focusText(): void {
    this.isFocusDue = this.root.hidden === true;
    this.text?.focus();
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
