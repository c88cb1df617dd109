import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { once, setMaxListeners } from 'node:events';
import { getOrAdd } from '../../src/log/collections/maps';
import type { Account } from './account';
import { systemClock, type Clock } from './clock';
import { type Dialect, missingCall, toDialect, normaliseRequest } from './dialect';
import { checkCaller, dispatch } from './dispatch';
import { faultError } from './faultError';
import { isStructure } from './inputMembers';
import { EventStream } from './eventStream';
import { Faults, type DrawnFaults } from './faults';
import { IdleStop } from './idleStop';
import { LiveSessions, type LiveTailOptions } from './liveSessions';
import { Queries, type InsightsOptions, type QueryEnd } from './insights/queries';
import { Quotas, type OperationQuotas } from './quotas';
import { SERVICE_PAGE, type PageLimits } from './pageRoom';
import {
  answerOf,
  errorAnswerOf,
  readRequest,
  sendAnswer,
  sendEventStream,
  type SendOptions,
  type ServiceAnswer,
  type ServiceRequest,
} from './protocol';
import { seededRandom, type Random } from './seededRandom';
import { Surroundings } from './surroundings';
import { LogStore } from './store';

export interface EndpointOptions extends Partial<Account> {
  readonly clock?: Clock;
  /** Drives probabilistic faults. Default: a fixed seed. */
  readonly random?: Random;
  /** Smaller pages, to test paging with few events. */
  readonly pageLimits?: Partial<PageLimits>;
  /** How long it takes until an event counts in the list of streams. Default: an hour. */
  readonly listLagMs?: number;
  /** Lists the oldest event that is left as a stream's first. Default: its very first, even if that has expired. */
  readonly movesFirstEvent?: boolean;
  /** Other keys get `UnrecognizedClientException`. Default: accept any key. */
  readonly accessKeyIds?: readonly string[];
  /** Answers from `storeIn` the signature's region. Default: from `store`, whatever the region. */
  readonly isRegional?: boolean;
  /** Rate limits. Default: none. */
  readonly quotas?: OperationQuotas;
  /** Default: as in AWS. */
  readonly liveTail?: LiveTailOptions;
  /** By default, queries finish quickly. */
  readonly insights?: InsightsOptions;
  /** Default: as in AWS. */
  readonly dialect?: Dialect;
  /** Delays every response, to simulate a distant region. */
  readonly latencyMs?: number;
  /** Called before each request is executed. May change the stored data. */
  readonly onRequest?: (request: ServiceRequest) => void;
  /**
   * If set, the endpoint keeps the process alive and stops after this long without a request.
   * Otherwise it runs until `stop` and does not keep the process alive.
   */
  readonly idleMs?: number;
}

/** A received request, successful or not. */
export interface RecordedRequest extends ServiceRequest {
  /** Unix ms. */
  readonly at: number;
}

export interface Endpoint {
  /** `http://127.0.0.1:<port>` */
  readonly url: string;
  readonly store: LogStore;
  /** The logs of a region, for `isRegional`. Those of the endpoint's own region are `store`. */
  readonly storeIn: (region: string) => LogStore;
  /** Metrics, alarms, CloudTrail events and clusters. */
  readonly surroundings: Surroundings;
  readonly faults: Faults;
  /** The open live tail sessions. */
  readonly live: LiveSessions;
  /** All Logs Insights queries so far. */
  readonly queries: Queries;
  /** Every request so far, oldest first. Set its length to 0 to reset. */
  readonly requests: RecordedRequest[];
  /** Closes every connection, even mid-request. Safe to call twice. */
  readonly stop: () => Promise<void>;
}

/** Starts CloudWatch Logs, CloudWatch, CloudTrail and CloudHSM on a free port of 127.0.0.1. */
export async function startEndpoint(options: EndpointOptions = {}): Promise<Endpoint> {
  const clock = options.clock ?? systemClock;
  const account: Account = {
    partition: options.partition ?? 'aws',
    region: options.region ?? 'us-east-1',
    accountId: options.accountId ?? '123456789012',
  };
  const pageLimits = { ...SERVICE_PAGE, ...options.pageLimits };
  const store = new LogStore(() => clock.nowMs());
  const stores = new Map([[account.region, store]]);
  const storeIn = (region: string) =>
    getOrAdd(stores, region, () => new LogStore(() => clock.nowMs()));
  const surroundings = new Surroundings();
  const faults = new Faults(options.random ?? seededRandom(1));
  const quotas = new Quotas(options.quotas ?? {});
  const live = new LiveSessions(store, clock, options.liveTail);
  const queries = new Queries(options.insights);
  const requests: RecordedRequest[] = [];
  const stopping = new AbortController();
  setMaxListeners(0, stopping.signal); // every pending request adds a listener

  const dialect = options.dialect ?? {};
  const execute = (given: ServiceRequest, fault: DrawnFaults['fault']) => {
    const { request, isAfterEnd } = normaliseRequest(given);
    const refusal = faultError(fault, account, request, clock.nowMs());
    if (refusal !== undefined) throw refusal;
    checkCaller(request, options.accessKeyIds);
    quotas.take(request.operation, clock.nowMs());
    const emptyPage = fault?.kind === 'emptyPage';
    const now = clock.nowMs();
    const queryEnd = queryEndOf(fault);
    const region = (options.isRegional ? request.region : undefined) ?? account.region;
    const output = dispatch(request, {
      account: { ...account, region },
      store: storeIn(region),
      surroundings,
      live,
      queries,
      now,
      listLagMs: options.listLagMs ?? 3_600_000,
      movesFirstEvent: options.movesFirstEvent ?? false,
      pageLimits,
      searchesByStream: dialect.streamsInTurn ?? false,
      emptyPage,
      queryEnd,
    });
    return output instanceof EventStream ? output : toDialect(output, dialect, isAfterEnd);
  };

  const exchange = async (message: IncomingMessage, response: ServerResponse): Promise<void> => {
    const request = await readRequest(message);
    requests.push({ ...request, at: clock.nowMs() });
    const requestId = formatRequestId(requests.length);
    options.onRequest?.(request);
    const { latencyMs, holds, fault } = faults.draw(
      request.operation,
      hasToken(request),
      request.region,
    );
    const wait = latencyMs + (options.latencyMs ?? 0);
    if (wait > 0) await clock.sleep(wait, stopping.signal);
    if (holds.length > 0) await Promise.all(holds);
    let answer: ServiceAnswer | undefined;
    try {
      answer = missingCall(request, dialect);
      const output = answer ?? execute(request, fault);
      if (output instanceof EventStream) {
        await sendEventStream(response, output, requestId, stopping.signal);
        return;
      }
      answer ??= answerOf(output, request);
    } catch (error) {
      answer = errorAnswerOf(error, request);
    }
    await sendAnswer(response, answer, {
      completeness: completenessOf(fault),
      requestId,
      ...(fault?.kind === 'clockSkew' && { date: clock.nowMs() + fault.milliseconds }),
      ...(fault?.kind === 'slowBody' && {
        pause: () => clock.sleep(fault.milliseconds, stopping.signal),
      }),
    });
  };

  const server = createServer((message, response) => {
    idle?.touch();
    // The client disconnected or the endpoint is stopping.
    exchange(message, response).catch(() => response.destroy());
  });
  // Never close idle connections, which could race with a request.
  server.keepAliveTimeout = 0;

  const close = async (): Promise<void> => {
    idle?.cancel();
    stopping.abort();
    const closed = once(server, 'close');
    server.close();
    server.closeAllConnections();
    await closed;
  };
  let closing: Promise<void> | undefined;
  const stop = (): Promise<void> => (closing ??= close());
  const idle = options.idleMs === undefined ? undefined : new IdleStop(options.idleMs, clock, stop);

  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  if (idle === undefined) {
    server.unref();
    server.on('connection', (socket) => socket.unref());
  }
  idle?.touch();
  const { port } = server.address() as AddressInfo;
  const url = `http://127.0.0.1:${port}`;
  return { url, store, storeIn, surroundings, faults, live, queries, requests, stop };
}

function hasToken({ input }: ServiceRequest): boolean {
  return isStructure(input) && (input.nextToken ?? input.NextToken) !== undefined;
}

function queryEndOf(fault: DrawnFaults['fault']): QueryEnd {
  if (fault?.kind === 'queryFails') return 'Failed';
  return fault?.kind === 'queryTimesOut' ? 'Timeout' : 'Complete';
}

function completenessOf(fault: DrawnFaults['fault']): SendOptions['completeness'] {
  if (fault?.kind === 'dropBeforeAnswer') return 'nothing';
  return fault?.kind === 'dropInBody' ? 'half' : 'whole';
}

/** A deterministic id in the service's format. */
function formatRequestId(count: number): string {
  return `00000000-0000-4000-8000-${count.toString(16).padStart(12, '0')}`;
}
