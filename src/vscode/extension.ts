import * as l10n from '@vscode/l10n';
import * as vscode from 'vscode';
import {
  loadClientLogs,
  loadColours,
  loadEmbeddedHover,
  loadLanguageFeatures,
  loadWorkbench,
} from './bundles';
import { isCancellation } from './platform/cancellation';
import { ConfigValue } from './platform/configValue';
import { type VirtualFileSource, ReadonlyFiles } from './files/readonlyFiles';
import {
  streamScheme,
  decodedScheme,
  trailScheme,
  tailScheme,
  noLogsScheme,
  rangeScheme,
  searchScheme,
  resultScheme,
  explorerViewTypes,
  exploreSelected,
  healthViewType,
} from './addresses/schemes';
import { ForeignDocumentHover } from './hovers/foreignDocumentHover';
import { LanguageDetection } from './editor/languageDetection';
import {
  auditLanguage,
  clientConfiguration,
  clientLanguage,
  decodedLanguage,
  insightsLanguage,
  resultLanguage,
  trailLanguage,
} from './platform/languageIds';
import { watchLargeTabs } from './editor/largeTabs';
import { watchVisibleEvents } from './editor/colours/visibleEvents';
import type { ExplorerDocument } from './explorer/explorerSource';
import { lazy, nextTurn } from './platform/lazy';
import { registerServers, trackSharing } from './assistants/serverProvider';
import { LazyTree } from './tree/lazyTree';
import type { TreeNode } from './tree/nodes';
import { waitForSelectedRow } from './tree/selectedRow';
import { formatErrorForLog } from '../sources/errorText';
import type { Subscriptions, Workbench } from './workbench';
import { onEachDocument } from './platform/openTexts';
import type { CommandId } from './platform/commandIds';

/** The part of package.json that is read here. */
interface Manifest {
  readonly contributes: {
    readonly commands: readonly { readonly command: CommandId }[];
    readonly menus: { readonly 'view/title': readonly { readonly command: CommandId }[] };
  };
}

type LogError = (error: unknown) => void;

/** Module state, because VS Code passes no context to `deactivate`. */
let onDeactivate = (): Promise<void> => Promise.resolve();

/** VS Code waits a few seconds for this before it closes or reloads the window. */
export function deactivate(): Promise<void> {
  return onDeactivate();
}

/**
 * Registers proxies that load their bundles on first use (`bundles.ts`). Keep this file's static
 * imports light: every window activates the extension, because logs are recognised by content, any
 * extension may claim their files, and a `.gz` has no language.
 *
 * Takes two event loop turns, so as not to block typing or other extensions: first what an open log
 * needs, then virtual files and commands. VS Code awaits the result before using those.
 */
export async function activate(context: vscode.ExtensionContext): Promise<void> {
  const { subscriptions, workspaceState: state } = context;
  // Scheduled first, so that it runs before any bundle loads.
  const secondTurn = nextTurn();
  if (vscode.l10n.bundle !== undefined) l10n.config({ contents: vscode.l10n.bundle });
  // Never disposed: work that ends with the window may still log, and a closed channel throws.
  const log = vscode.window.createOutputChannel('CloudHSM', { log: true });
  const logError: LogError = (error) => {
    if (!isCancellation(error)) log.error(formatErrorForLog(error));
  };
  const sharing = new vscode.EventEmitter<void>();
  const workbench = lazy(async () => {
    const opened = await loadWorkbench(context, log, logError, sharing);
    onDeactivate = () => opened.shutDown();
    return opened;
  });

  const enabled = new ConfigValue('detectLogFiles', true);
  const foreignHover = new ForeignDocumentHover(enabled, (piece) =>
    loadEmbeddedHover(workbench, piece),
  );
  const onEvents = foreignHover.add.bind(foreignHover);
  const view = registerSidebar(workbench, subscriptions, logError);
  subscriptions.push(
    watchLanguages(workbench, subscriptions, logError),
    new LanguageDetection({ enabled, state, onEvents, logError }),
  );

  await secondTurn;
  const colours = lazy(() => loadColours(workbench, subscriptions));
  subscriptions.push(
    registerVirtualFiles(workbench, logError),
    foreignHover.register(),
    watchVisibleEvents(enabled, colours, logError),
    watchLargeTabs(async (uri, head) => {
      if (enabled.valueFor(uri) || uri.path.endsWith('.hsmaudit'))
        await (await workbench()).run('offerExplorer', [uri, head, onEvents]);
    }, logError),
    sharing,
    trackSharing(state, sharing.event),
    registerServers(state, sharing.event, async () =>
      (await workbench()).assistants.buildLaunches(),
    ),
    registerPages(workbench),
    registerLinks(workbench),
    registerRowClick(workbench, view),
    ...registerCommands(workbench, context.extension.packageJSON as Manifest),
  );
}

function registerSidebar(
  workbench: () => Promise<Workbench>,
  subscriptions: Subscriptions,
  logError: LogError,
): vscode.TreeView<TreeNode> {
  const tree = new LazyTree(async () => (await workbench()).tree);
  const view = vscode.window.createTreeView('cloudhsm.clusters', {
    treeDataProvider: tree,
    canSelectMany: true,
  });
  subscriptions.push(
    tree,
    view,
    view.onDidChangeSelection(({ selection }) => void tree.select(selection).catch(logError)),
    view.onDidExpandElement(
      ({ element }) => void tree.trackExpansion(element, true).catch(logError),
    ),
    view.onDidCollapseElement(
      ({ element }) => void tree.trackExpansion(element, false).catch(logError),
    ),
  );
  return view;
}

/** Loads the editor features of a language when its first document opens. */
function watchLanguages(
  workbench: () => Promise<Workbench>,
  subscriptions: Subscriptions,
  logError: LogError,
): vscode.Disposable {
  const loadFor = (languages: vscode.DocumentSelector, load: () => Promise<void>) =>
    onEachDocument((document) => {
      if (vscode.languages.match(languages, document) > 0) load().catch(logError);
    });
  return vscode.Disposable.from(
    loadFor(
      [auditLanguage, decodedLanguage, trailLanguage, insightsLanguage, resultLanguage],
      lazy(() => loadLanguageFeatures(workbench, subscriptions)),
    ),
    loadFor(
      [clientLanguage, clientConfiguration],
      lazy(() => loadClientLogs(workbench, subscriptions, logError)),
    ),
  );
}

function registerVirtualFiles(
  workbench: () => Promise<Workbench>,
  logError: LogError,
): vscode.Disposable {
  /** @param readonlyMessage the read-only message; defaults to VS Code's own */
  const registerFiles = (
    scheme: string,
    sourceOf: (workbench: Workbench) => VirtualFileSource,
    readonlyMessage?: string,
  ): vscode.Disposable => {
    const provider = new ReadonlyFiles(scheme, async () => sourceOf(await workbench()), logError);
    return vscode.Disposable.from(
      provider,
      vscode.workspace.registerFileSystemProvider(scheme, provider, {
        // Otherwise VS Code takes two streams whose names differ only in case for one file.
        isCaseSensitive: true,
        isReadonly: readonlyMessage === undefined || new vscode.MarkdownString(readonlyMessage),
      }),
    );
  };
  return vscode.Disposable.from(
    registerFiles(
      streamScheme,
      (loaded) => loaded.streams,
      vscode.l10n.t('A log stream is shown as it is stored. Save As makes a copy.'),
    ),
    registerFiles(
      decodedScheme,
      (loaded) => loaded.decoded,
      vscode.l10n.t('A decoded view follows its log. Save As makes a copy.'),
    ),
    registerFiles(
      trailScheme,
      (loaded) => loaded.trail,
      vscode.l10n.t('CloudTrail events are shown as they were recorded. Save As makes a copy.'),
    ),
    registerFiles(tailScheme, (loaded) => loaded.decoded),
    registerFiles(noLogsScheme, (loaded) => loaded.noLogs),
    registerFiles(rangeScheme, (loaded) => loaded.legacyDocuments),
    registerFiles(searchScheme, (loaded) => loaded.legacyDocuments),
    registerFiles(
      resultScheme,
      (loaded) => loaded.results,
      vscode.l10n.t('A query result is read-only. Save As makes a copy.'),
    ),
  );
}

/** Registers the tabs that show a web page, which VS Code also restores after a reload. */
function registerPages(workbench: () => Promise<Workbench>): vscode.Disposable {
  const explorers: vscode.CustomReadonlyEditorProvider<ExplorerDocument> = {
    openCustomDocument: async (uri) =>
      (await (await workbench()).explorers()).openCustomDocument(uri),
    resolveCustomEditor: async (document, panel) =>
      (await (await workbench()).explorers()).resolveCustomEditor(document, panel),
  };
  return vscode.Disposable.from(
    ...explorerViewTypes.map((viewType) =>
      vscode.window.registerCustomEditorProvider(viewType, explorers, {
        supportsMultipleEditorsPerDocument: true,
      }),
    ),
    vscode.window.registerWebviewPanelSerializer(healthViewType, {
      deserializeWebviewPanel: async (panel, state) => {
        await (await workbench()).run('restoreHealth', [panel, state]);
      },
    }),
  );
}

function registerLinks(workbench: () => Promise<Workbench>): vscode.Disposable {
  return vscode.window.registerUriHandler({
    handleUri: async (uri) => {
      await (await workbench()).run('openLink', [uri]);
    },
  });
}

/** Opens the cluster or stream that was clicked in the sidebar. */
function registerRowClick(
  workbench: () => Promise<Workbench>,
  view: vscode.TreeView<TreeNode>,
): vscode.Disposable {
  return vscode.commands.registerCommand(exploreSelected, async () => {
    const row = await waitForSelectedRow(view);
    return row === undefined ? warnOfLostRow() : (await workbench()).run('cloudhsm.explore', [row]);
  });
}

function registerCommands(
  workbench: () => Promise<Workbench>,
  { contributes }: Manifest,
): readonly vscode.Disposable[] {
  return contributes.commands.map(({ command }) => {
    const isAboveTree = contributes.menus['view/title'].some((one) => one.command === command);
    const run = async (...given: unknown[]): Promise<unknown> => {
      // A button above the tree passes null if no row has the focus.
      const args = given.map((one) => one ?? undefined);
      if (!isAboveTree && lacksItsRow(args)) return warnOfLostRow();
      return (await workbench()).run(command, args);
    };
    return vscode.commands.registerCommand(command, run);
  });
}

/** A row's menu passes the row, and the selection or undefined. The palette passes nothing. */
function lacksItsRow(args: readonly unknown[]): boolean {
  const [row, selection = []] = args;
  return args.length === 2 && row === undefined && Array.isArray(selection);
}

/** VS Code passes no row while it redraws the row's list. Any other row could be the wrong one. */
function warnOfLostRow(): Thenable<unknown> {
  return vscode.window.showWarningMessage(
    vscode.l10n.t('The sidebar was being updated, so the command did not run. Choose it again.'),
  );
}
