import * as l10n from '@vscode/l10n';
import { dayMs, msToUsecs, secondUsecs, usecsToMs, usecsToSeconds } from '../../log/time/units';
import type { RichText } from './viewModel';
import { isDate, ZoneDays } from './zoneDays';

export interface TimeFormatOptions {
  readonly nowMs: () => number;
  /** A BCP 47 tag. */
  readonly locale: string;
  /** An IANA time zone; undefined for UTC. */
  readonly zone?: string | undefined;
}

const dateStyles = {
  time: { hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23' },
  minute: { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' },
  weekday: { weekday: 'long', day: 'numeric', month: 'long' },
  weekdayWithYear: { weekday: 'long', day: 'numeric', month: 'long', year: 'numeric' },
  date: { day: 'numeric', month: 'long' },
  dateWithYear: { day: 'numeric', month: 'long', year: 'numeric' },
  shortDate: { day: 'numeric', month: 'short' },
  shortDateWithYear: { day: 'numeric', month: 'short', year: 'numeric' },
} satisfies Record<string, Intl.DateTimeFormatOptions>;
type DateStyle = keyof typeof dateStyles;

/** Formats event times, Unix µs. `Intl` formats are slow to create, so it makes each on first use, and keeps it. */
export class TimeFormatter {
  /** Undefined for UTC, which also stands in for a zone that this machine does not know. */
  readonly zone: string | undefined;
  private readonly days: ZoneDays;
  readonly nowMs: () => number;
  private readonly locale: string;
  private readonly dateFormats: Partial<Record<DateStyle, Intl.DateTimeFormat>> = {};
  private numberFormat: Intl.NumberFormat | undefined;

  constructor({ nowMs, locale, zone }: TimeFormatOptions) {
    this.zone = zone !== undefined && isZone(zone) ? zone : undefined;
    this.days = new ZoneDays(this.zone);
    this.nowMs = nowMs;
    this.locale = locale;
  }

  private format(style: DateStyle, usecs: number): string {
    const options = dateStyles[style];
    // A time of day looks the same in every language.
    this.dateFormats[style] ??= new Intl.DateTimeFormat('hour' in options ? 'en-GB' : this.locale, {
      ...options,
      timeZone: this.zone ?? 'UTC',
    });
    return this.dateFormats[style].format(usecsToMs(usecs));
  }

  count(value: number): string {
    // An empty tab counts nothing else, and so need not load locale data before it asks AWS.
    if (value === 0) return '0';
    this.numberFormat ??= new Intl.NumberFormat(this.locale);
    return this.numberFormat.format(value);
  }

  /** Translates one of two forms, in which `{0}` is the count. */
  plural(value: number, one: string, many: string): string {
    return l10n.t(value === 1 ? one : many, this.count(value));
  }

  /** `2 of 6`, or `6` if that is all. */
  share(part: number, whole: number): string {
    const all = this.count(whole);
    return part === whole ? all : l10n.t('{0} of {1}', this.count(part), all);
  }

  /** `03:14:13` */
  time(usecs: number): string {
    return isDate(usecs) ? this.format('time', usecs) : '';
  }

  /** `03:14` */
  minute(usecs: number): string {
    return isDate(usecs) ? this.format('minute', usecs) : '';
  }

  /** `12 March 2026, 03:14:13.094218 UTC` */
  full(usecs: number, precision: 'minutes' | 'seconds' | 'microseconds' = 'microseconds'): string {
    if (!isDate(usecs)) return l10n.t('no time');
    const fraction = String(((usecs % secondUsecs) + secondUsecs) % secondUsecs).padStart(6, '0');
    const whole = precision === 'minutes' ? this.minute(usecs) : this.time(usecs);
    const time = precision === 'microseconds' ? `${whole}.${fraction}` : whole;
    return `${this.format('dateWithYear', usecs)}, ${time} ${this.days.offsetName(usecs)}`;
  }

  /** `Saturday, 18 April`, with the year unless it is the current one. */
  day(usecs: number): string {
    if (!isDate(usecs)) return l10n.t('Without a time');
    return this.format(this.isThisYear(usecs) ? 'weekday' : 'weekdayWithYear', usecs);
  }

  /** The year of a time, Unix ms. */
  year(ms: number): number {
    return new Date(this.days.dayOf(msToUsecs(ms)).number * dayMs).getUTCFullYear();
  }

  private isThisYear(usecs: number): boolean {
    return this.year(usecsToMs(usecs)) === this.year(this.nowMs());
  }

  /** The day, followed by `today` or `yesterday` if that applies. */
  heading(usecs: number): RichText {
    const name = { text: this.day(usecs), look: 'strong' } as const;
    const days = this.daysAgo(usecs);
    if (days === 0) return [name, { text: l10n.t('today'), look: 'quiet' }];
    if (days === 1) return [name, { text: l10n.t('yesterday'), look: 'quiet' }];
    return [name];
  }

  /** `03:05` for today, `yesterday 03:14`, `12 March, 03:12`. */
  moment(usecs: number): string {
    if (!isDate(usecs)) return l10n.t('an unknown time');
    const days = this.daysAgo(usecs);
    if (days === 0) return this.minute(usecs);
    if (days === 1) return l10n.t('yesterday {0}', this.minute(usecs));
    return l10n.t('{0}, {1}', this.date(usecs), this.minute(usecs));
  }

  /** Always names the day: `today at 03:05`, `yesterday at 03:14`, `12 March at 03:12`. */
  dayAndTime(usecs: number): string {
    const days = this.daysAgo(usecs);
    if (!isDate(usecs) || days === 1) return this.at(usecs);
    const day = days === 0 ? l10n.t('today') : this.date(usecs);
    return l10n.t('{0} at {1}', day, this.minute(usecs));
  }

  /** `2 March – 17 April`; within a day `12 March, 03:05 – 04:00`; within a minute `12 March, 03:05`. */
  span(firstUsecs: number, lastUsecs: number): string {
    if (this.year(usecsToMs(firstUsecs)) < this.year(usecsToMs(lastUsecs))) {
      return [firstUsecs, lastUsecs].map((usecs) => this.format('dateWithYear', usecs)).join(' – ');
    }
    if (this.dayStartUsecs(firstUsecs) !== this.dayStartUsecs(lastUsecs))
      return `${this.date(firstUsecs)} – ${this.date(lastUsecs)}`;
    const [start, end] = [this.moment(firstUsecs), this.minute(lastUsecs)];
    return end === this.minute(firstUsecs) ? start : `${start} – ${end}`;
  }

  /** For use in a sentence: `at 03:05`, `yesterday at 03:14`, `on 12 March at 03:12`. */
  at(usecs: number): string {
    if (!isDate(usecs)) return l10n.t('at an unknown time');
    const days = this.daysAgo(usecs);
    const minute = this.minute(usecs);
    if (days === 0) return l10n.t('at {0}', minute);
    if (days === 1) return l10n.t('yesterday at {0}', minute);
    return l10n.t('on {0} at {1}', this.date(usecs), minute);
  }

  /** Seen from another event: `at 03:14:13` on the same day, or else `on 12 March at 03:14:13`. */
  seenFrom(usecs: number, otherUsecs: number): string {
    const [date, time] = [this.date(usecs), this.time(usecs)];
    return date === this.date(otherUsecs)
      ? l10n.t('at {0}', time)
      : l10n.t('on {0} at {1}', date, time);
  }

  /** `12 March`, by default with the year unless it is the current one. */
  date(usecs: number, hasYear?: boolean): string {
    if (!isDate(usecs)) return l10n.t('an unknown day');
    return this.format((hasYear ?? !this.isThisYear(usecs)) ? 'dateWithYear' : 'date', usecs);
  }

  /** For a narrow column: `12 Mar`, with the year as in `date`. */
  shortDate(usecs: number, hasYear?: boolean): string {
    if (!isDate(usecs)) return '';
    const showsYear = hasYear ?? !this.isThisYear(usecs);
    return this.format(showsYear ? 'shortDateWithYear' : 'shortDate', usecs);
  }

  /** `12 Mar 03:12`, or only the date if that needs a year. */
  shortMoment(usecs: number): string {
    const isThisYear = isDate(usecs) && this.isThisYear(usecs);
    return isThisYear ? `${this.shortDate(usecs)} ${this.minute(usecs)}` : this.shortDate(usecs);
  }

  /** How many minutes the zone is ahead of UTC. */
  offsetMinutes(usecs: number): number {
    return isDate(usecs) ? this.days.offsetAt(usecsToSeconds(usecs)) / 60 : 0;
  }

  /** The preceding midnight, Unix µs. */
  dayStartUsecs(usecs: number): number {
    return this.days.dayOf(usecs).from;
  }

  /** The next midnight, Unix µs. */
  nextDayUsecs(usecs: number): number {
    return this.days.dayOf(usecs).to;
  }

  /** 0 for today, 1 for yesterday. */
  private daysAgo(usecs: number): number {
    return this.days.dayOf(msToUsecs(this.nowMs())).number - this.days.dayOf(usecs).number;
  }
}

function isZone(timeZone: string): boolean {
  try {
    return new Intl.DateTimeFormat('en', { timeZone }).resolvedOptions().timeZone !== '';
  } catch {
    return false;
  }
}
