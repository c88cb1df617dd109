import type { MalformedQueryException } from '@aws-sdk/client-cloudwatch-logs';
import * as l10n from '@vscode/l10n';
import { printable } from '../../../log/text/printable';
import { HumanError } from '../../humanError';
import { OutsideRetentionError, QuerySyntaxError } from '../../model/insightsSource';
import { awsCauseOf } from './awsErrorKind';

/** In characters. The service quotes the query, which can be long. */
const maxReasonLength = 500;

/** The log class that has no Logs Insights either. */
export const deliveryClassName = 'Delivery';

const positionPattern = / at line (\d+) and position (\d+)\b/;

/**
 * Explains why a query did not start. `MalformedQueryException` covers both syntax errors and
 * ranges older than the log groups or their retention. Other errors pass through.
 * @param text the query as sent
 */
export function explainQueryError(error: unknown, text: string): unknown {
  if (!(error instanceof HumanError)) return error;
  const { name, message } = awsCauseOf(error);
  if (name === 'LimitExceededException') return tooManyQueries(error);
  if (name !== 'MalformedQueryException') return error;
  if (/creation time|retention settings/.test(message)) {
    return new OutsideRetentionError(
      l10n.t('The log groups retain no events from this time. Choose a later range.'),
      undefined,
      { cause: error.cause },
    );
  }
  // The query as sent differs from the user's document, so its position would mislead.
  const description = message.replace(positionPattern, '');
  const reason = printable(description || l10n.t('no reason given'), maxReasonLength);
  return new QuerySyntaxError(
    l10n.t('CloudWatch Logs does not understand the query: {0}', reason),
    offsetsInError(error.cause) ?? offsetsInMessage(message, text),
    { cause: error.cause },
  );
}

/**
 * Whether the error could be due to a log class that supports only Logs Insights. The API reference
 * does not say which error that is.
 */
export function mayBeLogClassError(error: unknown): error is HumanError {
  if (!(error instanceof HumanError) || error.nature !== undefined) return false;
  const { name, status } = awsCauseOf(error);
  return status === 400 && name !== 'ResourceNotFoundException';
}

/** The error for a log class whose events cannot be paged. Source: CloudWatch Logs User Guide, Log classes. */
export function logClassError(logGroup: string, className: string, cause?: unknown): HumanError {
  if (className === deliveryClassName) {
    const sentence =
      'Log group {0} has the class {1}, which only passes events on to Amazon S3 or Firehose. Read them there instead.';
    return new HumanError(l10n.t(sentence, logGroup, className), undefined, { cause });
  }
  return new HumanError(
    l10n.t(
      'Log group {0} has the class {1}, which only Logs Insights can read. Query it instead.',
      logGroup,
      className,
    ),
    'query',
    { cause },
  );
}

/** Whether StopQuery failed because the query had already ended. */
export function isQueryOver(error: unknown): boolean {
  const { name } = awsCauseOf(error);
  return name === 'InvalidParameterException' || name === 'ResourceNotFoundException';
}

/** Rethrows with `message` if the query or event no longer exists. Other errors pass through. */
export function ifGone(message: string): (error: unknown) => never {
  return (error) => {
    if (awsCauseOf(error).name !== 'ResourceNotFoundException') throw error;
    throw new HumanError(message, 'retry', { cause: (error as Error).cause });
  };
}

function tooManyQueries({ cause }: HumanError): HumanError {
  return new HumanError(
    l10n.t(
      'This account has reached its limit of concurrent Logs Insights queries, dashboards included. Wait until some are done, then try again.',
    ),
    'retry',
    { cause, nature: 'passing' },
  );
}

function offsetsInError(thrown: unknown): QuerySyntaxError['span'] {
  const { queryCompileError } = Object(thrown) as Partial<MalformedQueryException>;
  const { startCharOffset: from, endCharOffset: to } = queryCompileError?.location ?? {};
  if (typeof from !== 'number') return undefined;
  return { from, to: typeof to === 'number' && to > from ? to : from + 1 };
}

function offsetsInMessage(message: string, text: string): QuerySyntaxError['span'] {
  const [, line, position] = positionPattern.exec(message)?.map(Number) ?? [];
  if (line === undefined || position === undefined) return undefined;
  const before = text.split('\n').slice(0, line - 1);
  const from = before.reduce((length, one) => length + one.length + 1, 0) + position;
  return from < text.length ? { from, to: from + 1 } : { from: text.length - 1, to: text.length };
}
