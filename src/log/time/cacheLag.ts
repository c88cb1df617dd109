import { hourMs } from './units';

/**
 * A cached stream lags if it was last read this long before the others. Less is normal: even one run reads its streams one
 * after the other, and the clocks of the HSMs differ from CloudWatch's.
 */
export const maxCacheLagMs = hourMs;
