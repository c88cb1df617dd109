import type { Listed, ListName } from '../../../answers/explorerModel/findings/shownFindings';
import type { Words } from '../../../answers/explorerModel/shown';
import { button, element } from '../../rendering';
import { icon } from '../icon';
import { renderParagraph, type LinkHost } from '../wording';
import type { FindingsWords, FromFindings } from './findingsMessages';

/** The strings, state and callbacks that the parts of the Findings view share. */
export interface Drawing {
  readonly words: FindingsWords;
  readonly links: LinkHost;
  isExpanded(key: string, byDefault: boolean): boolean;
  setExpanded(key: string, isExpanded: boolean): void;
  isLengthened(list: ListName): boolean;
  /** @param length undefined for the list's first length */
  setLength(list: ListName, length: number | undefined): void;
  send(message: FromFindings): void;
}

/**
 * A heading whose button shows and hides a body. The body is drawn when it is first shown.
 * @param key names it in the saved state, and after a redraw
 */
export function disclosure(
  drawing: Drawing,
  key: string,
  options: { readonly class: string; readonly isExpanded: boolean; readonly heading: 'h2' | 'h3' },
  title: readonly Node[],
  drawBody: () => readonly Node[],
): HTMLElement {
  const body = element('div', { class: 'disclosed' });
  const show = (isExpanded: boolean): void => {
    if (isExpanded && !body.hasChildNodes()) body.append(...drawBody());
    body.hidden = !isExpanded;
    toggle.setAttribute('aria-expanded', String(isExpanded));
  };
  const pressed = (): void => {
    show(body.hidden === true);
    drawing.setExpanded(key, body.hidden === false);
  };
  const toggle = button(icon('right'), pressed, { class: 'disclosure' });
  toggle.append(...title);
  show(drawing.isExpanded(key, options.isExpanded));
  const heading = element(options.heading, {}, toggle);
  return element('div', { class: options.class, 'data-key': key }, heading, body);
}

/** The links that lengthen a list, and shorten it again. */
export function lengthLinks(
  drawing: Drawing,
  list: ListName,
  { more }: Listed<unknown>,
): readonly HTMLElement[] {
  const link = (label: string, length?: number): HTMLElement =>
    button(label, () => drawing.setLength(list, length), { class: 'link' });
  const links = [
    ...(more === undefined ? [] : [link(more.label, more.length)]),
    ...(drawing.isLengthened(list) ? [link(drawing.words.fewer)] : []),
  ];
  if (links.length === 0) return [];
  return [element('p', { class: 'lengths', 'data-key': `lengths ${list}` }, ...links)];
}

/** Renders a finding's sentence. If it is inferred, “(inferred)” is visible unless a dotted name shows that. */
export function sentence(drawing: Drawing, words: Words, isInferred: boolean): HTMLElement {
  const isDotted = words.some(({ look }) => look === 'inferred');
  const mark = element(
    'span',
    { class: isDotted ? 'said' : 'quiet' },
    ` ${drawing.words.inferred}`,
  );
  const parts = renderParagraph(words, drawing.links);
  return element('span', { class: 'sentence' }, ...parts, ...(isInferred ? [mark] : []));
}
