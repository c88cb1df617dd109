import * as l10n from '@vscode/l10n';
import { ambiguousTimeMessage } from '../../log/time/ambiguousTimes';
import { parseTimeRange } from '../../log/time/timeRange';
import {
  dayMs,
  hourMs,
  minuteMs,
  type MsRange,
  msToSeconds,
  msToUsecs,
  secondsToMs,
  usecsToMs,
} from '../../log/time/units';
import { allTime } from './timeRange';

export interface RangePreset {
  readonly label: string;
  readonly range: MsRange;
}

/** Reference times for relative ranges. */
export interface ReferenceTimes {
  readonly nowMs: number;
  /** Time of the newest event in Unix ms, if known. */
  readonly newestMs: number | undefined;
  /** See `TimeContext`. */
  readonly offsetMinutes?: (ms: number) => number;
}

/** If a log has been idle this long (ms), ranges end at its newest event. */
const idleAfterMs = dayMs;

/**
 * Returns the default end of a range in Unix ms, rounded up to a second: now, or the end of an idle
 * log. The newest event may be ahead of the local clock.
 */
export function defaultRangeEndMs({ nowMs, newestMs = nowMs }: ReferenceTimes): number {
  const ended = newestMs + idleAfterMs < nowMs;
  return secondsToMs(Math.ceil(msToSeconds((ended ? newestMs : Math.max(nowMs, newestMs)) + 1)));
}

export function rangePresets(moments: ReferenceTimes): readonly RangePreset[] {
  const to = defaultRangeEndMs(moments);
  const last = (label: string, length: number): RangePreset => ({
    label,
    range: { from: to - length, to },
  });
  return [
    last(l10n.t('Last 15 minutes'), 15 * minuteMs),
    last(l10n.t('Last hour'), hourMs),
    last(l10n.t('Last 12 hours'), 12 * hourMs),
    last(l10n.t('Last day'), dayMs),
    last(l10n.t('Last week'), 7 * dayMs),
    last(l10n.t('Last 30 days'), 30 * dayMs),
    { label: l10n.t('Everything that is stored'), range: allTime },
  ];
}

/**
 * Parses any form that `parseTimeRange` accepts. A single time means "since".
 * @returns undefined if the text is invalid
 */
export function parseTypedRange(text: string, moments: ReferenceTimes): MsRange | undefined {
  const end = msToUsecs(defaultRangeEndMs(moments));
  const { nowMs, offsetMinutes } = moments;
  const span = parseTimeRange(text, {
    nearUsecs: end,
    firstUsecs: 0,
    lastUsecs: end - 1,
    nowUsecs: msToUsecs(nowMs),
    ...(offsetMinutes && { offsetMinutes }),
  });
  if (span === undefined || span.from < 0) return undefined;
  return { from: Math.floor(usecsToMs(span.from)), to: Math.ceil(usecsToMs(span.to + 1)) };
}

/** Says what to type instead of a range that does not parse. */
export function describeInvalidRange(text: string): string {
  return (
    ambiguousTimeMessage(text) ??
    l10n.t(
      'Type two times, the earlier one first, with “to” between them; a day; or one time for everything since.',
    )
  );
}
