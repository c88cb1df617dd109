import { type Finding, type Overview, textOf } from '../../../answers/explorerModel/shown';
import { button, element } from '../../rendering';
import { renderWords, type LinkHost } from '../wording';

/** The sentences at the top of the view. */
export class Banners {
  readonly root: HTMLElement;
  private readonly list = element('div', { class: 'list' });
  private readonly more = button('', () => this.toggle(), { class: 'link more', hidden: '' });
  private overview: Overview | undefined;
  private showsAll = false;

  constructor(
    label: string,
    private readonly host: LinkHost,
  ) {
    const attributes = { class: 'banners', 'aria-label': label };
    this.root = element('section', attributes, this.list, this.more);
  }

  show(overview: Overview): void {
    const { findings, moreIncidents, search } = overview;
    if (search !== this.overview?.search) this.showsAll = false;
    this.overview = overview;
    const rest = this.showsAll ? moreIncidents : undefined;
    // Incidents stay together, above the failures of clients.
    const end = findings.findLastIndex(({ badge }) => badge !== undefined) + 1;
    const shown = findings.toSpliced(end, 0, ...(rest?.findings ?? []));
    this.list.replaceChildren(
      ...shown.map((finding) => this.banner(finding, search)),
      ...(rest === undefined || rest.remark === '' ? [] : [element('p', {}, rest.remark)]),
    );
    this.root.classList.toggle('showsAll', rest !== undefined);
    this.more.hidden = moreIncidents === undefined;
    this.more.textContent = rest?.hide ?? moreIncidents?.show ?? '';
    this.more.setAttribute('aria-expanded', String(rest !== undefined));
  }

  private toggle(): void {
    this.showsAll = !this.showsAll;
    if (this.overview !== undefined) this.show(this.overview);
  }

  private banner({ badge, words, level, search, link }: Finding, shown: string): HTMLElement {
    const follow = button(link, () => this.host.follow(search), { class: 'link' });
    return element(
      'p',
      { class: level },
      ...(badge === undefined ? [] : [element('strong', {}, badge)]),
      element('span', { title: textOf(words) }, ...renderWords(words, this.host)),
      ...(link === '' || search === shown ? [] : [follow]),
    );
  }
}
