import * as l10n from '@vscode/l10n';
import {
  bigUsecsToMs,
  daySeconds,
  hourSeconds,
  millisecondUsecs,
  minuteUsecs,
  msToSeconds,
  secondUsecs,
  usecsToMs,
  usecsToSeconds,
} from './units';

/**
 * The user's clock, language and time zone, injected so that output does not depend on the machine.
 * Formatters are cached because creating one is too slow for a hover.
 */
export class Locale {
  private localFormat: Intl.DateTimeFormat | undefined;
  private utcDateFormat: Intl.DateTimeFormat | undefined;
  private relativeFormat: Intl.RelativeTimeFormat | undefined;

  /**
   * @param languageTag a BCP 47 tag; defaults to the system's
   * @param timeZone an IANA name; defaults to the system's
   */
  constructor(
    readonly nowMs: () => number,
    private readonly languageTag?: string,
    private readonly timeZone?: string,
  ) {}

  get local(): Intl.DateTimeFormat {
    this.localFormat ??= new Intl.DateTimeFormat(this.languageTag, {
      year: 'numeric',
      month: 'short',
      day: 'numeric',
      hour: '2-digit',
      minute: '2-digit',
      second: '2-digit',
      fractionalSecondDigits: 3,
      hourCycle: 'h23',
      timeZoneName: 'short',
      ...(this.timeZone === undefined ? {} : { timeZone: this.timeZone }),
    });
    return this.localFormat;
  }

  get utcDate(): Intl.DateTimeFormat {
    this.utcDateFormat ??= new Intl.DateTimeFormat(this.languageTag, {
      dateStyle: 'long',
      timeZone: 'UTC',
    });
    return this.utcDateFormat;
  }

  get relative(): Intl.RelativeTimeFormat {
    this.relativeFormat ??= new Intl.RelativeTimeFormat(this.languageTag, { numeric: 'auto' });
    return this.relativeFormat;
  }
}

/** The range of `Date`, in µs. */
const lastUsecs = 8_640_000_000_000_000_000n;

function inRange(usecs: bigint | number): boolean {
  return usecs <= lastUsecs && usecs >= -lastUsecs;
}

/** `2026-03-12T03:12:07Z`, with milliseconds unless they are zero. */
export function isoTime(ms: number): string {
  return new Date(ms).toISOString().replace(/\.000Z$/, 'Z');
}

/** Formats Unix µs in UTC: `2026-03-12 03:12:07`. */
export function formatUtc(usecs: number): string {
  const date = new Date(Math.floor(usecsToMs(usecs)));
  return Number.isNaN(date.getTime()) ? '' : date.toISOString().slice(0, 19).replace('T', ' ');
}

/** Formats Unix µs as the day in UTC: `2026-03-12`. */
export function formatUtcDay(usecs: number): string {
  return formatUtc(usecs).slice(0, 10);
}

/**
 * Formats Unix ms in UTC for a file name. Windows does not allow colons.
 * @param to the precision: `2026-03-25 02.09` or `2026-03-25 02.09.18`
 */
export function formatTimeForFileName(ms: number, to: 'minutes' | 'seconds'): string {
  const length = to === 'minutes' ? 16 : 19;
  return new Date(ms).toISOString().slice(0, length).replace('T', ' ').replaceAll(':', '.');
}

/** Formats Unix µs as `2017-12-19T21:01:17.140812Z`; undefined if missing or outside the range of `Date`. */
export function isoMicroseconds(timeUsecs: bigint | number | undefined): string | undefined {
  if (timeUsecs === undefined || !inRange(timeUsecs)) return undefined;
  const usecs = typeof timeUsecs === 'number' ? BigInt(Math.trunc(timeUsecs)) : timeUsecs;
  const fraction = ((usecs % 1_000_000n) + 1_000_000n) % 1_000_000n;
  const seconds = new Date(Number((usecs - fraction) / 1000n)).toISOString().slice(0, -5);
  return `${seconds}.${String(fraction).padStart(6, '0')}Z`;
}

/** Formats Unix µs in the user's time zone: `Dec 19, 2017, 13:01:17.140 PST`. */
export function localTime(usecs: bigint, locale: Locale): string | undefined {
  return inRange(usecs) ? locale.local.format(new Date(bigUsecsToMs(usecs))) : undefined;
}

/** Formats Unix µs as `2 March 2026, 09:14 UTC`; undefined for NaN, or outside the range of `Date`. */
export function formatUtcMinute(usecs: number, locale: Locale): string | undefined {
  if (!inRange(usecs)) return undefined;
  const date = new Date(usecsToMs(usecs));
  return `${locale.utcDate.format(date)}, ${date.toISOString().slice(-13, -8)} UTC`;
}

const units: readonly (readonly [unit: Intl.RelativeTimeFormatUnit, seconds: number])[] = [
  ['year', 31_557_600],
  ['month', 2_629_800],
  ['day', daySeconds],
  ['hour', hourSeconds],
  ['minute', 60],
];

/** Formats Unix µs relative to now: `8 years ago`. */
export function relativeTime(usecs: bigint, locale: Locale): string {
  const seconds = msToSeconds(Number(usecs / 1000n - BigInt(locale.nowMs())));
  for (const [unit, length] of units) {
    if (Math.abs(seconds) >= length) {
      return locale.relative.format(Math.trunc(seconds / length), unit);
    }
  }
  return locale.relative.format(Math.trunc(seconds), 'second');
}

/** Formats a duration: `350 µs`, `27.4 ms`, `2.1 s`, `3 h 5 min`. */
export function formatDuration(usecs: bigint): string {
  const absolute = Number(usecs < 0n ? -usecs : usecs);
  if (absolute < millisecondUsecs) return l10n.t('{0} µs', absolute);
  if (absolute < secondUsecs) return l10n.t('{0} ms', usecsToMs(absolute).toFixed(1));
  if (absolute < minuteUsecs) return l10n.t('{0} s', usecsToSeconds(absolute).toFixed(1));
  const minutes = Math.round(absolute / minuteUsecs);
  if (minutes < 60) return l10n.t('{0} min', minutes);
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return l10n.t('{0} h {1} min', hours, minutes % 60);
  return l10n.t('{0} days', Math.round(hours / 24));
}
