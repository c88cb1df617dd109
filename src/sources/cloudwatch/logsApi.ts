import type {
  DescribeLogGroupsRequest,
  DescribeLogGroupsResponse,
  DescribeLogStreamsRequest,
  DescribeLogStreamsResponse,
  FilterLogEventsRequest,
  FilterLogEventsResponse,
  GetLogEventsRequest,
  GetLogEventsResponse,
  GetLogRecordRequest,
  GetLogRecordResponse,
  GetQueryResultsRequest,
  GetQueryResultsResponse,
  StartLiveTailRequest,
  StartLiveTailResponse,
  StartQueryRequest,
  StartQueryResponse,
  StopQueryRequest,
  StopQueryResponse,
} from '@aws-sdk/client-cloudwatch-logs';
import type { Readable } from 'node:stream';
import type { AwsConnection } from '../connections/connection';
import { awsErrorOf, isThrottling } from './errors/awsErrorKind';
import { takeEvents } from './calls/eventPages';
import {
  callOptions,
  type ClientOptions,
  clientSettings,
  rejectEmptyResponses,
} from './calls/clientSettings';
import type { CallTarget } from './calls/serviceClient';
import {
  isLogsEndpoint,
  type ServiceApi,
  type ServiceConnection,
  serviceConnection,
} from './calls/serviceConnection';

/** The CloudWatch Logs operations we call. All are read-only. */
export interface LogsApi extends ServiceApi {
  describeLogGroups(
    request: DescribeLogGroupsRequest,
    signal?: AbortSignal,
  ): Promise<DescribeLogGroupsResponse>;
  describeLogStreams(
    request: DescribeLogStreamsRequest,
    signal?: AbortSignal,
  ): Promise<DescribeLogStreamsResponse>;
  getLogEvents(request: GetLogEventsRequest, signal?: AbortSignal): Promise<GetLogEventsResponse>;
  startLiveTail(
    request: StartLiveTailRequest,
    signal?: AbortSignal,
  ): Promise<StartLiveTailResponse>;
  filterLogEvents(
    request: FilterLogEventsRequest,
    signal?: AbortSignal,
  ): Promise<FilterLogEventsResponse>;
  startQuery(request: StartQueryRequest, signal?: AbortSignal): Promise<StartQueryResponse>;
  getQueryResults(
    request: GetQueryResultsRequest,
    signal?: AbortSignal,
  ): Promise<GetQueryResultsResponse>;
  stopQuery(request: StopQueryRequest, signal?: AbortSignal): Promise<StopQueryResponse>;
  getLogRecord(request: GetLogRecordRequest, signal?: AbortSignal): Promise<GetLogRecordResponse>;
}

/** Makes one call and converts a failure to `HumanError`. */
export type CallLogs = <Answer>(
  what: CallTarget,
  signal: AbortSignal | undefined,
  send: (api: LogsApi) => Promise<Answer>,
) => Promise<Answer>;

/** Observes response metadata. */
export interface LogsApiListener {
  /**
   * Called for every throttled attempt, including those the SDK retries.
   * @param sentAt Unix ms
   */
  onThrottled(operation: string, sentAt: number): void;
  /** @param ahead service clock minus local clock, in ms, accurate to about a second */
  onClock(ahead: number): void;
}

/** Creates the API for a connection. Called again after a failure. */
export type OpenLogsApi = (
  connection: AwsConnection,
  listener: LogsApiListener,
  options?: ClientOptions,
) => Promise<LogsApi>;

/** The only place that loads the SDK's CloudWatch Logs client. */
export const openAwsLogsApi: OpenLogsApi = async (given, listener, options) => {
  const {
    CloudWatchLogsClient,
    DescribeLogGroupsCommand,
    DescribeLogStreamsCommand,
    FilterLogEventsCommand,
    GetLogEventsCommand,
    GetLogRecordCommand,
    GetQueryResultsCommand,
    StartLiveTailCommand,
    StartQueryCommand,
    StopQueryCommand,
  } = await import(/* webpackChunkName: "aws-logs" */ '@aws-sdk/client-cloudwatch-logs');
  const { TolerantJson1_1 } = await import(
    /* webpackChunkName: "aws-logs" */ './calls/tolerantJson.js'
  );
  const connection = await serviceConnection(given, 'logs');
  const clientOf = async (reached: ServiceConnection) => {
    const client = new CloudWatchLogsClient({
      ...(await clientSettings(reached, options)),
      protocol: TolerantJson1_1,
      // AWS serves live tail from a separate host. A custom endpoint has only one.
      disableHostPrefix: reached.endpoint !== undefined,
    });
    rejectEmptyResponses(client.middlewareStack);
    // Innermost, so it sees every attempt. The caller sees only the last.
    client.middlewareStack.add(
      (next, { commandName = '' }) =>
        async (request) => {
          const sentAt = Date.now();
          try {
            return await next(request);
          } catch (error) {
            const operation = commandName.replace(/Command$/, '');
            if (isThrottling(awsErrorOf(error))) listener.onThrottled(operation, sentAt);
            throw error;
          }
        },
      { step: 'finalizeRequest', priority: 'low', name: 'throttlingObserver' },
    );
    client.middlewareStack.add(
      (next) => async (request) => {
        const result = await next(request);
        const { headers } = result.response as { readonly headers?: Record<string, string> };
        const date = Date.parse(headers?.date ?? '');
        if (!Number.isNaN(date)) listener.onClock(date - Date.now());
        return result;
      },
      { step: 'deserialize', priority: 'low', name: 'clockObserver' },
    );
    return client;
  };
  const client = await clientOf(connection);
  const { endpoint, ...atAws } = connection;
  // A Logs VPC endpoint does not serve live tail. That has its own endpoint, reached through the
  // public host name.
  const liveClient =
    endpoint !== undefined && isLogsEndpoint(endpoint) ? await clientOf(atAws) : client;
  return {
    connection,
    describeLogGroups: (request, signal) =>
      client.send(new DescribeLogGroupsCommand(request), callOptions(signal)),
    describeLogStreams: (request, signal) =>
      client.send(new DescribeLogStreamsCommand(request), callOptions(signal)),
    getLogEvents: async (request, signal) => {
      const command = new GetLogEventsCommand(request);
      const events = takeEvents(command);
      const answer = await client.send(command, callOptions(signal));
      return { ...answer, events: events() };
    },
    startLiveTail: (request, signal) => {
      const command = new StartLiveTailCommand(request);
      // The SDK honors the signal only until the response starts, but this one streams for hours
      // and is billed.
      command.middlewareStack.add(
        (next) => async (args) => {
          const result = await next(args);
          const { body } = result.response as { readonly body: Readable };
          signal?.addEventListener('abort', () => body.destroy(), { once: true });
          return result;
        },
        { step: 'deserialize', priority: 'low', name: 'liveTailEnd' },
      );
      return liveClient.send(command, callOptions(signal));
    },
    filterLogEvents: (request, signal) =>
      client.send(new FilterLogEventsCommand(request), callOptions(signal)),
    startQuery: (request, signal) =>
      client.send(new StartQueryCommand(request), callOptions(signal)),
    getQueryResults: (request, signal) =>
      client.send(new GetQueryResultsCommand(request), callOptions(signal)),
    stopQuery: (request, signal) => client.send(new StopQueryCommand(request), callOptions(signal)),
    getLogRecord: (request, signal) =>
      client.send(new GetLogRecordCommand(request), callOptions(signal)),
  };
};
