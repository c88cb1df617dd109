import * as vscode from 'vscode';
import { getOrAdd } from '../../log/collections/maps';
import type { HoldRequest, HeldLogs } from '../decodedText/decodedDocuments';
import { parseExplorerUri, explorerUri } from '../addresses/explorerAddress';
import { mergedName } from '../addresses/tabName';
import type { KnownListings } from '../listings/knownListings';
import { HumanError } from '../../sources/humanError';
import { toHsmList } from '../../sources/model/healthSource';
import {
  openExplorerSource,
  type ExplorerSource,
  type ExplorerSourceHost,
  type ExplorerDocument,
} from './explorerSource';
import type { PageState } from '../../webview/explorer/messages';
import {
  activeExplorerUri,
  explorerUriOf,
  findEditorTabs,
  openEditorTab,
  replaceEditorTabs,
  waitUntilActive,
} from './editorTabs';
import { readAhead } from './readAhead';
import { offerCancelWhileWaiting } from './slowReads';
import { TabStates } from './tabStates';
import { HeldExplorerLogs } from './heldLogs';
import { ExplorerTab } from './explorerTab';
import type { TabRequest } from './tabRequest';
import type { TabHost } from './tabHost';
import { allTabs, sameUri } from '../platform/openTexts';
import { showPage } from '../ui/panelPage';

export interface ExplorerHost extends ExplorerSourceHost, TabHost {
  readonly extensionUri: vscode.Uri;
  readonly workspaceState: vscode.Memento;
  readonly knownListings: Pick<KnownListings, 'follow'>;
}

/** What a tab that is still opening begins with. */
interface Opening {
  readonly request: TabRequest;
  readonly inherited?: PageState | undefined;
}

/** The custom editor for files, folders and clusters. */
export class ExplorerEditors implements vscode.CustomReadonlyEditorProvider<ExplorerDocument> {
  private readonly tabs = new Map<vscode.WebviewPanel, ExplorerTab>();
  /** Open logs by address, reference-counted across tabs and text views. */
  private readonly sources = new Map<
    string,
    { readonly source: Promise<ExplorerSource>; users: number }
  >();
  /** What the tabs that are reading with new settings have been asked for meanwhile. */
  private readonly reconnections = new Map<ExplorerTab, TabRequest>();
  /** By URI. */
  private readonly openings = new Map<string, Opening>();
  private readonly states: TabStates;
  private readonly subscription: vscode.Disposable;
  /** Resolves once no tab is being replaced. */
  private replacing: Promise<unknown> = Promise.resolve();

  /** The open tabs. The most recently active comes last. */
  private readonly recent = new Set<ExplorerTab>();
  /** The tab that the user last left for a raw text, by the text's URI. */
  private readonly origins = new Map<string, ExplorerTab>();

  constructor(private readonly host: ExplorerHost) {
    const listOpenTabs = () =>
      allTabs().flatMap((tab) => {
        const uri = explorerUriOf(tab)?.toString();
        return uri === undefined ? [] : { uri, column: tab.group.viewColumn };
      });
    this.states = new TabStates(host.workspaceState, listOpenTabs, host.logError);
    this.subscription = vscode.window.tabGroups.onDidChangeTabs(({ closed }) => {
      if (closed.some(explorerUriOf)) this.states.forgetClosedTabs();
    });
  }

  dispose(): void {
    this.subscription.dispose();
  }

  /** The explorer in the active tab. */
  get active(): ExplorerTab | undefined {
    const uri = activeExplorerUri();
    return uri && this.find(uri, vscode.window.tabGroups.activeTabGroup.viewColumn)?.[1];
  }

  /** Remembers which tab opened a raw text, so that Open Log Decoded can return to it. */
  noteOrigin(text: vscode.Uri, tab: ExplorerTab): void {
    this.origins.set(text.toString(), tab);
  }

  /** The tab from which a raw text was last opened, unless it has closed. */
  originOf(text: vscode.Uri): ExplorerTab | undefined {
    return this.origins.get(text.toString());
  }

  /** The URI of an open explorer of files, by the name that a link gives them. */
  findByFilesName(name: string): vscode.Uri | undefined {
    return [...this.tabs.values()].find(
      ({ document: { address } }) =>
        address.kind === 'logs' && mergedName(address.sources) === name,
    )?.document.uri;
  }

  /** Opens the explorer for a URI, or reveals its tab. Replaces a tab whose extension host or connection has changed. */
  async show(
    uri: vscode.Uri,
    request: TabRequest = {},
    viewColumn?: vscode.ViewColumn,
  ): Promise<void> {
    await this.replacing;
    const found = this.find(uri, vscode.window.tabGroups.activeTabGroup.viewColumn);
    if (found !== undefined) {
      const [panel, tab] = found;
      if (tab.document.source.connection?.isOutdated) return this.reconnect(panel, tab, request);
      await openEditorTab(uri, panel.viewColumn);
      tab.open(request);
      return;
    }
    const [listed] = findEditorTabs(uri);
    const opening = { request };
    this.openings.set(uri.toString(), opening);
    await openEditorTab(uri, listed?.group.viewColumn ?? viewColumn);
    // A tab that was merely not restored has taken the request by now, unless the user has left it again.
    const isIgnored = this.openings.get(uri.toString()) === opening;
    if (listed === undefined || !isIgnored || findEditorTabs(uri)[0]?.isActive !== true) return;
    await this.replace(uri, request);
  }

  /** Keeps the logs of an address open for a text view. */
  async hold(request: HoldRequest): Promise<HeldLogs> {
    return new HeldExplorerLogs(
      await this.openCustomDocument(request.source),
      request,
      this.host.rules,
    );
  }

  async openCustomDocument(uri: vscode.Uri): Promise<ExplorerDocument> {
    const address = parseExplorerUri(uri);
    if (address === undefined) {
      throw new HumanError(
        vscode.l10n.t('{0} is not the address of a cluster or of logs.', uri.toString()),
      );
    }
    const key = explorerUri(address).toString();
    const known = this.sources.get(key);
    // Tabs keep the events of a connection's earlier settings, but a new one must not get them.
    const isOutdated = known && (await known.source).connection?.isOutdated;
    if (isOutdated === true && this.sources.get(key) === known) this.sources.delete(key);
    const shared = getOrAdd(this.sources, key, () => ({
      source: openExplorerSource(address, this.host),
      users: 0,
    }));
    shared.users++;
    const source = await shared.source;
    const dispose = (): void => {
      if (--shared.users > 0) return;
      if (this.sources.get(key) === shared) this.sources.delete(key);
      // The edit may yet be undone, and all tabs then share one Live session again.
      if (known !== undefined && known.users > 0) getOrAdd(this.sources, key, () => known);
      source.dispose();
    };
    return { uri, address, source, dispose };
  }

  resolveCustomEditor(document: ExplorerDocument, panel: vscode.WebviewPanel): void {
    const { uri } = document;
    const { request = {}, inherited } = this.openings.get(uri.toString()) ?? {};
    // VS Code does not say which tab was split.
    const original = [...this.recent].findLast((one) => sameUri(one.document.uri, uri));
    this.openings.delete(uri.toString());
    const tab = new ExplorerTab(panel, document, this.host, {
      inherited,
      splitState: original?.pageState,
      saveState: (state) =>
        this.states.set({ uri: uri.toString(), column: panel.viewColumn }, state),
      showCluster: (wanted) => this.show(explorerUri(document.address), wanted, panel.viewColumn),
      reloadHsms: () => {
        // Tabs that share their events are reloaded together.
        for (const one of this.tabs.values())
          if (one.document.source === document.source) void this.listHsms(one);
      },
    });
    this.refreshIfUnshown(tab);
    tab.open(request);
    this.tabs.set(panel, tab);
    this.recent.add(tab);
    panel.onDidChangeViewState(() => {
      if (panel.active && this.recent.delete(tab)) this.recent.add(tab);
    });
    const followed = this.host.knownListings.follow(uri, document.source.loading);
    const offers = offerCancelWhileWaiting(tab, panel, this.host.streams.tabFetches);
    void this.listHsms(tab);
    panel.onDidDispose(() => {
      followed.dispose();
      offers.dispose();
      this.tabs.delete(panel);
      this.recent.delete(tab);
      for (const [text, origin] of this.origins) if (origin === tab) this.origins.delete(text);
      tab.dispose();
    });
    const silentHost = vscode.l10n.t(
      'This tab is not being updated, because the extension is not responding. If extensions were restarted, run CloudHSM: Reload Events.',
    );
    showPage(panel, this.host.extensionUri, 'explorer.js', silentHost);
  }

  /** An open text view keeps its cluster loaded. The next explorer must not take that as current. */
  private refreshIfUnshown({ document: { source }, search }: ExplorerTab): void {
    const { loader, loaded } = source.loading;
    const isShown = [...this.tabs.values()].some(({ document }) => document.source === source);
    if (loader.canFetch && loaded.logs.length > 0 && !isShown)
      loader.request({ kind: 'reload' }, search);
  }

  /** Replaces a tab whose connection has changed, once the new settings have brought its events. */
  private async reconnect(
    panel: vscode.WebviewPanel,
    tab: ExplorerTab,
    request: TabRequest,
  ): Promise<void> {
    const earlier = this.reconnections.get(tab);
    // The event of an earlier link belongs to that link's search.
    const event = request.search === undefined ? earlier?.event : undefined;
    this.reconnections.set(tab, { ...earlier, event, ...request });
    try {
      // Only now, because showing the tab lets an earlier call go on.
      await openEditorTab(tab.document.uri, panel.viewColumn);
      if (earlier === undefined) await this.replaceWhenRead(panel, tab);
    } finally {
      if (earlier === undefined) this.reconnections.delete(tab);
    }
  }

  private async replaceWhenRead(panel: vscode.WebviewPanel, tab: ExplorerTab): Promise<void> {
    const { uri } = tab.document;
    const successor = await this.openCustomDocument(uri);
    try {
      const isReady = await readAhead(tab, successor.source);
      // Replacing takes the focus, and the user may have left the tab meanwhile.
      if (isReady) await waitUntilActive(panel, tab.closed);
      await this.replacing;
      if (tab.isClosed) return;
      const request = this.reconnections.get(tab) ?? {};
      if (isReady && !successor.source.loading.isSuspended) await this.replace(uri, request);
      else tab.open(request);
    } finally {
      successor.dispose();
    }
  }

  /** Gives each tab of a URI a successor with its state. The active one opens last, and gets the request. */
  private replace(uri: vscode.Uri, request: TabRequest): Promise<void> {
    const successors = findEditorTabs(uri).map(({ group, isPinned }, index) => ({
      column: group.viewColumn,
      isPinned,
      request: index === 0 ? request : {},
      inherited: this.states.get({ uri: uri.toString(), column: group.viewColumn }),
    }));
    const replaced = replaceEditorTabs(uri, async () => {
      for (const successor of successors.toReversed()) {
        this.openings.set(uri.toString(), successor);
        await openEditorTab(uri, successor.column);
        if (successor.isPinned) await vscode.commands.executeCommand('workbench.action.pinEditor');
      }
    });
    this.replacing = Promise.allSettled([replaced]);
    return replaced;
  }

  /** Asks CloudHSM which HSMs still exist, as the sidebar does. The tab works without an answer. */
  private async listHsms(tab: ExplorerTab): Promise<void> {
    const { listHsms, loading, nowMs } = tab.document.source;
    if (listHsms === undefined || loading.isSuspended) return;
    const readAtMs = nowMs();
    try {
      const hsms = await listHsms(tab.closed);
      tab.setCurrentHsms(hsms && toHsmList(hsms, readAtMs));
    } catch (error) {
      if (!tab.isClosed && !(error instanceof HumanError)) this.host.logError(error);
    }
  }

  /** Finds a tab by URI, preferring the given column. */
  private find(
    uri: vscode.Uri,
    column: vscode.ViewColumn,
  ): [vscode.WebviewPanel, ExplorerTab] | undefined {
    const matching = [...this.tabs].filter(([, { document }]) => sameUri(document.uri, uri));
    return matching.find(([{ viewColumn }]) => viewColumn === column) ?? matching[0];
  }
}
