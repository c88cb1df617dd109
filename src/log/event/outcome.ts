import { responseByText } from '../reference/responses';
import { type LogEvent, fieldOf } from '../syntax/auditEvent';

export type Outcome = 'success' | 'failure' | 'unknown';

/** Uses the code and verdict, never the text, whose wording varies with the firmware. */
export function responseOutcome(
  code: bigint | undefined,
  verdict: 'return' | 'error' | undefined,
): Outcome {
  if (verdict === 'error' || (code !== undefined && code !== 0n)) return 'failure';
  return code === 0n || verdict === 'return' ? 'success' : 'unknown';
}

/** The only words that follow `HSM Return:`. */
const success = 'SUCCESS';

/** A response's text is truncated, contradicts its code, or is published with a different code. */
export type ResponseFault = 'cut' | 'contradiction' | 'other-number';

/** @param text what follows the verdict */
export function findResponseFault(
  code: bigint | undefined,
  verdict: 'return' | 'error' | undefined,
  text: string | undefined,
): ResponseFault | undefined {
  if (code === undefined) return undefined;
  if (verdict === undefined) return 'cut';
  if (verdict === 'return' && text !== success && success.startsWith(text ?? '')) return 'cut';
  if ((code === 0n) !== (verdict === 'return')) return 'contradiction';
  const { code: published = code } = responseByText(text ?? '') ?? {};
  return published === code ? undefined : 'other-number';
}

/** The outcome of a certificate event by its `response`. */
export function certificateOutcome(response: string | undefined): Outcome {
  if (response === undefined) return 'unknown';
  return response === 'OK' ? 'success' : 'failure';
}

export function outcomeOf(event: LogEvent): Outcome {
  if (event.kind === 'certificate') return certificateOutcome(event.response);
  const response = fieldOf(event, 'response');
  return response === undefined ? 'unknown' : responseOutcome(response.code, response.verdict);
}

/** A command's outcome, as stored in a table column. */
export const OutcomeCode = { unknown: 0, success: 1, failure: 2 } as const;
