/** Finds the entries of a saved log that a new output lacks. */
import { hash } from 'node:crypto';
import type { EventSpan } from '../../log/retention/savedLogExpiry';
import { dayMs, type MsRange } from '../../log/time/units';
import type { SavedEntry } from './savedLog';

export interface LostEntries extends EventSpan {
  readonly stream: string;
  readonly count: number;
}

export interface SavedLogComparison {
  /** One for each stream that has lost entries. */
  readonly losses: readonly LostEntries[];
  /** Of all entries of the file. */
  readonly file: EventSpan;
  /** The time of the output's oldest entry, Unix ms. */
  readonly oldestKeptMs: number;
}

/** Keeps only hashes. They are divided by day, because a `Set` holds at most 2^24 values. */
class EntrySet {
  private readonly days = new Map<number, Set<number>>();

  /** @returns whether the entry is new */
  add({ logStreamName, timestamp, message }: SavedEntry): boolean {
    const day = Math.floor(timestamp / dayMs);
    const hashes = this.days.get(day) ?? new Set();
    this.days.set(day, hashes);
    const digest = hash('sha256', `${logStreamName}:${timestamp}:${message}`, 'buffer');
    const key = digest.readUIntBE(0, 6);
    if (hashes.has(key)) return false;
    hashes.add(key);
    return true;
  }
}

/**
 * The file may be out of order and repeat entries, as it does if one fetch was appended to another.
 * @param range entries of other times are not missed
 */
export async function findLostEntries(
  file: AsyncIterable<SavedEntry>,
  output: AsyncIterable<SavedEntry>,
  range: MsRange,
): Promise<SavedLogComparison> {
  const seen = new EntrySet();
  let oldestKeptMs = Infinity;
  for await (const entry of output) {
    seen.add(entry);
    oldestKeptMs = Math.min(oldestKeptMs, entry.timestamp);
  }
  const losses = new Map<string, LostEntries>();
  let span: EventSpan = { firstMs: Infinity, lastMs: -Infinity };
  for await (const entry of file) {
    const { logStreamName: stream, timestamp } = entry;
    span = widen(span, timestamp);
    if (timestamp < range.from || timestamp >= range.to || !seen.add(entry)) continue;
    const lost = losses.get(stream) ?? { firstMs: timestamp, lastMs: timestamp, count: 0 };
    losses.set(stream, { stream, count: lost.count + 1, ...widen(lost, timestamp) });
  }
  return { losses: [...losses.values()], file: span, oldestKeptMs };
}

function widen({ firstMs, lastMs }: EventSpan, timeMs: number): EventSpan {
  return { firstMs: Math.min(firstMs, timeMs), lastMs: Math.max(lastMs, timeMs) };
}
