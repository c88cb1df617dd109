import * as path from 'node:path';
import type { StoredEvent } from '../logSource';
import type { TimeRange } from '../timeRange';
import { bytesAnEvent, decodeIndex, rowAtTime, type SegmentIndex } from './segmentIndex';
import { indexFileName, textFileName, type SegmentName } from './segmentName';
import type { SpoolFiles } from './spoolFiles';

/** Bytes per read, unless a single event is larger. */
const batchBytes = 1 << 18;

/**
 * Yields a segment's events in a range, in batches. Rejects if another window has evicted the
 * segment.
 */
export async function* segmentEvents(
  files: SpoolFiles,
  folder: string,
  name: SegmentName,
  range: TimeRange,
): AsyncGenerator<readonly StoredEvent[]> {
  if (name.events === 0) return;
  const file = path.join(folder, indexFileName(name));
  const index = decodeIndex(await files.read(file, 0, name.events * bytesAnEvent), name.events);
  const end = rowAtTime(index, range.to);
  let row = rowAtTime(index, range.from);
  while (row < end) {
    const stop = batchEnd(index, row, end);
    const start = index.offsets[row] ?? 0;
    const length = (index.offsets[stop - 1] ?? 0) + (index.lengths[stop - 1] ?? 0) - start;
    const text = await files.read(path.join(folder, textFileName(name)), start, length);
    const events: StoredEvent[] = [];
    for (; row < stop; row++) {
      const at = (index.offsets[row] ?? 0) - start;
      events.push({
        timestamp: index.timestamps[row] ?? 0,
        message: text.toString('utf8', at, at + (index.lengths[row] ?? 0)),
      });
    }
    yield events;
  }
}

/** Returns the exclusive end of the rows that are contiguous in the file and fit in a batch. */
function batchEnd({ offsets, lengths }: SegmentIndex, row: number, end: number): number {
  const start = offsets[row] ?? 0;
  let next = start + (lengths[row] ?? 0);
  let stop = row + 1;
  while (stop < end && offsets[stop] === next) {
    next += lengths[stop] ?? 0;
    if (next - start > batchBytes) break;
    stop++;
  }
  return stop;
}
