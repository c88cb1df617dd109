import * as vscode from 'vscode';
import { addedColumns } from '../../log/export/decodedColumns';
import { inSlices, hostSlicing } from '../../log/slices';
import { printable } from '../../log/text/printable';
import { explorerScheme } from '../documents/schemes';
import type { ShownClients } from '../../answers/explorerModel/client/clientSelection';
import { clientLineId, type ClientRow } from '../../answers/explorerModel/client/clientTimeline';
import { searchOfAction } from '../../answers/explorerModel/overview/emptyState';
import type { ExplorerState } from '../../answers/explorerModel/explored';
import { ExplorerModel } from '../../answers/explorerModel/explorerModel';
import { openRulesAction, rulesFaultNote } from '../../answers/explorerModel/findings/findingNotes';
import { withFixedTimes } from '../../log/search/searchText';
import type { Search } from '../../log/search/search';
import { timeOfId } from '../../answers/explorerModel/columns/eventIds';
import { showGap } from '../../answers/explorerModel/missingEvents';
import { searchAround } from '../../answers/explorerModel/surroundings';
import { withTerm } from '../../log/search/searchTerms';
import { withoutLinks } from '../../log/text/withoutLinks';
import type { ClusterAddress } from '../documents/explorerAddress';
import { sameUri } from '../openTexts';
import type { RuleSet } from '../../cluster/findings/rule';
import type { ColumnSetting } from '../documents/asText/decodedDocuments';
import type { SourceLog } from '../documents/asText/sourceLogs';
import { noLogsUri } from '../documents/cluster/noLogsAddress';
import { ChangedFile } from '../../sources/files/fileBytes';
import { asHumanError, type HumanError } from '../../sources/humanError';
import type {
  FromPage,
  PageCommand,
  PageState,
  RowItem,
  ViewId,
} from '../../webview/explorer/messages';
import { pageWords } from '../../webview/explorer/pageWords';
import type { ExplorerDocument } from './explorerEditors';
import { type LiveMode, LiveSwitch } from './liveSwitch';
import type { LogReading } from './logReading';
import { ModelWork } from './modelWork';
import { PageOutbox } from './pageOutbox';
import { ReadAction, warning } from '../../answers/reading/readableLogs';
import { readingOverview } from './readingOverview';
import type { SearchSetting } from './savedSearches';
import { tableText } from './tableText';
import { TabSearches } from './tabSearches';
import { TabTable } from './tabTable';
import type { TabLink } from './tabView';
import { TabViews } from './tabViews';

/** The debounce delay between typing and a CloudWatch request, in ms. */
const debounceMs = 500;
/** Where the time zone that the user last chose is stored. */
const zoneKey = 'explorer zone';

export interface TabHost {
  readonly globalState: vscode.Memento;
  readonly columns: ColumnSetting;
  readonly rules: {
    readonly current: () => Promise<RuleSet>;
    readonly uri?: vscode.Uri | undefined;
    /** Why the team's rules could not be used. */
    readonly fault?: string | undefined;
    readonly onDidChange: vscode.Event<unknown>;
  };
  readonly savedSearches: SearchSetting;
  /** The link to a search and an event of a cluster. */
  readonly linkTo: (cluster: ClusterAddress, search: string, event: string) => string;
  /** The button for an error's remedy. */
  readonly remedy: (
    error: HumanError,
    retry: () => void,
  ) => { readonly title: string; readonly run: () => unknown } | undefined;
  /** Logs an error. */
  readonly report: (error: unknown) => void;
}

/** What a command wants a tab to show. Omitted members leave the tab unchanged. */
export interface TabRequest {
  readonly search?: string | undefined;
  /** Keeps the tab's search if it already shows the event. */
  readonly mayKeepSearch?: boolean;
  /** The id of the event to select. */
  readonly event?: string | undefined;
  /** Whether to fetch the event if it is older than what the search reads, and to say if it is gone. */
  readonly isLinked?: boolean;
  readonly live?: LiveMode;
  /** An action id for `ReadableLogs.want`. */
  readonly readAction?: string;
  readonly focus?: PageCommand;
  /** Defaults to Events if an `event` is given. */
  readonly view?: ViewId;
}

/**
 * Passes messages between a tab's page and its model. The page holds no log: it receives only the
 * visible lines.
 */
export class ExplorerTab implements vscode.Disposable {
  private readonly table: TabTable;
  private readonly views: TabViews;
  private readonly model: ExplorerModel;
  private readonly work: ModelWork;
  private readonly reading: LogReading;
  private readonly live: LiveSwitch;
  private readonly subscriptions: vscode.Disposable;
  private readonly searches: TabSearches;
  private readonly outbox = new PageOutbox((all) => void this.panel.webview.postMessage(all));
  private text: string;
  /** Whether to restore the page's saved state. False once a command has set the search. */
  private mayRestore = true;
  /** VS Code unloads the page of a hidden tab. */
  private isReady = false;
  /** VS Code queues messages while the page loads for the first time. */
  private isLoading = true;
  private focus: PageCommand | undefined;
  private covering = new AbortController();
  private debounce: NodeJS.Timeout | undefined;
  /** The event that a link asked for, until the search changes. */
  private linked: string | undefined;
  /** Why the model could not follow the logs or the search. */
  private failure: string | undefined;

  constructor(
    private readonly panel: vscode.WebviewPanel,
    readonly document: ExplorerDocument,
    private readonly host: TabHost,
  ) {
    const { uri, explored } = document;
    const { reading, now } = explored;
    const live = (this.live = new LiveSwitch(reading, panel, uri));
    const state = (): ExplorerState => ({
      isReading: reading.isReading,
      canFetch: reading.source.canFetch,
      readTo: live.logs.readTo,
      unread: live.logs.unread ?? [],
      live: live.state,
      columns: addedColumns(host.columns.value),
    });
    this.reading = reading;
    this.text = uri.scheme === explorerScheme ? uri.query : '';
    this.model = new ExplorerModel({
      now,
      locale: vscode.env.language,
      zone: host.globalState.get(zoneKey),
    });
    this.work = new ModelWork(this.model, {
      logs: () => live.logs,
      state,
      rules: () => host.rules.current(),
      safety: () => explored.safety?.current(),
      anchors: () => this.table.anchors,
      changed: () => this.show(),
      report: (error) => {
        this.handleError(error);
        if (!(error instanceof ChangedFile)) this.showFailure(asHumanError(error).message);
      },
    });
    const link: TabLink = {
      model: this.model,
      send: (message) => this.outbox.send(message),
      say: (sentence) => this.outbox.send({ type: 'say', sentence }),
      request: (request) => this.request(request),
      report: (error) => this.handleError(error),
    };
    this.searches = new TabSearches(link, host);
    this.table = new TabTable(link, () => this.show());
    this.views = new TabViews(link, {
      document,
      host,
      isReady: () => this.isReady,
      ask: (question) => this.work.ask(question),
    });
    this.subscriptions = vscode.Disposable.from(
      this.views,
      this.work,
      this.outbox,
      live,
      panel.webview.onDidReceiveMessage((message: FromPage) => {
        try {
          this.receive(message);
        } catch (error) {
          this.handleError(error);
        }
      }),
      panel.onDidChangeViewState(() => {
        this.isReady &&= panel.visible;
        this.live.showState();
        if (!panel.visible) this.views.update();
      }),
      reading.onDidChange(() => this.work.update()),
      host.columns.onDidChange(() => this.work.update()),
      host.rules.onDidChange(() => this.work.judge()),
      ...(explored.safety ? [explored.safety.onDidChange(() => this.work.judge())] : []),
    );
  }

  dispose(): void {
    clearTimeout(this.debounce);
    this.covering.abort();
    this.subscriptions.dispose();
  }

  /** The latest search, which may still be running. */
  get search(): Search {
    return this.model.parse(this.text);
  }

  /**
   * The search with absolute times, so that it finds the same rows later. While paused, it ends at
   * the last row.
   */
  get fixedSearch(): string {
    const { search, live } = this;
    const to = Math.min(search.time.to, live.pausedAt + 1);
    return withFixedTimes({ ...search, time: { ...search.time, to } });
  }

  /** The logs that the indexes in `events` refer to. */
  get logs(): readonly SourceLog[] {
    const { search, document, work } = this;
    return (work.taken?.logs ?? []).map((log) => document.explored.sourceLog(log, search));
  }

  /** The events of the table, and which of them is selected. */
  events(): ReturnType<ExplorerModel['events']> {
    return this.table.events();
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
    return (this.work.taken?.clients ?? []).length > 0;
  }

  shownClients(): Promise<ShownClients> {
    return inSlices(this.model.findClients(this.fixedSearch), hostSlicing);
  }

  /** The table as text, below the warnings about it. */
  tableText(): Promise<string> {
    return tableText(this.model, this.reading, this.search);
  }

  /** The id of a line of one of the tab's client logs, counted from 1. */
  clientLineId(log: vscode.Uri, line: number): string {
    const clients = this.work.taken?.clients ?? [];
    const isIt = (origin: string | undefined): boolean =>
      origin !== undefined && sameUri(vscode.Uri.parse(origin), log);
    return clientLineId(
      clients.findIndex(({ origin }) => isIt(origin)),
      line,
    );
  }

  /** Runs the item that the user chose in a row's context menu. */
  runMenuItem(item: RowItem): void {
    this.outbox.send({ type: 'rowMenu', item });
  }

  request({
    search,
    mayKeepSearch,
    event,
    isLinked,
    live,
    readAction,
    focus,
    view,
  }: TabRequest): void {
    if (view !== undefined || event !== undefined) this.views.choose(view ?? 'events');
    if (search !== undefined) this.mayRestore = false;
    const isKept = mayKeepSearch === true && this.table.lineOf(event) !== undefined;
    this.setSearch(isKept ? this.text : (search ?? this.text));
    if (event !== undefined) this.table.select(event);
    if (live !== undefined) this.live.set(live);
    if (readAction !== undefined) this.reading.source.want(readAction, this.search);
    this.focus = focus ?? this.focus;
    if (readAction !== undefined) this.showFailure(undefined);
    this.cover();
    if (isLinked === true && event !== undefined) {
      this.linked = event;
      void this.reading.cover(this.model.parse(searchAround(timeOfId(event))));
    }
    this.work.update();
  }

  /** Rows read their text from disk, and a file may be rotated without an event from its watcher. */
  private handleError(error: unknown): void {
    if (error instanceof ChangedFile) this.reading.reloadStale(this.work.taken, this.search);
    this.host.report(error);
  }

  private showFailure(sentence: string | undefined): void {
    if (sentence === this.failure) return;
    this.failure = sentence;
    if (this.isReady) this.sendFailure();
  }

  private sendFailure(): void {
    const { failure } = this;
    const sentence =
      failure && vscode.l10n.t('These logs cannot be shown in full. {0}', printable(failure, 512));
    this.outbox.send({ type: 'failure', sentence });
  }

  private receive(message: FromPage): void {
    const { model } = this;
    if ('version' in message && message.version !== model.overview.version) return;
    switch (message.type) {
      case 'ready':
        [this.isReady, this.isLoading] = [true, false];
        this.outbox.send({ type: 'words', words: pageWords() });
        if (this.failure !== undefined) this.sendFailure();
        this.views.load(message.state);
        if (this.mayRestore && message.state !== undefined) this.restore(message.state);
        else this.show();
        this.mayRestore = false;
        break;
      case 'search':
        this.setSearch(message.text);
        if (message.caret !== undefined)
          this.outbox.sendWithNext(this.searches.suggestions(message.text, message.caret));
        break;
      case 'term':
        this.setSearch(model.withTerm(message.term, message.not));
        break;
      case 'filter':
        this.setSearch(withTerm(this.text, message.term, message.state));
        break;
      case 'zone':
        model.setZone(message.zone);
        this.work.search(this.text);
        this.host.globalState.update(zoneKey, message.zone).then(undefined, this.host.report);
        break;
      case 'copyLink':
        this.attempt(() => this.copyLink(message.event));
        break;
      case 'time':
        this.setSearch(model.withTime(message.term));
        break;
      case 'range':
        this.setSearch(model.withRange(message.from, message.to));
        break;
      case 'suggest':
        this.outbox.send(this.searches.suggestions(message.text, message.caret));
        break;
      case 'remember':
        this.searches.remember(message.text);
        break;
      case 'live':
        this.request({ live: message.state });
        break;
      case 'showView':
      case 'view':
        this.views.receive(message);
        break;
      case 'showEvents':
        this.request({ search: message.search, event: message.event });
        break;
      case 'action':
        this.attempt(() => this.act(message.id));
        break;
      case 'lines':
      case 'top':
      case 'select':
      case 'fold':
      case 'order':
      case 'copy':
      case 'life':
      case 'closeDetails':
        this.table.receive(message);
    }
  }

  /** Runs what the user asked for, and says why if it fails. */
  private attempt(run: () => unknown): void {
    Promise.resolve()
      .then(run)
      .catch((error: unknown) => {
        this.host.report(error);
        void vscode.window.showErrorMessage(withoutLinks(asHumanError(error).message));
      });
  }

  private copyLink(event: string): void {
    const { address } = this.document;
    if (address.kind === 'cluster')
      this.table.copy(this.host.linkTo(address, this.fixedSearch, event));
  }

  private restore(state: PageState): void {
    const { search, order = 'newest', isLive } = state;
    if (order !== this.model.overview.order) this.model.sort(order);
    this.request({
      search,
      ...(isLive === true && this.live.state === 'off' && { live: 'restored' }),
    });
    this.table.restore(state);
  }

  private async act(id: string): Promise<void> {
    const { address, uri } = this.document;
    const { commands } = vscode;
    if (id === 'copyText') this.table.copyRawText();
    else if (id === showGap) this.table.showGap();
    else if (id === 'saveSearch') await this.searches.save(this.search);
    else if (id === 'openInLog') await commands.executeCommand('cloudhsm.goToRawEvent');
    else if (id === 'addLogs') await commands.executeCommand('cloudhsm.mergeLogs');
    else if (id === openRulesAction)
      await commands.executeCommand('vscode.open', this.host.rules.uri);
    else if (id === 'remedy') await this.remedy?.run();
    else if (id === 'plainText') await commands.executeCommand('vscode.openWith', uri, 'default');
    else if (id === 'noLogs' && address.kind === 'cluster')
      await commands.executeCommand('markdown.showPreview', noLogsUri(address));
    else if (id === ReadAction.live) this.request({ live: 'on' });
    else this.request({ search: searchOfAction(id), readAction: id });
  }

  private setSearch(text: string): void {
    if (text !== this.text) {
      this.table.leave(this.text.startsWith(text));
      this.linked = undefined;
      this.showFailure(undefined);
    }
    this.text = text;
    this.work.search(text);
    clearTimeout(this.debounce);
    this.debounce = setTimeout(() => this.cover(), debounceMs);
  }

  private cover(): void {
    clearTimeout(this.debounce);
    this.covering.abort();
    this.covering = new AbortController();
    void this.reading.cover(this.search, this.covering.signal);
  }

  private show(): void {
    this.live.showState();
    if (this.isLoading && this.panel.visible && this.model.overview.lines > 0)
      this.outbox.send({ type: 'words', words: pageWords(), isEarly: true });
    else if (!this.isReady) return;
    const { document, live, model, reading } = this;
    const notes = [...reading.source.notes(this.search), ...live.notes];
    const { fault } = this.host.rules;
    if (fault !== undefined) notes.push(rulesFaultNote(fault));
    if (model.overview.search !== this.text) return; // a newer search is running
    if (this.lacksLinkedEvent)
      notes.push(
        warning(
          vscode.l10n.t(
            'The linked event was not found. It may have expired, or be in another account.',
          ),
        ),
      );
    const overview = readingOverview(model.overview, document, notes, this.remedy?.title ?? '');
    this.table.show(overview, this.isReady);
    if (!this.isReady) return;
    this.views.update();
    if (this.focus !== undefined) this.outbox.send({ type: 'command', command: this.focus });
    this.focus = undefined;
  }

  private get lacksLinkedEvent(): boolean {
    const { linked, reading, work, live, table } = this;
    const isSettled = !reading.isReading && reading.error === undefined && work.taken === live.logs;
    return (
      linked !== undefined &&
      linked === table.selectedId &&
      isSettled &&
      table.lineOf(linked) === undefined
    );
  }

  private get remedy(): ReturnType<TabHost['remedy']> {
    const { error } = this.reading;
    const run = (): void => {
      this.live.set();
      this.request({ readAction: ReadAction.reload });
    };
    return error && (this.host.remedy(error, run) ?? { title: vscode.l10n.t('Try Again'), run });
  }
}
