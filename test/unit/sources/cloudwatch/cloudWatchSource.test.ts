import assert from 'node:assert/strict';
import type { GetLogEventsResponse } from '@aws-sdk/client-cloudwatch-logs';
import { CloudWatchSource } from '../../../../src/sources/cloudwatch/cloudWatchSource';
import type { LogsApi } from '../../../../src/sources/cloudwatch/logsApi';
import type { AwsConnection } from '../../../../src/sources/model/connection';
import { HumanError } from '../../../../src/sources/humanError';
import type { StreamReadOptions } from '../../../../src/sources/model/logSource';
import type { Cluster } from '../../../../src/sources/model/logGroup';
import { listedItems } from '../../../fixtures/listedItems';
import { eagerRates } from '../../../fixtures/eagerRates';

const connection: AwsConnection = { name: 'production', region: 'eu-central-1' };
const logGroup = '/aws/cloudhsm/cluster-likphkxygsn';
const groupArn = `arn:aws:logs:eu-central-1:111122223333:log-group:${logGroup}`;
const cluster: Cluster = { logGroup, name: 'cluster-likphkxygsn', arn: groupArn };
const stream = { cluster, name: 'hsm-nwbbiqbj4jk' };

interface RecordedCall {
  readonly call: keyof LogsApi;
  readonly request: object;
  readonly signal: AbortSignal | undefined;
}

/** Returns the given responses in order, throwing any that is an `Error`. */
class FakeApi implements LogsApi {
  readonly calls: RecordedCall[] = [];
  openCount = 0;

  constructor(private readonly answers: unknown[]) {}

  readonly open = (): Promise<LogsApi> => {
    this.openCount++;
    return Promise.resolve(this);
  };

  DescribeLogGroups: LogsApi['DescribeLogGroups'] = (request, signal) =>
    this.answer('DescribeLogGroups', request, signal);
  DescribeLogStreams: LogsApi['DescribeLogStreams'] = (request, signal) =>
    this.answer('DescribeLogStreams', request, signal);
  GetLogEvents: LogsApi['GetLogEvents'] = (request, signal) =>
    this.answer('GetLogEvents', request, signal);
  StartLiveTail: LogsApi['StartLiveTail'] = (request, signal) =>
    this.answer('StartLiveTail', request, signal);
  FilterLogEvents: LogsApi['FilterLogEvents'] = (request, signal) =>
    this.answer('FilterLogEvents', request, signal);
  StartQuery: LogsApi['StartQuery'] = (request) => this.answer('StartQuery', request, undefined);
  GetQueryResults: LogsApi['GetQueryResults'] = (request, signal) =>
    this.answer('GetQueryResults', request, signal);
  StopQuery: LogsApi['StopQuery'] = (request, signal) => this.answer('StopQuery', request, signal);
  GetLogRecord: LogsApi['GetLogRecord'] = (request, signal) =>
    this.answer('GetLogRecord', request, signal);

  private answer<Answer>(
    call: keyof LogsApi,
    request: object,
    signal: AbortSignal | undefined,
  ): Promise<Answer> {
    this.calls.push({ call, request, signal });
    assert.ok(this.answers.length > 0, 'one call too many');
    const answer = this.answers.shift();
    if (answer instanceof Error) return Promise.reject(answer);
    return Promise.resolve(answer as Answer);
  }
}

function source(api: FakeApi, of = connection): CloudWatchSource {
  return new CloudWatchSource(of, {
    open: api.open,
    rates: eagerRates(),
    findProfile: () =>
      Promise.resolve({ name: 'default', named: false, found: undefined, signIn: undefined }),
  });
}

function events(count: number, first = 1): GetLogEventsResponse['events'] {
  return Array.from({ length: count }, (_, index) => ({
    timestamp: first + index,
    message: `event ${first + index}`,
    ingestionTime: 9,
  }));
}

function failure(name: string): Error {
  return Object.assign(new Error('x'), { name, $metadata: { httpStatusCode: 400 } });
}

describe('CloudWatch source', () => {
  describe('clusters', () => {
    it('are the log groups with the prefix, page by page, with the ARN that the service gave', async () => {
      const api = new FakeApi([
        {
          logGroups: [{ logGroupName: logGroup, arn: `${groupArn}:*`, logGroupArn: groupArn }],
          nextToken: 'more',
        },
        {
          logGroups: [
            { logGroupName: '/aws/cloudhsm/cluster-b', arn: 'arn:x:*' },
            { logGroupName: '/aws/cloudhsm/cluster-c' },
          ],
        },
      ]);
      assert.deepEqual(await Array.fromAsync(source(api).clusters()), [
        { items: [cluster], hasMore: true },
        {
          items: [
            { logGroup: '/aws/cloudhsm/cluster-b', name: 'cluster-b', arn: 'arn:x' },
            { logGroup: '/aws/cloudhsm/cluster-c', name: 'cluster-c', arn: undefined },
          ],
          hasMore: false,
        },
      ]);
      assert.deepEqual(
        api.calls.map(({ request }) => request),
        [
          { logGroupNamePrefix: '/aws/cloudhsm/', limit: 50 },
          { logGroupNamePrefix: '/aws/cloudhsm/', limit: 50, nextToken: 'more' },
        ],
      );
    });

    it('are fetched lazily, one page at a time', async () => {
      const api = new FakeApi([{ logGroups: [{ logGroupName: logGroup }], nextToken: 'more' }]);
      const pages = source(api).clusters();
      assert.equal(api.openCount, 0);
      for await (const page of pages) {
        assert.equal(page.items.length, 1);
        break;
      }
      assert.equal(api.calls.length, 1);
    });

    it('use the connection’s prefix, and have a name even if the prefix is the whole log group', async () => {
      const api = new FakeApi([{ logGroups: [{ logGroupName: '/copies/cluster-a' }] }]);
      const of = { ...connection, logGroupPrefix: '/copies/cluster-a' };
      assert.equal((await listedItems(source(api, of).clusters()))[0]!.name, 'cluster-a');
      assert.deepEqual(api.calls[0]!.request, {
        logGroupNamePrefix: '/copies/cluster-a',
        limit: 50,
      });
    });

    it('skip pages without log groups', async () => {
      const api = new FakeApi([
        { nextToken: 'a' },
        { logGroups: [], nextToken: 'b' },
        { logGroups: [{ logGroupName: logGroup }] },
      ]);
      assert.equal((await Array.fromAsync(source(api).clusters())).length, 1);
      assert.equal(api.calls.length, 3);
    });
  });

  describe('streams', () => {
    it('come newest first, with their kinds and ARNs', async () => {
      const api = new FakeApi([
        {
          logStreams: [
            { logStreamName: 'hsm-a', arn: 'arn:given', lastEventTimestamp: 7 },
            { logStreamName: 'cluster-likphkxygsn' },
          ],
          nextToken: 'more',
        },
        { logStreams: [{ logStreamName: 'else' }] },
      ]);
      const streams = await listedItems(source(api).streams(cluster));
      assert.deepEqual(
        streams.map(({ name, kind, arn, lastEventTime }) => [name, kind, arn, lastEventTime]),
        [
          ['hsm-a', 'hsm', 'arn:given', 7],
          [
            'cluster-likphkxygsn',
            'certificates',
            `${groupArn}:log-stream:cluster-likphkxygsn`,
            undefined,
          ],
          ['else', 'other', `${groupArn}:log-stream:else`, undefined],
        ],
      );
      assert.deepEqual(api.calls[0]!.request, {
        logGroupName: logGroup,
        orderBy: 'LastEventTime',
        descending: true,
        limit: 50,
      });
    });
  });

  describe('reading', () => {
    it('begins with the newest page and ends when the token repeats', async () => {
      const api = new FakeApi([
        { events: events(2, 3), nextBackwardToken: 'b1', nextForwardToken: 'f1' },
        { events: events(2, 1), nextBackwardToken: 'b2', nextForwardToken: 'f2' },
        { events: [], nextBackwardToken: 'b2', nextForwardToken: 'f3' },
      ]);
      const pages = await Array.fromAsync(source(api).read(stream, { direction: 'older' }));
      assert.deepEqual(
        pages.map((page) => [page.events.map(({ message }) => message), page.next !== undefined]),
        [
          [['event 3', 'event 4'], true],
          [['event 1', 'event 2'], true],
          [[], false],
        ],
      );
      assert.deepEqual(pages[0]!.events[0], { timestamp: 3, message: 'event 3' });
      assert.deepEqual(
        api.calls.map(({ request }) => request),
        [
          { logGroupName: logGroup, logStreamName: stream.name, startFromHead: false },
          {
            logGroupName: logGroup,
            logStreamName: stream.name,
            startFromHead: false,
            nextToken: 'b1',
          },
          {
            logGroupName: logGroup,
            logStreamName: stream.name,
            startFromHead: false,
            nextToken: 'b2',
          },
        ],
      );
    });

    it('fetches the newest page with one call', async () => {
      const api = new FakeApi([{ events: events(5), nextBackwardToken: 'b1' }]);
      for await (const page of source(api).read(stream, { direction: 'older' })) {
        assert.equal(page.events.length, 5);
        break;
      }
      assert.equal(api.calls.length, 1);
    });

    it('starts at the oldest event and follows the forward tokens', async () => {
      const api = new FakeApi([
        { events: events(1), nextBackwardToken: 'b1', nextForwardToken: 'f1' },
        { events: [], nextBackwardToken: 'b2', nextForwardToken: 'f1' },
      ]);
      const pages = await Array.fromAsync(source(api).read(stream, { direction: 'newer' }));
      assert.deepEqual(
        pages.map(({ next }) => next !== undefined),
        [true, false],
      );
      assert.deepEqual(api.calls[1]!.request, {
        logGroupName: logGroup,
        logStreamName: stream.name,
        startFromHead: true,
        nextToken: 'f1',
      });
    });

    it('skips empty pages until it finds one with events @slow', async () => {
      const api = new FakeApi([
        { events: [], nextBackwardToken: 'b1' },
        { events: [], nextBackwardToken: 'b2' },
        { events: events(1), nextBackwardToken: 'b3' },
        { nextBackwardToken: 'b4' },
        { nextBackwardToken: 'b4' },
      ]);
      const pages = await Array.fromAsync(source(api).read(stream, { direction: 'older' }));
      assert.deepEqual(
        pages.map((page) => [page.events.length, page.next !== undefined]),
        [
          [1, true],
          [0, false],
        ],
      );
    });

    it('keeps the events of a last page whose token repeats', async () => {
      const api = new FakeApi([
        { events: [], nextForwardToken: 'f' },
        { events: events(3), nextForwardToken: 'f' },
      ]);
      const options: StreamReadOptions = { direction: 'newer' };
      const pages = await Array.fromAsync(source(api).read(stream, options));
      assert.deepEqual(
        pages.map((page) => [page.events.length, page.next]),
        [[3, undefined]],
      );
    });

    it('fails if the service repeats a page under new tokens @slow', async () => {
      const page = [{ timestamp: Date.now(), message: 'again' }];
      const answers = Array.from({ length: 1100 }, (_, at) => ({
        events: page,
        nextForwardToken: `f${at}`,
      }));
      const reading = Array.fromAsync(
        source(new FakeApi(answers)).read(stream, { direction: 'newer' }),
      );
      await assert.rejects(reading, /GetLogEvents returned 1,00\d pages in a row with nothing new/);
    });

    it('ends if the service returns no token', async () => {
      const api = new FakeApi([{ events: events(1) }]);
      const pages = await Array.fromAsync(source(api).read(stream, { direction: 'older' }));
      assert.equal(pages.length, 1);
    });
  });

  describe('calls', () => {
    it('open the connection once', async () => {
      const api = new FakeApi([{ logGroups: [] }, { logStreams: [] }]);
      const clusters = source(api);
      await Array.fromAsync(clusters.clusters());
      await Array.fromAsync(clusters.streams(cluster));
      assert.equal(api.openCount, 1);
    });

    it('fail with a readable error, and reopen the connection', async () => {
      const api = new FakeApi([failure('ExpiredTokenException'), { logGroups: [] }]);
      const clusters = source(api);
      await assert.rejects(Array.fromAsync(clusters.clusters()), (error) => {
        assert.ok(error instanceof HumanError);
        assert.match(error.message, /expired/);
        return true;
      });
      await Array.fromAsync(clusters.clusters());
      assert.equal(api.openCount, 2);
    });

    it('fail with a readable error if the connection cannot be opened', async () => {
      const broken = new CloudWatchSource(connection, {
        open: () => Promise.reject(new Error('Region not accepted: region="x"')),
        findProfile: () => Promise.reject(new Error('no files here')),
      });
      await assert.rejects(Array.fromAsync(broken.clusters()), HumanError);
    });

    it('pass on the signal, and rethrow its abort error unchanged', async () => {
      const abort = new DOMException('This operation was aborted', 'AbortError');
      const api = new FakeApi([abort]);
      const { signal } = new AbortController();
      await assert.rejects(
        Array.fromAsync(source(api).read(stream, { direction: 'older', signal })),
        (error) => error === abort,
      );
      assert.equal(api.calls[0]!.signal, signal);
    });

    it('stop after an abort', async () => {
      const stopping = new AbortController();
      const api = new FakeApi([{ events: events(1), nextBackwardToken: 'b1' }]);
      const { signal } = stopping;
      await assert.rejects(
        async () => {
          for await (const page of source(api).read(stream, { direction: 'older', signal })) {
            assert.equal(page.events.length, 1);
            stopping.abort();
          }
        },
        { name: 'AbortError' },
      );
      assert.equal(api.calls.length, 1);
    });

    it('throw an AbortError if the abort resets the connection', async () => {
      const stopping = new AbortController();
      const api = new FakeApi([]);
      api.GetLogEvents = () => {
        stopping.abort();
        return Promise.reject(Object.assign(new Error('aborted'), { code: 'ECONNRESET' }));
      };
      const { signal } = stopping;
      await assert.rejects(
        Array.fromAsync(source(api).read(stream, { direction: 'older', signal })),
        {
          name: 'AbortError',
        },
      );
    });
  });
});
