import type { DescribeLogStreamsResponse, LogStream } from '@aws-sdk/client-cloudwatch-logs';
import { logStreamArn, ownerOf, type Account } from '../account';
import { DESCRIBE_LIMIT, LOG_STREAM_NAME, TOKEN } from '../constraints';
import { listPage } from '../listPage';
import { invalidParameter } from '../serviceError';
import { sequenceToken } from '../sequenceToken';
import type { LogStream as StoredStream } from '../store';
import { askedLogGroup } from './askedLogGroup';
import type { Operation, OperationContext } from './operation';

/** Still returned, but always zero for streams since June 2019. */
const NO_STORED_BYTES = { storedBytes: 0 };

export const describeLogStreams: Operation = (input, context): DescribeLogStreamsResponse => {
  const prefix = input.text('logStreamNamePrefix', LOG_STREAM_NAME);
  const byTime = input.choice('orderBy', ['LogStreamName', 'LastEventTime'] as const);
  if (byTime === 'LastEventTime' && prefix !== undefined) {
    throw invalidParameter('Cannot order by LastEventTime with a logStreamNamePrefix.');
  }
  const group = askedLogGroup(input, context);
  const owner = ownerOf(context.account, group);
  const page = listPage(
    [...group.streams.values()]
      .filter(({ name }) => name.startsWith(prefix ?? ''))
      .map((stream) => describe(owner, group.name, stream, context)),
    {
      operation: 'DescribeLogStreams',
      place: ({ logStreamName: name = '', lastEventTimestamp = 0 }) => ({
        // A stream without events counts as the oldest.
        time: byTime === 'LastEventTime' ? lastEventTimestamp : 0,
        name,
      }),
      descending: input.flag('descending') ?? false,
    },
    {
      limit: input.integer('limit', DESCRIBE_LIMIT) ?? DESCRIBE_LIMIT.max,
      token: input.text('nextToken', TOKEN),
      empty: context.emptyPage,
    },
  );
  return { logStreams: [...page.items], nextToken: page.nextToken };
};

function describe(
  account: Account,
  groupName: string,
  stream: StoredStream,
  { now, listLagMs, movesFirstEvent }: OperationContext,
): LogStream {
  const times = stream.events.asOf(listLagMs === 0 ? Infinity : now - listLagMs);
  // AWS seems to go on listing the times of events that have expired, but does not document it.
  const { firstExpired, lastExpired } = stream.events;
  return {
    logStreamName: stream.name,
    creationTime: stream.creationTime,
    firstEventTimestamp: movesFirstEvent ? times?.first : (firstExpired ?? times?.first),
    lastEventTimestamp: times?.last ?? (lastExpired === -Infinity ? undefined : lastExpired),
    lastIngestionTime: times?.ingested,
    uploadSequenceToken: sequenceToken(stream),
    arn: logStreamArn(account, groupName, stream.name),
    ...NO_STORED_BYTES,
  };
}
