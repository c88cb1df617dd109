import assert from 'node:assert/strict';
import {
  CreateLogGroupCommand,
  CreateLogStreamCommand,
  DescribeLogStreamsCommand,
  paginateDescribeLogStreams,
  type DescribeLogStreamsCommandInput,
} from '@aws-sdk/client-cloudwatch-logs';
import { startEndpointClient, type EndpointClient } from '../../endpoint/endpointClient';
import { failureOf } from './serviceFailure';

const GROUP = '/aws/cloudhsm/cluster-a';
const ARN = `arn:aws:logs:us-east-1:123456789012:log-group:${GROUP}`;

describe('log streams of the endpoint', () => {
  let fixture: EndpointClient;

  beforeEach(async () => {
    fixture = await startEndpointClient();
    await fixture.client.send(new CreateLogGroupCommand({ logGroupName: GROUP }));
  });
  afterEach(() => fixture.stop());

  const create = (logStreamName: string, logGroupName = GROUP) =>
    fixture.client.send(new CreateLogStreamCommand({ logGroupName, logStreamName }));
  const list = (input: DescribeLogStreamsCommandInput) =>
    fixture.client.send(new DescribeLogStreamsCommand(input));
  const names = async (input: DescribeLogStreamsCommandInput) =>
    (await list({ logGroupName: GROUP, ...input })).logStreams?.map(
      (stream) => stream.logStreamName,
    );

  it('are described with the times of their first and last event', async () => {
    fixture.endpoint.store.seed(GROUP, 'hsm-a', [
      { timestamp: 3000, message: 'last', ingestionTime: 3500 },
      { timestamp: 1000, message: 'first', ingestionTime: 1500 },
    ]);

    const [stream] = (await list({ logGroupName: GROUP })).logStreams ?? [];

    assert.equal(stream?.arn, `${ARN}:log-stream:hsm-a`);
    assert.equal(stream.creationTime, 1000);
    assert.equal(stream.firstEventTimestamp, 1000);
    assert.equal(stream.lastEventTimestamp, 3000);
    assert.equal(stream.lastIngestionTime, 3500);
  });

  it('keep the times of their first and last event after those have expired', async () => {
    const { store } = fixture.endpoint;
    const events = [1000, 2000, 3000].map((timestamp) => ({ timestamp, message: 'm' }));
    store.seed(GROUP, 'hsm-a', events);

    for (const before of [1500, 2500, 3500]) {
      store.group(GROUP).streams.get('hsm-a')!.events.expire(before);
      const [stream] = (await list({ logGroupName: GROUP })).logStreams ?? [];

      assert.deepEqual([stream?.firstEventTimestamp, stream?.lastEventTimestamp], [1000, 3000]);
    }
  });

  it('have no event times while they have no events', async () => {
    await create('hsm-a');

    const [stream] = (await list({ logGroupName: GROUP })).logStreams ?? [];

    assert.equal(stream?.logStreamName, 'hsm-a');
    assert.equal(stream.firstEventTimestamp, undefined);
    assert.equal(stream.lastEventTimestamp, undefined);
  });

  it('are ordered by name or last event time, ascending or descending', async () => {
    for (const [name, timestamp] of Object.entries({ b: 2000, a: 1000, c: 3000, d: 2000 })) {
      fixture.endpoint.store.seed(GROUP, name, [{ timestamp, message: 'm' }]);
    }
    await create('empty');

    assert.deepEqual(await names({}), ['a', 'b', 'c', 'd', 'empty']);
    assert.deepEqual(await names({ descending: true }), ['empty', 'd', 'c', 'b', 'a']);
    assert.deepEqual(await names({ orderBy: 'LastEventTime' }), ['empty', 'a', 'b', 'd', 'c']);
    assert.deepEqual(await names({ orderBy: 'LastEventTime', descending: true }), [
      'c',
      'd',
      'b',
      'a',
      'empty',
    ]);
  });

  it('are listed in order, each once across pages of at most 50', async () => {
    const times = [5000, 1000, 4000, 4000, 2000, 3000, 4000];
    times.forEach((timestamp, i) => {
      fixture.endpoint.store.seed(GROUP, `hsm-${i}`, [{ timestamp, message: 'm' }]);
    });

    const pages: (number | undefined)[][] = [];
    const paginator = paginateDescribeLogStreams(
      { client: fixture.client, pageSize: 3 },
      { logGroupName: GROUP, orderBy: 'LastEventTime', descending: true },
    );
    for await (const { logStreams = [] } of paginator) {
      pages.push(logStreams.map(({ lastEventTimestamp }) => lastEventTimestamp));
    }

    assert.deepEqual(pages, [[5000, 4000, 4000], [4000, 3000, 2000], [1000]]);
    const failure = await failureOf(list({ logGroupName: GROUP, limit: 51 }));
    assert.match(failure.message, /less than or equal to 50$/);
  });

  it('are found by prefix, which cannot be combined with ordering by last event time', async () => {
    for (const name of ['hsm-a', 'hsm-b', 'cluster-a']) await create(name);

    assert.deepEqual(await names({ logStreamNamePrefix: 'hsm-' }), ['hsm-a', 'hsm-b']);
    const failure = await failureOf(
      list({ logGroupName: GROUP, logStreamNamePrefix: 'hsm-', orderBy: 'LastEventTime' }),
    );
    assert.equal(failure.name, 'InvalidParameterException');
    assert.equal(failure.message, 'Cannot order by LastEventTime with a logStreamNamePrefix.');
  });

  it("are listed by the group's name, or by its ARN without an asterisk", async () => {
    await create('hsm-a');
    const countStreams = async (logGroupIdentifier: string) =>
      (await list({ logGroupIdentifier })).logStreams?.length;

    assert.equal(await countStreams(GROUP), 1);
    assert.equal(await countStreams(ARN), 1);
    const failures = {
      InvalidParameterException: [
        list({ logGroupIdentifier: `${ARN}:*` }),
        list({ logGroupIdentifier: ARN, logGroupName: GROUP }),
        list({}),
      ],
      ResourceNotFoundException: [
        list({ logGroupIdentifier: ARN.replace('us-east-1', 'eu-west-1') }),
        list({ logGroupName: 'missing' }),
      ],
    };
    for (const [name, answers] of Object.entries(failures)) {
      for (const answer of answers) assert.equal((await failureOf(answer)).name, name);
    }
  });

  it('need an existing group and a unique name without a colon or asterisk', async () => {
    await create('2024/01/01/[$LATEST] é');

    assert.deepEqual(await names({}), ['2024/01/01/[$LATEST] é']);
    const twice = await failureOf(create('2024/01/01/[$LATEST] é'));
    assert.equal(twice.name, 'ResourceAlreadyExistsException');
    assert.equal((await failureOf(create('a:b'))).name, 'InvalidParameterException');
    assert.equal((await failureOf(create('a*'))).name, 'InvalidParameterException');
    const noGroup = await failureOf(create('hsm-a', 'missing'));
    assert.equal(noGroup.name, 'ResourceNotFoundException');
    assert.equal(noGroup.message, 'The specified log group does not exist.');
    assert.equal(noGroup.status, 400);
  });
});
