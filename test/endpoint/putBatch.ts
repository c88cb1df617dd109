import type { RejectedLogEventsInfo } from '@aws-sdk/client-cloudwatch-logs';
import { eventBytes } from './pageRoom';
import { invalidParameter } from './serviceError';

export interface InputEvent {
  /** Unix ms. */
  readonly timestamp: number;
  readonly message: string;
}

export interface PutBatch {
  readonly accepted: readonly InputEvent[];
  /** Undefined when every event was accepted. */
  readonly rejected: RejectedLogEventsInfo | undefined;
}

const HOUR_MS = 3_600_000;
const MAX_AGE_MS = 14 * 24 * HOUR_MS;
const MAX_AHEAD_MS = 2 * HOUR_MS;
const MAX_SPAN_MS = 24 * HOUR_MS;
const MAX_BYTES = 1_048_576;

/** Per batch. */
export const MAX_EVENTS = 10_000;

/**
 * Applies the PutLogEvents rules. A batch that is too large, out of order or spans too long throws
 * `InvalidParameterException`. Events that are too old or too new are dropped.
 */
export function checkBatch(events: readonly InputEvent[], now: number): PutBatch {
  const bytes = events.reduce((sum, event) => sum + eventBytes(event), 0);
  if (bytes > MAX_BYTES) {
    throw invalidParameter(`Upload too large: ${bytes} bytes exceeds limit of ${MAX_BYTES}`);
  }
  if (events.some(({ timestamp }, i) => timestamp < (events[i - 1]?.timestamp ?? 0))) {
    throw invalidParameter(
      'Log events in a single PutLogEvents request must be in chronological order.',
    );
  }
  const start = boundary(events, (timestamp) => timestamp >= now - MAX_AGE_MS);
  const end = boundary(events, (timestamp) => timestamp > now + MAX_AHEAD_MS);
  const accepted = events.slice(start, end);
  const span = (accepted.at(-1)?.timestamp ?? 0) - (accepted[0]?.timestamp ?? 0);
  if (span > MAX_SPAN_MS) {
    throw invalidParameter(
      'The batch of log events in a single PutLogEvents request cannot span more than 24 hours.',
    );
  }
  if (accepted.length === events.length) return { accepted, rejected: undefined };
  return {
    accepted,
    rejected: {
      ...(start > 0 && { tooOldLogEventEndIndex: start }),
      ...(end < events.length && { tooNewLogEventStartIndex: end }),
    },
  };
}

/** The index of the first event whose time passes; the length when none does. */
function boundary(events: readonly InputEvent[], passes: (timestamp: number) => boolean): number {
  const index = events.findIndex(({ timestamp }) => passes(timestamp));
  return index === -1 ? events.length : index;
}
