import assert from 'node:assert/strict';
import {
  GetLogEventsCommand,
  PutLogEventsCommand,
  type InputLogEvent,
} from '@aws-sdk/client-cloudwatch-logs';
import { startEndpointClient, type EndpointClient } from '../../endpoint/endpointClient';
import { timeAndMessage } from '../../endpoint/seededEvents';
import { failureOf } from './serviceFailure';

const NOW_MS = 1_750_000_000_000;
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const streamInput = { logGroupName: 'group', logStreamName: 'stream' };

describe('PutLogEvents of the endpoint', () => {
  let fixture: EndpointClient;

  beforeEach(async () => {
    fixture = await startEndpointClient({
      clock: { nowMs: () => NOW_MS, sleep: () => Promise.reject(new Error('Nothing here waits.')) },
    });
    fixture.endpoint.store.seed('group', 'stream', []);
  });
  afterEach(() => fixture.stop());

  const put = (logEvents: InputLogEvent[]) =>
    fixture.client.send(new PutLogEventsCommand({ ...streamInput, logEvents }));
  const storedEvents = async () => {
    const { events = [] } = await fixture.client.send(
      new GetLogEventsCommand({ ...streamInput, startFromHead: true }),
    );
    return events;
  };
  const at = (timestamp: number, message = 'm') => ({ timestamp, message });

  it('stores a batch unchanged and returns a sequence token', async () => {
    const batch = [
      at(NOW_MS - 5, 'Time: é\nline 2\r\n\ttab "quoted"'),
      at(NOW_MS - 5, '🔑'),
      at(NOW_MS),
    ];

    const { nextSequenceToken, rejectedLogEventsInfo } = await put(batch);

    assert.match(nextSequenceToken ?? '', /^\d{56}$/);
    assert.equal(rejectedLogEventsInfo, undefined);
    const events = await storedEvents();
    assert.deepEqual(events.map(timeAndMessage), batch);
    assert.ok(events.every(({ ingestionTime }) => ingestionTime === NOW_MS));
  });

  it('refuses a batch that is not in chronological order', async () => {
    const failure = await failureOf(put([at(NOW_MS), at(NOW_MS - 1)]));

    assert.equal(failure.name, 'InvalidParameterException');
    assert.equal(
      failure.message,
      'Log events in a single PutLogEvents request must be in chronological order.',
    );
    assert.deepEqual(await storedEvents(), []);
  });

  it('rejects a batch over 1 MB, counting UTF-8 bytes plus 26 for each event', async () => {
    const fits = [at(NOW_MS, 'é'.repeat((1_048_576 - 2 * 26 - 2) / 2)), at(NOW_MS, 'xx')];
    await put(fits);

    const failure = await failureOf(put([...fits.slice(0, 1), at(NOW_MS, 'xxx')]));

    assert.equal(failure.name, 'InvalidParameterException');
    assert.equal(failure.message, 'Upload too large: 1048577 bytes exceeds limit of 1048576');
  });

  it('takes 1 to 10,000 events @slow', async () => {
    const tenThousand = Array.from({ length: 10_000 }, () => at(NOW_MS, 'x'));

    await put(tenThousand);

    const failure = await failureOf(put([...tenThousand, at(NOW_MS)]));
    assert.match(failure.message, /'logEvents' .*length less than or equal to 10000$/);
    assert.match((await failureOf(put([]))).message, /greater than or equal to 1$/);
    assert.match((await failureOf(put([at(NOW_MS, '')]))).message, /'message'/);
    assert.equal((await storedEvents()).length, 10_000);
  });

  it('refuses a span of more than 24 hours', async () => {
    await put([at(NOW_MS - DAY_MS), at(NOW_MS)]);

    const failure = await failureOf(put([at(NOW_MS - DAY_MS - 1), at(NOW_MS)]));

    assert.equal(failure.name, 'InvalidParameterException');
    assert.match(failure.message, /cannot span more than 24 hours/);
  });

  it('leaves out events older than 14 days or more than 2 hours ahead, and says which', async () => {
    const oldest = NOW_MS - 14 * DAY_MS;

    const old = await put([at(oldest - 2), at(oldest - 1), at(oldest, 'just in time')]);
    const early = await put([at(NOW_MS + 2 * HOUR_MS, 'just now'), at(NOW_MS + 2 * HOUR_MS + 1)]);
    const all = await put([at(0)]);

    assert.deepEqual(old.rejectedLogEventsInfo, { tooOldLogEventEndIndex: 2 });
    assert.deepEqual(early.rejectedLogEventsInfo, { tooNewLogEventStartIndex: 1 });
    assert.deepEqual(all.rejectedLogEventsInfo, { tooOldLogEventEndIndex: 1 });
    assert.deepEqual(
      (await storedEvents()).map(({ message }) => message),
      ['just in time', 'just now'],
    );
  });

  it('measures the span without the events that it leaves out', async () => {
    const { rejectedLogEventsInfo } = await put([
      at(0),
      at(NOW_MS - HOUR_MS),
      at(NOW_MS + 30 * DAY_MS),
    ]);

    assert.deepEqual(rejectedLogEventsInfo, {
      tooOldLogEventEndIndex: 1,
      tooNewLogEventStartIndex: 2,
    });
  });

  it('rejects a missing log group or stream', async () => {
    const logEvents = [at(NOW_MS)];
    const send = (logGroupName: string, logStreamName: string) =>
      fixture.client.send(new PutLogEventsCommand({ logGroupName, logStreamName, logEvents }));

    const noGroup = await failureOf(send('missing', 'stream'));
    const noStream = await failureOf(send('group', 'missing'));

    assert.equal(noGroup.message, 'The specified log group does not exist.');
    assert.equal(noStream.message, 'The specified log stream does not exist.');
    assert.equal(noStream.name, 'ResourceNotFoundException');
  });
});
