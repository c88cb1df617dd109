import type { StartQueryResponse } from '@aws-sdk/client-cloudwatch-logs';
import { resolveLogGroup } from '../account';
import {
  LOG_GROUP_IDENTIFIER,
  LOG_GROUP_NAME,
  QUERY_LIMIT,
  QUERY_TEXT,
  TIMESTAMP,
} from '../constraints';
import { eventRow, eventsIn } from '../insights/eventRows';
import { Query } from '../insights/query';
import type { InputMembers } from '../inputMembers';
import { invalidParameter, ServiceError } from '../serviceError';
import type { LogGroup } from '../store';
import type { Operation, OperationContext } from './operation';

/* Source: CloudWatch Logs API Reference, StartQuery. */
const MAX_GROUPS = 50;
const DEFAULT_LIMIT = 10_000;
const DAY_MS = 86_400_000;

export const startQuery: Operation = (input, context): StartQueryResponse => {
  const { account, now, queries, queryEnd } = context;
  const text = input.requiredText('queryString', QUERY_TEXT);
  const language = input.choice('queryLanguage', ['CWLI', 'SQL', 'PPL']);
  if (language !== undefined && language !== 'CWLI') {
    throw invalidParameter(`The endpoint does not know the query language ${language}.`);
  }
  // Both ends are inclusive. The service uses the start of each second, not its end.
  const from = input.requiredInteger('startTime', TIMESTAMP) * 1000;
  const to = input.requiredInteger('endTime', TIMESTAMP) * 1000;
  if (to < from) throw invalidParameter('The end time must not be before the start time.');
  const limit = input.integer('limit', QUERY_LIMIT) ?? DEFAULT_LIMIT;
  const groups = requestedGroups(input, context);
  const query = Query.read(text);
  checkRange(groups, to, now);
  const started = queries.start(
    {
      text,
      query,
      logGroups: groups.map(({ name }) => name),
      limit,
      events: () => eventsIn(groups, from, to),
      row: (placed) => eventRow(placed, account),
      end: queryEnd,
    },
    now,
  );
  return { queryId: started.id };
};

function requestedGroups(input: InputMembers, { account, store }: OperationContext): LogGroup[] {
  const name = input.text('logGroupName', LOG_GROUP_NAME);
  const names = input.texts('logGroupNames', LOG_GROUP_NAME, MAX_GROUPS);
  const identifiers = input.texts('logGroupIdentifiers', LOG_GROUP_IDENTIFIER, MAX_GROUPS);
  const given = [name === undefined ? undefined : [name], names, identifiers];
  const [requested, ...others] = given.filter((one) => one !== undefined);
  if (requested === undefined || others.length > 0) {
    throw invalidParameter(
      'Exactly one of logGroupName, logGroupNames and logGroupIdentifiers must be given.',
    );
  }
  return [...new Set(requested)].map((one) => resolveLogGroup({ account, store }, one));
}

/** Rejects a range older than all retained data, with the service's message. */
function checkRange(groups: readonly LogGroup[], to: number, now: number): void {
  const isKept = groups.some(({ creationTime, retentionInDays = Infinity }) => {
    return to >= creationTime && to >= now - retentionInDays * DAY_MS;
  });
  if (isKept) return;
  throw new ServiceError(
    'MalformedQueryException',
    "Query's end date and time is either before the log groups creation time or exceeds the log groups log retention settings",
  );
}
