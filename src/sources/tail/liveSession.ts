import * as l10n from '@vscode/l10n';
import type { Clock } from '../clock';
import { HumanError } from '../humanError';
import type { LiveUpdate } from '../model/logSource';

/** A session sends an update every second and is considered dead after this many ms without one. */
const maxSilenceMs = 15_000;
/** Updates to buffer before applying backpressure. */
const maxBuffered = 30;

/** Buffers a live session's updates while the consumer is busy. */
export class LiveSession {
  private readonly buffered: LiveUpdate[] = [];
  private isReceiving = false;
  private ending: { readonly error?: unknown } | undefined;
  private wake = (): void => undefined;

  constructor(
    private readonly updates: AsyncIterator<LiveUpdate>,
    private readonly clock: Clock,
    private readonly signal: AbortSignal,
  ) {}

  /** Drains the buffer without waiting. */
  drain(): readonly LiveUpdate[] {
    const updates = this.buffered.splice(0);
    this.requestNext();
    return updates;
  }

  /**
   * Waits for the next update.
   * @returns undefined when the service has ended the session, as it does after three hours
   * @throws if the session broke
   */
  async next(): Promise<LiveUpdate | undefined> {
    this.requestNext();
    while (this.buffered.length === 0) {
      if (this.ending !== undefined) {
        if ('error' in this.ending) throw this.ending.error;
        return undefined;
      }
      await new Promise<void>((resolve) => (this.wake = resolve));
    }
    const update = this.buffered.shift();
    this.requestNext();
    return update;
  }

  private requestNext(): void {
    if (this.isReceiving || this.ending !== undefined || this.buffered.length >= maxBuffered)
      return;
    this.isReceiving = true;
    void this.receive()
      .catch((error: unknown) => (this.ending = { error }))
      .finally(() => {
        this.isReceiving = false;
        this.wake();
        this.requestNext();
      });
  }

  private async receive(): Promise<void> {
    const { clock, signal, updates } = this;
    const timer = new AbortController();
    const silence = clock.sleep(maxSilenceMs, AbortSignal.any([timer.signal, signal])).then(() => {
      throw new HumanError(
        l10n.t('The Live Tail session has gone silent. Check the network and the VPN.'),
        'retry',
        { nature: 'passing' },
      );
    });
    try {
      const next = await Promise.race([updates.next(), silence]);
      if (next.done === true) this.ending = {};
      else this.buffered.push(next.value);
    } finally {
      timer.abort();
      silence.catch(() => undefined); // no longer awaited
    }
  }
}
