import { blankClass } from '../../text/blanks';

/**
 * To limit backtracking, every pattern fragment is bounded and adjacent ones never match the same
 * text.
 */

/** A terminal colour code or reset: `ESC [ 3 1 m`. */
const escapeSequence = '\\u001b\\[[\\d;]{0,16}m';

/** Optional colour codes around a name. */
export const colours = `(?:${escapeSequence}){0,4}`;

/** Whitespace mixed with colour codes: awslogs pads names inside the colours. */
export const blanks = `(?:${blankClass}|${escapeSequence}){1,600}`;

/** `2021-05-06T07:08:10.123Z`, with any zone or none. */
export const isoTime = '\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d[^ \\t\\r\\n\\]\\u001b]{0,16}';

/**
 * A one-word log stream name, which cannot contain `:` or `*`. A lone dash is a separator, and a
 * brace starts an event.
 */
export const streamWord = '(?!- |\\{)[^ \\t\\r\\n:*()\\u001b]{1,512}';

/** A log group name. CloudHSM's start with a slash. */
export const groupWord = '/[^ \\t\\r\\n:*()\\u001b]{1,512}';

/** The start of an event, or the end of the line if the event is on the next one. */
export const eventAhead = '(?=Time[ \\t]*:|\\{|[ \\t]*(?:[\\r\\n]|$))';

export function prefixPattern(source: string): RegExp {
  return new RegExp(source, 'y');
}
