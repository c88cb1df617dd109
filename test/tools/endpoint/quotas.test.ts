import assert from 'node:assert/strict';
import { DescribeLogGroupsCommand, GetLogEventsCommand } from '@aws-sdk/client-cloudwatch-logs';
import { startEndpointClient, type EndpointClient } from '../../endpoint/endpointClient';

const NOW_MS = 1_750_000_000_000;
const streamInput = { logGroupName: 'group', logStreamName: 'stream', startFromHead: true };

describe('quotas of the endpoint', () => {
  let fixture: EndpointClient;
  let nowMs: number;

  const start = async (burst?: number) => {
    nowMs = NOW_MS;
    fixture = await startEndpointClient({
      clock: { nowMs: () => nowMs, sleep: () => Promise.resolve() },
      quotas: { GetLogEvents: { perSecond: 4, ...(burst !== undefined && { burst }) } },
    });
    fixture.endpoint.store.seed('group', 'stream', []);
  };
  afterEach(() => fixture.stop());

  const outcomes = async (count: number) => {
    const names = [];
    for (let i = 0; i < count; i++) {
      names.push(
        await fixture.client.send(new GetLogEventsCommand(streamInput)).then(
          () => 'ok',
          (error: unknown) => (error as Error).name,
        ),
      );
    }
    return names;
  };
  const ok = (count: number) => Array.from({ length: count }, () => 'ok');

  it('throttle requests over the rate, and allow more as time passes', async () => {
    await start();

    assert.deepEqual(await outcomes(5), [...ok(4), 'ThrottlingException']);
    nowMs += 500;
    assert.deepEqual(await outcomes(3), [...ok(2), 'ThrottlingException']);
  });

  it('allow no more than the burst size, even after a long pause', async () => {
    await start(2);

    assert.deepEqual(await outcomes(3), [...ok(2), 'ThrottlingException']);
    nowMs += 3_600_000;
    assert.deepEqual(await outcomes(3), [...ok(2), 'ThrottlingException']);
  });

  it('are not used up by requests that were throttled', async () => {
    await start(1);

    await outcomes(20);
    nowMs += 250;

    assert.deepEqual(await outcomes(2), ['ok', 'ThrottlingException']);
  });

  it('do not throttle an operation that has no quota', async () => {
    await start(1);
    await outcomes(2);

    const { logGroups } = await fixture.client.send(new DescribeLogGroupsCommand({}));

    assert.equal(logGroups?.length, 1);
  });
});
