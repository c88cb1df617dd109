import type {
  TruncatedList,
  FindingsListName,
} from '../../../answers/explorerModel/findings/findingsViewModel';
import { hasDottedName, type RichText } from '../../../answers/explorerModel/viewModel';
import { button, element } from '../../rendering';
import { svgIcon } from '../icon';
import { renderParagraph, type LinkHost } from '../richText';
import type { FindingsStrings, FromFindings } from './findingsMessages';

/** The strings, state and callbacks that the parts of the Findings view share. */
export interface RenderContext {
  readonly strings: FindingsStrings;
  /** `(inferred)`, from the page's strings. */
  readonly inferredMark: string;
  readonly links: LinkHost;
  isExpanded(key: string, byDefault: boolean): boolean;
  setExpanded(key: string, isExpanded: boolean): void;
  isLengthened(list: FindingsListName): boolean;
  /** @param length undefined for the list's first length */
  setLength(list: FindingsListName, length: number | undefined): void;
  send(message: FromFindings): void;
}

interface DisclosureOptions {
  readonly class: string;
  readonly isExpanded: boolean;
  readonly heading: 'h2' | 'h3';
  /** The body as plain text, for a screen reader in focus mode. */
  readonly describeBody?: () => string;
}

/**
 * A heading whose button shows and hides a body. The body is drawn when it is first shown.
 * @param key names it in the saved state, and after a redraw
 */
export function renderDisclosure(
  context: RenderContext,
  key: string,
  options: DisclosureOptions,
  title: readonly Node[],
  drawBody: () => readonly Node[],
): HTMLElement {
  const body = element('div', { class: 'disclosed' });
  const show = (isExpanded: boolean): void => {
    if (isExpanded && !body.hasChildNodes()) body.append(...drawBody());
    body.hidden = !isExpanded;
    toggle.setAttribute('aria-expanded', String(isExpanded));
    toggle.ariaDescription = isExpanded ? (options.describeBody?.() ?? null) : null;
  };
  const pressed = (): void => {
    show(body.hidden === true);
    context.setExpanded(key, body.hidden === false);
  };
  const toggle = button(svgIcon('right'), pressed, { class: 'disclosure' });
  toggle.append(...title);
  show(context.isExpanded(key, options.isExpanded));
  const heading = element(options.heading, {}, toggle);
  return element('div', { class: options.class, 'data-key': key }, heading, body);
}

/** The links that lengthen a list, and shorten it again. */
export function renderLengthLinks(
  context: RenderContext,
  list: FindingsListName,
  { more }: TruncatedList<unknown>,
): readonly HTMLElement[] {
  const link = (label: string, length?: number): HTMLElement =>
    button(label, () => context.setLength(list, length), { class: 'link' });
  const links = [
    ...(more === undefined ? [] : [link(more.label, more.length)]),
    ...(context.isLengthened(list) ? [link(context.strings.fewer)] : []),
  ];
  if (links.length === 0) return [];
  return [element('p', { class: 'lengths', 'data-key': `lengths ${list}` }, ...links)];
}

/** Renders a finding's sentence. If it is inferred, “(inferred)” is visible unless a dotted name shows that. */
export function renderSentence(
  context: RenderContext,
  content: RichText,
  isInferred: boolean,
): HTMLElement {
  const mark = element(
    'span',
    { class: hasDottedName(content) ? 'said' : 'quiet' },
    ` ${context.inferredMark}`,
  );
  const parts = renderParagraph(content, context.links);
  return element('span', { class: 'sentence' }, ...parts, ...(isInferred ? [mark] : []));
}
