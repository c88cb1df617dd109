/** The units of time. Audit events count in microseconds; AWS's APIs and JavaScript count in milliseconds. */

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
