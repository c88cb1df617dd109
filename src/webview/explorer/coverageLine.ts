import { type Coverage, type PageNote, toPlainText } from '../../answers/explorerModel/viewModel';
import { element } from '../rendering';
import { renderNote, type LinkHost } from './richText';

/** Says what the views cover: a summary beside the tabs, and longer remarks below them. */
export class CoverageLine {
  readonly root = element('div', { class: 'coverage' });

  constructor(private readonly host: LinkHost) {}

  show({ cluster, count, notes, progressText, isReading }: Coverage): void {
    const brief = notes
      .filter(({ isBrief }) => isBrief)
      .map((note) =>
        note.mayBeCut ? renderCuttable(toPlainText(note.content)) : this.renderItem(note),
      );
    const remarks = notes.filter(({ isBrief }) => !isBrief).map((note) => this.renderItem(note));
    const progress =
      progressText === '' && !isReading ? [] : [renderCuttable(progressText, 'progressText')];
    this.root.classList.toggle('isReading', isReading);
    const summary = element(
      'div',
      { class: 'summary' },
      element('strong', {}, count),
      ...brief,
      ...progress,
    );
    this.root.replaceChildren(
      element('div', { class: 'counts' }, ...(cluster ? [renderCluster(cluster)] : []), summary),
      ...(remarks.length === 0 ? [] : [element('div', { class: 'remarks' }, ...remarks)]),
    );
  }

  private renderItem(note: PageNote): HTMLElement {
    const attributes = {
      ...(note.isWarning && { class: 'isWarning' }),
      ...(note.isAlwaysShown && { 'data-always': '' }),
      ...(note.isOnFindings && { 'data-findings': '' }),
      ...(note.title !== undefined && { title: note.title }),
    };
    return element('span', attributes, ...renderNote(note, this.host));
  }
}

/** The id is the first part of the line to be cut short. */
function renderCluster({ name, id, title }: NonNullable<Coverage['cluster']>): HTMLElement {
  const rest = element('span', { class: 'cut' }, ` (${id})`);
  return element('div', { class: 'clusterName', title }, name, rest);
}

/** A part that gives way if the line is too long. */
function renderCuttable(text: string, look = ''): HTMLElement {
  const attributes = { class: `cuttable ${look}`, title: text };
  return element('span', attributes, element('span', { class: 'cut' }, text));
}
