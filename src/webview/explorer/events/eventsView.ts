import type { Overview } from '../../../answers/explorerModel/viewModel';
import { takeKeys } from '../../keyboard';
import { button, hasChangedParts, element, fillPlaceholders } from '../../rendering';
import { svgIcon } from '../icon';
import type { PageState, ToPage } from '../messages';
import type { PageView } from '../pageView';
import { actionButton, renderParagraph } from '../richText';
import { Banners, type BannerHost } from './banners';
import { HistogramView } from './chart';
import bannersStyle from './banners.css';
import chartStyle from './chart.css';
import { DetailsView } from './details';
import detailsStyle from './details.css';
import style from './events.css';
import { FacetsView, type FacetHost } from './facets';
import smallWindowStyle from './smallWindow.css';
import { Splitter } from './splitter';
import { EventGrid, type EventGridHost } from './table';
import tableStyle from './table.css';

export const eventsStyles = [
  bannersStyle,
  style,
  chartStyle,
  tableStyle,
  detailsStyle,
  smallWindowStyle,
];

export interface EventsHost
  extends BannerHost, FacetHost, Omit<EventGridHost, 'savePosition' | 'openText'> {
  readonly savedState: PageState;
  readonly saveState: (change: Partial<PageState>) => void;
}

type EventsMessage = Extract<
  ToPage,
  { type: 'overview' | 'lines' | 'details' | 'hover' | 'reveal' | 'selection' | 'rowMenu' }
>;

/** The Events view: banners, the chart, filters, the table and the details. */
export class EventsView implements PageView<EventsMessage> {
  readonly root: HTMLElement;
  /** Opens the filters where there is no room for them. */
  readonly tools: HTMLButtonElement;
  private readonly banners: Banners;
  private readonly chart: HistogramView;
  private readonly facets: FacetsView;
  private readonly table: EventGrid;
  private readonly empty = element('div', { class: 'empty', hidden: '' });
  private readonly newEventsButton: HTMLButtonElement;
  private readonly details: DetailsView;
  private overview: Overview | undefined;
  /** The event count before the new events that `fresh` announces. */
  private seen = 0;

  constructor(private readonly host: EventsHost) {
    const { strings, send } = host;
    this.chart = new HistogramView({
      strings,
      choose: (from, to) => send({ type: 'range', from, to }),
    });
    this.facets = new FacetsView(host);
    this.tools = button(svgIcon('filter'), () => this.showFilters(), {
      class: 'filterButton',
      title: strings.filters,
      'aria-label': strings.filters,
      'aria-expanded': 'false',
      'aria-controls': 'facets',
    });
    this.details = new DetailsView(strings, host, () => this.closeDetails());
    this.table = new EventGrid({
      ...host,
      savePosition: host.saveState,
      openText: () => this.details.focusText(),
    });
    const toTop = (): void => {
      this.newEventsButton.hidden = true;
      this.table.toTop();
    };
    this.newEventsButton = button('', toTop, { class: 'fresh', hidden: '' });
    this.banners = new Banners(strings.matters, host);
    const lines = element(
      'div',
      { class: 'lines' },
      this.table.root,
      this.empty,
      this.newEventsButton,
    );
    const main = element('div', { class: 'main' }, lines, this.details.root);
    const splitter = new Splitter(
      strings.resizeDetails,
      main,
      this.details.root,
      host.savedState.detailsSize ?? {},
      (detailsSize) => host.saveState({ detailsSize }),
    );
    this.details.root.prepend(splitter.root);
    const body = element('div', { class: 'body' }, this.facets.root, main);
    this.root = element('div', { class: 'events' }, this.banners.root, this.chart.root, body);
    // Before the table, whose Escape would change the search while the filters cover it.
    for (const part of [this.root, this.tools])
      takeKeys(part, (key) => this.handleKey(key), { capture: true });
  }

  focus(): void {
    this.table.focus();
  }

  receive(message: EventsMessage): void {
    switch (message.type) {
      case 'overview':
        this.show(message);
        break;
      case 'lines':
        this.table.add(message.version, message.first, message.lines);
        break;
      case 'details': {
        const { details, selected } = message;
        this.details.show(details);
        this.host.saveState({ isDetailsClosed: details === undefined });
        if (selected !== undefined) this.host.saveState({ selected });
        break;
      }
      case 'hover':
        this.details.hover.show(message);
        break;
      case 'rowMenu':
        this.table.runMenuItem(message.item);
        break;
      case 'selection':
        this.table.moveSelection(message.version, message);
        break;
      case 'reveal':
        this.table.reveal(message.version, message.line, message.id);
    }
  }

  private show(message: Extract<ToPage, { type: 'overview' }>): void {
    const { overview, top, selected, anchor } = message;
    const before = this.overview;
    const { search, coverage, chart, facets, live, empty } = overview;
    this.overview = overview;
    if (hasChangedParts(before, overview, 'findings', 'search')) this.banners.show(overview);
    if (hasChangedParts(before, overview, 'chart')) this.chart.show(chart);
    if (hasChangedParts(before, overview, 'facets')) this.facets.show(facets);
    this.table.show({ ...overview, top, selected, anchor });
    if (this.newEventsButton.hidden) this.seen = before?.coverage.shown ?? 0;
    const count = coverage.shown - this.seen;
    const isFollowed = live === 'on' && overview.order === 'newest' && before?.search === search;
    this.newEventsButton.hidden = top === 0 || count <= 0 || !isFollowed;
    this.newEventsButton.textContent = `↑ ${fillPlaceholders(this.host.strings.newEvents, count)}`;
    this.showEmpty(empty && { ...empty, content: overview.diagnosis ?? empty.content });
  }

  private closeDetails(): void {
    this.table.focus();
    this.host.send({ type: 'closeDetails' });
  }

  private showEmpty(empty: Overview['empty']): void {
    this.empty.hidden = empty === undefined;
    if (empty === undefined) return;
    this.empty.replaceChildren(
      element('p', {}, ...renderParagraph(empty.content, this.host)),
      element('div', {}, ...empty.actions.map((action) => actionButton(action, this.host))),
    );
  }

  private get showsFilters(): boolean {
    return this.root.classList.contains('showsFilters');
  }

  private showFilters(isVisible = !this.showsFilters): void {
    this.root.classList.toggle('showsFilters', isVisible);
    this.tools.setAttribute('aria-expanded', String(isVisible));
  }

  private handleKey(key: string): boolean {
    if (key !== 'Escape') return false;
    // A wide tab has no button, and its filters cover nothing.
    const isCovered = this.showsFilters && this.tools.offsetWidth > 0;
    if (this.details.hasFocus) this.table.focus();
    else if (isCovered) {
      this.showFilters(false);
      this.tools.focus();
    } else return false;
    return true;
  }
}
