import {
  dayUsecs,
  hourUsecs,
  millisecondUsecs,
  minuteUsecs,
  msToUsecs,
  secondUsecs,
  usecsToMs,
} from './units';

/** A duration: calendar months plus a fixed part. */
export interface Duration {
  readonly months: number;
  readonly usecs: number;
}

/** A capital M is rejected because it could mean months or minutes. */
const units: readonly (readonly [name: RegExp, length: Partial<Duration>])[] = [
  [/^y(?:(?:ea)?rs?)?$/i, { months: 12 }],
  [/^mo(?:n|s|nths?)?$/i, { months: 1 }],
  [/^w(?:eeks?|ks?)?$/i, { usecs: 7 * dayUsecs }],
  [/^d(?:ays?)?$/i, { usecs: dayUsecs }],
  [/^h(?:ours?|rs?)?$/i, { usecs: hourUsecs }],
  [/^(?:m|[Mm][Ii][Nn](?:[Uu][Tt][Ee])?[Ss]?)$/, { usecs: minuteUsecs }],
  [/^s(?:ec(?:ond)?s?)?$/i, { usecs: secondUsecs }],
  [/^(?:ms|msecs?|milliseconds?)$/i, { usecs: millisecondUsecs }],
  [/^(?:[uμ]s|usecs?|microseconds?)$/i, { usecs: 1 }],
];

/** Parses `2h`, `1d 3h 20m`, `90 seconds` or ISO 8601 (`P1DT3H`); undefined if invalid. */
export function parseDuration(text: string): Duration | undefined {
  const [, days = '', hours = ''] = /^P(?=.)([\dYMWD]*)(?:T([\dHMS.]+))?$/.exec(text) ?? [];
  const iso = `${days.replace('M', 'mo')}${hours.replace('M', 'm')}`;
  const amounts = iso || text.replace(/^an? /i, '1 ');
  if (!/^(?:\d+(?:[.,]\d+)? ?[a-zμ]+(?: |, |$)?)+$/i.test(amounts)) return undefined;
  let months = 0;
  let usecs = 0;
  for (const [, amount = '', unit = ''] of amounts.matchAll(/([\d.,]+) ?([a-zμ]+)/gi)) {
    const [, length] = units.find(([name]) => name.test(unit)) ?? [];
    if (length === undefined) return undefined;
    months += Number(amount.replace(',', '.')) * (length.months ?? 0);
    usecs += Number(amount.replace(',', '.')) * (length.usecs ?? 0);
  }
  return Number.isInteger(months) ? { months, usecs } : undefined;
}

/** Adds a duration to Unix µs, or subtracts it. The day is clamped in shorter months. */
export function addDuration(usecs: number, length: Duration, sign: 1 | -1): number {
  const to = Math.round(usecs + sign * length.usecs);
  if (length.months === 0) return to;
  const date = new Date(usecsToMs(to));
  const year = date.getUTCFullYear();
  const month = date.getUTCMonth() + sign * length.months;
  const lastDay = new Date(Date.UTC(year, month + 1, 0)).getUTCDate();
  const there = Date.UTC(year, month, Math.min(date.getUTCDate(), lastDay));
  const here = Date.UTC(year, date.getUTCMonth(), date.getUTCDate());
  return to + msToUsecs(there - here);
}
