/** Says in plain text why a search finds nothing, or not what was meant. */
import * as l10n from '@vscode/l10n';
import { isoTime } from '../time/moments';
import { type UsecsRange, usecsToMs } from '../time/units';
import { formatOffer, type Diagnosis } from './searchDiagnosis';

/** Follows a sentence with the end of the log (Unix µs), if the period begins after it. */
export function withLogEnd(sentence: string, { from }: UsecsRange, endUsecs: number): string {
  if (!Number.isFinite(endUsecs) || from <= endUsecs) return sentence;
  return l10n.t('{0} The log ends at {1}.', sentence, isoTime(Math.floor(usecsToMs(endUsecs))));
}

/**
 * The diagnosis on one line; empty if there is nothing to say.
 * @param quote writes a search so that it can be copied
 */
export function formatDiagnosis(
  { sentences, offer, atOtherTimes }: Diagnosis,
  quote: (search: string) => string,
): string {
  const parts = [...sentences];
  if (offer !== undefined) parts.push(formatOffer(offer, quote(offer.text)));
  if (atOtherTimes !== undefined) parts.push(l10n.t('No event in that time range matches.'));
  if (atOtherTimes?.lastUsecs !== undefined) {
    const count = atOtherTimes.count.toLocaleString('en-US');
    const last = isoTime(Math.floor(usecsToMs(atOtherTimes.lastUsecs)));
    parts.push(l10n.t('At other times {0} do, the last one at {1}.', count, last));
  }
  return parts.join(' ');
}
