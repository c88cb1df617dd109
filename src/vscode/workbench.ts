import * as vscode from 'vscode';
import { LoadQueue } from '../answers/loaders/loadQueue';
import { chosenColumns } from '../log/export/decodedColumns';
import { Locale } from '../log/time/moments';
import { openAwsAccess } from './awsAccess';
import { Assistants } from './assistants/assistants';
import type { CommandHandler, CommandContext } from './commands/context';
import { TeamRules, defaultRulesFile } from './problems/teamRules';
import { withErrorReporting } from './commands/errorReporting';
import { ConfigValue } from './platform/configValue';
import { AddedListings } from './listings/addedListings';
import { KnownListings } from './listings/knownListings';
import { DecodedDocuments, type ExploredSources } from './decodedText/decodedDocuments';
import { LegacyDocuments } from './decodedText/legacyDocuments';
import { SourceLogs } from './decodedText/sourceLogs';
import { mergedName } from './addresses/tabName';
import { exploreSelected, explorerScheme } from './addresses/schemes';
import { storageKeyOf, findStreamArn } from './addresses/streamAddress';
import { StreamDocuments } from './streams/streamDocuments';
import { openWindowCache } from './streams/windowCache';
import { createNoLogsDocuments } from './health/noLogsDocuments';
import { createTrailDocuments } from './decodedText/trailDocuments';
import { AuditDocuments } from './editor/reading/auditDocuments';
import type { ExplorerEditors } from './explorer/explorerEditors';
import { HiddenProblems } from './problems/hiddenProblems';
import { LargeLogStatus } from './editor/statusBar/largeLogStatus';
import { lazy } from './platform/lazy';
import { QueryDocuments } from './queries/queryDocuments';
import { QueryRuns } from './queries/queryRuns';
import { ResultDocuments } from './queries/resultDocuments';
import { ClusterTree } from './tree/clusterTree';
import { Favourites } from './tree/favourites';
import { TreeTimeFormat } from './tree/itemText';
import { systemClock } from '../sources/clock';
import { RequestLog } from '../sources/cloudwatch/calls/requestLog';
import { listProfiles } from '../sources/cloudwatch/credentials/profiles';
import { openSavedText } from '../sources/files/savedText';
import { LogListings } from './listings/logListings';
import { getOrAdd } from '../log/collections/maps';
import type { HandlerId } from './platform/commandIds';

/** In ms. VS Code waits five seconds for `deactivate`. */
const shutdownTimeoutMs = 4000;

/** What `activate` provides. */
export interface WorkbenchHost {
  readonly log: vscode.LogOutputChannel;
  readonly extensionUri: vscode.Uri;
  readonly logError: (error: unknown) => void;
  readonly version: string;
  /** The extension's id, which links name. */
  readonly id: string;
  /** The workspace state. */
  readonly state: vscode.Memento;
  /** The folder for fetched events. It need not exist. */
  readonly storage: vscode.Uri;
  readonly globalState: vscode.Memento;
  /** Makes VS Code ask again which servers there are for assistants. */
  readonly onSharingChanged: () => void;
}

/** The window's state: connections, streams, decoded views and the tree. */
export interface Workbench extends CommandContext {
  readonly locale: Locale;
  readonly logListings: LogListings;
  readonly logError: (error: unknown) => void;
  /** Runs a handler of `commandTable.ts` and shows any error. */
  run(id: HandlerId, args: readonly unknown[]): Promise<unknown>;
  /** Stops running queries, which AWS would keep charging for. */
  shutDown(): Promise<void>;
  dispose(): void;
}

/** Called on first use of the sidebar, a virtual file, a command or an audit log. */
export function openWorkbench(host: WorkbenchHost): Workbench {
  const { log, logError, state, globalState, extensionUri, version } = host;
  log.info(vscode.l10n.t('CloudHSM Log Explorer {0}. Warnings and errors appear here.', version));
  const audit = new AuditDocuments(openSavedText);
  const hiddenProblems = new HiddenProblems(state, storageKeyOf);
  const teamRules = new TeamRules(new ConfigValue<unknown>('rulesFile', defaultRulesFile));
  const listings = new AddedListings(globalState);
  const knownListings = new KnownListings(listings);
  const nowMs = (): number => Date.now();
  const showSample = new ConfigValue('showSample', true);
  const requestLog = new RequestLog((line) => log.debug(line));
  const access = openAwsAccess((name, action) => tree.watchRequest(name, action), requestLog);
  const { connections, retries, sourceOf, promptingSourceOf, allowPrompts } = access;
  const cache = openWindowCache(host, connections);
  const streams = new StreamDocuments(access, cache.streamStore, nowMs, logError);
  const columnSetting = new ConfigValue<unknown>('decoded.columns', undefined);
  const columns = {
    get value() {
      return chosenColumns(columnSetting.value);
    },
    onDidChange: columnSetting.onDidChange,
  };
  const logs = new SourceLogs(
    streams,
    (document) => audit.read(document),
    async (source) =>
      streams.get(source)?.notice ??
      (streams.get(source) ?? (await legacyDocuments.read(source)))?.missing,
  );
  const tailLimit = new ConfigValue<number>('tail.maxEvents', 10_000);
  const explored: ExploredSources = {
    hold: async (request) => (await explorers()).hold(request),
    tailLimit: () => Math.max(100, tailLimit.value),
  };
  const logListings = new LogListings(
    knownListings,
    async () =>
      (
        await import(/* webpackChunkName: "sample" */ '../sources/sample/sampleFiles.js')
      ).readSampleListings(),
    logError,
  );
  const decoded = new DecodedDocuments(
    streams,
    logs,
    explored,
    columns,
    nowMs,
    logError,
    logListings,
  );
  const trail = createTrailDocuments(promptingSourceOf, nowMs);
  const noLogs = createNoLogsDocuments(sourceOf, (name) => connections.byName(name), nowMs);
  const legacyDocuments = new LegacyDocuments(
    sourceOf,
    async ({ connection, key, stream, range }) =>
      (await cache.open()).searches.load([cache.keyOf(connection), key], stream, range),
    systemClock,
    logError,
  );
  const queries = new QueryDocuments(sourceOf, nowMs);
  const results = new ResultDocuments(
    async () => (await cache.open()).tables,
    vscode.env.language,
    () => crypto.randomUUID(),
    logError,
  );
  const askAbove = new ConfigValue('insights.askAbove', 10);
  const tree: ClusterTree = new ClusterTree(
    connections,
    showSample,
    { command: exploreSelected, title: vscode.l10n.t('Explore') },
    logError,
    new TreeTimeFormat(nowMs, vscode.env.language),
    new Favourites(globalState),
  );
  const associations = new ConfigValue<Record<string, unknown>>(
    'editorAssociations',
    {},
    'workbench',
  );
  const largeLogs = new LargeLogStatus();
  const healthViews = lazy(async () => {
    const { HealthViews } = await import(
      /* webpackChunkName: "clusterHealth" */ './health/healthViews.js'
    );
    const views = new HealthViews({
      extensionUri,
      sourceOf: promptingSourceOf,
      retries,
      workspaceState: state,
      logError,
    });
    subscriptions.push(connections.onDidChange(() => views.connectionsChanged()));
    return views;
  });
  let openExplorers: ExplorerEditors | undefined;
  const explorers = lazy(async () => {
    const { writeLink } = await import(
      /* webpackChunkName: "explorer-host" */ './explorer/explorerLink.js'
    );
    const { ExplorerEditors } = await import(
      /* webpackChunkName: "explorer-host" */ './explorer/explorerEditors.js'
    );
    openExplorers = new ExplorerEditors({
      extensionUri,
      connections,
      workspaceState: state,
      createFetcher: cache.createFetcher,
      retries,
      onUserAction: allowPrompts,
      loadQueue: new LoadQueue(),
      documents: logs,
      streams,
      globalState,
      listings,
      knownListings,
      columns,
      rules: teamRules,
      savedSearches: new ConfigValue<unknown>('savedSearches', {}),
      linkTo: (address, search, event) => {
        const base = `${vscode.env.uriScheme}://${host.id}`;
        if (address.kind === 'logs')
          return writeLink(base, { files: mergedName(address.sources), search, event });
        const { connection, logGroup } = address;
        const region = connections.byName(connection)?.region ?? '';
        return writeLink(base, { connection, region, logGroup, search, event });
      },
      logError,
    });
    subscriptions.push(openExplorers);
    return openExplorers;
  });
  const subscriptions: { dispose(): unknown }[] = [
    streams,
    decoded,
    trail,
    largeLogs,
    noLogs,
    queries,
    tree,
    hiddenProblems,
    teamRules,
    listings,
    knownListings,
    logListings,
    connections.onDidChange(() => {
      streams.connectionsChanged();
      tree.connectionsChanged();
      host.onSharingChanged();
    }),
    retries,
    retries.onRetry((connection) => {
      streams.retryFailed(connection);
      tree.retryFailed((_, { name }) => name === connection).catch(logError);
    }),
    log.onDidChangeLogLevel(() => requestLog.repeatCredentials()),
    teamRules.onDidChange(host.onSharingChanged),
    showSample.onDidChange(() => tree.connectionsChanged()),
    // The user may have signed in or reconnected in another program.
    vscode.window.onDidChangeWindowState(({ focused, active }) => {
      if (!focused || !active) return;
      tree
        .retryFailed(({ remedy, nature }) => remedy === 'signIn' || nature === 'passing')
        .catch(logError);
    }),
  ];
  const queryRuns = new QueryRuns();
  /** Cached, because a command may keep state between runs. */
  const handlers = new Map<HandlerId, CommandHandler>();
  const workbench: Workbench = {
    ...access,
    showSample,
    tree,
    streams,
    trail,
    noLogs,
    healthViews,
    explorers,
    activeExplorer: () => openExplorers?.active,
    prefersText: () => associations.value[`${explorerScheme}:/**`] === 'default',
    decoded,
    logs,
    legacyDocuments,
    queries,
    queryRuns,
    results,
    askAboveBytes: () => askAbove.value * 1e9,
    arnOf: (address, signal) =>
      findStreamArn(connections.source(address.connection), address, signal),
    nowMs,
    version,
    extensionUri,
    audit,
    hiddenProblems,
    teamRules,
    globalState,
    assistants: new Assistants(host, connections, teamRules),
    listings,
    logListings,
    largeLogs,
    log,
    profiles: listProfiles,
    locale: new Locale(nowMs, vscode.env.language),
    logError,
    run: async (id, args) => {
      const factory = (await loadCommandTable()).commandHandlers[id];
      const command = getOrAdd(handlers, id, () => factory(workbench));
      const attempt = () => {
        allowPrompts();
        return command(...(args as never[]));
      };
      // An export goes on even if its tab is closed or reloaded meanwhile.
      const release = openExplorers?.active?.document.source.loading.loaded.hold?.();
      try {
        return await withErrorReporting(attempt, logError, retries)();
      } finally {
        release?.();
      }
    },
    shutDown: () => Promise.race([queryRuns.stop(), systemClock.sleep(shutdownTimeoutMs)]),
    dispose: () => void vscode.Disposable.from(...subscriptions).dispose(),
  };
  return workbench;
}

/** A separate bundle: opening a log rarely runs a command. */
const loadCommandTable = lazy(
  () => import(/* webpackChunkName: "commands" */ './commands/commandTable.js'),
);
