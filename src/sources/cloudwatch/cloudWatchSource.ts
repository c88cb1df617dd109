import { asHumanError, HumanError } from '../humanError';
import { systemClock } from '../clock';
import type { AwsConnection, EndpointOverride } from '../model/connection';
import {
  type EventPage,
  type FoundPage,
  type LiveOptions,
  type LiveUpdate,
  type LogSource,
  maxStreamNames,
  newestFirstSinceMs,
  type ReadingPace,
  type StreamReadOptions,
  type SearchOptions,
  seemsActiveSince,
} from '../model/logSource';
import { type RetryListener, Retries } from '../retries';
import { collectPages, type ListPage } from '../model/listPage';
import type {
  Cluster,
  ClusterIdentity,
  GroupSettings,
  KnownStream,
  LogStream,
} from '../model/logGroup';
import { getOrAdd } from '../../log/collections/maps';
import { endOfTimeMs } from '../model/timeRange';
import { accountOf } from '../model/arn';
import { clusterId, type HealthSource } from '../model/healthSource';
import type { InsightsSource } from '../model/insightsSource';
import { listEndpointOverrides } from './calls/serviceConnection';
import { type GroupChoice, LogLists } from './logLists';
import { type LogsApi, type LogsApiListener, openLogsApi } from './logsApi';
import { StreamPager } from './streamPager';
import { CloudWatchInsights } from './cloudWatchInsights';
import { awsCauseOf, classifyAwsError } from './errors/awsErrorKind';
import { deliveryClassName, mayBeLogClassError, logClassError } from './errors/queryErrors';
import { liveUpdates, explainLiveTailRefusal, checkLiveTailRegion } from './liveTail';
import { type ApiRates, RequestRates } from './calls/requestRates';
import {
  type ResponseOf,
  type CallTarget,
  nextPageToken,
  type RequestOf,
  ServiceClient,
  type ServiceClientOptions,
} from './calls/serviceClient';

/** Smaller clock skew is ignored: the Date header has whole seconds and arrives with a delay. */
const minSkewMs = 60_000;

export interface CloudWatchOptions extends ServiceClientOptions, GroupChoice {
  /** Defaults to the AWS SDK. */
  readonly open?: typeof openLogsApi;
  /** Rate limiters, shared by all sources in the process. */
  readonly rates?: RequestRates;
  /** Turns on retries of list requests, and is called when they fail repeatedly. */
  readonly onListRetry?: RetryListener | undefined;
  /** Whether a log group's settings are asked for only once, for a source that serves one reading. */
  readonly remembersSettings?: boolean;
}

/** Reads the clusters of one account and region from CloudWatch Logs, on demand. */
export class CloudWatchSource implements LogSource {
  private readonly client: ServiceClient<LogsApi>;
  private readonly rates: ApiRates;
  private readonly lists: LogLists;
  /** By cluster id. */
  private readonly nameTags = new Map<string, string | undefined>();
  private clockSkewMs = 0;
  /** Whether all retries of the last request for settings failed. Later callers then do not wait again. */
  private areSettingsDown = false;
  /** By log group. */
  private readonly knownSettings = new Map<string, Promise<GroupSettings | undefined>>();
  private healthSource: Promise<HealthSource> | undefined;
  readonly insights: InsightsSource;
  readonly hasLinkedAccounts: boolean;
  searchDenial: HumanError | undefined;

  constructor(
    private readonly connection: AwsConnection,
    private readonly options: CloudWatchOptions = {},
  ) {
    const { open = openLogsApi, rates = new RequestRates(systemClock) } = options;
    this.rates = rates.for(connection);
    this.hasLinkedAccounts = connection.linkedAccounts === true;
    const listener: LogsApiListener = {
      onThrottled: (operation, at) => this.rates.of(operation).throttled(at),
      onClock: (ahead) => (this.clockSkewMs = ahead),
    };
    this.client = new ServiceClient(
      connection,
      'logs',
      (resolved) => open(resolved, listener, options),
      options,
      (operation) => this.rates.of(operation),
      (logGroup) => this.findSimilarGroups(logGroup),
    );
    const onArn = (arn: string): void => {
      // Quotas are per account.
      const account = accountOf(arn);
      if (account !== undefined) this.rates.learnAccount(account);
    };
    const { onListRetry } = options;
    const newRetries = () =>
      onListRetry && new Retries(rates.clock, () => Math.random(), onListRetry);
    this.lists = new LogLists(connection, this.client, onArn, options, newRetries);
    this.insights = new CloudWatchInsights(this.client, this.lists, () => this.clockAhead);
  }

  health(): Promise<HealthSource> {
    this.healthSource ??= this.openHealth();
    return this.healthSource;
  }

  identify(cluster: Cluster): ClusterIdentity {
    const id = clusterId(cluster);
    return { id, nameTag: this.nameTags.get(id), region: this.connection.region };
  }

  endpoints(): Promise<readonly EndpointOverride[]> {
    return listEndpointOverrides(this.connection);
  }

  service(): Promise<AwsConnection> {
    return this.client.connection();
  }

  get clockAhead(): number {
    return Math.abs(this.clockSkewMs) < minSkewMs ? 0 : this.clockSkewMs;
  }

  get pace(): ReadingPace {
    return this.rates.of('GetLogEvents');
  }

  settings(
    { logGroup }: Cluster,
    signal?: AbortSignal,
    keepsTrying = true,
  ): Promise<GroupSettings | undefined> {
    const read = () => this.readSettings(logGroup, signal, keepsTrying);
    if (this.options.remembersSettings !== true) return read();
    return getOrAdd(this.knownSettings, logGroup, () =>
      read().catch((error: unknown) => {
        // Only a refusal would be the same the next time.
        if (classifyAwsError(awsCauseOf(error), this.connection) !== 'accessDenied')
          this.knownSettings.delete(logGroup);
        throw error;
      }),
    );
  }

  private async readSettings(
    logGroup: string,
    signal: AbortSignal | undefined,
    keepsTrying: boolean,
  ): Promise<GroupSettings | undefined> {
    const group = await this.lists
      .findGroup(logGroup, signal, keepsTrying && !this.areSettingsDown)
      .catch((error: unknown) => {
        this.areSettingsDown ||=
          keepsTrying && error instanceof HumanError && error.nature === 'passing';
        throw error;
      });
    this.areSettingsDown = false;
    if (group === undefined) return undefined;
    return {
      retentionDays: group.retentionInDays,
      ...(group.retentionPolicyName && { retentionPolicy: group.retentionPolicyName }),
      hasDeletionProtection: group.deletionProtectionEnabled === true,
      createdAtMs: group.creationTime,
    };
  }

  clusters(signal?: AbortSignal, start?: string): AsyncIterable<ListPage<Cluster>> {
    return this.lists.clusters(signal, start);
  }

  findSimilarGroups(name: string): Promise<readonly string[]> {
    return this.lists.findSimilarGroups(name);
  }

  streams(
    cluster: Cluster,
    signal?: AbortSignal,
    start?: string,
  ): AsyncIterable<ListPage<LogStream>> {
    return this.lists.streams(cluster, signal, start);
  }

  /**
   * Yields the service's pages, up to 1 MB each. Most empty pages are skipped, but not the last, whose
   * `next` is undefined. A `next` token is valid for 24 hours.
   */
  read(stream: KnownStream, options: StreamReadOptions): AsyncIterable<EventPage> {
    return new StreamPager(this, stream, options, (range, from) =>
      this.requestEvents(stream, { ...options, range, from }),
    ).pages();
  }

  private async requestEvents(
    { cluster: { logGroup }, name }: KnownStream,
    { direction, range, pageEvents, hasIngestionTimes, signal, from: token }: StreamReadOptions,
  ): Promise<EventPage> {
    const older = direction === 'older';
    const request = {
      ...(await this.lists.groupParameter(logGroup, signal)),
      logStreamName: name,
      startFromHead: !older,
      ...(pageEvents !== undefined && { limit: pageEvents }),
      ...(range !== undefined && range.from > 0 && { startTime: range.from }),
      ...(range !== undefined && range.to < endOfTimeMs && { endTime: range.to }),
      ...(token !== undefined && { nextToken: token }),
    };
    const target = { operation: 'GetLogEvents', logGroup, logStream: name } as const;
    const answer = await this.requestPage(target, request, signal);
    const next = nextPageToken(older ? answer.nextBackwardToken : answer.nextForwardToken, token);
    const events = (answer.events ?? []).map(({ timestamp = 0, message = '', ingestionTime = 0 }) =>
      hasIngestionTimes ? { timestamp, message, ingestionTime } : { timestamp, message },
    );
    return { events, next };
  }

  async *liveTail(
    { arn, logGroup }: Cluster,
    { streams, pattern = '', signal }: LiveOptions,
  ): AsyncIterable<LiveUpdate> {
    const unavailable = checkLiveTailRegion(await this.client.connection());
    if (unavailable !== undefined) throw unavailable;
    const request = {
      // StartLiveTail needs an ARN. If there is none, the service rejects the name.
      logGroupIdentifiers: [await this.lists.resolveArn(logGroup, signal, arn)],
      // With more streams than the limit, the caller filters.
      ...(streams !== undefined &&
        streams.length <= maxStreamNames && { logStreamNames: [...streams] }),
      ...(pattern !== '' && { logEventFilterPattern: pattern }),
    };
    const target = { operation: 'StartLiveTail', logGroup } as const;
    const ending = new AbortController();
    const until = signal === undefined ? ending.signal : AbortSignal.any([ending.signal, signal]);
    let answer;
    try {
      answer = await this.client.call(target, request, until);
    } catch (error) {
      throw explainLiveTailRefusal(error);
    }
    try {
      yield* liveUpdates(answer.responseStream);
    } catch (error) {
      signal?.throwIfAborted();
      throw await this.client.explainError(error, target);
    } finally {
      ending.abort();
    }
  }

  /** Yields the service's pages, including the empty ones it returns while scanning. The caller sets a limit. */
  async *search(
    cluster: Cluster,
    { pattern, range, streams, isOldestFirst, pageEvents, from, signal }: SearchOptions,
  ): AsyncIterable<FoundPage> {
    const { logGroup } = cluster;
    // With more streams than the limit, the caller filters.
    const named = streams !== undefined && streams.length <= maxStreamNames ? streams : undefined;
    const request = {
      ...(await this.lists.groupParameter(logGroup, signal)),
      // The service's range is inclusive at both ends.
      startTime: range.from,
      ...(range.to < endOfTimeMs && { endTime: range.to - 1 }),
      ...(range.from >= newestFirstSinceMs && !isOldestFirst && { startFromHead: false }),
      ...(pageEvents !== undefined && { limit: pageEvents }),
      ...(pattern !== '' && { filterPattern: pattern }),
      ...(named !== undefined && { logStreamNames: [...named] }),
    };
    const target = {
      operation: 'FilterLogEvents',
      logGroup,
      ...(named !== undefined && { logStream: named.join(', ') }),
    } as const;
    let nextToken = from;
    do {
      const paging = nextToken === undefined ? {} : { nextToken };
      const answer = await this.requestPage(target, { ...request, ...paging }, signal).catch(
        async (error: unknown) => {
          const kind = classifyAwsError(awsCauseOf(error), this.connection);
          this.searchDenial = kind === 'accessDenied' ? asHumanError(error) : undefined;
          if (kind !== 'logStreamGone') throw error;
          throw await this.explainMissingStreams(error, cluster, named, signal);
        },
      );
      this.searchDenial = undefined;
      const items = (answer.events ?? []).map(
        ({ logStreamName = '', timestamp = 0, message = '', eventId }) => ({
          stream: logStreamName,
          id: eventId ?? `${logStreamName} ${timestamp} ${message}`,
          timestamp,
          message,
        }),
      );
      nextToken = nextPageToken(answer.nextToken, nextToken);
      yield { items, next: nextToken };
    } while (nextToken !== undefined);
  }

  /** Adds the names of the missing streams to a "stream not found" error, which has none. */
  private async explainMissingStreams(
    error: unknown,
    cluster: Cluster,
    names: readonly string[] = [],
    signal?: AbortSignal,
  ): Promise<unknown> {
    if (names.length < 2) return error;
    const listed = await collectPages(this.streams(cluster, signal));
    const missing = names.filter((name) => !listed.some((stream) => stream.name === name));
    if (missing.length === 0) return error;
    const target = {
      operation: 'FilterLogEvents',
      logGroup: cluster.logGroup,
      logStream: missing.join(', '),
    } as const;
    return this.client.explainError((error as Error).cause, target);
  }

  private async openHealth(): Promise<HealthSource> {
    const { CloudWatchHealth } = await import(
      /* webpackChunkName: "clusterHealth" */ './cloudWatchHealth.js'
    );
    return new CloudWatchHealth(this.connection, {
      ...this.options,
      nowMs: () => Date.now() + this.clockAhead,
      rates: this.rates,
      onFacts: ({ id, nameTag }) => this.nameTags.set(id, nameTag),
      hsms: (cluster, since, signal) => this.hsms(cluster, since, signal),
    });
  }

  /**
   * Lists the HSMs that have logged since a time, from the first page of the most recently active streams. An HSM
   * whose stream metadata lags is still found through its current metrics.
   */
  private async hsms(
    cluster: Cluster,
    since: number,
    signal?: AbortSignal,
  ): Promise<readonly string[]> {
    for await (const { items } of this.streams(cluster, signal)) {
      return items
        .filter((stream) => stream.kind === 'hsm' && seemsActiveSince(stream, since))
        .map(({ name }) => name);
    }
    return [];
  }

  /**
   * Requests a page of events.
   * @throws HumanError that names the log class if that is the reason
   */
  private async requestPage<Name extends 'GetLogEvents' | 'FilterLogEvents'>(
    target: CallTarget<Name> & { readonly logGroup: string },
    request: RequestOf<LogsApi[Name]>,
    signal: AbortSignal | undefined,
  ): Promise<ResponseOf<LogsApi[Name]>> {
    const { logGroup } = target;
    const known = this.lists.limitedClass(logGroup);
    // AWS does not say whether the Delivery class refuses these requests.
    if (known !== undefined && known !== deliveryClassName) throw logClassError(logGroup, known);
    try {
      return await this.client.call(target, request, signal);
    } catch (error) {
      if (!mayBeLogClassError(error)) throw error;
      await this.lists.findGroup(logGroup, signal).catch(() => undefined); // report the first error
      const found = this.lists.limitedClass(logGroup);
      throw found === undefined ? error : logClassError(logGroup, found, error.cause);
    }
  }
}
