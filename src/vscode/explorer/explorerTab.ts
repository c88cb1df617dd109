import * as vscode from 'vscode';
import { addedColumns } from '../../log/export/decodedColumns';
import { inSlices, hostSlicing } from '../../log/collections/slices';
import { explorerScheme } from '../addresses/schemes';
import type { VisibleClientRows } from '../../answers/explorerModel/client/clientSelection';
import { clientLineId, type ClientRow } from '../../answers/explorerModel/client/clientTimeline';
import type { ExplorerState } from '../../answers/explorerModel/explorerFacts';
import { ExplorerModel } from '../../answers/explorerModel/explorerModel';
import { resolveIncidentTerms } from '../../answers/explorerModel/incidentSearch';
import { withFixedTimes } from '../../log/search/searchText';
import { needsLabels, type Search, usesField } from '../../log/search/search';
import { usecsOfEventId } from '../../answers/explorerModel/columns/eventIds';
import { searchAround } from '../../answers/explorerModel/surroundings';
import { sameUri } from '../platform/openTexts';
import type { SourceLog } from '../decodedText/sourceLogs';
import { ChangedFile } from '../../sources/files/fileBytes';
import type {
  FollowedLink,
  FromPage,
  PageCommand,
  PageState,
  RowItem,
} from '../../webview/explorer/messages';
import { explorerStrings } from '../../webview/explorer/explorerStrings';
import type { ExplorerDocument } from './explorerSource';
import { LiveSwitch } from './liveSwitch';
import type { TabLoading } from './tabLoading';
import { ModelScheduler } from './modelScheduler';
import { PageOutbox } from './pageOutbox';
import { ScopeSwitch, type TabReplacer } from './scopeSwitch';
import { addLoadingStatus } from './loadingStatus';
import { expectEchoes } from '../ui/pageEcho';
import { zoneKey } from '../ui/panelPage';
import { renderTableText } from './tableText';
import { TabActions } from './tabActions';
import { TabNotes } from './tabNotes';
import { TabSearches } from './tabSearches';
import { TabTable } from './tabTable';
import type { TabContext } from './tabView';
import { TabViews } from './tabViews';
import type { TabHost } from './tabHost';
import type { TabRequest } from './tabRequest';
import { parseStreamScope } from '../addresses/explorerAddress';

/** The debounce delay between typing and a CloudWatch request, in ms. */
const debounceMs = 500;

/**
 * Passes messages between a tab's page and its model. The page holds no log: it receives only the
 * visible lines.
 */
export class ExplorerTab implements vscode.Disposable {
  private readonly table: TabTable;
  private readonly views: TabViews;
  private readonly model: ExplorerModel;
  private readonly scheduler: ModelScheduler;
  private readonly loading: TabLoading;
  private readonly live: LiveSwitch;
  private readonly subscriptions: vscode.Disposable;
  private readonly searches: TabSearches;
  private readonly notes: TabNotes;
  private readonly actions: TabActions;
  private readonly scopeSwitch: ScopeSwitch;
  private readonly outbox = new PageOutbox((all) => void this.panel.webview.postMessage(all));
  private searchText: string;
  /** Whether to restore the page's saved state. False once a command has set the search. */
  private mayRestore = true;
  /** Whether the page is loaded. VS Code unloads the page of a hidden tab. */
  private isReady = false;
  /** True until the page first loads. VS Code queues messages until then. */
  private isFirstLoad = true;
  private focus: PageCommand | undefined;
  /** The link that has led here from a stream's tab, until the page is told. */
  private followed: FollowedLink | undefined;
  private currentHsms: readonly string[] | undefined;
  private loadAbort = new AbortController();
  private debounce: NodeJS.Timeout | undefined;
  isClosed = false;
  /** Checks `isClosed` first, because a disposed panel throws. */
  private readonly isShown = (): boolean => !this.isClosed && this.panel.visible;

  constructor(
    private readonly panel: vscode.WebviewPanel,
    readonly document: ExplorerDocument,
    private readonly host: TabHost,
    replaceWith: TabReplacer,
  ) {
    const { uri, source } = document;
    const { loading, nowMs } = source;
    const scope = parseStreamScope(uri);
    const live = (this.live = new LiveSwitch(document, panel, scope));
    const state = (): ExplorerState => ({
      isReading: loading.isReading,
      canFetch: loading.loader.canFetch,
      progressText: live.logs.progressText,
      unread: live.logs.unread ?? [],
      live: live.state,
      arrivals: live.arrivals,
      currentHsms: this.currentHsms,
      columns: addedColumns(host.columns.value),
    });
    this.loading = loading;
    this.searchText = uri.scheme === explorerScheme && scope === undefined ? uri.query : '';
    this.model = new ExplorerModel(
      {
        nowMs,
        locale: vscode.env.language,
        zone: host.globalState.get(zoneKey),
      },
      scope,
    );
    this.scheduler = new ModelScheduler(this.model, {
      logs: () => live.logs,
      state,
      rules: () => host.rules.current(),
      safety: (hasKeyStore) => source.safety?.current(hasKeyStore),
      anchors: () => this.table.anchors,
      changed: () => this.show(),
      logError: (error) => this.fail(error),
    });
    const context: TabContext = {
      model: this.model,
      send: (message) => this.outbox.send(message),
      showToast: (sentence) => this.outbox.send({ type: 'say', sentence }),
      request: (request) => this.request(request),
      logError: (error) => this.handleError(error),
    };
    this.searches = new TabSearches(
      context,
      host,
      { get: () => this.searchText, set: (text) => this.setSearch(text) },
      this.outbox,
    );
    this.table = new TabTable(context, () => this.show());
    this.scopeSwitch = new ScopeSwitch(context, document, live, replaceWith);
    this.notes = new TabNotes(context, this.table);
    const { table, searches } = this;
    this.actions = new TabActions(context, {
      document,
      host,
      table,
      searches,
      live,
      leaveScope: () => this.leaveScope(),
    });
    this.views = new TabViews(context, {
      document,
      host,
      isReady: () => this.isReady,
      ask: (question) => this.scheduler.ask(question),
      copy: (text) => table.copy(text),
      copyLink: (search) => this.actions.copyLink(search, ''),
    });
    this.subscriptions = vscode.Disposable.from(
      this.scheduler,
      this.outbox,
      live,
      expectEchoes(panel),
      panel.webview.onDidReceiveMessage((message: FromPage) => {
        try {
          this.receive(message);
        } catch (error) {
          this.fail(error);
        }
      }),
      panel.onDidChangeViewState(() => {
        this.isReady &&= panel.visible;
        loading.loadQueue.update();
        this.live.showState();
        if (!panel.visible) this.views.update();
      }),
      loading.onDidChange(() => {
        live.update();
        this.scheduler.update();
      }),
      host.columns.onDidChange(() => this.scheduler.update()),
      host.rules.onDidChange(() => this.scheduler.recheckRules()),
      ...(source.safety ? [source.safety.onDidChange(() => this.scheduler.recheckRules())] : []),
    );
  }

  dispose(): void {
    this.isClosed = true;
    clearTimeout(this.debounce);
    this.loadAbort.abort();
    this.subscriptions.dispose();
  }

  /** The latest search as it was typed, which may still be running. */
  get typedText(): string {
    return this.searchText;
  }

  /** That search with the scope in its text, for whatever does not know the tab. */
  get search(): Search {
    return this.model.parse(this.model.facts.scope?.addTo(this.searchText) ?? this.searchText);
  }

  /**
   * The search with absolute times, so that it finds the same rows later. While paused, it ends at
   * the last row.
   */
  get fixedSearch(): string {
    const { search, live } = this;
    const to = Math.min(search.time.to, live.pausedAtUsecs + 1);
    return withFixedTimes({ ...search, time: { ...search.time, to } });
  }

  /** Looks up the `incident:` terms of a search, for a text or an export of the same logs. */
  withIncidents(search: Search): Search {
    return resolveIncidentTerms(search, this.model.facts);
  }

  /** The logs that the indexes in `events` refer to. */
  get logs(): readonly SourceLog[] {
    const { search, document, scheduler } = this;
    return (scheduler.appliedLogs?.logs ?? []).map((log) => document.source.sourceLog(log, search));
  }

  /** Whether the streams that are still being read cannot change what the search finds. */
  get hasAllMatches(): boolean {
    const { search, scheduler } = this;
    // Senders, labels and incidents come from the replay of the whole cluster.
    const needsCluster = needsLabels(search) || usesField(search, 'word', 'user', 'by', 'incident');
    return !needsCluster && scheduler.appliedLogs?.doneSearch === search.text;
  }

  /** The events of the table, and which of them is selected. */
  events(): ReturnType<ExplorerModel['events']> {
    return this.table.events();
  }

  /** Whether the user can see a selected row. */
  get hasSelection(): boolean {
    return this.views.current === 'events' && this.table.hasSelection;
  }

  get selectedClientRow(): ClientRow | undefined {
    return this.table.selectedClientRow;
  }

  /** Selects an event that the table shows, by its id. */
  reveal(event: string): void {
    this.views.choose('events');
    this.table.select(event);
    this.show();
  }

  get hasClientLogs(): boolean {
    return (this.scheduler.appliedLogs?.clients ?? []).length > 0;
  }

  findClientRows(): Promise<VisibleClientRows> {
    return inSlices(this.model.findClients(this.fixedSearch), hostSlicing);
  }

  /** The table as text, below the warnings about it. */
  tableText(): Promise<string> {
    return renderTableText(this.model, this.loading, this.search);
  }

  /** The id of a line of one of the tab's client logs, counted from 1. */
  clientLineId(log: vscode.Uri, line: number): string {
    const clients = this.scheduler.appliedLogs?.clients ?? [];
    const isIt = (origin: string | undefined): boolean =>
      origin !== undefined && sameUri(vscode.Uri.parse(origin), log);
    return clientLineId(
      clients.findIndex(({ origin }) => isIt(origin)),
      line,
    );
  }

  /** Sets which HSMs still exist. The timeline ends the lanes of the others at their last events. */
  setCurrentHsms(ids: readonly string[]): void {
    this.currentHsms = ids;
    this.scheduler.search(this.searchText);
  }

  /** Runs the item that the user chose in a row's context menu. */
  runMenuItem(item: RowItem): void {
    this.outbox.send({ type: 'rowMenu', item });
  }

  request(request: TabRequest): void {
    const { search, mayKeepSearch, event, isLinked, live, readAction, focus, view } = request;
    if (view !== undefined || event !== undefined) this.views.choose(view ?? 'events');
    if (search !== undefined) this.mayRestore = false;
    if (request.followed !== undefined && this.scheduler.appliedLogs !== undefined)
      this.scopeSwitch.keep(this.searchText);
    this.followed = request.followed ?? this.followed;
    const isKept = mayKeepSearch === true && this.table.lineOf(event) !== undefined;
    this.setSearch(isKept ? this.searchText : (search ?? this.searchText));
    if (event !== undefined) this.table.select(event);
    if (live !== undefined) this.live.set(live);
    if (readAction !== undefined) this.loading.loader.request(readAction, this.search);
    this.focus = focus ?? this.focus;
    if (readAction !== undefined) this.notes.clear();
    if (isLinked === true && event !== undefined) {
      this.notes.linked = event;
      void this.loading.loadFor(
        this.model.parse(searchAround(usecsOfEventId(event))),
        undefined,
        this.isShown,
      );
    }
    // The latest request is served first. Rows that loaded after a linked event would push it out of view.
    this.loadForSearch();
    this.scheduler.update();
  }

  /** Logs an error, and reloads a file that has changed. Its watcher may miss a rotation, and rows read from disk. */
  private handleError(error: unknown): void {
    if (error instanceof ChangedFile)
      this.loading.reloadStale(this.scheduler.appliedLogs, this.search);
    this.host.logError(error);
  }

  private fail(error: unknown): void {
    this.handleError(error);
    if (!(error instanceof ChangedFile)) this.notes.showFailure(error);
  }

  private receive(message: FromPage): void {
    const { model } = this;
    if (message.type === 'echo') return;
    if (message.type === 'action' || message.type === 'live') this.host.onUserAction?.();
    if ('version' in message && message.version !== model.overview.version) return;
    switch (message.type) {
      case 'ready':
        [this.isReady, this.isFirstLoad] = [true, false];
        this.outbox.send({ type: 'strings', strings: explorerStrings() });
        this.notes.load();
        this.views.load(message.state);
        if (this.mayRestore && message.state !== undefined) this.restore(message.state);
        else this.show();
        this.mayRestore = false;
        break;
      case 'search':
      case 'term':
      case 'filter':
      case 'time':
      case 'range':
      case 'suggest':
      case 'remember':
        this.searches.receive(message);
        break;
      case 'zone':
        model.setZone(message.zone);
        this.scheduler.search(this.searchText);
        this.host.globalState.update(zoneKey, message.zone).then(undefined, this.host.logError);
        break;
      case 'copyLink':
        this.actions.copyLink(this.fixedSearch, message.event);
        break;
      case 'live':
        this.request({ live: message.state });
        break;
      case 'showView':
      case 'view':
        this.views.receive(message);
        break;
      case 'follow':
        this.scopeSwitch
          .follow(message.link, message.event)
          .catch((error: unknown) => this.fail(error));
        break;
      case 'backToScope':
        this.scopeSwitch.goBack(message.link).catch((error: unknown) => this.fail(error));
        break;
      case 'action':
        this.actions.run(message.id);
        break;
      case 'lines':
      case 'top':
      case 'select':
      case 'fold':
      case 'order':
      case 'copy':
      case 'life':
      case 'hover':
      case 'closeDetails':
        this.table.receive(message);
    }
  }

  private leaveScope(): Promise<void> {
    const { table, views } = this;
    const event = views.current === 'events' ? table.detailedId : undefined;
    return this.scopeSwitch.leave({ search: this.searchText, view: views.current, event });
  }

  private restore(state: PageState): void {
    const { search, order = 'newest', isLive } = state;
    if (order !== this.model.overview.order) this.model.sort(order);
    this.request({
      // Up to version 0.6.0, a tab's stream was part of its search.
      search: this.model.facts.scope?.removeFrom(search) ?? search,
      ...(isLive === true && this.live.state === 'off' && { live: 'restored' }),
    });
    this.table.restore(state);
  }

  private setSearch(text: string): void {
    if (text !== this.searchText) {
      this.table.resetScroll(this.searchText.startsWith(text));
      this.notes.clear();
    }
    this.searchText = text;
    this.scheduler.search(text);
    clearTimeout(this.debounce);
    this.debounce = setTimeout(() => this.loadForSearch(), debounceMs);
  }

  private loadForSearch(): void {
    clearTimeout(this.debounce);
    this.loadAbort.abort();
    this.loadAbort = new AbortController();
    void this.loading.loadFor(this.search, this.loadAbort.signal, this.isShown);
  }

  private show(): void {
    this.live.showState();
    if (this.isFirstLoad && this.panel.visible && this.model.overview.lines > 0)
      this.outbox.send({ type: 'strings', strings: explorerStrings(), isEarly: true });
    else if (!this.isReady) return;
    const { document, live, model, loading } = this;
    if (model.overview.search !== this.searchText) return; // a newer search is running
    const isSettled =
      !loading.isReading && loading.error === undefined && this.scheduler.appliedLogs === live.logs;
    const notes = [
      ...loading.loader.notes(this.search),
      ...live.notes,
      ...(document.source.safety?.notes ?? []),
      ...this.notes.notes(this.host.rules.fault, isSettled),
    ];
    const overview = addLoadingStatus(
      model.overview,
      document,
      notes,
      this.actions.remedy?.title ?? '',
    );
    this.table.show(overview, this.isReady);
    if (!this.isReady) return;
    this.views.update();
    if (this.focus !== undefined) this.outbox.send({ type: 'command', command: this.focus });
    if (this.followed !== undefined) this.outbox.send({ type: 'followed', link: this.followed });
    this.focus = this.followed = undefined;
  }
}
