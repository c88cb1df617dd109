import type { TableLine } from '../../../answers/explorerModel/viewModel';
import { element } from '../../rendering';
import { type LinkHost, renderRichText } from '../richText';

/** The day heading that sticks to the top of a scrolled table until the next one pushes it away. */
export class StickyDay {
  readonly root = element('div', { class: 'row day onTop', 'aria-hidden': 'true' });

  constructor(private readonly host: LinkHost) {}

  /**
   * @param top the first visible line; undefined if the table is not scrolled
   * @param pushedBy in CSS pixels
   */
  show(top: TableLine | undefined, pushedBy: number): void {
    const { root } = this;
    const day =
      top?.kind === 'event' ? [{ text: top.day }] : top?.kind === 'day' ? top.content : [];
    root.hidden = day.every(({ text }) => text === '');
    if (root.hidden) return;
    root.replaceChildren(element('span', {}, ...renderRichText(day, this.host, false)));
    root.style.transform = `translateY(${-pushedBy}px)`;
  }
}
