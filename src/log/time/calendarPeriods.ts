import { type InclusiveUsecsRange, msToUsecs, usecsToMs } from './units';

/** A month, quarter or year in UTC. */
export interface CalendarPeriod extends InclusiveUsecsRange {
  /** `2026-03`, `2026-Q1` or `2026`. */
  readonly name: string;
}

const monthsIn = { month: 1, quarter: 3, year: 12 } as const;
export type PeriodUnit = keyof typeof monthsIn;

/**
 * The period that holds a time (Unix µs).
 * @param back how many periods before that one to take instead
 */
export function periodAt(timeUsecs: number, unit: PeriodUnit, back = 0): CalendarPeriod {
  const [date, length] = [new Date(usecsToMs(timeUsecs)), monthsIn[unit]];
  const first = (Math.floor(date.getUTCMonth() / length) - back) * length;
  const startOf = (month: number): number => Date.UTC(date.getUTCFullYear(), month);
  const start = new Date(startOf(first));
  const year = String(start.getUTCFullYear());
  const names = {
    month: start.toISOString().slice(0, 7),
    quarter: `${year}-Q${start.getUTCMonth() / 3 + 1}`,
    year,
  };
  const [from, to] = [msToUsecs(startOf(first)), msToUsecs(startOf(first + length)) - 1];
  return { name: names[unit], from, to };
}

/** Parses `2026-Q1`, `2026-03`, `2026`, or `last` or `this` before `month`, `quarter` or `year`. */
export function parsePeriod(text: string, nowUsecs: number): CalendarPeriod | undefined {
  const typed = text.trim().toLowerCase();
  const [, which, unit] = /^(last|this)[ -](month|quarter|year)$/.exec(typed) ?? [];
  if (unit !== undefined) return periodAt(nowUsecs, unit as PeriodUnit, which === 'last' ? 1 : 0);
  const [, year, quarter, month] =
    /^(2\d{3})(?:[ -]?q([1-4])|-(0[1-9]|1[0-2]))?$/.exec(typed) ?? [];
  if (year === undefined) return undefined;
  const startOf = (index: number): number => msToUsecs(Date.UTC(Number(year), index));
  if (quarter !== undefined) return periodAt(startOf(3 * (Number(quarter) - 1)), 'quarter');
  if (month !== undefined) return periodAt(startOf(Number(month) - 1), 'month');
  return periodAt(startOf(0), 'year');
}
