import { ServiceError } from '../serviceError';

/**
 * The service's syntax error.
 * @param at a character offset; `end` is exclusive
 */
export function malformedQuery(text: string, at: number, end: number): ServiceError {
  const symbol = text.slice(at, end) || '<EOF>';
  const before = text.slice(0, at).split('\n');
  const position = before.at(-1)?.length ?? 0;
  return compileError(
    `unexpected symbol found ${symbol} at line ${before.length} and position ${position}`,
    { startCharOffset: at, endCharOffset: Math.max(end, at + 1) },
  );
}

/** The service's error for a query that parses but cannot run. */
export function uncompilableQuery(message: string, at: number, end: number): ServiceError {
  return compileError(message, { startCharOffset: at, endCharOffset: end });
}

function compileError(
  message: string,
  location: { readonly startCharOffset: number; readonly endCharOffset: number },
): ServiceError {
  return new ServiceError('MalformedQueryException', message, 400, {
    queryCompileError: { location, message },
  });
}
