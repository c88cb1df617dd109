import { type Banner, type Overview, toPlainText } from '../../../answers/explorerModel/viewModel';
import { button, element, fillPlaceholders } from '../../rendering';
import { levelIcon } from '../icon';
import type { ExplorerStrings } from '../messages';
import { renderRichText, type LinkHost } from '../richText';

export interface BannerHost extends LinkHost {
  readonly strings: ExplorerStrings;
  readonly showFindings: () => void;
  /** Follows a link to the card that a search chooses in the Findings view. */
  readonly openCard: (search: string) => void;
}

/** The sentences above the chart. The top incident takes at most two lines, however long it is. */
export class Banners {
  readonly root: HTMLElement;

  constructor(
    label: string,
    private readonly host: BannerHost,
  ) {
    this.root = element('section', { class: 'banners', 'aria-label': label });
  }

  show({ findings, search }: Overview): void {
    this.root.replaceChildren(...findings.map((finding) => this.renderBanner(finding, search)));
  }

  private renderBanner(finding: Banner, currentSearch: string): HTMLElement {
    const { incident, card, content, level, more, search, link } = finding;
    const { host } = this;
    // The dots under a name reach neither a tooltip nor a screen reader.
    const dotted = new Set(content.flatMap(({ text, look }) => (look === 'inferred' ? text : [])));
    const caveat = [...dotted]
      .map((name) => ` ${fillPlaceholders(host.strings.inferredName, name)}`)
      .join('');
    const sentence = element(
      'span',
      { class: 'sentence', title: toPlainText(content) + caveat },
      ...renderRichText(content, host),
      ...(caveat === '' ? [] : [element('span', { class: 'said' }, caveat)]),
    );
    const headline =
      card === undefined
        ? sentence
        : button(sentence, () => host.openCard(card), { class: 'opensCard' });
    const banner = element('p', { class: level }, levelIcon(level), headline);
    if (incident !== undefined) {
      const { badge, when } = incident;
      banner.classList.add('isIncident');
      banner.prepend(element('span', { class: 'said' }, `${badge}: `));
      banner.append(element('span', { class: 'quiet' }, when));
    }
    if (more !== undefined) banner.append(button(more, host.showFindings, { class: 'link' }));
    if (link !== '' && search !== currentSearch)
      banner.append(button(link, () => host.follow(search), { class: 'link follow' }));
    return banner;
  }
}
