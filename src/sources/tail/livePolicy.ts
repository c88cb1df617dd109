import * as l10n from '@vscode/l10n';
import { hourMs, minuteMs } from '../../log/time/units';
import type { Clock } from '../clock';

/** How long an unwatched live session keeps running, in ms. */
const idleTimeoutMs = 15 * minuteMs;

/**
 * Decides whether a tail may be live or must poll. AWS bills live tail by the minute, so the user
 * must have requested it in this window and viewed it recently.
 */
export class LivePolicy {
  /** False for a tail that was restored, for example by a window reload. */
  isAsked = false;
  /** When the tail was last viewed, in Unix ms. */
  private seenAt: number;

  /**
   * @param isLookedAt whether the user may be viewing the tail now
   * @param usedAtMs when the user last worked in its page, Unix ms
   */
  constructor(
    private readonly clock: Clock,
    private readonly isLookedAt: () => boolean,
    private readonly usedAtMs = (): number => -Infinity,
  ) {
    this.seenAt = clock.nowMs();
  }

  /** A message if the tail must poll, otherwise undefined. */
  get whyNotLive(): string | undefined {
    const now = this.clock.nowMs();
    if (this.isLookedAt()) this.seenAt = now;
    if (!this.isAsked) {
      return l10n.t(
        'This tab was restored and polls every two seconds. Resume it to go live. {0}',
        liveCost(),
      );
    }
    if (now - Math.max(this.seenAt, this.usedAtMs()) < idleTimeoutMs) return undefined;
    return l10n.t('It goes live again when you view it. {0}', liveCost());
  }
}

/** The length of a live tail session. Source: CloudWatch Logs API Reference, StartLiveTail. */
const sessionMs = 3 * hourMs;

/**
 * A `whyNotLive` for terminals, where we cannot tell if anyone is watching. Allows one session's
 * length, so that a forgotten tail stops incurring charges.
 */
export function liveForOneSession(clock: Clock): () => string | undefined {
  const end = clock.nowMs() + sessionMs;
  return () =>
    clock.nowMs() < end
      ? undefined
      : l10n.t('Live Tail switches to polling after three hours. {0}', liveCost());
}

/** Source: Amazon CloudWatch pricing, Logs. */
export function liveCost(): string {
  return l10n.t('AWS charges for each minute of Live Tail; 1,800 a month are free.');
}
