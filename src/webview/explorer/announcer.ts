import { element } from '../rendering';

/** The minimum interval between announcements of live events. */
const minIntervalMs = 5000;
const toastMs = 4000;

/** Speaks to screen readers, and shows short messages as a toast. */
export class Announcer {
  private readonly liveRegion = element('div', { class: 'said', 'aria-live': 'polite' });
  private readonly toast = element('div', { class: 'toast', 'aria-hidden': 'true', hidden: '' });
  readonly roots = [this.liveRegion, this.toast];
  private toastTimer: ReturnType<typeof setTimeout> | undefined;
  private announced = { text: '', at: 0 };
  private announceTimer: ReturnType<typeof setTimeout> | undefined;

  /** Announces changed counts, throttled while live. */
  announce(text: string, isLive: boolean): void {
    if (text === this.announced.text) return;
    const wait = isLive ? this.announced.at + minIntervalMs - performance.now() : 500;
    clearTimeout(this.announceTimer);
    this.announceTimer = setTimeout(
      () => {
        this.announced = { text, at: performance.now() };
        this.say(text);
      },
      Math.max(0, wait),
    );
  }

  say(text: string): void {
    this.liveRegion.textContent = text;
  }

  sayAndShow(text: string): void {
    this.say(text);
    this.toast.textContent = text;
    this.toast.hidden = false;
    clearTimeout(this.toastTimer);
    this.toastTimer = setTimeout(() => (this.toast.hidden = true), toastMs);
  }
}
