import type {
  GetLogEventsRequest,
  GetLogEventsResponse,
  StartLiveTailRequest,
  StartQueryRequest,
} from '@aws-sdk/client-cloudwatch-logs';
import type { Readable } from 'node:stream';
import { awsErrorOf, isThrottling } from './errors/awsErrorKind';
import { takeEvents } from './calls/eventPages';
import {
  operationOf,
  send,
  type ClientOptions,
  clientSettings,
  rejectEmptyResponses,
} from './calls/clientSettings';
import { isLogsEndpoint, type ServiceConnection } from './calls/serviceConnection';

/** The CloudWatch Logs operations we call. All are read-only. */
export type LogsApi = Awaited<ReturnType<typeof openLogsApi>>;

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

/** The only place that loads the SDK's CloudWatch Logs client. */
export async function openLogsApi(
  connection: ServiceConnection,
  listener: LogsApiListener,
  options?: ClientOptions,
) {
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
    DescribeLogGroups: operationOf(client, DescribeLogGroupsCommand),
    DescribeLogStreams: operationOf(client, DescribeLogStreamsCommand),
    GetLogEvents: async (
      request: GetLogEventsRequest,
      signal?: AbortSignal,
    ): Promise<GetLogEventsResponse> => {
      const command = new GetLogEventsCommand(request);
      const events = takeEvents(command);
      const answer = await send(client, command, signal);
      return { ...answer, events: events() };
    },
    StartLiveTail: (request: StartLiveTailRequest, signal?: AbortSignal) => {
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
      return send(liveClient, command, signal);
    },
    FilterLogEvents: operationOf(client, FilterLogEventsCommand),
    // Not abortable once sent: the query would keep running with no ID to stop it by.
    StartQuery: (request: StartQueryRequest) => send(client, new StartQueryCommand(request)),
    GetQueryResults: operationOf(client, GetQueryResultsCommand),
    StopQuery: operationOf(client, StopQueryCommand),
    GetLogRecord: operationOf(client, GetLogRecordCommand),
  };
}
