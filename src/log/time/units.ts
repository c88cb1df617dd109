/** The units of time, and ranges in each. Audit events count in microseconds; AWS's APIs and JavaScript count in milliseconds. */

export const hourSeconds = 3600;
export const daySeconds = 24 * hourSeconds;

export const secondMs = 1000;
export const minuteMs = 60 * secondMs;
export const hourMs = 60 * minuteMs;
export const dayMs = 24 * hourMs;

export const secondUsecs = 1_000_000;
export const minuteUsecs = 60 * secondUsecs;
export const hourUsecs = 60 * minuteUsecs;
export const dayUsecs = 24 * hourUsecs;
export const weekUsecs = 7 * dayUsecs;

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
