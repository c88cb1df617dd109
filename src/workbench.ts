import * as vscode from 'vscode';
import { chosenColumns } from './audit/decoded/decodedColumns';
import { Locale } from './audit/time/moments';
import { askForMfaCode } from './commands/credentialPrompts';
import type { Command, Context } from './commands/context';
import { TeamRules, defaultRulesFile } from './commands/record/teamRules';
import { withErrorReporting, remedyButton } from './commands/errorReporting';
import { ConfigValue } from './configValue';
import { DecodedDocuments, type ExploredSources } from './documents/asText/decodedDocuments';
import { LegacyDocuments } from './documents/asText/legacyDocuments';
import { SourceLogs } from './documents/asText/sourceLogs';
import { exploreSelected, explorerScheme } from './documents/schemes';
import { streamArn } from './documents/streams/streamAddress';
import { StreamDocuments, type FindSource } from './documents/streams/streamDocuments';
import { type ReadRange, ShownStreams } from './documents/streams/streamStore';
import { type NoLogsDocuments, noLogsDocuments } from './documents/cluster/noLogsDocuments';
import { type TrailDocuments, trailDocuments } from './documents/cluster/trailDocuments';
import { AuditDocuments } from './editor/reading/auditDocuments';
import { editorProxy } from './editorProxy';
import type { ExplorerEditors } from './explorer/explorerEditors';
import { HiddenProblems } from './editor/problems/hiddenProblems';
import { LargeLogStatus } from './editor/statusBar/largeLogStatus';
import { lazy } from './lazy';
import { QueryDocuments } from './queries/queryDocuments';
import { QueryRuns } from './queries/queryRuns';
import { RowEvents } from './queries/rowEvents';
import { ResultDocuments } from './queries/resultDocuments';
import { ClusterTree } from './sidebar/clusterTree';
import { Favourites } from './sidebar/favourites';
import { TreeTimeFormat } from './sidebar/itemText';
import { systemClock } from './sources/clock';
import { CloudWatchSource } from './sources/cloudwatch/cloudWatchSource';
import { MfaSessions } from './sources/cloudwatch/mfaSessions';
import { profiles } from './sources/cloudwatch/profiles';
import { RequestRates } from './sources/cloudwatch/calls/requestRates';
import { storageKey } from './sources/connections/connection';
import { Connections } from './sources/connections/connections';
import { openSavedText } from './sources/files/savedText';
import { LazySource } from './sources/lazySource';
import type { StreamName } from './sources/logSource';

/** In ms. VS Code waits five seconds for `deactivate`. */
const shutdownTimeoutMs = 4000;

/** What `activate` provides. */
export interface WorkbenchHost {
  readonly log: vscode.LogOutputChannel;
  readonly extensionUri: vscode.Uri;
  /** Logs an error. */
  readonly report: (error: unknown) => void;
  readonly version: string;
  /** The workspace state. */
  readonly state: vscode.Memento;
  /** The folder for fetched events. It need not exist. */
  readonly storage: vscode.Uri;
  readonly globalState: vscode.Memento;
  /** Shows a message above the cluster tree; undefined clears it. */
  readonly showTreeMessage: (message: string | undefined) => void;
}

/**
 * Owns the window's state: connections, streams, decoded views and the tree. Loaded on first use of
 * the sidebar, a virtual file, a command or an audit log.
 */
export class Workbench implements vscode.Disposable {
  readonly locale: Locale;
  readonly audit = new AuditDocuments(openSavedText);
  readonly streams: StreamDocuments;
  readonly logs: SourceLogs;
  readonly decoded: DecodedDocuments;
  readonly trail: TrailDocuments;
  readonly noLogs: NoLogsDocuments;
  readonly released: LegacyDocuments;
  readonly queries: QueryDocuments;
  private readonly queryRuns = new QueryRuns();
  readonly results: ResultDocuments;
  readonly rowEvents: RowEvents;
  /** Loaded on first use. */
  readonly explorers: () => Promise<ExplorerEditors>;
  private openExplorers: ExplorerEditors | undefined;
  readonly connectionNames: () => readonly string[];
  readonly tree: ClusterTree;
  readonly hiddenProblems: HiddenProblems;
  readonly teamRules: TeamRules;
  readonly report: (error: unknown) => void;
  private readonly context: Context;
  /** Cached, because a command may keep state between runs. */
  private readonly commands = new Map<string, Command>();
  private readonly subscription: vscode.Disposable;
  /** Lazily loaded parts to dispose. */
  private readonly late: { dispose(): void }[] = [];

  constructor(host: WorkbenchHost) {
    const { log, report, showTreeMessage, state, globalState, storage, extensionUri, version } =
      host;
    this.report = report;
    this.hiddenProblems = new HiddenProblems(state);
    const rulesFile = new ConfigValue<unknown>('rulesFile', defaultRulesFile);
    this.teamRules = new TeamRules(rulesFile);
    const clock = (): number => Date.now();
    this.locale = new Locale(clock, vscode.env.language);
    const connectionSetting = new ConfigValue<unknown>('connections', []);
    const sample = new ConfigValue('showSample', true);
    const clientOptions = {
      mfa: new MfaSessions(askForMfaCode),
      proxy: editorProxy,
      rates: new RequestRates(systemClock),
    };
    const connections = new Connections(
      {
        read: () => connectionSetting.value,
        write: (list) => connectionSetting.write(list),
        onDidChange: connectionSetting.onDidChange,
      },
      {
        sample: sampleSource,
        aws: (connection) => new CloudWatchSource(connection, clientOptions),
      },
    );
    const sourceOf: FindSource = (name) => connections.source(name);
    const sizeLimit = new ConfigValue('storage.limit', 1000);
    const spool = lazy(async () => {
      const { openSpool } = await import(
        /* webpackChunkName: "fetch" */ './sources/fetch/openSpool.js'
      );
      return openSpool(storage.fsPath, () => Math.max(1, sizeLimit.value) * 1_000_000);
    });
    const placeOf = (name: string): string => storageKey(connections.byName(name), version);
    const keyOf = (name: string, { cluster, name: stream }: StreamName): readonly string[] => [
      placeOf(name),
      cluster.logGroup,
      stream,
    ];
    const readRange: ReadRange = async (name, options) =>
      (await spool()).ranges.read({ ...options, key: keyOf(name, options.stream) });
    this.streams = new StreamDocuments(
      sourceOf,
      {
        read: readRange,
        keep: (name, page) => {
          const key = keyOf(name, page.stream);
          spool()
            .then(({ ranges }) => ranges.keep({ ...page, key }))
            .catch(report);
        },
        shown: new ShownStreams(state, report),
      },
      clock,
    );
    const columnSetting = new ConfigValue<unknown>('decoded.columns', undefined);
    const columns = {
      get value() {
        return chosenColumns(columnSetting.value);
      },
      onDidChange: columnSetting.onDidChange,
    };
    this.logs = new SourceLogs(
      this.streams,
      (document) => this.audit.read(document),
      async (source) => (await this.released.read(source))?.missing,
    );
    const tailLimit = new ConfigValue<number>('tail.maxEvents', 10_000);
    const explored: ExploredSources = {
      hold: async (request) => (await this.explorers()).hold(request),
      tailLimit: () => Math.max(100, tailLimit.value),
    };
    this.decoded = new DecodedDocuments(this.streams, this.logs, explored, columns, clock, report);
    this.trail = trailDocuments(sourceOf, clock);
    this.noLogs = noLogsDocuments(sourceOf, (name) => connections.byName(name), clock);
    this.released = new LegacyDocuments(
      sourceOf,
      async ({ connection, key, stream, range }) =>
        (await spool()).searches.found([placeOf(connection), key], stream, range),
      systemClock,
      report,
    );
    this.queries = new QueryDocuments(sourceOf, clock);
    this.results = new ResultDocuments(
      async () => (await spool()).tables,
      vscode.env.language,
      () => crypto.randomUUID(),
      report,
    );
    this.rowEvents = new RowEvents(sourceOf, this.streams);
    this.connectionNames = () => connections.all().map(({ name }) => name);
    const askAbove = new ConfigValue('insights.askAbove', 10);
    this.tree = new ClusterTree(
      connections,
      sample,
      () => ({ command: exploreSelected, title: vscode.l10n.t('Explore') }),
      report,
      new TreeTimeFormat(clock, vscode.env.language),
      clock,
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
      const views = new HealthViews(extensionUri, sourceOf, report);
      this.late.push(views);
      return views;
    });
    this.explorers = lazy(async () => {
      const { ExplorerEditors } = await import(
        /* webpackChunkName: "explorer-host" */ './explorer/explorerEditors.js'
      );
      return (this.openExplorers = new ExplorerEditors({
        extensionUri,
        sourceOf,
        readRange,
        documents: this.logs,
        streams: this.streams,
        globalState,
        columns,
        rules: this.teamRules,
        remedy: remedyButton,
        report,
      }));
    });
    this.subscription = vscode.Disposable.from(
      connections,
      this.streams,
      this.decoded,
      this.trail,
      largeLogs,
      this.noLogs,
      this.queries,
      this.tree,
      this.hiddenProblems,
      this.teamRules,
      connections.onDidChange(() => {
        this.streams.connectionsChanged();
        this.tree.refresh();
      }),
      sample.onDidChange(() => this.tree.refresh()),
      this.tree.message.onDidChange(showTreeMessage),
    );
    const {
      audit,
      noLogs,
      decoded,
      explorers,
      hiddenProblems,
      logs,
      queries,
      queryRuns,
      released,
      results,
      rowEvents,
      streams,
      trail,
      tree,
    } = this;
    this.context = {
      connections,
      sample,
      tree,
      streams,
      trail,
      noLogs,
      sourceOf,
      healthViews,
      explorers,
      activeExplorer: () => this.openExplorers?.active,
      prefersText: () => associations.value[`${explorerScheme}:/**`] === 'default',
      decoded,
      logs,
      released,
      queries,
      queryRuns,
      results,
      rowEvents,
      askAbove: () => askAbove.value * 1e9,
      arnOf: (address, signal) =>
        streamArn(connections.source(address.connection), address, signal),
      clock,
      version,
      audit,
      hiddenProblems,
      teamRules: this.teamRules,
      largeLogs,
      log,
      profiles,
    };
  }

  /**
   * Runs a command and shows any error.
   * @param name without `cloudhsm.`
   */
  async run(name: string, args: readonly unknown[]): Promise<unknown> {
    const { commands } = await commandTable();
    let command = this.commands.get(name);
    if (command === undefined) {
      const factory = commands[name];
      if (factory === undefined) throw new Error(`There is no command "${name}".`);
      command = withErrorReporting(factory(this.context), this.report);
      this.commands.set(name, command);
    }
    return await command(...(args as never[]));
  }

  /** Stops running queries, which AWS would keep charging for. */
  async shutDown(): Promise<void> {
    await Promise.race([this.queryRuns.stop(), systemClock.sleep(shutdownTimeoutMs)]);
  }

  get connections(): Pick<Connections, 'all' | 'source'> {
    return { all: () => this.context.connections.all(), source: this.context.sourceOf };
  }

  dispose(): void {
    vscode.Disposable.from(this.subscription, ...this.late).dispose();
  }
}

/** A separate bundle: opening a log rarely runs a command. */
const commandTable = lazy(
  () => import(/* webpackChunkName: "commands" */ './commands/commandTable.js'),
);

function sampleSource(): LazySource {
  return new LazySource(
    lazy(async () => {
      const { SampleSource } = await import(
        /* webpackChunkName: "sample" */ './sources/sample/sampleSource.js'
      );
      return new SampleSource();
    }),
  );
}
