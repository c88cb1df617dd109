import type { LogStream } from './store';

/** The legacy PutLogEvents token: still returned, but ignored. */
export function sequenceToken(stream: LogStream): string {
  return `4900000000${String(stream.events.length).padStart(46, '0')}`;
}
