import { msToSeconds, secondMs } from '../../../log/time/units';
import type { Clock } from '../../clock';

/**
 * Initial requests per second if the quota is unknown. Nearly every region and account allows this
 * for most calls.
 */
const defaultStartRate = 10;
/** Initial share of a known quota. The rest is left to other callers until it proves to be free. */
const startShare = 0.8;
/** The floor, however busy other callers are. */
const minRate = 1;
/**
 * Idle time that a burst may make up for, in ms, before and after a limit is known. Kept small
 * because a throttled burst reveals nothing about the sustained rate.
 */
const firstBurstMs = 200;
const laterBurstMs = 120;
/** Rate increase per response while no limit is known. */
const quickStep = 3;
/** Caps the rate at this multiple of the measured response rate. */
const maxLead = 1.5;
/** Growth per second up to `safeShare`, as a share of the known limit. */
const recoveryShare = 1;
/** The rest of the known limit is left to other callers. */
const safeShare = 0.95;
/** Growth per second above `safeShare`, multiplied by the seconds since the last throttling. */
const probeShare = 0.05;
/** The lowest estimate of the limit, as a share of the throttled rate: throttling may be momentary. */
const minLimitShare = 0.7;
/** Throttling within this many responses sets no limit: the initial burst may have caused it. */
const fewAnswers = 8;
/** How long `isThrottled` stays true, in ms. */
const throttledMs = 3000;
/** Window for measuring the response rate, in ms. */
const windowMs = 2000;

/**
 * Rate limiter for one operation: speeds up while requests succeed and halves the rate on
 * throttling. The real quota, and how much of it other callers use, can only be discovered.
 */
export class AdaptiveRate {
  private rate: number;
  /** The observed or documented limit, if any. */
  private limit: number | undefined;
  private nextAt = 0;
  private halvedAt = -Infinity;
  /** Start of the current period without throttling. */
  private calmSince: number;
  private grownAt: number;
  private readonly responseTimes: number[] = [];
  private responseCount = 0;
  private readonly waiters: (() => void)[] = [];
  private pumping = false;

  /** @param quota documented requests per second, if known */
  constructor(
    private readonly clock: Clock,
    quota?: number,
  ) {
    this.limit = quota;
    this.rate = quota === undefined ? defaultStartRate : startShare * quota;
    this.calmSince = clock.nowMs();
    this.grownAt = this.calmSince;
  }

  get perSecond(): number {
    return this.rate;
  }

  /** Whether the service throttled recently. */
  get isThrottled(): boolean {
    return this.clock.nowMs() - this.halvedAt < throttledMs;
  }

  /** Whether requests are queued. */
  get isAwaited(): boolean {
    return this.waiters.length > 0;
  }

  /** Resolves when the next request may be sent, in FIFO order. Rejects on abort. */
  async acquire(signal?: AbortSignal): Promise<void> {
    signal?.throwIfAborted();
    if (this.waiters.length === 0 && this.tryAcquire()) return;
    await new Promise<void>((resolve, reject) => {
      const waiter = (): void => {
        signal?.removeEventListener('abort', abort);
        resolve();
      };
      const abort = (): void => {
        const at = this.waiters.indexOf(waiter);
        if (at >= 0) this.waiters.splice(at, 1);
        reject(signal?.reason as Error);
      };
      signal?.addEventListener('abort', abort, { once: true });
      this.waiters.push(waiter);
      void this.pump();
    });
  }

  succeeded(): void {
    const now = this.clock.nowMs();
    this.responseCount++;
    this.responseTimes.push(now);
    while ((this.responseTimes[0] ?? now) < now - windowMs) this.responseTimes.shift();
    const seconds = msToSeconds(Math.max(0, now - this.grownAt));
    this.grownAt = now;
    // An unused rate proves nothing, however long it goes unthrottled.
    const most = Math.max(this.limit ?? defaultStartRate, maxLead * this.responsesPerSecond(now));
    if (this.limit === undefined) {
      this.rate = Math.min(this.rate + quickStep, most);
      return;
    }
    const safe = this.limit * safeShare;
    if (this.rate < safe) {
      this.rate = Math.min(safe, this.rate + this.limit * recoveryShare * seconds);
    } else {
      const calm = msToSeconds(now - this.calmSince);
      this.rate = Math.min(most, this.rate + this.limit * probeShare * calm * seconds);
    }
  }

  /** @param sentAtMs when the throttled request was sent, in Unix ms */
  throttled(sentAtMs: number): void {
    // Requests in flight when the rate was halved say nothing about the new rate.
    if (sentAtMs <= this.halvedAt) return;
    const now = this.clock.nowMs();
    // Throttling right after a halving comes from the backlog, not from a lower limit.
    const isBacklog = now - this.halvedAt < windowMs;
    const met = isBacklog ? (this.limit ?? this.rate) : this.rate;
    const taken = Math.max(this.responsesPerSecond(now), this.rate * minLimitShare);
    if (this.responseCount > fewAnswers) this.limit = Math.max(minRate, Math.min(met, taken));
    this.halvedAt = now;
    this.calmSince = now;
    this.grownAt = now;
    this.rate = Math.max(minRate, this.rate / 2);
    this.nextAt = Math.max(this.nextAt, now + secondMs / this.rate);
  }

  private responsesPerSecond(now: number): number {
    const since = Math.max(this.responseTimes[0] ?? now, now - windowMs);
    const recent = this.responseTimes.filter((at) => at >= since).length;
    return (recent * secondMs) / Math.max(250, now - since);
  }

  private tryAcquire(): boolean {
    const now = this.clock.nowMs();
    if (this.nextAt > now) return false;
    const burst = this.limit === undefined ? firstBurstMs : laterBurstMs;
    this.nextAt = Math.max(this.nextAt, now - burst) + secondMs / this.rate;
    return true;
  }

  private async pump(): Promise<void> {
    if (this.pumping) return;
    this.pumping = true;
    while (this.waiters.length > 0) {
      if (this.tryAcquire()) this.waiters.shift()?.();
      else await this.clock.sleep(Math.max(1, this.nextAt - this.clock.nowMs()));
    }
    this.pumping = false;
  }
}
