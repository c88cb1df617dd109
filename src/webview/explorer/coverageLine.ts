import type { Coverage, PageNote } from '../../answers/explorerModel/viewModel';
import { element } from '../rendering';
import { renderNote, type LinkHost } from './richText';

/** Says what the views cover: a summary beside the tabs, and longer remarks below them. */
export class CoverageLine {
  readonly root = element('div', { class: 'coverage' });

  constructor(private readonly host: LinkHost) {}

  show({ cluster, count, notes, progressText, isReading }: Coverage): void {
    const brief = notes.filter(({ isBrief }) => isBrief).map((note) => this.renderItem(note));
    const remarks = notes.filter(({ isBrief }) => !isBrief).map((note) => this.renderItem(note));
    const progress =
      progressText === '' && !isReading
        ? []
        : [element('span', { class: 'progressText' }, progressText)];
    this.root.classList.toggle('isReading', isReading);
    this.root.replaceChildren(
      // Outside the summary, which a small window cuts short.
      ...(cluster === undefined ? [] : [element('div', { class: 'clusterName' }, cluster)]),
      element('div', { class: 'summary' }, element('strong', {}, count), ...brief, ...progress),
      ...(remarks.length === 0 ? [] : [element('div', { class: 'remarks' }, ...remarks)]),
    );
  }

  private renderItem(note: PageNote): HTMLElement {
    const attributes = {
      ...(note.isWarning && { class: 'isWarning' }),
      ...(note.isOnFindings && { 'data-findings': '' }),
      ...(note.title !== undefined && { title: note.title }),
    };
    return element('span', attributes, ...renderNote(note, this.host));
  }
}
