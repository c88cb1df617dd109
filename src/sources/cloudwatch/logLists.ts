import type { LogGroup } from '@aws-sdk/client-cloudwatch-logs';
import { type AwsConnection, defaultLogGroupPrefix } from '../connections/connection';
import type { Cluster, ListPage, LogStream } from '../logSource';
import { logStreamArn, withoutWildcard } from './arn';
import type { ServiceClient } from './calls/serviceClient';
import type { LogsApi } from './logsApi';

/** The service's maximum. */
const listPageSize = 50;

/** Source: CloudWatch Logs User Guide, Log classes; the names are AWS's own. */
const insightsOnlyClassNames: ReadonlyMap<string | undefined, string> = new Map([
  ['INFREQUENT_ACCESS', 'Infrequent Access'],
  ['ESSENTIALS', 'Essentials'],
]);

/** Lists the log groups (clusters) and log streams of one account and region. */
export class LogLists {
  private readonly prefix: string;
  private readonly isLinked: boolean;
  /** Cache of log group ARNs, by name. */
  private readonly arns = new Map<string, string>();
  /** Class names of the log groups known to support only Logs Insights, by log group. */
  private readonly insightsOnlyClasses = new Map<string, string>();

  /** @param onArn called with each ARN received */
  constructor(
    { logGroupPrefix = defaultLogGroupPrefix, linkedAccounts }: AwsConnection,
    private readonly client: ServiceClient<LogsApi>,
    private readonly onArn: (arn: string) => void,
  ) {
    this.prefix = logGroupPrefix;
    this.isLinked = linkedAccounts === true;
  }

  clusters(signal?: AbortSignal, start = ''): AsyncIterable<ListPage<Cluster>> {
    const { prefix } = this;
    const request = {
      // A pasted full name already has the prefix.
      logGroupNamePrefix: start.startsWith(prefix) ? start : `${prefix}${start}`,
      limit: listPageSize,
      ...(this.isLinked && { includeLinkedAccounts: true }),
    };
    return this.client.pages(
      { operation: 'DescribeLogGroups' },
      request,
      signal,
      ({ logGroups = [] }) =>
        logGroups.flatMap((group): Cluster[] => {
          const { logGroupName, retentionInDays, storedBytes } = group;
          if (logGroupName === undefined) return [];
          this.learnClass(group);
          const arn = this.arnIn(group);
          return [
            {
              logGroup: logGroupName,
              name: clusterName(logGroupName, prefix),
              arn,
              ...(retentionInDays !== undefined && { retentionDays: retentionInDays }),
              ...(storedBytes !== undefined && { storedBytes }),
            },
          ];
        }),
    );
  }

  async *streams(
    cluster: Cluster,
    signal?: AbortSignal,
    start = '',
  ): AsyncIterable<ListPage<LogStream>> {
    const { logGroup } = cluster;
    const request = {
      ...(await this.named(logGroup, signal)),
      // The service cannot order by time when filtering by prefix.
      ...(start === ''
        ? { orderBy: 'LastEventTime' as const, descending: true }
        : { logStreamNamePrefix: start }),
      limit: listPageSize,
    };
    const what = { operation: 'DescribeLogStreams', logGroup } as const;
    yield* this.client.pages(what, request, signal, ({ logStreams = [] }) =>
      logStreams.flatMap(({ logStreamName: name, arn, lastEventTimestamp }): LogStream[] => {
        if (name === undefined) return [];
        if (arn !== undefined) this.learn(arn);
        const made = cluster.arn === undefined ? undefined : logStreamArn(cluster.arn, name);
        return [
          {
            cluster,
            name,
            kind: streamKind(name, cluster.name),
            arn: arn ?? made,
            lastEventTime: lastEventTimestamp,
          },
        ];
      }),
    );
  }

  /** Returns undefined if the log group does not exist. */
  async arnOf(logGroup: string, signal?: AbortSignal): Promise<string | undefined> {
    const group = await this.group(logGroup, signal);
    return group && this.arnIn(group);
  }

  /** Returns the request parameter for a log group. Linked accounts require the ARN. */
  async named(
    logGroup: string,
    signal?: AbortSignal,
  ): Promise<{ readonly logGroupName: string } | { readonly logGroupIdentifier: string }> {
    return this.isLinked
      ? { logGroupIdentifier: await this.identifier(logGroup, signal) }
      : { logGroupName: logGroup };
  }

  /** Returns the StartQuery parameter for several log groups. */
  async queried(
    logGroups: readonly string[],
    signal?: AbortSignal,
  ): Promise<{ readonly logGroupNames: string[] } | { readonly logGroupIdentifiers: string[] }> {
    if (!this.isLinked) return { logGroupNames: [...logGroups] };
    const identifiers = logGroups.map((one) => this.identifier(one, signal));
    return { logGroupIdentifiers: await Promise.all(identifiers) };
  }

  /** Returns the class name if the log group is known to support only Logs Insights. */
  insightsOnlyClass(logGroup: string): string | undefined {
    return this.insightsOnlyClasses.get(logGroup);
  }

  /** One page is enough: an exact match sorts first. */
  async group(logGroup: string, signal?: AbortSignal): Promise<LogGroup | undefined> {
    const request = {
      logGroupNamePrefix: logGroup,
      limit: listPageSize,
      ...(this.isLinked && { includeLinkedAccounts: true }),
    };
    const what = { operation: 'DescribeLogGroups', logGroup } as const;
    const { logGroups = [] } = await this.client.call(what, request, signal);
    const group = logGroups.find(({ logGroupName }) => logGroupName === logGroup);
    if (group !== undefined) this.learnClass(group);
    return group;
  }

  private async identifier(logGroup: string, signal?: AbortSignal): Promise<string> {
    return this.arns.get(logGroup) ?? (await this.arnOf(logGroup, signal)) ?? logGroup;
  }

  /** Quotas apply to the calling account, not to a linked one. */
  private learn(arn: string): void {
    if (!this.isLinked) this.onArn(arn);
  }

  private learnClass({ logGroupName = '', logGroupClass }: LogGroup): void {
    const name = insightsOnlyClassNames.get(logGroupClass);
    if (name !== undefined) this.insightsOnlyClasses.set(logGroupName, name);
  }

  private arnIn({ logGroupName, logGroupArn, arn = logGroupArn }: LogGroup): string | undefined {
    if (arn === undefined || logGroupName === undefined) return undefined;
    this.learn(arn);
    this.arns.set(logGroupName, withoutWildcard(arn));
    return withoutWildcard(arn);
  }
}

/** Strips the prefix. If nothing is left, uses the last path segment. */
function clusterName(logGroup: string, prefix: string): string {
  return logGroup.slice(prefix.length) || logGroup.slice(logGroup.lastIndexOf('/') + 1) || logGroup;
}

/**
 * Classifies a stream by name: an audit log is named after its HSM (`hsm-…`), the certificate
 * storage log after the cluster.
 * @param clusterName the cluster or log group name
 */
export function streamKind(name: string, clusterName: string): LogStream['kind'] {
  if (name.startsWith('hsm-')) return 'hsm';
  const clusterId = clusterName.slice(clusterName.lastIndexOf('/') + 1);
  return name === clusterId ? 'certificates' : 'other';
}
