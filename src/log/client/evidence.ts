/** Weighs the lines of a failure, to find the one that best gives its cause. */
import type { ClientLine } from './lines/clientLine';
import { isErrorCode, type Explanation } from './lines/describeClientLine';

/** How much a line says about the cause, from least to most. See `ClientFact.evidence` for some of the names. */
export const CauseWeight = {
  frame: 0,
  attempt: 1,
  unknown: 2,
  /** Unknown, but about the HSM. */
  named: 3,
  vague: 4,
  symptom: 5,
  verdict: 5,
  message: 6,
  loader: 7,
  code: 8,
  /** A message of the SDK about a call, which says more than the code that the call returns. */
  reason: 9,
  response: 10,
} as const;

/** @returns undefined if nothing is known about the line */
export function weighEvidence(
  { codes }: ClientLine,
  explanation: Explanation | undefined,
): number | undefined {
  const { evidence, explains, name = '' } = explanation?.fact ?? {};
  if (evidence !== undefined) return CauseWeight[evidence];
  const failed = codes.filter(isErrorCode);
  if (failed.some(({ set }) => set === 'hsm')) return CauseWeight.response;
  if (explains === 'call') return CauseWeight.reason;
  if (failed.length > 0 || name.startsWith('CKR_')) return CauseWeight.code;
  if (explanation?.kind !== 'message') return undefined;
  return explanation.fact.tells === 'common' ? CauseWeight.symptom : CauseWeight.message;
}
