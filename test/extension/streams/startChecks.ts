import type { RecordedRequest } from '../../endpoint/server';

/** Whether a request only asks, in the background, if a stream begins with the events that its tab has. */
export function isStartCheck({ operation, input }: RecordedRequest): boolean {
  return operation === 'GetLogEvents' && (input as { limit?: number }).limit === 1;
}
