/** The interface between log providers (CloudWatch, the sample, test fakes) and the layers above. */
import * as l10n from '@vscode/l10n';
import type { NamedListing } from '../../log/listings/listing';
import { dayMs, type MsRange } from '../../log/time/units';
import type { HealthSource } from './healthSource';
import type { AwsConnection, EndpointOverride } from './connection';
import type { InsightsSource } from './insightsSource';
import { allTime } from './timeRange';
import { HumanError } from '../humanError';
import type {
  Cluster,
  ClusterIdentity,
  GroupSettings,
  KnownStream,
  LogStream,
  StoredEvent,
} from './logGroup';
import { type ListPage, collectPages, findInPages } from './listPage';

/** A page of events, oldest first. May be empty. */
export interface EventPage {
  readonly events: readonly StoredEvent[];
  /** Token for the next page in the same direction. Undefined at the end. */
  readonly next: string | undefined;
}

export interface StreamReadOptions {
  /**
   * `older` pages back from the newest event, `newer` forward from the oldest. Within a page,
   * events are always oldest first.
   */
  readonly direction: 'older' | 'newer';
  /** `older` starts at the end of the range, `newer` at its start. Defaults to the whole stream. */
  readonly range?: MsRange;
  /** Resumes at the `next` of an earlier page in the same direction. */
  readonly from?: string | undefined;
  /** Maximum events per page. By default the source decides. */
  readonly pageEvents?: number;
  /** Whether the events are to have their `ingestionTime`, if the source knows it. */
  readonly hasIngestionTimes?: boolean;
  readonly signal?: AbortSignal | undefined;
}

export interface LiveEvent {
  readonly streamName: string;
  readonly event: StoredEvent;
}

/** Events since the last update. Sent when the session starts, then once per second. */
export interface LiveUpdate {
  /** May be empty. */
  readonly events: readonly LiveEvent[];
  /** Whether the service dropped events because there were too many. */
  readonly isSampled: boolean;
}

export interface LiveOptions {
  /** Defaults to all streams in the cluster, including new ones. */
  readonly streams?: readonly string[] | undefined;
  /** A CloudWatch Logs filter pattern. Matches every event if empty or omitted. */
  readonly pattern?: string;
  readonly signal?: AbortSignal | undefined;
}

export interface FoundEvent extends StoredEvent {
  /** The name of its stream. */
  readonly stream: string;
  /** Unique within the log group. */
  readonly id: string;
}

/** A page of search results. May be empty. */
export interface FoundPage {
  readonly items: readonly FoundEvent[];
  /** Pagination token. Undefined on the last page. */
  readonly next: string | undefined;
}

/**
 * Ranges that start at or after this time can be searched newest first. Source: CloudWatch Logs API
 * Reference, FilterLogEvents.
 */
export const newestFirstSinceMs = Date.UTC(2024, 0, 1);

/** Stream names per request. Source: the service model, InputLogStreamNames. */
export const maxStreamNames = 100;

export interface SearchOptions {
  /** A CloudWatch Logs filter pattern. Matches every event if empty. */
  readonly pattern: string;
  readonly range: MsRange;
  /** Defaults to all streams in the cluster. */
  readonly streams?: readonly string[] | undefined;
  /** Keeps events of one millisecond in the order in which `read` gives them. */
  readonly isOldestFirst?: boolean;
  /** Maximum events per page. By default the source decides. */
  readonly pageEvents?: number;
  /** The `next` of an earlier page of the same search. */
  readonly from?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface ReadingPace {
  /** Whether the service throttled recently. */
  readonly isThrottled: boolean;
  /** Whether requests are queued, in which case another reader adds no speed. */
  readonly isAwaited: boolean;
}

/**
 * Provides logs, fetching each page on demand. Methods throw `HumanError` for problems that a user
 * can fix.
 */
export interface LogSource {
  /** The lists of keys and users that come with the logs. Only the sample has any. */
  listings?(): Promise<readonly NamedListing[]>;
  /** Returns the same instance each time. Omitted if the source has only logs. */
  health?(): Promise<HealthSource>;
  /** Sends no request, so it has the `Name` tag only once `health` has described the cluster. Omitted if the source does not call AWS. */
  identify?(cluster: Cluster): ClusterIdentity;
  /** Lists the endpoints that the environment or a profile sets. Omitted if the source does not call AWS. */
  endpoints?(): Promise<readonly EndpointOverride[]>;
  /** Where CloudWatch Logs is reached. Omitted if the source does not call AWS. */
  service?(): Promise<Pick<AwsConnection, 'region' | 'endpoint'>>;
  /**
   * Lists clusters in the service's order.
   * @param namePrefix a name prefix, which small sources may ignore
   */
  clusters(signal?: AbortSignal, namePrefix?: string): AsyncIterable<ListPage<Cluster>>;
  /**
   * The log groups whose names have a prefix before CloudHSM's usual name or its start, as in a log archive account.
   * Asks once for each name, and finds none if that fails. Omitted if the source does not call AWS.
   */
  findSimilarGroups?(name: string): Promise<readonly string[]>;
  /**
   * Lists a cluster's streams, most recently active first.
   * @param namePrefix a name prefix, which also sorts by name; small sources may ignore it
   */
  streams(
    cluster: Cluster,
    signal?: AbortSignal,
    namePrefix?: string,
  ): AsyncIterable<ListPage<LogStream>>;
  /**
   * Service clock minus local clock at the last response, in ms. Omitted or 0 if unknown or small.
   */
  readonly clockAhead?: number;
  /** Whether a log group may belong to another account than the caller's. */
  readonly hasLinkedAccounts?: boolean;
  /**
   * Resolves to undefined if the log group does not exist. Omitted if the source does not call AWS.
   * @param keepsTrying false gives up within seconds, for a caller that can do without the answer
   */
  settings?(
    cluster: Cluster,
    signal?: AbortSignal,
    keepsTrying?: boolean,
  ): Promise<GroupSettings | undefined>;
  /** The current rate limit of `read`, if any. */
  readonly pace?: ReadingPace;
  /** Yields at least one page, even for a range without events. */
  read(stream: KnownStream, options: StreamReadOptions): AsyncIterable<EventPage>;
  /**
   * Streams a cluster's events until the service ends the session. Throws an `unavailable` error if
   * live tail cannot be used here. Omitted if the source never supports it.
   */
  liveTail?(cluster: Cluster, options: LiveOptions): AsyncIterable<LiveUpdate>;
  /**
   * Yields matching events, newest first for ranges from `newestFirstSinceMs` on. Emulators may use
   * any order. Omitted if the source does not support filter patterns.
   */
  search?(cluster: Cluster, options: SearchOptions): AsyncIterable<FoundPage>;
  /** The error of the last `search`, if that lacked its permission. */
  readonly searchDenial?: HumanError | undefined;
  /** Omitted if the source does not support Logs Insights. */
  readonly insights?: InsightsSource;
}

/** Lists all streams, sorted by name. */
export async function listAllStreams(
  source: LogSource,
  cluster: Cluster,
  signal?: AbortSignal,
): Promise<readonly LogStream[]> {
  const streams = await collectPages(source.streams(cluster, signal));
  return streams.sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Looks up a stream's metadata. Ignores failures, because reading must work offline and without that permission. */
export async function lookUpStream(
  source: LogSource,
  stream: KnownStream,
  signal?: AbortSignal,
): Promise<KnownStream> {
  if (source.service === undefined) return stream;
  try {
    // An exact match sorts first.
    const first = await findInPages(source.streams(stream.cluster, signal, stream.name));
    return first?.name === stream.name ? first : stream;
  } catch (error) {
    if (error instanceof HumanError || signal?.aborted === true) return stream;
    throw error;
  }
}

/** Margin for a stale last event time, in ms. Far more than the usual lag. */
const metadataLagMs = dayMs;

/**
 * Whether a stream's metadata suggests events since a time (Unix ms). It can lag without a limit, so only a request
 * for events can rule them out.
 */
export function seemsActiveSince(
  { lastEventTime }: Pick<LogStream, 'lastEventTime'>,
  sinceMs: number,
): boolean {
  return lastEventTime === undefined || lastEventTime + metadataLagMs >= sinceMs;
}

export async function openHealthSource(source: LogSource): Promise<HealthSource> {
  if (source.health !== undefined) return source.health();
  throw new HumanError(l10n.t('This connection provides only logs. Choose another one.'));
}

/**
 * The size of the first page: a few screens. Transferring and decoding more takes as long as
 * another round trip.
 */
export const firstPageEvents = 250;

/** Reads a stream's newest events, or with the direction `newer`, its oldest. */
export async function readFirstPage(
  source: LogSource,
  stream: KnownStream,
  signal?: AbortSignal,
  {
    direction = 'older',
    range = allTime,
    pageEvents = firstPageEvents,
  }: Partial<StreamReadOptions> = {},
): Promise<readonly StoredEvent[]> {
  const options = { direction, range, pageEvents, signal };
  for await (const { events } of source.read(stream, options)) if (events.length > 0) return events;
  return [];
}
