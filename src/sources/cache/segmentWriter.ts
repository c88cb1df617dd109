import * as path from 'node:path';
import type { StoredEvent } from '../model/logGroup';
import type { MsRange } from '../../log/time/units';
import {
  finishChecksum,
  indexFileName,
  newChecksum,
  textFileName,
  type SegmentName,
  encodeIndex,
} from './segment';
import type { CacheFiles } from './cacheFiles';

/** The rows of one page. */
interface Rows {
  readonly timestamps: readonly number[];
  readonly lengths: readonly number[];
  readonly offset: number;
}

/**
 * Writes a segment page by page, in either direction. It is invisible until `commit` writes its
 * index. Text files without an index are cleaned up later.
 */
export class SegmentWriter {
  private readonly pages: Rows[] = [];
  private covered: MsRange | undefined;
  private readonly checksum = newChecksum();
  /** Bytes of text written so far. */
  bytes = 0;
  private count = 0;

  /** @param readAtMs when the first request was sent, Unix ms */
  constructor(
    private readonly files: CacheFiles,
    private readonly folder: string,
    readonly id: string,
    private readonly readAtMs: number,
  ) {}

  /**
   * Prepends or appends a page.
   * @param events all events in the range, in order
   * @param range must be adjacent to the range written so far
   */
  async add(events: readonly StoredEvent[], range: MsRange): Promise<void> {
    const { from, to } = this.covered ?? range;
    // After a failed write, a later page would make the segment claim the events between them.
    if (range.from > to || range.to < from) throw new RangeError('The page is not adjacent.');
    if (events.length > 0) {
      const { bytes, lengths } = encodeMessages(events);
      await this.append(bytes);
      this.checksum.update(bytes);
      const rows = {
        timestamps: events.map(({ timestamp }) => timestamp),
        lengths,
        offset: this.bytes,
      };
      if (range.from < from) this.pages.unshift(rows);
      else this.pages.push(rows);
      this.bytes += bytes.length;
      this.count += events.length;
    }
    this.covered = { from: Math.min(from, range.from), to: Math.max(to, range.to) };
  }

  /** Returns undefined if no range was added. */
  async commit(): Promise<SegmentName | undefined> {
    if (this.covered === undefined) return undefined;
    const name: SegmentName = {
      ...this.covered,
      readAtMs: Math.floor(this.readAtMs), // file names hold integers
      events: this.count,
      bytes: this.bytes,
      id: this.id,
    };
    const timestamps = new Float64Array(this.count);
    const offsets = new Uint32Array(this.count);
    const lengths = new Uint32Array(this.count);
    let row = 0;
    for (const page of this.pages) {
      let { offset } = page;
      for (const [index, length] of page.lengths.entries()) {
        timestamps[row] = page.timestamps[index] ?? 0;
        offsets[row] = offset;
        lengths[row] = length;
        offset += length;
        row++;
      }
    }
    const index = encodeIndex({ timestamps, offsets, lengths });
    await this.files.makeFolder(this.folder);
    const sealed = Buffer.concat([index, finishChecksum(this.checksum, name, index)]);
    await this.files.write(path.join(this.folder, indexFileName(name)), sealed);
    return name;
  }

  private async append(bytes: Uint8Array): Promise<void> {
    const file = path.join(this.folder, textFileName(this));
    try {
      if (this.bytes === 0) await this.files.makeFolder(this.folder);
      await this.files.append(file, bytes);
    } catch (error) {
      // Drop the partial page: the index may need the space.
      await this.files.truncate(file, this.bytes).catch(() => undefined);
      throw error;
    }
  }
}

/** Concatenates the messages as UTF-8 and returns their byte lengths. */
function encodeMessages(events: readonly StoredEvent[]): {
  readonly bytes: Uint8Array;
  readonly lengths: readonly number[];
} {
  const lengths = events.map(({ message }) => Buffer.byteLength(message));
  // Unpooled: a slice of Node's pool would retain the whole pool.
  const bytes = Buffer.allocUnsafeSlow(lengths.reduce((sum, length) => sum + length, 0));
  let at = 0;
  for (const { message } of events) at += bytes.write(message, at);
  return { bytes, lengths };
}
