import { createHash, type Hash } from 'node:crypto';
import * as path from 'node:path';
import { firstAtLeast } from '../../log/collections/binarySearch';
import type { StoredEvent } from '../model/logGroup';
import type { MsRange } from '../../log/time/units';
import { FileTooShort, ifMissing, isFileGone, type CacheFiles } from './cacheFiles';

/** Metadata encoded in a segment's file name. Segments are immutable. */
export interface SegmentName extends MsRange {
  /** When the first request was sent, in Unix ms. Events ingested later may be missing. */
  readonly readAtMs: number;
  readonly events: number;
  /** Size of the text file. */
  readonly bytes: number;
  /** Unique across windows. */
  readonly id: string;
}

const pattern = /^(\d+)_(\d+)_(\d+)_(\d+)_(\d+)_([\w-]+)\.index$/;

/** `1513717276962_1513717299999_1750000000000_3012_991004_k3f9.index`; the texts are in `<id>.text`. */
export function indexFileName({ from, to, readAtMs, events, bytes, id }: SegmentName): string {
  return `${from}_${to}_${readAtMs}_${events}_${bytes}_${id}.index`;
}

export function textFileName({ id }: Pick<SegmentName, 'id'>): string {
  return `${id}.text`;
}

/** Ends the name of a damaged file that an archive keeps. */
export const setAsideSuffix = '.damaged';

/** Returns undefined if the file is not an index. */
export function parseIndexFileName(name: string): SegmentName | undefined {
  const parts = pattern.exec(name);
  if (parts === null) return undefined;
  const [from = 0, to = 0, readAtMs = 0, events = 0, bytes = 0] = parts.slice(1, 6).map(Number);
  return { from, to, readAtMs, events, bytes, id: parts[6] ?? '' };
}

/** Locates each event of a segment. Parallel arrays, in log order. */
export interface SegmentIndex {
  /** Unix ms. */
  readonly timestamps: Float64Array;
  /** Bytes from the start of the text file. */
  readonly offsets: Uint32Array;
  readonly lengths: Uint32Array;
}

const indexBytesPerEvent = 16;

/** In bytes, including the index. */
export function segmentSize({ bytes, events }: SegmentName): number {
  return bytes + events * indexBytesPerEvent;
}

export function encodeIndex({ timestamps, offsets, lengths }: SegmentIndex): Uint8Array {
  const parts = [timestamps, offsets, lengths];
  return Buffer.concat(
    parts.map(({ buffer, byteOffset, byteLength }) => Buffer.from(buffer, byteOffset, byteLength)),
  );
}

/** Starts a segment's checksum. It is fed the text, and then passed to `finishChecksum`. */
export function newChecksum(): Hash {
  return createHash('sha256');
}

/** The checksum that follows the index in its file. Segments of earlier releases have none. */
export function finishChecksum(text: Hash, name: SegmentName, index: Uint8Array): Buffer {
  return text.copy().update(index).update(indexFileName(name)).digest();
}

/**
 * Checks that a segment's text, index and name are as they were written. It is `removed` if another
 * process has replaced it. Rejects if a file cannot be opened, which says nothing about its content.
 */
export async function checkSegment(
  files: CacheFiles,
  folder: string,
  name: SegmentName,
): Promise<'intact' | 'damaged' | 'noChecksum' | 'removed'> {
  const length = name.events * indexBytesPerEvent;
  const indexFile = path.join(folder, indexFileName(name));
  const textFile = path.join(folder, textFileName(name));
  try {
    const index = await files.read(indexFile, 0, await files.size(indexFile));
    if (index.length === length) return 'noChecksum';
    const text = newChecksum();
    if (name.bytes > 0) text.update(await files.read(textFile, 0, name.bytes));
    const checksum = finishChecksum(text, name, index.subarray(0, length));
    return checksum.equals(index.subarray(length)) ? 'intact' : 'damaged';
  } catch (error) {
    if (!isFileGone(error) && !(error instanceof FileTooShort)) throw error;
    // Removal deletes the index first, so an index without its text means damage.
    const hasIndex = await files.size(indexFile).then(() => true, ifMissing(false));
    return hasIndex ? 'damaged' : 'removed';
  }
}

export async function readIndex(
  files: CacheFiles,
  folder: string,
  name: SegmentName,
  fileName = indexFileName(name),
): Promise<SegmentIndex> {
  const { events } = name;
  const file = path.join(folder, fileName);
  const bytes = await files.read(file, 0, events * indexBytesPerEvent);
  // Copy to get 8-byte alignment.
  const { buffer } = Uint8Array.from(bytes);
  return {
    timestamps: new Float64Array(buffer, 0, events),
    offsets: new Uint32Array(buffer, 8 * events, events),
    lengths: new Uint32Array(buffer, 12 * events, events),
  };
}

/** Bytes per read, unless a single event is larger. */
const batchBytes = 1 << 18;

/**
 * Yields a segment's events in a range, in batches. Rejects if another window has evicted the
 * segment.
 */
export async function* readSegmentEvents(
  files: CacheFiles,
  folder: string,
  name: SegmentName,
  range: MsRange,
): AsyncGenerator<readonly StoredEvent[]> {
  if (name.events === 0) return;
  const index = await readIndex(files, folder, name);
  const end = firstAtLeast(index.timestamps, range.to);
  let row = firstAtLeast(index.timestamps, range.from);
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
