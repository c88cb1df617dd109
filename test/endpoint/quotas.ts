import { ServiceError } from './serviceError';

/** An operation's rate limit. */
export interface Quota {
  readonly perSecond: number;
  /** The bucket size. Default: `perSecond`. */
  readonly burst?: number;
}

/** Keyed by operation name. Unlisted operations are unlimited. */
export type OperationQuotas = Readonly<Record<string, Quota>>;

interface Bucket {
  tokens: number;
  /** Unix ms. */
  filledAt: number;
}

/** One token bucket per operation, as in the service. Rejected requests take no token. */
export class Quotas {
  private readonly buckets = new Map<string, Bucket>();

  constructor(private readonly quotas: OperationQuotas) {}

  /**
   * @param now Unix ms
   * @throws `ThrottlingException` if the quota is used up
   */
  take(operation: string, now: number): void {
    const quota = this.quotas[operation];
    if (quota === undefined) return;
    const { perSecond, burst = perSecond } = quota;
    const bucket = this.buckets.get(operation) ?? { tokens: burst, filledAt: now };
    const earned = (Math.max(0, now - bucket.filledAt) / 1000) * perSecond;
    const tokens = Math.min(burst, bucket.tokens + earned);
    const taken = tokens >= 1;
    this.buckets.set(operation, { tokens: taken ? tokens - 1 : tokens, filledAt: now });
    if (!taken) throw rateExceeded();
  }
}

export function rateExceeded(): ServiceError {
  return new ServiceError('ThrottlingException', 'Rate exceeded');
}
