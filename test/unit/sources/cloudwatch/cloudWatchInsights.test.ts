import assert from 'node:assert/strict';
import {
  GetQueryResultsCommand,
  StartQueryCommand,
  StopQueryCommand,
} from '@aws-sdk/client-cloudwatch-logs';
import { RequestRates } from '../../../../src/sources/cloudwatch/calls/requestRates';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import type { LogsApi, openLogsApi } from '../../../../src/sources/cloudwatch/logsApi';
import { HumanError } from '../../../../src/sources/humanError';
import { type InsightsProgress, runInsights } from '../../../../src/sources/insights/insightsRun';
import { QuerySyntaxError, type InsightsQuery } from '../../../../src/sources/model/insightsSource';
import type { InsightsTable } from '../../../../src/sources/model/insightsTable';
import { eventBytes } from '../../../endpoint/pageRoom';
import { type Endpoint, type EndpointOptions, startEndpoint } from '../../../endpoint/server';
import { EagerClock } from '../../../fixtures/eagerClock';
import { clientOf } from '../../../endpoint/endpointClient';
import { useShortBackoff } from '../../../fixtures/shortBackoff';
import { awsErrorOf, isThrottling } from '../../../../src/sources/cloudwatch/errors/awsErrorKind';

const startMs = Date.UTC(2026, 2, 12);
const dayMs = 86_400_000;
const groups = ['/aws/cloudhsm/cluster-a', '/aws/cloudhsm/cluster-b'];

/** Bursts: most events fall within a few seconds, and many share a millisecond. */
const events = Array.from({ length: 3000 }, (_, index) => ({
  timestamp: startMs + Math.floor(((index * 7919) % 3000) ** 3 / 340_000) + (index % 3),
  message: `event ${index} é`,
}));

/** An SDK client without retries, whose backoff would take real time. */
function openWithoutRetries(endpoint: Endpoint, clock: EagerClock): typeof openLogsApi {
  const client = clientOf(endpoint);
  return (_connection, listener) => {
    const reportThrottling = <Answer>(
      operation: string,
      answer: Promise<Answer>,
    ): Promise<Answer> => {
      const sentAt = clock.nowMs();
      return answer.catch((error: unknown) => {
        if (isThrottling(awsErrorOf(error))) listener.onThrottled(operation, sentAt);
        throw error;
      });
    };
    const calls: Pick<LogsApi, 'StartQuery' | 'GetQueryResults' | 'StopQuery'> = {
      StartQuery: (request) =>
        reportThrottling('StartQuery', client.send(new StartQueryCommand(request))),
      GetQueryResults: (request) =>
        reportThrottling('GetQueryResults', client.send(new GetQueryResultsCommand(request))),
      StopQuery: (request) => client.send(new StopQueryCommand(request)),
    };
    return Promise.resolve(calls as LogsApi);
  };
}

describe('Logs Insights of a CloudWatch source', () => {
  useShortBackoff();
  let endpoint: Endpoint;
  let source: CloudWatchSource;
  let clock: EagerClock;

  const begin = async (options: EndpointOptions = {}, hasSdkRetries = true): Promise<void> => {
    process.env.AWS_ACCESS_KEY_ID ??= 'test';
    process.env.AWS_SECRET_ACCESS_KEY ??= 'test';
    clock = new EagerClock(startMs + dayMs);
    endpoint = await startEndpoint({
      clock,
      insights: { scheduledMs: 0, runningMs: 0 },
      ...options,
    });
    // Three streams in each of the two groups.
    for (let stream = 0; stream < 6; stream++) {
      const streamEvents = events.filter((_, index) => index % 6 === stream);
      endpoint.store.seed(groups[stream % 2] ?? '', `hsm-${stream % 3}`, streamEvents);
    }
    const connection = { name: 'local', region: 'us-east-1', endpoint: endpoint.url };
    source = new CloudWatchSource(connection, {
      rates: new RequestRates(clock),
      ...(!hasSdkRetries && { open: openWithoutRetries(endpoint, clock) }),
    });
  };
  afterEach(() => endpoint.stop());

  const run = async (
    query: Partial<InsightsQuery> = {},
    signal: AbortSignal = new AbortController().signal,
    onProgress: (progress: InsightsProgress) => void = () => undefined,
  ): Promise<InsightsTable> => {
    const fullQuery = {
      logGroups: groups,
      text: 'fields @timestamp, @message',
      range: { from: startMs, to: startMs + 80_000 },
      ...query,
    };
    const running = runInsights(source.insights, fullQuery, { clock, random: () => 0.5, signal });
    for (;;) {
      const { done, value } = await running.next();
      if (done === true) return value;
      onProgress(value);
    }
  };
  const messages = ({ rows, columns }: InsightsTable): readonly string[] =>
    rows.map((cells) => cells[columns.indexOf('@message')] ?? '').sort();
  const storedMessages = (from = startMs, to = startMs + dayMs): readonly string[] =>
    events
      .filter(({ timestamp }) => timestamp >= from && timestamp < to)
      .map(({ message }) => message)
      .sort();
  const requestCount = (operation: string): number =>
    endpoint.requests.filter((request) => request.operation === operation).length;

  it('returns every event of several log groups once, newest first @slow', async () => {
    await begin();
    const table = await run();

    assert.deepEqual(messages(table), storedMessages());
    assert.deepEqual(table.columns, ['@timestamp', '@message']);
    const times = table.rows.map(([time]) => time ?? '');
    assert.deepEqual(times, times.toSorted().reverse());
    assert.deepEqual(table.statistics, {
      recordsMatched: 3000,
      recordsScanned: 3000,
      bytesScanned: events.reduce((sum, event) => sum + eventBytes(event), 0),
    });
    assert.equal(requestCount('StartQuery'), 1);
  });

  it('respects a range to the millisecond, although the service takes seconds @slow', async () => {
    await begin();
    const range = { from: startMs + 1234, to: startMs + 61_777 };
    assert.deepEqual(messages(await run({ range })), storedMessages(range.from, range.to));
    const counted = await run({ range, text: 'stats count(*) as c' });
    assert.equal(counted.rows[0]?.[0], String(storedMessages(range.from, range.to).length));
  });

  it('returns 25,000 rows from a single StartQuery @slow', async () => {
    await begin();
    const more = Array.from({ length: 22_000 }, (_, index) => ({
      timestamp: startMs + 60_000 + (index % 9000),
      message: `more ${index}`,
    }));
    endpoint.store.seed('paged', 'hsm-a', more);
    const logGroups = [...groups, 'paged'];
    for (const text of ['fields @timestamp, @message', 'stats count(*) as c by @message']) {
      const table = await run({ logGroups, text });
      assert.equal(new Set(messages(table)).size, 25_000);
      assert.deepEqual(table.unread, []);
    }
    assert.equal(requestCount('StartQuery'), 2);
    const limited = await run({ logGroups, text: 'fields @message | limit 12000' });
    assert.deepEqual([limited.rows.length, limited.unread], [12_000, []]);
  });

  it('leaves the statistics unknown if the service returns none @slow', async () => {
    await begin({ insights: { hasStatistics: false } });
    const { rows, statistics } = await run();
    assert.deepEqual([rows.length, statistics], [3000, undefined]);
  });

  for (const [what, fault, scope] of [
    ['throttling of every other request', { kind: 'throttling' }, { probability: 0.5 }],
    ['failures of the service', { kind: 'internalFailure' }, { probability: 0.3 }],
    ['a service that is not available', { kind: 'serviceUnavailable' }, { probability: 0.3 }],
    ['connections that drop during a response', { kind: 'dropInBody' }, { probability: 0.3 }],
    ['connections that drop before a response', { kind: 'dropBeforeAnswer' }, { probability: 0.3 }],
    ['credentials that expire once', { kind: 'expiredToken' }, { after: 5, next: 1 }],
  ] as const) {
    it(`neither loses nor duplicates rows despite ${what} @slow`, async () => {
      await begin({ insights: { runningMs: 60_000 } }, false);
      endpoint.faults.add(fault, scope);
      const table = await run();
      assert.deepEqual(messages(table), storedMessages());
      assert.deepEqual(table.unread, []);
    });
  }

  it('waits while the account is at its limit of concurrent queries @slow', async () => {
    await begin({ insights: { scheduledMs: 0, runningMs: 1000, concurrent: 1 } }, false);
    for (const table of await Promise.all([run(), run(), run()])) {
      assert.deepEqual(messages(table), storedMessages());
    }
    assert.ok(requestCount('StartQuery') > endpoint.queries.all.length, 'no query was turned away');
  });

  it('reports the limit of concurrent queries if no slot becomes free', async () => {
    await begin({ insights: { concurrent: 0 } }, false);
    await assert.rejects(run(), (error) => {
      assert.ok(error instanceof HumanError);
      assert.match(error.message, /has reached its limit of concurrent Logs Insights queries/);
      return true;
    });
  });

  it('reports that an aggregate query timed out, and keeps its rows', async () => {
    await begin();
    endpoint.faults.add({ kind: 'queryTimesOut' });
    const table = await run({ text: 'stats count(*) as c by @logStream' });
    assert.match(table.unread[0]?.reason ?? '', /timed out after an hour/);
    assert.ok(table.rows.length > 0);
  });

  it('retries a failed query once', async () => {
    await begin();
    endpoint.faults.add({ kind: 'queryFails' }, { next: 1 });
    const table = await run();
    assert.deepEqual(messages(table), storedMessages());
    assert.deepEqual(table.unread, []);
  });

  it('throws if the query fails a second time', async () => {
    await begin();
    endpoint.faults.add({ kind: 'queryFails' });
    await assert.rejects(run(), /could not finish the query/);
    assert.equal(requestCount('StartQuery'), 2);
  });

  it('completes many queries at once despite the request quota @slow', async () => {
    // Source: CloudWatch Logs quotas.
    const quotas = { StartQuery: { perSecond: 10 }, GetQueryResults: { perSecond: 10 } };
    await begin({ insights: { scheduledMs: 200, runningMs: 3000 }, quotas }, false);
    for (const table of await Promise.all(Array.from({ length: 15 }, () => run()))) {
      assert.deepEqual(messages(table), storedMessages());
    }
  });

  it('asks the user to sign in if the credentials stay expired @slow', async () => {
    await begin();
    endpoint.faults.add({ kind: 'expiredToken' }, { operation: 'GetQueryResults' });
    await assert.rejects(run(), (error) => {
      assert.ok(error instanceof HumanError);
      assert.equal(error.nature, 'signIn');
      return true;
    });
  });

  it('names the permission that is missing, and the log groups', async () => {
    await begin();
    endpoint.faults.add({ kind: 'accessDenied' }, { operation: 'StartQuery' });
    await assert.rejects(run(), /do not allow logs:StartQuery on .*cluster-a, .*cluster-b/);
  });

  it('names a log group that does not exist', async () => {
    await begin();
    await assert.rejects(
      run({ logGroups: ['/aws/cloudhsm/cluster-x'] }),
      /cluster-x does not exist/,
    );
  });

  it('reports the position of a syntax error', async () => {
    await begin();
    for (const text of ['fields @message | fitler x', 'fields @message\n| filter @message = = 1']) {
      await assert.rejects(run({ text }), (error) => {
        assert.ok(error instanceof QuerySyntaxError);
        const { from, to } = error.span ?? assert.fail('no span');
        assert.equal(text.slice(from, to), text.includes('fitler') ? 'fitler' : '=');
        assert.equal(from, text.includes('fitler') ? 18 : text.lastIndexOf('='));
        assert.match(error.message, /does not understand the query: unexpected symbol found \S+$/);
        return true;
      });
    }
  });

  it('takes the position of a syntax error from the message if nothing else gives it', async () => {
    await begin();
    const text = 'fields @message\n| fitler x';
    const message = 'unexpected symbol found fitler at line 2 and position 2';
    const failure = Object.assign(new Error(message), { name: 'MalformedQueryException' });
    source = new CloudWatchSource(
      { name: 'local', region: 'us-east-1' },
      {
        open: () => Promise.resolve({ StartQuery: () => Promise.reject(failure) } as never),
        rates: new RequestRates(clock),
      },
    );
    await assert.rejects(run({ text }), (error) => {
      assert.ok(error instanceof QuerySyntaxError);
      assert.equal(error.span?.from, text.indexOf('fitler'));
      return true;
    });
  });

  it('returns no rows for a range before the log groups were created', async () => {
    await begin();
    const table = await run({ range: { from: startMs - 9 * dayMs, to: startMs - 8 * dayMs } });
    assert.deepEqual([table.rows, table.unread], [[], []]);
  });

  it('stops the query at the service when aborted, and keeps the rows so far', async () => {
    await begin({ insights: { scheduledMs: 400, runningMs: 60_000 } });
    const stopping = new AbortController();
    const table = await run({}, stopping.signal, ({ rows }) => {
      if (rows > 0) stopping.abort();
    });
    assert.ok(table.rows.length > 0 && table.rows.length < 3000);
    assert.match(table.unread[0]?.reason ?? '', /^The query was stopped\.$/);
    const [query = assert.fail()] = endpoint.queries.all;
    assert.equal(endpoint.queries.status(query, clock.nowMs()), 'Cancelled');
  });

  for (const [kind, reason] of [
    ['accessDenied', /logs:StopQuery/],
    ['dropBeforeAnswer', /did not answer/],
  ] as const) {
    it(`warns that the query may still be billed if stopping it ends in ${kind}`, async () => {
      await begin({ insights: { scheduledMs: 0, runningMs: 60_000 } });
      endpoint.faults.add({ kind }, { operation: 'StopQuery' });
      const stopping = new AbortController();
      const { unread } = await run({}, stopping.signal, () => stopping.abort());
      const [query = assert.fail()] = endpoint.queries.all;
      const [{ reason: warning } = assert.fail()] = unread;
      assert.match(warning, /^The query could not be stopped, so it may still run and be billed/);
      assert.match(warning, reason);
      assert.ok(warning.includes(query.id));
    });
  }

  for (const [answers, reason] of [
    [[false, true], /^The query was stopped/],
    [[false, false], /^The query could not be stopped/],
  ] as const) {
    it(`asks again and reports the truth if StopQuery’s success is ${answers.join(', then ')}`, async () => {
      await begin({ insights: { scheduledMs: 0, runningMs: 60_000 } });
      const left = [...answers];
      const open: typeof openLogsApi = async (...all) => ({
        ...(await openWithoutRetries(endpoint, clock)(...all)),
        StopQuery: () => Promise.resolve({ success: left.shift(), $metadata: {} }),
      });
      source = new CloudWatchSource(
        { name: 'local', region: 'us-east-1', endpoint: endpoint.url },
        { open },
      );
      const stopping = new AbortController();
      const { unread } = await run({}, stopping.signal, () => stopping.abort());
      assert.match(unread[0]?.reason ?? '', reason);
    });
  }

  it('fetches the event behind a row, and reports one that is gone', async () => {
    await begin();
    const { pointers, rows } = await run({ text: 'fields @message | limit 1' });
    const pointer = pointers[0] ?? assert.fail('no pointer');
    const record = await source.insights.record(pointer);
    assert.equal(record.event.message, rows[0]?.[0]);
    assert.ok(groups.includes(record.logGroup ?? ''));
    for (const group of endpoint.store.groups) group.streams.clear();
    await assert.rejects(source.insights.record(pointer), /event is no longer there/);
  });

  it('returns the stored size of any log group, not only a cluster’s', async () => {
    await begin();
    endpoint.store.seed('/elsewhere/audit', 'hsm-0', [{ timestamp: startMs, message: 'event' }]);
    endpoint.store.seed('/elsewhere/audit-2', 'hsm-0', events.slice(0, 9));
    const { storedBytes = 0 } = (await source.insights.stored('/elsewhere/audit')) ?? {};
    assert.ok(storedBytes > 0 && storedBytes < 100, String(storedBytes));
    assert.equal(await source.insights.stored('/elsewhere/au'), undefined);
  });

  it('reports a query that the service no longer knows', async () => {
    await begin();
    await assert.rejects(source.insights.results('unknown'), /no longer knows the query/);
  });
});
