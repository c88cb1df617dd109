import type { LostTime } from '../../cluster/checkpoints/checkpointTest';
import { getOrAdd } from '../../log/collections/maps';
import { hsmIdIn } from '../../log/syntax/hsmId';
import { dayUsecs, msToUsecs } from '../../log/time/units';
import type { StreamEvent } from '../../sources/fetch/streamMerge';
import { parseEventUsecs, rebootCounterOf, sequenceOf } from '../../sources/model/storedEvents';

type Entries = readonly StreamEvent[];

/**
 * Leaves out each lost event of which CloudWatch has another text, because the cache's may be forged. That text may
 * have any timestamp, so all events from the first lost one on are held back until the end.
 */
export async function* dropEditedEvents(batches: AsyncIterable<Entries>): AsyncGenerator<Entries> {
  const fetched = new Map<string, number[]>();
  const lost = new Map<string, Set<number>>();
  const held: Entries[] = [];
  for await (const entries of batches) {
    for (const entry of entries) {
      const { group, key } = identifyEvent(entry);
      if (entry.isLost) getOrAdd(lost, group, () => new Set<number>()).add(key);
      else if (!entry.isCached) getOrAdd(fetched, group, () => []).push(key);
    }
    if (lost.size > 0) held.push(entries);
    else yield entries;
  }
  for (const [group, keys] of lost) for (const key of fetched.get(group) ?? []) keys.delete(key);
  const isStillLost = (entry: StreamEvent): boolean => {
    const { group, key } = identifyEvent(entry);
    return lost.get(group)?.has(key) === true;
  };
  for (let entries = held.shift(); entries !== undefined; entries = held.shift())
    yield entries.filter((entry) => !entry.isLost || isStillLost(entry));
}

/** A number that comes again on another day is another event. Without a reboot counter, the key is the time. */
function identifyEvent({ stream, event }: StreamEvent): { group: string; key: number } {
  const hsm = hsmIdIn(stream.name) ?? stream.name;
  const rebootCounter = rebootCounterOf(event);
  const sequence = sequenceOf(event);
  const timeUsecs = Number(parseEventUsecs(event));
  return rebootCounter === undefined || sequence === undefined
    ? { group: hsm, key: timeUsecs }
    : {
        group: `${hsm} ${rebootCounter} ${Math.floor(timeUsecs / dayUsecs)}`,
        key: Number(sequence),
      };
}

/** Finds the time in which each stream has lost events. Events must be added oldest first. */
export class LostTimes {
  /** The time of each stream's latest event that is not lost, Unix ms. */
  private readonly lastKeptMs = new Map<string, number>();
  private readonly losses = new Map<string, { fromMs: number; nextMs?: number }>();

  add({ stream: { name }, event: { timestamp }, isLost }: StreamEvent): void {
    const loss = this.losses.get(name);
    if (isLost) {
      const fromMs = loss?.fromMs ?? this.lastKeptMs.get(name) ?? timestamp;
      this.losses.set(name, { fromMs });
    } else if (loss === undefined) this.lastKeptMs.set(name, timestamp);
    else loss.nextMs ??= timestamp;
  }

  /** @param oldestFetchedMs where a loss ends if its stream has no later event */
  list(oldestFetchedMs: number): readonly LostTime[] {
    return [...this.losses].map(([hsm, { fromMs, nextMs = oldestFetchedMs }]) => ({
      hsm,
      from: msToUsecs(fromMs),
      to: msToUsecs(nextMs),
    }));
  }
}
