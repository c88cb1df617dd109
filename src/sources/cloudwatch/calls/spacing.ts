import type { Clock } from '../../clock';

/** Spaces requests evenly, so that a service with a small quota never throttles. */
export class Spacing {
  private free = -Infinity;

  /** @param milliseconds between the starts of two requests */
  constructor(
    private readonly milliseconds: number,
    private readonly clock: Clock,
  ) {}

  async next(signal?: AbortSignal): Promise<void> {
    const now = this.clock.now();
    const turn = Math.max(now, this.free);
    this.free = turn + this.milliseconds;
    if (turn > now) await this.clock.sleep(turn - now, signal);
  }
}
