import * as l10n from '@vscode/l10n';
import { type KeyStoreCall, kmsEventSource } from '../trail/keyStoreCall';
import { looksLikeTrail, trailRecords } from '../trail/trailRecords';
import { type Listing, noListing } from './listing';

/** How a delivered file and the answer of `lookup-events` begin. The first `eventSource` may be far in. */
const trailStart = /^\s*\{\s*"(?:Records"\s*:\s*\[\s*\{\s*"eventVersion"|Events"\s*:\s*\[)/;
const noEvents = /^\s*\{\s*"Events"\s*:\s*\[\s*\]\s*\}\s*$/;

export function mayBeTrail(text: string): boolean {
  return trailStart.test(text) || (text.includes('eventSource') && looksLikeTrail(text));
}

/** @returns undefined unless the text has CloudTrail events of AWS KMS, or is a look-up that found nothing */
export function readTrailListing(text: string): Listing | undefined {
  if (noEvents.test(text)) return trailListing([], []);
  if (!text.includes(kmsEventSource)) return undefined;
  const { events, isCut } = trailRecords(text);
  if (!events.some(({ source }) => source === kmsEventSource)) return undefined;
  const cut = l10n.t('it is cut off, so some CloudTrail events may be missing. Save it again.');
  return trailListing(
    events.flatMap(({ keyStore }) => keyStore ?? []),
    isCut ? [cut] : [],
  );
}

export function trailListing(
  keyStoreCalls: readonly KeyStoreCall[],
  problems: readonly string[],
): Listing {
  return { ...noListing, keyStoreCalls, problems };
}
