import type { Clock } from './clock';
import { HumanError } from './humanError';

/** Consecutive retries before giving up. Even their shortest pauses add up to a minute. */
const maxRetries = 9;
/** The most expired tokens in one read. A success does not reset the count, because each restart repeats pages. */
const maxRestarts = 100;
/** Consecutive failures before the user is notified. */
const notifyAfter = 3;
const firstPauseMs = 500;
const maxPauseMs = 30_000;

/** Whether to resume from the pagination token or from a timestamp. */
export type ResumeFrom = 'fromToken' | 'fromTime';

/** Called once per run of repeated failures. */
export type RetryListener = (trouble: HumanError) => void;

/** Retry policy for pages, on top of the SDK's own retries. */
export class Retries {
  private failures = 0;
  private signIns = 0;
  private restarts = 0;

  /** @param random in [0, 1) */
  constructor(
    private readonly clock: Clock,
    private readonly random: () => number,
    private readonly onRetry?: RetryListener,
  ) {}

  /** Repeats a request until it succeeds, or a retry cannot help. */
  async run<Answer>(request: () => Promise<Answer>, signal?: AbortSignal): Promise<Answer> {
    for (;;) {
      signal?.throwIfAborted();
      try {
        const answer = await request();
        this.succeeded();
        return answer;
      } catch (error) {
        if (signal?.aborted) throw error;
        await this.backOff(error, signal);
      }
    }
  }

  succeeded(): void {
    this.failures = 0;
    this.signIns = 0;
  }

  /**
   * Backs off before the next attempt.
   * @throws the error if a retry cannot help
   */
  async backOff(error: unknown, signal?: AbortSignal): Promise<ResumeFrom> {
    this.failures++;
    if (!(error instanceof HumanError) || this.failures > maxRetries) throw error;
    const { nature } = error;
    if (nature === undefined) throw error;
    // Retry once: the next call reloads credentials, which may have been renewed.
    if (nature === 'signIn' && ++this.signIns > 1) throw error;
    if (nature === 'pageTokenLost' && ++this.restarts > maxRestarts) throw error;
    if (this.failures === notifyAfter) this.onRetry?.(error);
    if (nature === 'passing') await this.pause(signal);
    return nature === 'pageTokenLost' ? 'fromTime' : 'fromToken';
  }

  private async pause(signal?: AbortSignal): Promise<void> {
    const longest = Math.min(maxPauseMs, firstPauseMs * 2 ** (this.failures - 1));
    // Jitter keeps readers from retrying at the same moment.
    const milliseconds = longest * (0.5 + this.random() / 2);
    try {
      await this.clock.sleep(milliseconds, signal);
    } catch (error) {
      if (!signal?.aborted) throw error; // the caller handles aborts
    }
  }
}
