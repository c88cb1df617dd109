import type { Coverage, Note } from '../../answers/explorerModel/shown';
import { element } from '../rendering';
import { actionButton, renderWords, type LinkHost } from './wording';

/** Says what the views cover: a summary beside the tabs, and longer remarks below them. */
export class CoverageLine {
  readonly root = element('div', { class: 'coverage' });

  constructor(private readonly host: LinkHost) {}

  show({ count, notes, readTo, isReading }: Coverage): void {
    const brief = notes.filter(({ isBrief }) => isBrief).map((note) => this.note(note));
    const remarks = notes.filter(({ isBrief }) => !isBrief).map((note) => this.note(note));
    const progress =
      readTo === '' && !isReading ? [] : [element('span', { class: 'readTo' }, readTo)];
    this.root.classList.toggle('isReading', isReading);
    this.root.replaceChildren(
      element('div', { class: 'summary' }, element('strong', {}, count), ...brief, ...progress),
      ...(remarks.length === 0 ? [] : [element('div', { class: 'remarks' }, ...remarks)]),
    );
  }

  private note({ words, isWarning, isOnFindings, title, action }: Note): HTMLElement {
    return element(
      'span',
      {
        ...(isWarning && { class: 'isWarning' }),
        ...(isOnFindings && { 'data-findings': '' }),
        ...(title !== undefined && { title }),
      },
      ...renderWords(words, this.host),
      ...(action === undefined ? [] : [' ', actionButton(action, this.host)]),
    );
  }
}
