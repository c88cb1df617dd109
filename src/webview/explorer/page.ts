import type { Overview } from '../../answers/explorerModel/viewModel';
import { watchHost } from '../hostWatch';
import { leaveChords, takeKeys } from '../keyboard';
import { adoptStyle, button, hasChangedParts, element, fillPlaceholders } from '../rendering';
import { Announcer } from './announcer';
import { CoverageLine } from './coverageLine';
import { eventsStyles, EventsView } from './events/eventsView';
import style from './explorer.css';
import { svgIcon } from './icon';
import {
  type FollowedLink,
  type FromPage,
  type ModuleViewId,
  type PageCommand,
  type PageState,
  type ExplorerStrings,
  type PostedToPage,
  type ToPage,
  type ViewId,
  viewIds,
} from './messages';
import type { PageView, ViewHost } from './pageView';
import { pageViews } from './pageViews';
import { ScopeChip } from './scopeChip';
import { SearchLine } from './searchLine';
import searchStyle from './searchLine.css';
import { rescueSlowClicks } from './slowClicks';
import { describeEvents, joinWithPauses } from './spokenStatus';
import { Tabs } from './tabs';
import tabsStyle from './tabs.css';
import { TimeMenu } from './timeMenu';
import { type LinkHost, renderRichText } from './richText';
import { watchUserActivity } from './userActivity';
import { withoutLastTerm } from '../../log/search/searchEdits';

declare function acquireVsCodeApi(): {
  postMessage(message: FromPage): void;
  getState(): PageState | undefined;
  setState(state: PageState): void;
};

/** How many followed links are remembered. */
const maxTrail = 20;

/** The explorer's page: one search line above the tabs of its views. */
class Page {
  private readonly scope: ScopeChip;
  private readonly search: SearchLine;
  private readonly times: TimeMenu;
  private readonly live: HTMLButtonElement;
  private readonly back = button('', () => this.goBack(), { class: 'back', hidden: '' });
  private readonly heading = element('h1', { class: 'said' });
  private readonly tabs: Tabs<ViewId>;
  private readonly coverage: CoverageLine;
  private readonly diagnosis = element('div', { class: 'diagnosis' });
  private readonly links: LinkHost;
  private readonly faults = element('div', { class: 'faults' });
  private readonly failure = element('p', { class: 'failure', role: 'alert' });
  private readonly events: EventsView;
  private readonly views = new Map<ViewId, PageView>();
  private readonly announcer: Announcer;
  private view: ViewId = 'events';
  private overview: Overview | undefined;
  private state: PageState;
  /** The element that had focus before VS Code took it. */
  private focused: HTMLElement | undefined;
  private searchesSent = 0;

  constructor(
    private readonly strings: ExplorerStrings,
    savedState: PageState | undefined,
    private readonly send: (message: FromPage) => void,
    private readonly saveState: (state: PageState) => void,
  ) {
    this.state = savedState ?? { search: '', selected: undefined, top: undefined };
    this.announcer = new Announcer(strings);
    const links: LinkHost = {
      term: (term, not) => send({ type: 'term', term, not }),
      follow: (search, event) => this.follow(search, event),
      act: (action) => send({ type: 'action', action }),
    };
    this.scope = new ScopeChip(links);
    this.links = links;
    this.search = new SearchLine({
      strings,
      search: (text, caret) => this.sendSearch(text, caret === undefined ? {} : { caret }),
      suggest: (text, caret) => send({ type: 'suggest', text, caret }),
      remember: (text) => send({ type: 'remember', text }),
      leave: () => this.focusView(),
      save: () => links.act({ kind: 'saveSearch' }),
    });
    const beginTerm = (text: string): void => this.search.begin(text);
    this.times = new TimeMenu(strings.time);
    const toggleLive = (): void =>
      send({ type: 'live', state: this.overview?.live === 'on' ? 'off' : 'on' });
    this.live = button(strings.live, toggleLive, { class: 'live' });
    this.coverage = new CoverageLine(links);
    this.events = new EventsView({
      ...links,
      strings,
      send,
      beginTerm,
      savedState: this.state,
      saveState: (change) => this.setState(change),
      showEvents: (search, event) => this.follow(search, event),
      showFindings: () => this.choose('findings'),
      openCard: (search) => this.follow(search, undefined, 'findings'),
      dropFilter: () => this.dropFilter(),
    });
    for (const id of viewIds) {
      const view =
        id === 'events' ? this.events : pageViews[id]?.create(this.createHost(id, links));
      if (view !== undefined) this.views.set(id, view);
    }
    this.tabs = new Tabs(strings, this.views, (view) => this.choose(view));
    const views = [...this.views.values()];
    const tools = views.flatMap((view) => view.tools ?? []);
    document.body.replaceChildren(
      element(
        'div',
        { class: 'ask', role: 'search' },
        this.back,
        this.scope.root,
        this.search.root,
        ...tools,
        this.times.root,
        this.live,
      ),
      element(
        'main',
        {},
        this.heading,
        element('div', { class: 'tabBar' }, this.tabs.root, this.coverage.root),
        this.failure,
        this.faults,
        this.diagnosis,
        ...views.map(({ root }) => root),
      ),
      ...this.announcer.roots,
    );
    this.showView(this.state.view ?? 'events');
    leaveChords();
    takeKeys(document, (key, event) => this.handleKey(key, event));
    document.addEventListener('focusin', ({ target }) => {
      this.focused = target as HTMLElement;
    });
    window.addEventListener('focus', () => this.refocus());
  }

  receive(message: ToPage): void {
    switch (message.type) {
      case 'strings':
      case 'ping':
        break;
      case 'echo':
        this.ignoreKeys();
        this.send(message);
        break;
      case 'overview':
        if ((message.searchesSeen ?? Infinity) >= this.searchesSent)
          this.search.show(message.overview);
        this.show(message.overview);
        this.events.receive(message);
        break;
      case 'lines':
      case 'details':
      case 'hover':
      case 'reveal':
      case 'selection':
      case 'rowMenu':
        this.events.receive(message);
        break;
      case 'suggestions':
        this.search.showSuggestions(message.text, message.from, message.items);
        break;
      case 'showView':
        this.choose(message.view);
        break;
      case 'followed':
        this.arrive(message.link);
        break;
      case 'badge':
        this.tabs.showBadge(message.view, message.badge);
        break;
      case 'view':
        this.views.get(message.view)?.receive(message.message);
        break;
      case 'failure':
        this.failure.textContent = message.sentence ?? '';
        break;
      case 'command':
        this.runCommand(message.command);
        break;
      case 'announce':
        this.announcer.say(joinWithPauses(message.sentences));
        break;
      case 'say':
        this.announcer.sayAndShow(message.sentence);
    }
  }

  /** Without its host, the page cannot claim to be live, loading or complete. Its warnings still hold. */
  showHostState(isSilent: boolean): void {
    if (this.overview === undefined) return;
    const { live, coverage } = this.overview;
    const notes = coverage.notes.filter(({ isWarning }) => isWarning);
    this.showLive(isSilent && live !== 'unavailable' ? 'off' : live);
    this.coverage.show(isSilent ? { ...coverage, notes, isReading: false } : coverage);
  }

  /** Focuses the view if the page has the focus but nothing in it does: it is new, or the pressed button is gone. */
  adoptFocus(): void {
    if (document.hasFocus() && this.focused?.checkVisibility() !== true) this.focusView();
  }

  private createHost(view: ModuleViewId, links: LinkHost): ViewHost {
    return {
      ...links,
      strings: this.strings,
      savedState: this.state.views?.[view],
      saveState: (savedState) =>
        this.setState({ views: { ...this.state.views, [view]: savedState } }),
      send: (message) => this.send({ type: 'view', view, message }),
      report: (status) => {
        if (view === this.view) this.announcer.report(status);
      },
    };
  }

  private choose(view: ViewId): void {
    if (view === this.view) return;
    const hadFocus = this.views.get(this.view)?.root.contains(document.activeElement);
    this.showView(view);
    this.announcer.expectAnswer();
    this.reportEvents();
    this.setState({ view: this.view });
    this.send({ type: 'showView', view: this.view });
    if (hadFocus === true) this.focusView();
  }

  private showView(wanted: ViewId): void {
    this.view = this.views.has(wanted) ? wanted : 'events';
    this.tabs.show(this.view);
    this.heading.textContent = this.strings[this.view];
    for (const [id, { tools }] of this.views) tools?.toggleAttribute('hidden', id !== this.view);
    this.times.root.hidden = this.views.get(this.view)?.replacesTime === true;
    this.showBack();
    this.placeDiagnosis();
  }

  /** An empty table shows the diagnosis itself, and users and keys are not found by events alone. */
  private placeDiagnosis(): void {
    const { view, overview } = this;
    const isHere = view === 'events' ? overview?.empty === undefined : view === 'findings';
    this.diagnosis.hidden = !isHere || overview?.diagnosis === undefined;
  }

  /** The link that led to this view, as long as the user has only added terms to its search. */
  private get followed(): FollowedLink | undefined {
    const link = this.state.trail?.at(-1);
    const { search } = this.state;
    const isThere = search === link?.to || search.startsWith(`${link?.to ?? ''} `);
    return isThere && ['events', link?.toView].includes(this.view) ? link : undefined;
  }

  private showBack(): void {
    const { strings, back, followed } = this;
    back.hidden = followed === undefined;
    const view = followed?.view ?? 'events';
    const label =
      view === 'events' ? strings.back : fillPlaceholders(strings.backTo, strings[view]);
    if (back.textContent !== label) back.replaceChildren(svgIcon('back'), label);
  }

  private focusView(): void {
    this.views.get(this.view)?.focus();
  }

  private show(overview: Overview): void {
    const before = this.overview;
    const { search, faults, coverage, live, diagnosis } = overview;
    this.overview = overview;
    if (hasChangedParts(before, overview, 'scope')) this.scope.show(overview.scope);
    if (hasChangedParts(before, overview, 'times')) this.showTimes(overview);
    if (hasChangedParts(before, overview, 'live')) this.showLive(live);
    if (hasChangedParts(before, overview, 'coverage')) this.coverage.show(coverage);
    if (hasChangedParts(before, overview, 'faults'))
      this.faults.replaceChildren(...faults.map(({ sentence }) => element('p', {}, sentence)));
    if (hasChangedParts(before, overview, 'diagnosis'))
      this.diagnosis.replaceChildren(...renderRichText(diagnosis ?? [], this.links));
    this.placeDiagnosis();
    for (const view of this.views.values()) view.showOverview?.(overview);
    const isPaused = live === 'paused';
    this.setState({ search, order: overview.order, isLive: live === 'on' || isPaused, isPaused });
    this.showBack();
    this.announcer.showOverview(overview);
    this.reportEvents();
  }

  private reportEvents(): void {
    if (this.view === 'events' && this.overview !== undefined)
      this.announcer.report(describeEvents(this.overview, this.strings));
  }

  private showTimes({ times }: Overview): void {
    const { strings, links, send } = this;
    const any = { label: strings.anyTime, term: '', isChosen: !times.some((one) => one.isChosen) };
    this.times.show([
      ...[any, ...times].map((one) => ({
        ...one,
        choose: () => send({ type: 'time', term: one.term }),
      })),
      { label: strings.otherTime, isChosen: false, choose: () => links.act({ kind: 'otherTime' }) },
    ]);
  }

  private showLive(live: Overview['live']): void {
    this.live.hidden = live === 'unavailable';
    this.live.setAttribute('aria-pressed', String(live === 'on' || live === 'paused'));
    this.live.replaceChildren(
      element('span', { class: `dot ${live}` }),
      live === 'paused' ? this.strings.livePaused : this.strings.live,
    );
  }

  private runCommand(command: PageCommand): void {
    switch (command) {
      case 'focusSearch':
        this.search.focus();
        break;
      case 'focusTable':
        this.focusView();
        break;
      case 'focusTime':
        if (this.times.root.hidden) this.choose('events');
        this.times.open();
    }
  }

  private handleKey(key: string, event: KeyboardEvent): boolean {
    const isInInput = event.target instanceof HTMLInputElement;
    if (key === 'Ctrl+F') this.search.focus();
    else if (key === 'F12' && this.view === 'events')
      this.send({ type: 'life', toOrigin: !event.shiftKey });
    else if (key === '/' && !isInInput) this.search.focus();
    else return false;
    return true;
  }

  private sendSearch(text: string, options: { caret?: number; isBack?: boolean } = {}): void {
    this.searchesSent++;
    this.send({ type: 'search', text, ...options });
  }

  private follow(search: string, event?: string, toView: ViewId = 'events'): void {
    const link = { from: this.search.text, to: search, view: this.view, toView };
    // A link in a stream's tab may lead to another tab. If it does not, the extension answers with `followed`.
    if (this.overview?.scope === undefined) this.arrive(link);
    this.send({ type: 'follow', link, event });
  }

  private arrive(link: FollowedLink): void {
    const { from, to, view, toView = 'events' } = link;
    if (from !== to || view !== toView)
      this.setState({ trail: [...(this.state.trail?.slice(1 - maxTrail) ?? []), link] });
    this.choose(toView);
    this.views.get(toView)?.expectLink?.();
    this.focusView();
  }

  private goBack(): void {
    const { trail = [] } = this.state;
    const link = trail.at(-1);
    if (link === undefined) return;
    this.setState({ trail: trail.slice(0, -1) });
    this.sendSearch(link.from, link.view === 'events' ? { isBack: true } : {});
    this.choose(link.view);
    this.focusView();
  }

  /** Goes back if a link led to this search; otherwise removes its last term. False if there is neither. */
  private dropFilter(): boolean {
    const { text } = this.search;
    if (this.state.trail?.at(-1)?.to === text) this.goBack();
    else if (text.trim() !== '') this.sendSearch(withoutLastTerm(text));
    else return false;
    return true;
  }

  /** Ignores keys until a prompt has opened. An early Enter would press the button again, and discard the answers. */
  private ignoreKeys(): void {
    const signal = AbortSignal.timeout(1000);
    const ignore = (event: Event): void => event.preventDefault();
    window.addEventListener('keydown', ignore, { signal });
    window.addEventListener('blur', () => window.removeEventListener('keydown', ignore), {
      signal,
    });
  }

  /** Restores the focus, because clicking the editor tab focuses the page but no element in it. */
  private refocus(): void {
    if (document.activeElement !== document.body) return;
    if (this.focused?.checkVisibility() === true) this.focused.focus({ preventScroll: true });
    else this.focusView();
  }

  private setState(change: Partial<PageState>): void {
    const state = { ...this.state, ...change };
    if (JSON.stringify(state) === JSON.stringify(this.state)) return;
    this.state = state;
    this.saveState(state);
    this.send({ type: 'state', state });
  }
}

const viewStyles = Object.values(pageViews).map((view) => view.style);
adoptStyle(style, searchStyle, tabsStyle, ...eventsStyles, ...viewStyles);
rescueSlowClicks();
const api = acquireVsCodeApi();
let page: Page | undefined;
function receive(message: ToPage): void {
  if (message.type === 'strings') {
    if (message.isEarly === true && api.getState() !== undefined) return;
    if (message.state !== undefined) api.setState(message.state);
    page ??= new Page(
      message.strings,
      api.getState(),
      (sent) => api.postMessage(sent),
      (state) => api.setState(state),
    );
  } else page?.receive(message);
}
watchUserActivity(() => api.postMessage({ type: 'activity' }));
watchHost(
  (ping) => api.postMessage(ping),
  (isSilent) => page?.showHostState(isSilent),
);
window.addEventListener('message', ({ data }) => {
  [data as PostedToPage].flat().forEach(receive);
  page?.adoptFocus();
});
api.postMessage({ type: 'ready', state: api.getState() });
