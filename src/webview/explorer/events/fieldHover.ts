import type { RichText } from '../../../answers/explorerModel/viewModel';
import { takeKeys } from '../../keyboard';
import { element } from '../../rendering';
import type { HoverRequest, ToPage } from '../messages';
import { renderParagraph, type LinkHost } from '../richText';
import { joinWithPauses } from '../spokenStatus';

export interface FieldHoverHost extends LinkHost {
  readonly send: (request: HoverRequest) => void;
}

/** The editor's hover delay. It also gives the mouse time to reach a link in the hover. */
const delayMs = 300;
const marginPixels = 8;

/** Explains the field of a raw text that the mouse rests on, or that the arrow keys choose. */
export class FieldHover {
  private readonly card = element('div', { class: 'fieldHover', hidden: '' });
  /** The card as one plain text. Orca would read the elements of the card itself out of order. */
  private readonly spoken = element('div', { class: 'said', 'aria-live': 'polite' });
  readonly root = element('div', {}, this.card, this.spoken);
  private eventId = '';
  private field: HTMLElement | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly text: HTMLElement,
    private readonly host: FieldHoverHost,
  ) {
    text.addEventListener('mousemove', ({ target, buttons }) => {
      const field = (target as Element).closest<HTMLElement>('[data-field]') ?? undefined;
      this.chooseSoon(buttons === 0 ? field : undefined);
    });
    takeKeys(text, (key, event) => this.move(key, event));
    this.card.addEventListener('mouseenter', () => clearTimeout(this.timer));
    for (const part of [text, this.card])
      part.addEventListener('mouseleave', () => this.chooseSoon(undefined));
    document.addEventListener('focusin', ({ target }) => {
      if (target !== text && !this.card.contains(target as Node)) this.choose(undefined);
    });
    takeKeys(document, (key) => this.dismiss(key), { capture: true });
    document.addEventListener('scroll', () => this.position(), { capture: true });
    window.addEventListener('resize', () => this.position());
  }

  /** Closes the hover, as the text is now that of another event. */
  reset(eventId: string): void {
    this.eventId = eventId;
    this.choose(undefined);
  }

  show({ event, field, hover }: Extract<ToPage, { type: 'hover' }>): void {
    if (event !== this.eventId || String(field) !== this.field?.dataset.field) return;
    const render = (paragraphs: readonly RichText[]): HTMLElement[] =>
      paragraphs
        .filter(({ length }) => length > 0)
        .map((content) => element('p', {}, ...renderParagraph(content, this.host)));
    const { title, paragraphs, list, page } = hover;
    const reference: RichText[] = hover.reference.filter(({ length }) => length > 0);
    if (page !== undefined)
      reference.push([
        ...(reference.pop() ?? []),
        { text: ' ' },
        { text: page.title, citation: page },
      ]);
    const rule = reference.length > 0 ? [element('hr')] : [];
    const items =
      list?.items.map((item) => element('li', {}, ...renderParagraph(item, this.host))) ?? [];
    const related = list ? [element('ul', {}, ...items), ...render([list.footer])] : [];
    this.card.replaceChildren(
      ...render([title, ...paragraphs]),
      ...related,
      ...rule,
      ...render(reference),
    );
    this.card.hidden = false;
    const texts = Array.from(this.card.querySelectorAll('p, li'), (part) => part.textContent);
    this.spoken.textContent = joinWithPauses(texts);
    this.position();
  }

  private chooseSoon(field: HTMLElement | undefined): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.choose(field), delayMs);
  }

  private choose(field: HTMLElement | undefined): void {
    clearTimeout(this.timer);
    if (field === this.field) return;
    if (this.card.contains(document.activeElement)) this.text.focus();
    this.card.hidden = true;
    this.spoken.textContent = '';
    this.field?.classList.remove('explained');
    this.field = field;
    if (field === undefined) return;
    field.classList.add('explained');
    this.host.send({ type: 'hover', event: this.eventId, field: Number(field.dataset.field) });
  }

  /** Puts the hover above its field, or below it if there is no room above. */
  private position(): void {
    if (this.field === undefined) return;
    const { top, bottom, left } = this.field.getBoundingClientRect();
    const { offsetWidth, offsetHeight, style } = this.card;
    const y =
      top >= offsetHeight ? top - offsetHeight : Math.min(bottom, innerHeight - offsetHeight);
    style.top = `${y}px`;
    style.left = `${Math.min(left, innerWidth - offsetWidth - marginPixels)}px`;
  }

  private move(key: string, { shiftKey }: KeyboardEvent): boolean {
    const fields = [...this.text.querySelectorAll<HTMLElement>('[data-field]')];
    const at = this.field === undefined ? -1 : fields.indexOf(this.field);
    const next = { ArrowDown: at + 1, ArrowUp: Math.max(0, at) - 1, Home: 0, End: -1 }[key];
    if (next === undefined || shiftKey || fields.length === 0) return false;
    this.choose(fields.at(next % fields.length));
    this.field?.scrollIntoView({ block: 'nearest' });
    return true;
  }

  private dismiss(key: string): boolean {
    if (key !== 'Escape' || !this.card.checkVisibility()) return false;
    this.choose(undefined);
    return true;
  }
}
