import type { ServiceAnswer, ServiceRequest } from './protocol';
import { isStructure } from './inputMembers';
import { ServiceError } from './serviceError';

/** How other implementations of the services differ from AWS's. */
export interface Dialect {
  /** The token on a list's last page, where AWS omits it. */
  readonly endToken?: 'null' | 'empty' | 'repeated';
  /** Unimplemented operations and their status: 500 returns HTML, 501 an `InternalFailure`. */
  readonly missing?: Readonly<Record<string, 500 | 501>>;
  /** Times are strings such as `2026-01-02T03:04:05.000Z` instead of numbers. */
  readonly textTimes?: true;
  /**
   * FilterLogEvents always returns one stream after another, oldest first. AWS interleaves them.
   */
  readonly streamsInTurn?: true;
}

/** The token returned at the end of a list, and again when it is sent back. */
const END = 'the-end';

/** Unix ms fields in listings. Event times are numbers in every dialect. */
const LISTED_TIME = /^(creationTime|(first|last)EventTimestamp|lastIngestionTime)$/;

/** The response to an unimplemented operation, or undefined if it exists. Throws `ServiceError`. */
export function missingCall(
  { operation }: ServiceRequest,
  { missing = {} }: Dialect,
): ServiceAnswer | undefined {
  const status = missing[operation];
  if (status === 501) {
    throw new ServiceError('InternalFailure', `${operation} is not implemented.`, status);
  }
  return (
    status && {
      status,
      body: Buffer.from('<!doctype html><title>500 Internal Server Error</title>'),
      headers: { 'content-type': 'text/html; charset=utf-8' },
    }
  );
}

/** Normalises a request to AWS's dialect, and reports whether it reads past the end of a list. */
export function normaliseRequest(request: ServiceRequest): {
  readonly request: ServiceRequest;
  readonly isAfterEnd: boolean;
} {
  const { input } = request;
  if (!isStructure(input) || (input.nextToken ?? input.NextToken) !== END) {
    return { request, isAfterEnd: false };
  }
  const first = { ...input, nextToken: undefined, NextToken: undefined };
  return { request: { ...request, input: first }, isAfterEnd: true };
}

/** Translates an AWS response into the dialect. */
export function toDialect(
  output: object | undefined,
  { endToken, textTimes }: Dialect,
  isAfterEnd: boolean,
): object | undefined {
  if (output === undefined) return undefined;
  const token = { null: null, empty: '', repeated: END };
  const members = Object.entries(output).map(([name, value]: [string, unknown]) => {
    if (isAfterEnd && Array.isArray(value)) return [name, []];
    const isEnd = /^nextToken$/i.test(name) && (value === undefined || isAfterEnd);
    return [name, isEnd && endToken !== undefined ? token[endToken] : value];
  });
  const translated = Object.fromEntries(members) as object;
  return textTimes ? (withTextTimes(translated) as object) : translated;
}

function withTextTimes(value: unknown, name = ''): unknown {
  if (value instanceof Date) return value.toISOString();
  if (typeof value === 'number') {
    return LISTED_TIME.test(name) ? new Date(value).toISOString() : value;
  }
  if (Array.isArray(value)) return value.map((item) => withTextTimes(item));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([member, one]) => [member, withTextTimes(one, member)]),
  );
}
