import type { StreamEvent } from './streamMerge';

type Events = readonly StreamEvent[];

/** Cuts two readings, both oldest first, at the same times, so that they can be compared piece by piece. `one` begins first. */
export async function* pairByTime(
  one: AsyncGenerator<Events>,
  other: AsyncGenerator<Events>,
): AsyncGenerator<readonly [Events, Events], void, undefined> {
  const [left, right] = [new Reading(one), new Reading(other)];
  try {
    while (Math.min(left.untilMs, right.untilMs) < Infinity) {
      await (left.untilMs <= right.untilMs ? left : right).advance();
      const untilMs = Math.min(left.untilMs, right.untilMs);
      yield [left.take(untilMs), right.take(untilMs)];
    }
  } finally {
    await Promise.all([one.return(undefined), other.return(undefined)]);
  }
}

class Reading {
  /** All earlier events have been read. Unix ms. */
  untilMs = -Infinity;
  private readonly waiting: StreamEvent[] = [];

  constructor(private readonly batches: AsyncGenerator<Events>) {}

  async advance(): Promise<void> {
    const next = await this.batches.next();
    if (next.done === true) this.untilMs = Infinity;
    else {
      for (const entry of next.value) this.waiting.push(entry);
      this.untilMs = next.value.at(-1)?.event.timestamp ?? this.untilMs;
    }
  }

  take(beforeMs: number): Events {
    const end = this.waiting.findIndex(({ event }) => event.timestamp >= beforeMs);
    return this.waiting.splice(0, end < 0 ? Infinity : end);
  }
}
