import * as l10n from '@vscode/l10n';
import { parseTimeRange } from '../audit/time/timeRange';
import { allTime, type TimeRange } from './timeRange';

/** A range of time that is offered by name. */
export interface RangePreset {
  readonly label: string;
  readonly range: TimeRange;
}

/** What ranges are chosen against. */
export interface RangeMoments {
  /** Unix ms. */
  readonly now: number;
  /** Of the newest event, Unix ms; undefined where that is not known. */
  readonly newest: number | undefined;
  /** See `TimeContext`. */
  readonly offsetMinutes?: (ms: number) => number;
}

const minute = 60_000;
const hour = 60 * minute;
const day = 24 * hour;

/** Of a log that has been quiet for so long, in ms, ranges end at its newest event. */
const quiet = day;

/**
 * Where ranges end that have no other end, Unix ms, on a whole second: now, or where a log ended. The newest
 * event may be later than now by this machine's clock.
 */
export function endOfChoice({ now, newest = now }: RangeMoments): number {
  const ended = newest + quiet < now;
  return Math.ceil(((ended ? newest : Math.max(now, newest)) + 1) / 1000) * 1000;
}

/** The ranges that are asked for most. */
export function rangePresets(moments: RangeMoments): readonly RangePreset[] {
  const to = endOfChoice(moments);
  const last = (label: string, length: number): RangePreset => ({
    label,
    range: { from: to - length, to },
  });
  return [
    last(l10n.t('Last 15 minutes'), 15 * minute),
    last(l10n.t('Last hour'), hour),
    last(l10n.t('Last 12 hours'), 12 * hour),
    last(l10n.t('Last day'), day),
    last(l10n.t('Last week'), 7 * day),
    last(l10n.t('Last 30 days'), 30 * day),
    { label: l10n.t('Everything that is stored'), range: allTime },
  ];
}

/**
 * Reads a range as people type it: all forms of `parseTimeRange`. One time alone goes on to the end.
 *
 * @returns undefined for anything else
 */
export function typedRange(text: string, moments: RangeMoments): TimeRange | undefined {
  const end = endOfChoice(moments) * 1000;
  const { now, offsetMinutes } = moments;
  const span = parseTimeRange(
    text,
    {
      near: end,
      first: 0,
      last: end - 1,
      now: now * 1000,
      ...(offsetMinutes && { offsetMinutes }),
    },
    'since',
  );
  if (span === undefined || span.from < 0) return undefined;
  return { from: Math.floor(span.from / 1000), to: Math.ceil((span.to + 1) / 1000) };
}
