import type {
  GetLogEventsRequest,
  GetLogEventsResponse,
  StartLiveTailRequest,
  StartQueryRequest,
} from '@aws-sdk/client-cloudwatch-logs';
import type { HttpRequest } from '@smithy/types';
import type { Readable } from 'node:stream';
import { awsErrorOf, isThrottling } from './errors/awsErrorKind';
import { interceptEvents } from './calls/eventPages';
import {
  bindSdkCommand,
  sendSdkCommand,
  type ClientOptions,
  buildClientSettings,
} from './calls/clientSettings';
import { rejectEmptyResponses } from './calls/emptyResponses';
import { observeRequests } from './calls/requestObservers';
import { resolveLiveTailConnection, type ServiceConnection } from './calls/serviceConnection';

/** The CloudWatch Logs operations we call. All are read-only. */
export type LogsApi = Awaited<ReturnType<typeof openLogsApi>>;

/** Observes response metadata. */
export interface LogsApiListener {
  /** Called for every throttled attempt, including those the SDK retries. */
  onThrottled(operation: string, sentAtMs: number): void;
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
  const createClient = async (target: ServiceConnection) => {
    const client = new CloudWatchLogsClient({
      ...(await buildClientSettings(target, options)),
      protocol: TolerantJson1_1,
      // AWS serves live tail from a separate host. A custom endpoint has only one.
      disableHostPrefix: target.endpoint !== undefined,
    });
    observeRequests(client.middlewareStack, connection.region, options?.requestLog);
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
  const client = await createClient(connection);
  const liveConnection = resolveLiveTailConnection(connection);
  const liveClient = liveConnection === connection ? client : await createClient(liveConnection);
  return {
    DescribeLogGroups: bindSdkCommand(client, DescribeLogGroupsCommand),
    DescribeLogStreams: bindSdkCommand(client, DescribeLogStreamsCommand),
    GetLogEvents: (
      request: GetLogEventsRequest,
      signal?: AbortSignal,
    ): Promise<GetLogEventsResponse> => {
      const command = new GetLogEventsCommand(request);
      interceptEvents(command);
      return sendSdkCommand(client, command, signal);
    },
    StartLiveTail: (request: StartLiveTailRequest, signal?: AbortSignal) => {
      const command = new StartLiveTailCommand(request);
      // The SDK honors the signal only until the response starts, but this one streams for hours
      // and is billed.
      command.middlewareStack.add(
        (next) => async (args) => {
          const result = await next(args).catch((error: unknown) => {
            const { hostname } = args.request as HttpRequest;
            throw Object.assign(error as Error, { liveTailHost: hostname });
          });
          const { body } = result.response as { readonly body: Readable };
          signal?.addEventListener('abort', () => body.destroy(), { once: true });
          return result;
        },
        { step: 'deserialize', priority: 'low', name: 'liveTailEnd' },
      );
      return sendSdkCommand(liveClient, command, signal);
    },
    FilterLogEvents: bindSdkCommand(client, FilterLogEventsCommand),
    // Not abortable once sent: the query would keep running with no ID to stop it by.
    StartQuery: (request: StartQueryRequest) =>
      sendSdkCommand(client, new StartQueryCommand(request)),
    GetQueryResults: bindSdkCommand(client, GetQueryResultsCommand),
    StopQuery: bindSdkCommand(client, StopQueryCommand),
    GetLogRecord: bindSdkCommand(client, GetLogRecordCommand),
  };
}
