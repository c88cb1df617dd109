import * as l10n from '@vscode/l10n';
import { trailEventSource } from '../reference/trailEvents';
import { shareEventSource } from '../trail/clusterChange';
import { type KeyStoreCall, kmsEventSource } from '../trail/keyStoreCall';
import { isCloudHsmEvent, type TrailEvent } from '../trail/trailEvent';
import { looksLikeTrail, trailRecords } from '../trail/trailRecords';
import { type CallListing, type Listing, noListing } from './listing';

/** How a delivered file and the answer of `lookup-events` begin. The first `eventSource` may be far in. */
const trailStart = /^\s*\{\s*"(?:Records"\s*:\s*\[\s*\{\s*"eventVersion"|Events"\s*:\s*\[)/;
const noEvents = /^\s*\{\s*"Events"\s*:\s*\[\s*\]\s*\}\s*$/;
const callSources = [trailEventSource, shareEventSource];

export function mayBeTrail(text: string): boolean {
  return trailStart.test(text) || (text.includes('eventSource') && looksLikeTrail(text));
}

/**
 * @returns undefined unless the text has CloudTrail events of CloudHSM, AWS RAM or AWS KMS, or is a
 * look-up that found nothing
 */
export function readTrailListing(text: string): Listing | undefined {
  if (noEvents.test(text)) return trailListing([], []);
  if (![kmsEventSource, ...callSources].some((source) => text.includes(source))) return undefined;
  const { events, isCut, otherLines } = trailRecords(text);
  const hasKms = events.some(({ source }) => source === kmsEventSource);
  const hasCalls = events.some(({ source }) => callSources.includes(source));
  if (!hasKms && !hasCalls) return undefined;
  const cut = l10n.t('it is cut off, so some CloudTrail events may be missing. Save it again.');
  // One line may be the header of a table.
  const isDamaged = isCut || otherLines.some((line) => line > 1);
  return {
    ...noListing,
    problems: isCut ? [cut] : [],
    ...(hasKms && { keyStoreCalls: events.flatMap(({ keyStore }) => keyStore ?? []) }),
    ...(hasCalls && { calls: callListing(events, isDamaged) }),
  };
}

function callListing(events: readonly TrailEvent[], isDamaged: boolean): CallListing {
  const times = events.filter(isCloudHsmEvent).flatMap(({ time }) => time * 1000 || []);
  return {
    events: events.filter(({ change }) => change !== undefined),
    from: times.reduce((least, time) => Math.min(least, time), Infinity),
    to: times.reduce((most, time) => Math.max(most, time), -Infinity),
    isLookUp: false,
    unread: isDamaged
      ? l10n.t('A file of CloudTrail events could not be read in full. Save it again.')
      : undefined,
  };
}

export function trailListing(
  keyStoreCalls: readonly KeyStoreCall[],
  problems: readonly string[],
): Listing {
  return { ...noListing, keyStoreCalls, problems };
}
