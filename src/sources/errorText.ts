/** Guards against a cycle of causes. */
const maxCauses = 8;

/**
 * Formats an error and its causes for the log, with what a support case needs: stack, code, HTTP
 * status and request ID.
 */
export function formatErrorForLog(thrown: unknown): string {
  const parts: string[] = [];
  for (let error = thrown; error !== undefined && parts.length < maxCauses;) {
    parts.push([stackOf(error), ...supportDetails(error)].join('\n    '));
    error = error instanceof Error ? error.cause : undefined;
  }
  return parts.join('\nCaused by: ');
}

function stackOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const head = `${error.name}: ${error.message}`;
  const { stack = '' } = error;
  const frames = stack.split('\n').filter((line) => /^\s+at /.test(line));
  // The stack starts with the name that the error had at construction.
  return stack.startsWith(head) ? stack : [head, ...frames].join('\n');
}

function supportDetails(error: unknown): readonly string[] {
  const { code, $metadata } = Object(error) as {
    readonly code?: unknown;
    readonly $metadata?: unknown;
  };
  const { httpStatusCode, requestId } = Object($metadata) as {
    readonly httpStatusCode?: unknown;
    readonly requestId?: unknown;
  };
  return Object.entries({ code, 'HTTP status': httpStatusCode, 'request id': requestId })
    .filter(([, value]) => typeof value === 'string' || typeof value === 'number')
    .map(([name, value]) => `${name}: ${String(value)}`);
}
