import { getOrAdd } from '../../log/collections/maps';
import { partitionPoint } from '../../log/collections/binarySearch';
import {
  daySeconds,
  dayUsecs,
  hourSeconds,
  secondsToUsecs,
  type UsecsRange,
  usecsToMs,
  usecsToSeconds,
} from '../../log/time/units';

/** A calendar day in a time zone. */
export interface ZoneDay extends UsecsRange {
  /** Days since 1970. */
  readonly number: number;
}

/** Longer than any day, in seconds. */
const maxDaySeconds = 27 * hourSeconds;

/** Whether a time, Unix µs, is within the range of `Date`. A damaged log can print any number. */
export function isDate(usecs: number): boolean {
  return Math.abs(usecs) <= 8.6e18;
}

/** The days of a time zone, which are shorter or longer when its clocks change. */
export class ZoneDays {
  private readonly offsetFormat: Intl.DateTimeFormat | undefined;
  /** The days that overlap each UTC day. `Intl` is too slow to ask for each event. */
  private readonly known = new Map<number, readonly ZoneDay[]>();

  /** @param zone an IANA name; undefined for UTC */
  constructor(zone: string | undefined) {
    if (zone === undefined) return;
    this.offsetFormat = new Intl.DateTimeFormat('en', {
      timeZone: zone,
      timeZoneName: 'longOffset',
    });
  }

  dayOf(usecs: number): ZoneDay {
    const number = Math.floor(usecs / dayUsecs);
    const from = number * dayUsecs;
    const inUtc = { number, from, to: from + dayUsecs };
    if (this.offsetFormat === undefined || !isDate(usecs)) return inUtc;
    const days = getOrAdd(this.known, number, () => this.daysIn(inUtc));
    return days.find(({ to }) => usecs < to) ?? inUtc;
  }

  /** `UTC+02:00`, or `UTC`. */
  offsetName(usecs: number): string {
    const offset = /[+-][\d:]+$/.exec(this.offsetFormat?.format(usecsToMs(usecs)) ?? '')?.[0];
    return `UTC${offset === '+00:00' ? '' : (offset ?? '')}`;
  }

  private daysIn({ from, to }: ZoneDay): readonly ZoneDay[] {
    const days: ZoneDay[] = [];
    for (let second = usecsToSeconds(from); second < usecsToSeconds(to);) {
      const number = this.numberAt(second);
      const end = Math.max(second + 1, this.startOf(number + 1, second));
      days.push({
        number,
        from: secondsToUsecs(this.startOf(number, second - maxDaySeconds)),
        to: secondsToUsecs(end),
      });
      second = end;
    }
    return days;
  }

  /** The first second of a day that begins soon after `second`. */
  private startOf(day: number, second: number): number {
    const usual = day * daySeconds - this.offsetAt(second);
    if (this.numberAt(usual) === day && this.numberAt(usual - 1) < day) return usual;
    return second + partitionPoint(maxDaySeconds, (later) => this.numberAt(second + later) < day);
  }

  private numberAt(second: number): number {
    return Math.floor((second + this.offsetAt(second)) / daySeconds);
  }

  /** How many seconds the zone is ahead of UTC. */
  offsetAt(second: number): number {
    const name = this.offsetName(secondsToUsecs(second));
    const [hours = 0, minutes = 0, seconds = 0] = name.slice('UTC+'.length).split(':').map(Number);
    return (name.includes('-') ? -1 : 1) * (hours * hourSeconds + minutes * 60 + seconds);
  }
}
