import type { DescribeLogStreamsResponse, LogGroup } from '@aws-sdk/client-cloudwatch-logs';
import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { clusterId } from '../model/healthSource';
import { type AwsConnection, defaultLogGroupPrefix } from '../model/connection';
import type { Retries } from '../retries';
import { HumanError } from '../humanError';
import { type ListPage, collectPages } from '../model/listPage';
import type { Cluster, LogStream } from '../model/logGroup';
import {
  accountOf,
  type LogGroupArn,
  logStreamArn,
  withoutWildcard,
  logGroupNameOf,
  parseLogGroupArn,
} from '../model/arn';
import type { ServiceClient } from './calls/serviceClient';
import { awsCauseOf, classifyAwsError } from './errors/awsErrorKind';
import { deliveryClassName } from './errors/queryErrors';
import type { LogsApi } from './logsApi';
import { getOrAdd, groupBy } from '../../log/collections/maps';

/** The service's maximum. */
const listPageSize = 50;
/** An error message waits no longer for the names of similar log groups. */
const similarTimeoutMs = 5000;

/** Source: CloudWatch Logs User Guide, Log classes; the names are AWS's own. */
const limitedClassNames: ReadonlyMap<string | undefined, string> = new Map([
  ['INFREQUENT_ACCESS', 'Infrequent Access'],
  ['ESSENTIALS', 'Essentials'],
  ['DELIVERY', deliveryClassName],
]);

export interface GroupChoice {
  /** The log groups that were named by ARN. No other group of such a name is read. */
  readonly arns?: readonly LogGroupArn[];
  /** Called when a name that several linked accounts have is taken to mean the first. */
  readonly onSharedName?: (logGroup: string, account: string, otherArns: readonly string[]) => void;
}

/**
 * Lists the log groups (clusters) and log streams of one account and region. A log group is identified by its name, so
 * that stored addresses stay valid, and by its ARN only if linked accounts share the name.
 */
export class LogLists {
  private readonly prefix: string;
  private readonly isLinked: boolean;
  /** The ARN that each name stands for. */
  private readonly arns = new Map<string, string>();
  /** Class names of the log groups known to have a limited class, by log group. */
  private readonly limitedClasses = new Map<string, string>();

  /** By the name that was not found. Many requests may fail for it at once. */
  private readonly similar = new Map<string, Promise<readonly string[]>>();

  /** @param onArn called with each ARN received */
  constructor(
    private readonly connection: AwsConnection,
    private readonly client: ServiceClient<LogsApi>,
    private readonly onArn: (arn: string) => void,
    private readonly choice: GroupChoice,
    private readonly newRetries: () => Retries | undefined,
  ) {
    const { logGroupPrefix = defaultLogGroupPrefix, linkedAccounts } = connection;
    this.prefix = logGroupPrefix;
    this.isLinked = linkedAccounts === true;
  }

  async *clusters(signal?: AbortSignal, start = ''): AsyncIterable<ListPage<Cluster>> {
    const { prefix } = this;
    const typed = logGroupNameOf(start);
    // A pasted full name already has the prefix.
    const pages = this.listGroups(typed.startsWith(prefix) ? typed : `${prefix}${typed}`, signal);
    for await (const { items: groups, hasMore } of pages) {
      const byName = groupBy(groups, ({ logGroupName }) => logGroupName);
      const items = groups.flatMap((group): Cluster | [] => {
        const { logGroupName, retentionInDays, retentionPolicyName, storedBytes } = group;
        if (logGroupName === undefined) return [];
        const arn = arnOfGroup(group);
        const isShared = byName.get(logGroupName)?.some((one) => arnOfGroup(one) !== arn);
        const logGroup = isShared && arn !== undefined ? arn : logGroupName;
        this.remember(logGroup, group);
        return {
          logGroup,
          name: clusterName(logGroupName, prefix),
          arn,
          ...(retentionInDays !== undefined && { retentionDays: retentionInDays }),
          ...(retentionPolicyName && { retentionPolicy: retentionPolicyName }),
          ...(storedBytes !== undefined && { storedBytes }),
        };
      });
      yield { items, hasMore };
    }
  }

  async *streams(
    cluster: Cluster,
    signal?: AbortSignal,
    start = '',
  ): AsyncIterable<ListPage<LogStream>> {
    const { logGroup } = cluster;
    const request = {
      ...(await this.groupParameter(logGroup, signal)),
      // The service cannot order by time when filtering by prefix.
      ...(start === ''
        ? { orderBy: 'LastEventTime' as const, descending: true }
        : { logStreamNamePrefix: start }),
      limit: listPageSize,
    };
    const what = { operation: 'DescribeLogStreams', logGroup } as const;
    const streamsIn = ({ logStreams = [] }: DescribeLogStreamsResponse) =>
      logStreams.flatMap((stream): LogStream | [] => {
        const { logStreamName: name, arn, creationTime, lastIngestionTime } = stream;
        const firstEventTime = stream.firstEventTimestamp;
        if (name === undefined) return [];
        if (arn !== undefined) this.reportArn(arn);
        const derivedArn = cluster.arn === undefined ? undefined : logStreamArn(cluster.arn, name);
        return {
          cluster,
          name,
          kind: streamKind(name, cluster.name),
          arn: arn ?? derivedArn,
          ...(firstEventTime !== undefined && { firstEventTime }),
          lastEventTime: stream.lastEventTimestamp,
          ...(creationTime !== undefined && { creationTime }),
          ...(lastIngestionTime !== undefined && { lastIngestionTime }),
        };
      });
    yield* this.client.pages(what, request, signal, streamsIn, this.newRetries());
  }

  /** See `LogSource.findSimilarGroups`. */
  findSimilarGroups(name: string): Promise<readonly string[]> {
    if (!name.startsWith(defaultLogGroupPrefix)) return Promise.resolve([]);
    const text = name.slice(1);
    const request = {
      logGroupNamePattern: text,
      ...(this.isLinked && { includeLinkedAccounts: true }),
    };
    const list = async (): Promise<readonly string[]> => {
      const signal = AbortSignal.timeout(similarTimeoutMs);
      const answers = await this.client.all({ operation: 'DescribeLogGroups' }, request, signal);
      const groups = answers.flatMap(({ logGroups = [] }) => logGroups);
      const names = new Set(groups.map(({ logGroupName = '' }) => logGroupName));
      return [...names].filter((one) => one.includes(text) && !one.startsWith(name));
    };
    // The names only improve a message.
    return getOrAdd(this.similar, name, () => list().catch(() => []));
  }

  /** Returns the request parameter for a log group. Linked accounts require the ARN. */
  async groupParameter(
    logGroup: string,
    signal?: AbortSignal,
  ): Promise<{ readonly logGroupName: string } | { readonly logGroupIdentifier: string }> {
    return this.needsArn(logGroup)
      ? { logGroupIdentifier: await this.resolveArn(logGroup, signal) }
      : { logGroupName: logGroup };
  }

  /** Returns the StartQuery parameter for several log groups. */
  async queryParameter(
    logGroups: readonly string[],
    signal?: AbortSignal,
  ): Promise<{ readonly logGroupNames: string[] } | { readonly logGroupIdentifiers: string[] }> {
    if (!logGroups.some((one) => this.needsArn(one))) return { logGroupNames: [...logGroups] };
    const identifiers = logGroups.map((one) => this.resolveArn(one, signal));
    return { logGroupIdentifiers: await Promise.all(identifiers) };
  }

  /** Returns the class name if the log group is known to lack features of the Standard class. */
  limitedClass(logGroup: string): string | undefined {
    return this.limitedClasses.get(logGroup);
  }

  /**
   * @param logGroup a name or an ARN
   * @param keepsTrying whether to retry after the SDK has given up
   * @throws HumanError if the group is one of `choice.arns`, and the connection does not see it
   */
  async findGroup(
    logGroup: string,
    signal?: AbortSignal,
    keepsTrying = true,
  ): Promise<LogGroup | undefined> {
    const name = logGroupNameOf(logGroup);
    let named: readonly LogGroup[] = [];
    for await (const { items } of this.listGroups(name, signal, { logGroup }, keepsTrying)) {
      named = items.filter(({ logGroupName }) => logGroupName === name);
      break; // an exact match sorts first
    }
    const explicit = this.explicitArnOf(logGroup);
    // Resolve a name to the same account as before, as long as that account has the log group.
    const earlier = named.map(arnOfGroup).find((arn) => arn === this.arns.get(name));
    const wanted = (explicit ?? parseLogGroupArn(logGroup))?.arn ?? earlier;
    const group = named.find((one) => !wanted || [wanted, undefined].includes(arnOfGroup(one)));
    if (explicit !== undefined && group === undefined) throw this.notFoundError(explicit, named);
    if (group !== undefined) this.remember(logGroup, group);
    const [first = '', ...others] = new Set(named.flatMap((one) => arnOfGroup(one) ?? []));
    if (wanted === undefined && others.length > 0)
      this.choice.onSharedName?.(name, accountOf(first) ?? '', others);
    return group;
  }

  /**
   * The ARN of a log group, or its name if it has none.
   * @param listed its ARN from an earlier list
   */
  async resolveArn(logGroup: string, signal?: AbortSignal, listed?: string): Promise<string> {
    if (parseLogGroupArn(logGroup) !== undefined) return withoutWildcard(logGroup);
    const explicit = this.explicitArnOf(logGroup);
    const known = (explicit === undefined ? listed : undefined) ?? this.arns.get(logGroup);
    if (known !== undefined) return known;
    if (explicit === undefined)
      return arnOfGroup((await this.findGroup(logGroup, signal)) ?? {}) ?? logGroup;
    try {
      await this.findGroup(logGroup, signal);
    } catch (error) {
      // Reading needs no permission to list, and the service checks the ARN too.
      if (classifyAwsError(awsCauseOf(error), this.connection) !== 'accessDenied') throw error;
    }
    this.arns.set(logGroup, explicit.arn);
    return explicit.arn;
  }

  private needsArn(logGroup: string): boolean {
    return (
      this.isLinked || (this.explicitArnOf(logGroup) ?? parseLogGroupArn(logGroup)) !== undefined
    );
  }

  /** With linked accounts, yields all groups as one page, so that the caller can detect shared names. */
  private async *listGroups(
    logGroupNamePrefix: string,
    signal: AbortSignal | undefined,
    target?: { readonly logGroup: string },
    keepsTrying = true,
  ): AsyncIterable<ListPage<LogGroup>> {
    const linked = this.isLinked && { includeLinkedAccounts: true };
    const request = { logGroupNamePrefix, limit: listPageSize, ...linked };
    const what = { operation: 'DescribeLogGroups', ...target } as const;
    const pages = this.client.pages(
      what,
      request,
      signal,
      ({ logGroups = [] }) => logGroups,
      keepsTrying ? this.newRetries() : undefined,
    );
    if (this.isLinked) yield { items: await collectPages(pages), hasMore: false };
    else yield* pages;
  }

  private explicitArnOf(name: string): LogGroupArn | undefined {
    return this.choice.arns?.find(({ logGroup }) => logGroup === name);
  }

  /** @param named the groups of that name that the connection sees */
  private notFoundError({ arn, account }: LogGroupArn, named: readonly LogGroup[]): HumanError {
    const [seen] = named.flatMap((one) => accountOf(arnOfGroup(one) ?? '') ?? []);
    const fact =
      seen === undefined || seen === account
        ? l10n.t('These credentials see no log group {0}.', printable(arn, 700))
        : l10n.t(
            'The ARN names account {0}, but these credentials see that log group in account {1}.',
            account,
            seen,
          );
    const advice = this.isLinked
      ? l10n.t('Correct the ARN, or use --profile for account {0}.', account)
      : l10n.t(
          'Correct the ARN, use --profile for account {0}, or add --linked-accounts if this account monitors it.',
          account,
        );
    return new HumanError(`${fact} ${advice}`);
  }

  /** Quotas apply to the calling account, not to a linked one. */
  private reportArn(arn: string): void {
    if (!this.isLinked) this.onArn(arn);
  }

  /** @param logGroup the name or ARN by which callers ask for the group */
  private remember(logGroup: string, group: LogGroup): void {
    const className = limitedClassNames.get(group.logGroupClass);
    if (className !== undefined) this.limitedClasses.set(logGroup, className);
    const arn = arnOfGroup(group);
    if (arn === undefined) return;
    this.reportArn(arn);
    if (this.explicitArnOf(logGroup) === undefined) this.arns.set(logGroup, arn);
  }
}

function arnOfGroup({ logGroupArn, arn = logGroupArn }: LogGroup): string | undefined {
  return arn === undefined ? undefined : withoutWildcard(arn);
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
  return name === clusterId({ logGroup: clusterName }) ? 'certificates' : 'other';
}
