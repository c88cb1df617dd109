import type { EventDetails, RawPart } from '../../../answers/explorerModel/viewModel';
import { hasChangedParts, element } from '../../rendering';
import { iconButton } from '../icon';
import type { ExplorerStrings } from '../messages';
import { actionButton, renderParagraph } from '../richText';
import { formatMeaning, joinWithPauses } from '../spokenStatus';
import { FieldHover, type FieldHoverHost } from './fieldHover';

/** An HSM puts its colons in this column. A longer label moves only its own value. */
const maxLabelLength = 24;

/** The details and raw text of the selected event. */
export class DetailsView {
  readonly root: HTMLElement;
  readonly hover: FieldHover;
  private readonly meaning = element('div', { class: 'meaning' });
  /** Kept to skip identical renders, which would lose the scroll position and text selection. */
  private displayed: EventDetails | undefined;
  private readonly wideFacts = element('dl', { class: 'wide' });
  private readonly header = element('header');
  private readonly text = element('pre', { tabindex: '0' });
  /** Whether to focus the raw text once the details arrive. */
  private isFocusDue = false;

  constructor(
    private readonly strings: ExplorerStrings,
    private readonly host: FieldHoverHost,
    close: () => void,
  ) {
    this.hover = new FieldHover(this.text, host);
    const raw = element('div', { class: 'raw' }, this.header, this.text, this.hover.root);
    const closer = iconButton('close', strings.closeDetails, close);
    closer.className = 'close';
    this.root = element(
      'section',
      { class: 'details', hidden: '' },
      element('div', { class: 'parts' }, this.meaning, this.wideFacts, raw),
      closer,
    );
    this.root.setAttribute('aria-label', strings.details);
  }

  get hasFocus(): boolean {
    return this.root.contains(document.activeElement);
  }

  show(details: EventDetails | undefined): void {
    this.root.hidden = details === undefined;
    if (details && JSON.stringify(details) !== JSON.stringify(this.displayed)) this.draw(details);
    this.displayed = details;
    if (this.isFocusDue) this.text.focus();
    this.isFocusDue = false;
  }

  private draw(details: EventDetails): void {
    const { host } = this;
    const hasFocus = [this.meaning, this.wideFacts, this.header].some((part) =>
      part.contains(document.activeElement),
    );
    const { title, paragraphs, facts, rawTitle, raw, actions = [] } = details;
    const renderFact = ({ label, value }: EventDetails['facts'][number]): HTMLElement[] => [
      element('dt', {}, label),
      element('dd', {}, ...renderParagraph(value, host)),
    ];
    this.meaning.replaceChildren(
      element('h2', {}, title),
      ...paragraphs.map((content) => element('p', {}, ...renderParagraph(content, host))),
      element('dl', {}, ...facts.filter(({ isWide }) => isWide !== true).flatMap(renderFact)),
    );
    this.wideFacts.replaceChildren(
      ...facts.filter(({ isWide }) => isWide === true).flatMap(renderFact),
    );
    // A live log redraws the details, which should not close an open hover.
    if (hasChangedParts(this.displayed, details, 'id', 'raw')) {
      this.text.replaceChildren(...raw.flatMap(renderRawLine));
      const labels = raw.flat().filter(({ look }) => look === 'label');
      const longest = labels.reduce((most, { text }) => Math.max(most, text.length), 0);
      this.text.style.setProperty('--label-width', `${Math.min(longest, maxLabelLength)}ch`);
      this.hover.reset(details.id);
    }
    this.text.setAttribute('aria-label', rawTitle);
    this.text.setAttribute('aria-description', this.describeText(details));
    this.header.replaceChildren(
      element('span', {}, rawTitle),
      ...actions.map((action) => actionButton(action, host)),
    );
    this.meaning.scrollTop = 0;
    if (hasFocus) this.focusText();
  }

  /** In focus mode, a screen reader speaks only this and the label. */
  private describeText(details: EventDetails): string {
    const { raw, spokenRecords = [] } = details;
    const { inferredMark, rawTextHelp } = this.strings;
    const hasFields = raw.flat().some(({ field }) => field !== undefined);
    const help = hasFields ? rawTextHelp : '';
    return joinWithPauses([formatMeaning(details, inferredMark), ...spokenRecords, help]);
  }

  focusText(): void {
    this.isFocusDue = this.root.hidden === true;
    this.text.focus();
  }
}

/** Colours a line, and wraps the parts of each field in one element. */
function renderRawLine(parts: readonly RawPart[]): readonly (Node | string)[] {
  const groups: HTMLElement[] = [];
  for (const [at, { text, look, field }] of parts.entries()) {
    if (at === 0 || field !== parts[at - 1]?.field)
      groups.push(element('span', field === undefined ? {} : { 'data-field': String(field) }));
    const classes = text.endsWith('\t') ? `raw-${look} tabbed` : `raw-${look}`;
    groups.at(-1)?.append(look === 'plain' ? text : element('span', { class: classes }, text));
  }
  return [...groups, '\n'];
}
