import type * as vscode from 'vscode';
import type { Assistants } from '../assistants/assistants';
import type { AddedListings } from '../listings/addedListings';
import type { DecodedDocuments } from '../decodedText/decodedDocuments';
import type { LegacyDocuments } from '../decodedText/legacyDocuments';
import type { SourceLogs } from '../decodedText/sourceLogs';
import type { NoLogsDocuments } from '../health/noLogsDocuments';
import type { StreamAddress } from '../addresses/streamAddress';
import type { FindSource, StreamDocuments } from '../streams/streamDocuments';
import type { TrailDocuments } from '../decodedText/trailDocuments';
import type { AuditDocuments } from '../editor/reading/auditDocuments';
import type { HiddenProblems } from '../problems/hiddenProblems';
import type { LargeLogStatus } from '../editor/statusBar/largeLogStatus';
import type { ExplorerEditors } from '../explorer/explorerEditors';
import type { ExplorerTab } from '../explorer/explorerTab';
import type { HealthViews } from '../health/healthViews';
import type { QueryDocuments } from '../queries/queryDocuments';
import type { QueryRuns } from '../queries/queryRuns';
import type { ResultDocuments } from '../queries/resultDocuments';
import type { ClusterTree } from '../tree/clusterTree';
import type { ClientOptions } from '../../sources/cloudwatch/calls/clientSettings';
import type { AwsProfile } from '../../sources/cloudwatch/credentials/profiles';
import type { TeamRules } from '../problems/teamRules';
import type { KeptSafety } from '../../sources/clusterHealth/keptSafety';
import type { Connections } from '../../sources/connections/connections';
import type { ConnectionRetries } from '../platform/connectionRetries';
import type { ConfigValue } from '../platform/configValue';

/** Everything a command depends on. Tests pass a fake. */
export interface CommandContext {
  readonly connections: Connections;
  readonly showSample: ConfigValue<boolean>;
  readonly tree: ClusterTree;
  readonly streams: StreamDocuments;
  readonly decoded: DecodedDocuments;
  readonly trail: TrailDocuments;
  readonly noLogs: NoLogsDocuments;
  /** Finds a connection's source by name. */
  readonly sourceOf: FindSource;
  readonly keptSafety: KeptSafety;
  /** The logs behind decoded views and exports. */
  readonly logs: SourceLogs;
  readonly legacyDocuments: LegacyDocuments;
  readonly queries: QueryDocuments;
  readonly queryRuns: QueryRuns;
  readonly results: ResultDocuments;
  /** Queries that may scan this many bytes or more need confirmation. */
  readonly askAboveBytes: () => number;
  /** A stream's ARN, if known. */
  readonly arnOf: (address: StreamAddress, signal?: AbortSignal) => Promise<string | undefined>;
  readonly nowMs: () => number;
  readonly version: string;
  readonly extensionUri: vscode.Uri;
  /** Loaded on first use. */
  readonly healthViews: () => Promise<HealthViews>;
  /** Loaded on first use. */
  readonly explorers: () => Promise<ExplorerEditors>;
  readonly activeExplorer: () => ExplorerTab | undefined;
  /** Whether `workbench.editorAssociations` selects text instead of the explorer. */
  readonly prefersText: () => boolean;
  readonly audit: AuditDocuments;
  readonly hiddenProblems: HiddenProblems;
  readonly teamRules: TeamRules;
  readonly listings: AddedListings;
  /** The user's last answers, kept for all windows. */
  readonly globalState: vscode.Memento;
  readonly assistants: Assistants;
  /** Tracks logs that are too large for extensions. */
  readonly largeLogs: Pick<LargeLogStatus, 'add'>;
  readonly log: vscode.LogOutputChannel;
  /** The profiles of the AWS configuration files. */
  readonly profiles: () => Promise<readonly AwsProfile[]>;
  readonly clientOptions: ClientOptions;
  /** Makes every connection read its credentials again before its next request. */
  readonly renewCredentials: () => void;
  readonly retries: Pick<ConnectionRetries, 'request'>;
}

/** Called by VS Code with the arguments of a menu, tree node or key binding. */
export type CommandHandler = (...args: never[]) => unknown;

export type CommandFactory = (context: CommandContext) => CommandHandler;
