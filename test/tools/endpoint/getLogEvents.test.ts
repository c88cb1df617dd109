import assert from 'node:assert/strict';
import {
  GetLogEventsCommand,
  paginateGetLogEvents,
  type GetLogEventsCommandInput,
  type GetLogEventsCommandOutput,
} from '@aws-sdk/client-cloudwatch-logs';
import { startEndpointClient, type EndpointClient } from '../../endpoint/endpointClient';
import { timeAndMessage, seededEvents } from '../../endpoint/seededEvents';
import { failureOf } from './serviceFailure';

const START_MS = 1_500_000_000_000;
const streamInput = { logGroupName: 'group', logStreamName: 'stream' };

describe('GetLogEvents of the endpoint', () => {
  let fixture: EndpointClient;
  const log = seededEvents(23, START_MS);

  beforeEach(async () => {
    fixture = await startEndpointClient();
    fixture.endpoint.store.seed('group', 'stream', log);
  });
  afterEach(() => fixture.stop());

  const get = (input: Partial<GetLogEventsCommandInput> = {}) =>
    fixture.client.send(new GetLogEventsCommand({ ...streamInput, ...input }));
  const eventsOf = ({ events = [] }: GetLogEventsCommandOutput) => events.map(timeAndMessage);

  /** Pages until a token repeats, in the order they came. */
  const pagesOf = async (
    direction: 'nextForwardToken' | 'nextBackwardToken',
    input: Partial<GetLogEventsCommandInput>,
  ) => {
    const pages = [];
    let token: string | undefined;
    for (;;) {
      const page = await get({ ...input, nextToken: token });
      if (page[direction] === token) return pages;
      pages.push(eventsOf(page));
      token = page[direction];
    }
  };

  it('reads forward from the oldest event until the token repeats', async () => {
    const pages = await pagesOf('nextForwardToken', { startFromHead: true, limit: 10 });

    assert.deepEqual(
      pages.map((page) => page.length),
      [10, 10, 3],
    );
    assert.deepEqual(pages.flat(), log);
    assert.equal(fixture.endpoint.requests.length, 4);
  });

  it('reads backward from the newest event, each page oldest first', async () => {
    const pages = await pagesOf('nextBackwardToken', { limit: 10 });

    assert.deepEqual(pages, [log.slice(13), log.slice(3, 13), log.slice(0, 3)]);
  });

  it("works with the SDK's paginator", async () => {
    const read = [];
    const config = { client: fixture.client, pageSize: 10, stopOnSameToken: true };
    for await (const page of paginateGetLogEvents(config, {
      ...streamInput,
      startFromHead: true,
    })) {
      read.push(...eventsOf(page));
    }

    assert.deepEqual(read, log);
  });

  it('always returns both tokens: f/ for forward and b/ for backward', async () => {
    fixture.endpoint.store.seed('group', 'empty', []);

    for (const page of [await get(), await get({ logStreamName: 'empty' })]) {
      assert.match(page.nextForwardToken ?? '', /^f\/\d{56}\/s$/);
      assert.match(page.nextBackwardToken ?? '', /^b\/\d{56}\/s$/);
    }
  });

  it('reverses direction with the other token, and reads the same events again', async () => {
    const first = await get({ startFromHead: true, limit: 5 });
    const second = await get({
      startFromHead: true,
      limit: 5,
      nextToken: first.nextForwardToken,
    });

    const back = await get({ limit: 5, nextToken: second.nextBackwardToken });

    assert.deepEqual(eventsOf(back), eventsOf(first));
  });

  it('returns events that arrive later when given the last forward token', async () => {
    const newest = await get({ limit: 1 });
    const late = { timestamp: log.at(-1)!.timestamp, message: 'late' };
    fixture.endpoint.store.seed('group', 'stream', [late]);

    const page = await get({ startFromHead: true, nextToken: newest.nextForwardToken });

    assert.deepEqual(eventsOf(page), [late]);
  });

  it('includes the start time and excludes the end time', async () => {
    const [startTime, endTime] = [log[5]!.timestamp, log[15]!.timestamp];
    const expected = log.filter((e) => e.timestamp >= startTime && e.timestamp < endTime);

    assert.deepEqual(eventsOf(await get({ startTime, endTime })), expected);
    const forward = await pagesOf('nextForwardToken', {
      startTime,
      endTime,
      startFromHead: true,
      limit: 4,
    });
    const backward = await pagesOf('nextBackwardToken', { startTime, endTime, limit: 4 });
    assert.deepEqual(forward.flat(), expected);
    assert.deepEqual(backward.reverse().flat(), expected);
    assert.deepEqual(eventsOf(await get({ startTime: endTime, endTime: startTime })), []);
  });

  it('returns at most 10,000 events in a page', async () => {
    const many = seededEvents(10_001, START_MS, 2);
    fixture.endpoint.store.seed('group', 'many', many);

    const newest = await get({ logStreamName: 'many' });

    assert.deepEqual(eventsOf(newest), many.slice(1));
    assert.match((await failureOf(get({ limit: 10_001 }))).message, /equal to 10000$/);
    assert.match((await failureOf(get({ limit: 0 }))).message, /equal to 1$/);
  });

  it('returns at most 1 MB in a page, but at least one event', async () => {
    const third = { timestamp: START_MS, message: 'é'.repeat(170_000) };
    const whole = { timestamp: START_MS + 1, message: 'x'.repeat(1_048_576) };
    fixture.endpoint.store.seed('group', 'big', [third, third, third, third, whole]);

    const pages = await pagesOf('nextForwardToken', { logStreamName: 'big', startFromHead: true });

    assert.deepEqual(
      pages.map((page) => page.length),
      [3, 1, 1],
    );
  });

  it('returns smaller pages if pageLimits is set', async () => {
    const small = await startEndpointClient({ pageLimits: { events: 2 } });
    small.endpoint.store.seed('group', 'stream', log);

    const page = await small.client.send(new GetLogEventsCommand({ ...streamInput, limit: 5 }));
    await small.stop();

    assert.deepEqual(eventsOf(page), log.slice(-2));
  });

  it('orders events by timestamp, then by arrival', async () => {
    const event = (timestamp: number, message: string) => ({ timestamp, message });
    fixture.endpoint.store.seed('group', 'order', [event(2, 'b'), event(2, 'a'), event(3, 'c')]);
    fixture.endpoint.store.seed('group', 'order', [event(1, 'first'), event(2, 'd')]);

    const { events = [] } = await get({ logStreamName: 'order' });

    assert.deepEqual(
      events.map(({ message }) => message),
      ['first', 'b', 'a', 'd', 'c'],
    );
  });

  it('rejects an unknown token, and a forward token without startFromHead', async () => {
    const { nextForwardToken } = await get();

    const unknownToken = await failureOf(get({ nextToken: 'x/1/s' }));
    assert.equal(unknownToken.name, 'InvalidParameterException');
    assert.equal(unknownToken.message, 'The specified nextToken is invalid.');
    const withoutStartFromHead = await failureOf(get({ nextToken: nextForwardToken }));
    assert.equal(withoutStartFromHead.name, 'InvalidParameterException');
  });

  it('rejects a missing stream or log group', async () => {
    const noStream = await failureOf(get({ logStreamName: 'missing' }));
    const noGroup = await failureOf(get({ logGroupName: 'missing' }));

    assert.equal(noStream.message, 'The specified log stream does not exist.');
    assert.equal(noGroup.message, 'The specified log group does not exist.');
    assert.equal(noGroup.name, 'ResourceNotFoundException');
  });
});
