import type { AwsConnection, EndpointOverride } from '../../sources/model/connection';
import type { HumanError } from '../../sources/humanError';
import type { Cluster, LogStream } from '../../sources/model/logGroup';
import type { HsmFacts } from '../../sources/model/healthSource';
import type { ClusterFactsList } from './clusterFactsList';
import type { HealthList } from './healthList';
import type { NodeList } from './nodeList';

/** A connection: the bundled sample, or an account and region of AWS. */
export interface ConnectionNode {
  readonly kind: 'connection';
  readonly name: string;
  /** Undefined for the sample. */
  readonly aws: AwsConnection | undefined;
  readonly clusters: NodeList<ClusterNode>;
  readonly facts: ClusterFactsList;
  /** The overrides from the environment or a profile. Reads local files only. */
  readonly endpoints: () => Promise<readonly EndpointOverride[]>;
  /** Why the test of a new or changed connection failed. A refresh or a successful request clears it. */
  testError?: HumanError | undefined;
}

export interface ClusterNode {
  readonly kind: 'cluster';
  readonly connection: ConnectionNode;
  readonly cluster: Cluster;
  /** False for a cluster known only from the CloudHSM API. */
  readonly hasLogGroup: boolean;
  readonly streams: NodeList<StreamNode>;
  /** Undefined if the source only has logs. */
  readonly health: HealthNode | undefined;
}

/** The parent of the rows that say how a cluster is. */
export interface HealthNode {
  readonly kind: 'health';
  readonly parent: ClusterNode;
  readonly list: HealthList;
}

/** Something in a cluster that needs attention, or the statement that nothing does. */
export interface StatusNode {
  readonly kind: 'status';
  readonly parent: HealthNode;
  /** Distinguishes sibling rows. */
  readonly index: number;
  /** As in the page's summary. */
  readonly level: 'high' | 'medium' | 'low' | 'tick';
  /** The label: a few words that fit the sidebar. */
  readonly reason: string;
  readonly detail: string;
  readonly tooltip: string;
  /** Why parts were not read. They are its children. */
  readonly errors: readonly HumanError[];
}

export interface StreamNode {
  readonly kind: 'stream';
  readonly parent: ClusterNode;
  readonly stream: LogStream;
}

/** An HSM of the cluster that has no log stream. */
export interface HsmNode {
  readonly kind: 'hsm';
  readonly parent: ClusterNode;
  readonly hsm: HsmFacts;
}

/** A possible reason why a cluster has no streams, or the link to the check. */
export interface NoLogsNode {
  readonly kind: 'noLogs';
  readonly parent: ClusterNode;
  readonly reason: 'noHsm' | 'new' | 'role' | 'region' | 'check';
}

/** The first row of a list that is filtered by name. */
export interface FilterNode {
  readonly kind: 'filter';
  readonly parent: ConnectionNode | ClusterNode;
  readonly text: string;
  /** How many are shown. */
  readonly count: number;
}

/** An endpoint override from the environment or a profile. */
export interface EndpointNode {
  readonly kind: 'endpoint';
  readonly parent: ConnectionNode;
  readonly endpoint: EndpointOverride;
}

/** The "Load more…" row. */
export interface MoreNode {
  readonly kind: 'more';
  readonly parent: ConnectionNode | ClusterNode;
}

/** Explains why a list is empty or incomplete. */
export interface MessageNode {
  readonly kind: 'message';
  /** Undefined for an invalid connection in the settings. */
  readonly parent: ConnectionNode | ClusterNode | HealthNode | StatusNode | undefined;
  /** Undefined for a list that is simply empty. */
  readonly error: HumanError | undefined;
  /** Distinguishes sibling messages. */
  readonly index?: number;
}

/** A row that runs a command. Inline buttons show only under the mouse. */
export interface ActionNode {
  readonly kind: 'action';
  readonly parent: MessageNode['parent'];
  readonly command:
    | 'addConnection'
    | 'changeRegion'
    | 'editConnections'
    | 'findClusters'
    | 'openManual'
    | 'retry'
    | 'showLog'
    | 'signIn';
  /** The message above it, if the command is its remedy. */
  readonly message?: MessageNode;
}

export type TreeNode =
  | ConnectionNode
  | ClusterNode
  | StreamNode
  | HealthNode
  | StatusNode
  | HsmNode
  | NoLogsNode
  | FilterNode
  | EndpointNode
  | MoreNode
  | MessageNode
  | ActionNode;

/** Undefined at the top of the tree. */
export function parentNodeOf(node: TreeNode): TreeNode | undefined {
  if (node.kind === 'connection') return undefined;
  return node.kind === 'cluster' ? node.connection : node.parent;
}

/** A node's connection; undefined for the other rows at the top. */
export function connectionNodeOf(node: StreamNode | ClusterNode | ConnectionNode): ConnectionNode;
export function connectionNodeOf(node: TreeNode): ConnectionNode | undefined;
export function connectionNodeOf(node: TreeNode): ConnectionNode | undefined {
  if (node.kind === 'connection') return node;
  const parent = parentNodeOf(node);
  return parent && connectionNodeOf(parent);
}

/** The nearest node that owns a list, which is reloaded when `node` is refreshed. */
export function listOwner(
  node: TreeNode | undefined,
): ConnectionNode | ClusterNode | HealthNode | undefined {
  if (node === undefined) return undefined;
  const isOwner = node.kind === 'connection' || node.kind === 'cluster' || node.kind === 'health';
  return isOwner ? node : listOwner(node.parent);
}

/** Leaves out the nodes that are below another of them. */
export function outermostNodes(nodes: readonly TreeNode[]): readonly TreeNode[] {
  const all = new Set(nodes);
  const isBelow = (node: TreeNode): boolean => {
    const parent = parentNodeOf(node);
    return parent !== undefined && (all.has(parent) || isBelow(parent));
  };
  return nodes.filter((node) => !isBelow(node));
}

/**
 * The rows that an item of a row's menu acts on.
 * @param selection the command's second argument, which VS Code passes if the row is one of several selected
 */
export function menuRows<Row extends TreeNode>(row: Row, selection: unknown): readonly Row[] {
  // VS Code offers only the items that every selected row has.
  return Array.isArray(selection) && selection.length > 0 ? (selection as Row[]) : [row];
}

/** A connection's clusters or a cluster's streams. */
export function listOf(
  node: ConnectionNode | ClusterNode,
): NodeList<ClusterNode> | NodeList<StreamNode> {
  return node.kind === 'connection' ? node.clusters : node.streams;
}
