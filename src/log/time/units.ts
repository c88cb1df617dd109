/**
 * The units of time, conversions between them, and ranges in each. Audit events count in
 * microseconds; AWS's APIs and JavaScript count in milliseconds.
 */

export const hourSeconds = 3600;
export const daySeconds = 24 * hourSeconds;

export const secondMs = 1000;
export const minuteMs = 60 * secondMs;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

export const millisecondUsecs = 1000;
export const secondUsecs = 1_000_000;
export const minuteUsecs = 60 * secondUsecs;
export const hourUsecs = 60 * minuteUsecs;
export const dayUsecs = 24 * hourUsecs;
export const weekUsecs = 7 * dayUsecs;

// These do not round: a caller that needs a whole number chooses the direction.
export const msToUsecs = (ms: number): number => ms * millisecondUsecs;
export const usecsToMs = (usecs: number): number => usecs / millisecondUsecs;
export const secondsToMs = (seconds: number): number => seconds * secondMs;
export const msToSeconds = (ms: number): number => ms / secondMs;
export const secondsToUsecs = (seconds: number): number => seconds * secondUsecs;
export const usecsToSeconds = (usecs: number): number => usecs / secondUsecs;

// A decoded event's time is a bigint. These take and return whole numbers only.
export const msToBigUsecs = (ms: number | bigint): bigint => BigInt(ms) * 1000n;
export const secondsToBigUsecs = (seconds: number): bigint => BigInt(seconds) * 1_000_000n;
export const bigUsecsToMs = (usecs: bigint): number => Number(usecs / 1000n);

/** The range [from, to), Unix ms. */
export interface MsRange {
  readonly from: number;
  readonly to: number;
  /** Never set. It makes the compiler refuse a range in another unit, such as a `UsecsRange`. */
  readonly unit?: 'ms';
}

/** The range [from, to), Unix µs. */
export interface UsecsRange {
  readonly from: number;
  readonly to: number;
  readonly unit?: 'µs';
}

/** The range [from, to], Unix µs. */
export interface InclusiveUsecsRange {
  readonly from: number;
  readonly to: number;
  readonly unit?: 'µs, inclusive';
}

/** Rounded up. A date without a year is taken to be at most this far from a known one. */
export const halfYearMs = 183 * dayMs;

/** Drops the microseconds of a time, as CloudWatch does. Both in Unix µs. */
export function floorToMs(usecs: number): number {
  return msToUsecs(Math.floor(usecsToMs(usecs)));
}
