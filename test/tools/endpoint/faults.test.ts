import assert from 'node:assert/strict';
import {
  DescribeLogGroupsCommand,
  DescribeLogStreamsCommand,
  FilterLogEventsCommand,
  GetLogEventsCommand,
  paginateDescribeLogGroups,
  PutLogEventsCommand,
  type GetLogEventsCommandOutput,
} from '@aws-sdk/client-cloudwatch-logs';
import type { Fault } from '../../endpoint/faults';
import { clientOf, startEndpointClient, type EndpointClient } from '../../endpoint/endpointClient';
import { timeAndMessage, seededEvents } from '../../endpoint/seededEvents';
import { failureOf } from './serviceFailure';

const NOW_MS = 1_750_000_000_000;
const streamInput = { logGroupName: 'group', logStreamName: 'stream' };

describe('faults of the endpoint', () => {
  let fixture: EndpointClient;
  let waits: number[];
  const log = seededEvents(5, NOW_MS - 60_000);

  beforeEach(async () => {
    waits = [];
    fixture = await startEndpointClient({
      clock: {
        nowMs: () => NOW_MS,
        sleep: (milliseconds) => {
          waits.push(milliseconds);
          return Promise.resolve();
        },
      },
    });
    fixture.endpoint.store.seed('group', 'stream', log);
  });
  afterEach(() => fixture.stop());

  const list = () => fixture.client.send(new DescribeLogGroupsCommand({}));
  const get = (nextToken?: string, startFromHead = true, client = fixture.client) =>
    client.send(new GetLogEventsCommand({ ...streamInput, startFromHead, nextToken, limit: 3 }));
  const messagesOf = ({ events = [] }: GetLogEventsCommandOutput) => events.map(timeAndMessage);

  describe('that answer with an error', () => {
    const rows: [kind: Fault['kind'], name: string, status: number, message: RegExp][] = [
      ['throttling', 'ThrottlingException', 400, /^Rate exceeded$/],
      ['internalFailure', 'InternalFailure', 500, /./],
      ['serviceUnavailable', 'ServiceUnavailableException', 503, /./],
      ['expiredToken', 'ExpiredTokenException', 400, /security token .* is expired$/],
      ['unrecognizedClient', 'UnrecognizedClientException', 400, /security token .* is invalid\.$/],
      ['accessDenied', 'AccessDeniedException', 400, /is not authorized to perform/],
    ];
    for (const [kind, name, status, message] of rows) {
      it(`${kind} is a ${name} with status ${status}`, async () => {
        fixture.endpoint.faults.add({ kind } as Fault);

        const failure = await failureOf(list());

        assert.equal(failure.name, name);
        assert.equal(failure.status, status);
        assert.match(failure.message, message);
        assert.match(failure.requestId ?? '', /^[\da-f]{8}-/);
      });
    }

    it('accessDenied names the principal, action and resource, as AWS does', async () => {
      fixture.endpoint.faults.add({ kind: 'accessDenied', principal: 'user/x' });

      const denied = {
        DescribeLogGroups: await failureOf(list()),
        GetLogEvents: await failureOf(get()),
      };

      const user = 'User: arn:aws:iam::123456789012:user/x is not authorized to perform:';
      const arn = 'arn:aws:logs:us-east-1:123456789012:log-group:';
      assert.equal(
        denied.DescribeLogGroups.message,
        `${user} logs:DescribeLogGroups on resource: ${arn}:log-stream: ` +
          'because no identity-based policy allows the logs:DescribeLogGroups action',
      );
      assert.equal(
        denied.GetLogEvents.message,
        `${user} logs:GetLogEvents on resource: ${arn}group:log-stream:stream ` +
          'because no identity-based policy allows the logs:GetLogEvents action',
      );
    });

    it("are overcome by the SDK's retries @slow", async () => {
      fixture.endpoint.faults.add({ kind: 'throttling' }, { next: 1 });
      fixture.endpoint.faults.add({ kind: 'serviceUnavailable' }, { next: 1 });
      const retryingClient = clientOf(fixture.endpoint, { maxAttempts: 3 });

      const page = await get(undefined, true, retryingClient);
      retryingClient.destroy();

      assert.equal(page.$metadata.attempts, 3);
      assert.equal(fixture.endpoint.requests.length, 3);
    });
  });

  describe('that drop the connection', () => {
    for (const kind of ['dropBeforeAnswer', 'dropInBody'] as const) {
      it(`${kind} resets the connection, and the next request succeeds`, async () => {
        fixture.endpoint.faults.add({ kind }, { next: 1 });

        await assert.rejects(get(), (error: NodeJS.ErrnoException) => error.code === 'ECONNRESET');

        assert.deepEqual(messagesOf(await get()), log.slice(0, 3));
      });

      it(`${kind} drops the connection after the request has been executed`, async () => {
        fixture.endpoint.faults.add({ kind }, { next: 1 });
        const logEvents = [{ timestamp: NOW_MS, message: 'carried out' }];

        await assert.rejects(
          fixture.client.send(new PutLogEventsCommand({ ...streamInput, logEvents })),
          (error: NodeJS.ErrnoException) => error.code === 'ECONNRESET',
        );

        assert.deepEqual(messagesOf(await get(undefined, false)).at(-1), logEvents[0]);
      });
    }
  });

  describe('that slow the answer', () => {
    it('add up their delays, and do not suppress another fault', async () => {
      fixture.endpoint.faults.add({ kind: 'latency', milliseconds: 300 });
      fixture.endpoint.faults.add({ kind: 'throttling' }, { next: 1 });
      fixture.endpoint.faults.add({ kind: 'latency', milliseconds: 50 }, { next: 1 });

      assert.equal((await failureOf(list())).name, 'ThrottlingException');
      await list();

      assert.deepEqual(waits, [350, 300]);
    });

    it('use the system clock by default', async () => {
      const real = await startEndpointClient();
      real.endpoint.faults.add({ kind: 'latency', milliseconds: 5 });

      const { logGroups } = await real.client.send(new DescribeLogGroupsCommand({}));
      await real.stop();

      assert.deepEqual(logGroups, []);
    });
  });

  describe('that stop an answer half-way', () => {
    it('deliver the whole answer after their delay', async () => {
      fixture.endpoint.faults.add({ kind: 'slowBody', milliseconds: 4000 }, { next: 1 });

      const page = await get();

      assert.deepEqual(messagesOf(page), log.slice(0, 3));
      assert.deepEqual(waits, [4000]);
    });
  });

  describe('that expire a page token', () => {
    it('reject the token, but answer a request without one', async () => {
      const first = await get();
      fixture.endpoint.faults.add({ kind: 'expiredPlace' }, { next: 1 });

      assert.equal((await get()).events?.length, 3);
      const failure = await failureOf(get(first.nextForwardToken));

      assert.equal(failure.name, 'InvalidParameterException');
      assert.match(failure.message, /nextToken has expired/);
    });
  });

  describe('that skew the clock', () => {
    for (const [milliseconds, message] of [
      [3_600_000, /^Signature expired: \w+ is now earlier than \w+ \(\w+ - 5 min\.\)$/],
      [-3_600_000, /^Signature not yet current: \w+ is still later than \w+/],
    ] as const) {
      it(`reject a signature that is ${milliseconds} ms off, and send a date that lets the SDK correct it`, async () => {
        const real = await startEndpointClient();
        real.endpoint.store.seed('group', 'stream', log);
        real.endpoint.faults.add({ kind: 'clockSkew', milliseconds });
        const retryingClient = clientOf(real.endpoint, { maxAttempts: 2 });

        const failure = await failureOf(get(undefined, true, real.client));
        const page = await get(undefined, true, retryingClient);
        retryingClient.destroy();
        await real.stop();

        assert.equal(failure.name, 'InvalidSignatureException');
        assert.match(failure.message, message);
        assert.equal(page.$metadata.attempts, 2);
      });
    }

    it('cause no error if the skew is under five minutes', async () => {
      const real = await startEndpointClient();
      real.endpoint.faults.add({ kind: 'clockSkew', milliseconds: 200_000 });

      const { logGroups } = await real.client.send(new DescribeLogGroupsCommand({}));
      await real.stop();

      assert.deepEqual(logGroups, []);
    });
  });

  describe('that empty a page', () => {
    it('return a new token, from which GetLogEvents continues in either direction', async () => {
      fixture.endpoint.faults.add({ kind: 'emptyPage' }, { next: 2 });
      fixture.endpoint.faults.add({ kind: 'emptyPage' }, { operation: 'FilterLogEvents' });

      const first = await get();
      const second = await get(first.nextForwardToken);
      const third = await get(second.nextForwardToken);

      assert.deepEqual([first.events, second.events], [[], []]);
      assert.notEqual(first.nextForwardToken, second.nextForwardToken);
      assert.deepEqual(messagesOf(third), log.slice(0, 3));

      fixture.endpoint.faults.add({ kind: 'emptyPage' }, { next: 2 });
      const newest = await get(undefined, false);
      const before = await get(newest.nextBackwardToken, false);
      const read = await get(before.nextBackwardToken, false);

      assert.deepEqual([newest.events, before.events], [[], []]);
      assert.notEqual(newest.nextBackwardToken, before.nextBackwardToken);
      assert.deepEqual(messagesOf(read), log.slice(2));
    });

    it('can occur in the middle of a stream without losing events', async () => {
      const first = await get();
      fixture.endpoint.faults.add({ kind: 'emptyPage' }, { next: 1 });

      const empty = await get(first.nextForwardToken);
      const rest = await get(empty.nextForwardToken);

      assert.deepEqual(empty.events, []);
      assert.notEqual(empty.nextForwardToken, first.nextForwardToken);
      assert.deepEqual(messagesOf(rest), log.slice(3));
    });

    it('let FilterLogEvents continue in either direction', async () => {
      for (const startFromHead of [true, false]) {
        fixture.endpoint.faults.add({ kind: 'emptyPage' }, { next: 2 });
        const filter = (nextToken?: string) =>
          fixture.client.send(
            new FilterLogEventsCommand({
              logGroupName: 'group',
              startTime: log[0]!.timestamp,
              startFromHead,
              nextToken,
            }),
          );

        const first = await filter();
        const second = await filter(first.nextToken);
        const third = await filter(second.nextToken);

        assert.deepEqual([first.events, second.events], [[], []]);
        assert.notEqual(first.nextToken, second.nextToken);
        assert.deepEqual(
          third.events?.map(timeAndMessage),
          startFromHead ? log : [...log].reverse(),
        );
        assert.equal(third.nextToken, undefined);
      }
    });

    it('let DescribeLogGroups continue without skipping a group', async () => {
      for (const name of ['group-b', 'group-c']) fixture.endpoint.store.seed(name, 'stream', []);
      fixture.endpoint.faults.add({ kind: 'emptyPage' }, { next: 1 });
      const pages = [];
      const config = { client: fixture.client, pageSize: 1 };
      for await (const { logGroups = [] } of paginateDescribeLogGroups(config, {})) {
        if (pages.length === 1) fixture.endpoint.faults.add({ kind: 'emptyPage' }, { next: 2 });
        pages.push(logGroups.map(({ logGroupName }) => logGroupName));
      }

      assert.deepEqual(pages, [[], ['group'], [], [], ['group-b'], ['group-c']]);
    });

    it('never repeat the token of a list', async () => {
      fixture.endpoint.faults.add({ kind: 'emptyPage' }, { next: 2 });
      const streams = (nextToken?: string) =>
        fixture.client.send(new DescribeLogStreamsCommand({ logGroupName: 'group', nextToken }));

      const first = await streams();
      const second = await streams(first.nextToken);
      const third = await streams(second.nextToken);

      assert.deepEqual([first.logStreams, second.logStreams], [[], []]);
      assert.notEqual(first.nextToken, second.nextToken);
      assert.equal(third.logStreams?.length, 1);
      assert.equal(third.nextToken, undefined);
    });

    it('are not used up by an operation that has no pages', async () => {
      fixture.endpoint.faults.add({ kind: 'emptyPage' }, { next: 1 });
      const logEvents = [{ timestamp: NOW_MS, message: 'm' }];

      await fixture.client.send(new PutLogEventsCommand({ ...streamInput, logEvents }));

      assert.deepEqual((await get()).events, []);
    });
  });

  describe('that hit some requests only', () => {
    const outcomes = async (count: number) => {
      const names = [];
      for (let i = 0; i < count; i++) {
        names.push(
          await list().then(
            () => 'ok',
            (error: unknown) => (error as Error).name,
          ),
        );
      }
      return names;
    };

    it('affect only the given number of requests', async () => {
      fixture.endpoint.faults.add({ kind: 'throttling' }, { next: 2 });

      assert.deepEqual(await outcomes(3), ['ThrottlingException', 'ThrottlingException', 'ok']);
    });

    it('can start after a given number of requests', async () => {
      const scope = { operation: 'DescribeLogGroups', after: 2, next: 1 };
      fixture.endpoint.faults.add({ kind: 'expiredToken' }, scope);
      await get();

      assert.deepEqual(await outcomes(4), ['ok', 'ok', 'ExpiredTokenException', 'ok']);
    });

    it('queue up in the order they were added', async () => {
      fixture.endpoint.faults.add({ kind: 'throttling' }, { next: 1 });
      fixture.endpoint.faults.add({ kind: 'internalFailure' }, { next: 1 });

      assert.deepEqual(await outcomes(3), ['ThrottlingException', 'InternalFailure', 'ok']);
    });

    it('leave other operations alone', async () => {
      fixture.endpoint.faults.add({ kind: 'throttling' }, { operation: 'GetLogEvents' });

      assert.deepEqual(await outcomes(1), ['ok']);
      assert.equal((await failureOf(get())).name, 'ThrottlingException');
    });

    it('hit the same random requests in every run', async () => {
      fixture.endpoint.faults.add({ kind: 'throttling' }, { probability: 0.5 });
      const first = await outcomes(20);
      const again = await startEndpointClient();
      again.endpoint.faults.add({ kind: 'throttling' }, { probability: 0.5 });
      await fixture.stop();
      fixture = again;

      assert.deepEqual(await outcomes(20), first);
      assert.deepEqual(new Set(first), new Set(['ok', 'ThrottlingException']));
    });

    it('can be switched off one by one or all at once', async () => {
      const off = fixture.endpoint.faults.add({ kind: 'throttling' });
      fixture.endpoint.faults.add({ kind: 'internalFailure' });

      assert.deepEqual(await outcomes(1), ['ThrottlingException']);
      off();
      assert.deepEqual(await outcomes(1), ['InternalFailure']);
      fixture.endpoint.faults.clear();
      assert.deepEqual(await outcomes(1), ['ok']);
    });
  });
});
