import { Readable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import {
  gunzipSync,
  inflateRawSync,
  constants,
  crc32,
  createInflateRaw,
  type InflateRaw,
  type ZlibOptions,
} from 'node:zlib';
import type { Damage } from '../../log/containers/notes/describeDamage';
import { ByteQueue } from './byteQueue';
import { MemberRuns, type ZlibResult } from './memberRuns';
import type { UnpackMeter } from './unpackBudget';

export interface GunzipLimits {
  readonly meter: UnpackMeter;
  /** Compressed bytes to keep per member of a pipe, to retry it up to a fault. */
  readonly kept?: number | undefined;
}

/** Bounds the memory per step: deflate expands at most 1032 times. */
const inputBytes = 1 << 14;

/** zlib's chunk size. Small chunks take three times as long. */
const outputBytes = 1 << 18;
/** Smaller for input that cannot be reread, since zlib drops its last chunk on an error. */
const outputBytesOnce = 1 << 16;

/**
 * The first member of a large file is probably its only one. Longer steps there save a quarter of
 * the time, as each passes from one thread to another.
 */
const large = { fileBytes: 1 << 19, inputBytes: 1 << 16, outputBytes: 1 << 21 };

const coarseBytes = 256;

/** Reports damage at an offset in the compressed input. */
export type OnDamage = (damage: Damage, offset: number) => void;

/** Rereads the compressed input from an offset. */
export type ReadAgain = (offset: number) => AsyncIterable<Uint8Array>;

/** Whether the bytes begin a gzip member (RFC 1952): its magic number, deflate, no unknown flag. */
export function isGzip(head: Uint8Array): boolean {
  return head[0] === 0x1f && head[1] === 0x8b && head[2] === 0x08 && ((head[3] ?? 0) & 0xe0) === 0;
}

/**
 * Streams gzip, including concatenated members as Firehose writes them. For a damaged member it
 * yields what is readable, then a newline, and continues with the next member.
 * @param again omit for a pipe; a long damaged member may then lose the 64 KiB before its fault
 */
export async function* gunzipChunks(
  input: ByteQueue,
  { meter, kept = 4 << 20 }: GunzipLimits,
  onDamage: OnDamage,
  again?: ReadAgain,
): AsyncGenerator<Uint8Array, void, undefined> {
  let unpacked = 0;
  let pausedAt = 0;
  const runs = new MemberRuns(input);
  try {
    for (let isReported = true; await findMember(input, isReported, onDamage);) {
      const next = runs.take() ?? new GzipMember(input, kept, again);
      const isRun = next instanceof Uint8Array;
      if (!isRun && !(await next.readHeader())) {
        onDamage('cut', input.offset);
        return;
      }
      for await (const chunk of isRun ? [next] : next.chunks()) {
        if (!meter.add(chunk.length)) {
          onDamage('bomb', input.offset);
          return;
        }
        unpacked += chunk.length;
        yield chunk;
      }
      const damage = isRun ? undefined : next.damage;
      if (damage !== undefined) {
        onDamage(damage, input.offset);
        yield lineEnd;
      }
      isReported = damage === 'gzip';
      // Short members are inflated on this thread, which must stay responsive.
      if (unpacked + input.offset - pausedAt < outputBytesOnce) continue;
      pausedAt = unpacked + input.offset;
      await setImmediate();
    }
  } finally {
    await input.close();
  }
}

const lineEnd = Uint8Array.of(0x0a);
/** No damage: zeros from a tape or disk, and the line end that a shipper puts after each record. */
const padding = [0, 0x0a, 0x0d];

/**
 * Skips to the next member.
 * @param isReported whether damage at this position has already been reported
 */
async function findMember(
  input: ByteQueue,
  isReported: boolean,
  onDamage: OnDamage,
): Promise<boolean> {
  for (let reported = isReported; ;) {
    const head = await input.peek(4);
    if (head.length === 4 && isGzip(head)) return true;
    if (head.length === 0) return false;
    const more = await input.some(inputBytes);
    let next: number;
    if (padding.includes(head[0] ?? 0)) {
      next = more.findIndex((byte) => !padding.includes(byte));
    } else {
      if (!reported) onDamage('gzip', input.offset);
      reported = true;
      next = more.indexOf(0x1f, 1);
    }
    input.take(next < 0 ? more.length : next);
  }
}

/** One gzip member: a header, deflated data, and its checksum and length. */
class GzipMember {
  damage: Damage | undefined;
  private checksum = 0;
  private length = 0;
  /** The compressed data so far, unless it can be reread or exceeds the limit. */
  private kept: Uint8Array[] | undefined;
  private keptLength = 0;
  private dataStart = 0;
  private readonly isFirst: boolean;

  constructor(
    private readonly input: ByteQueue,
    private readonly maxKept: number,
    private readonly again: ReadAgain | undefined,
  ) {
    this.isFirst = input.offset === 0;
    if (again === undefined) this.kept = [];
  }

  /** @returns false if the header is truncated */
  async readHeader(): Promise<boolean> {
    const head = await this.input.peek(10);
    if (head.length < 10) return false;
    const flags = head[3] ?? 0;
    this.input.take(10);
    if ((flags & 4) !== 0) {
      const size = await this.input.peek(2);
      const extra = 2 + (size[0] ?? 0) + 256 * (size[1] ?? 0);
      if ((await this.input.peek(extra)).length < extra) return false;
      this.input.take(extra);
    }
    for (const named of [8, 16]) {
      if ((flags & named) !== 0 && !(await this.skipName())) return false;
    }
    if ((flags & 2) === 0) return true;
    if ((await this.input.peek(2)).length < 2) return false;
    this.input.take(2);
    return true;
  }

  private async skipName(): Promise<boolean> {
    for (;;) {
      const some = await this.input.some(inputBytes);
      if (some.length === 0) return false;
      const end = some.indexOf(0);
      this.input.take(end < 0 ? some.length : end + 1);
      if (end >= 0) return true;
    }
  }

  /** Yields the decompressed data, and sets `damage` on failure. */
  async *chunks(): AsyncGenerator<Uint8Array, void, undefined> {
    const short = inflateShortMember(await this.input.some(inputBytes));
    if (short !== undefined) {
      this.input.take(short.engine.bytesWritten);
      this.count(short.buffer);
      // A copy, so that a few events do not keep zlib's whole buffer in memory.
      yield new Uint8Array(short.buffer);
      return this.readTrailer();
    }
    this.dataStart = this.input.offset;
    const isLarge = this.isFirst && this.input.buffered(Infinity).length > large.fileBytes;
    const step =
      this.again === undefined
        ? { inputBytes, outputBytes: outputBytesOnce }
        : isLarge
          ? large
          : { inputBytes, outputBytes };
    const inflater = new Inflater(step.outputBytes);
    let ahead: Promise<Inflated> | undefined;
    try {
      for (;;) {
        const some = await this.input.some(step.inputBytes);
        if (some.length === 0) {
          this.damage = 'cut';
          return;
        }
        this.keep(some);
        const sound = this.input.offset - this.dataStart;
        const { output, taken, state } = await (ahead ?? inflater.push(some));
        this.input.take(taken);
        // zlib inflates the next bytes in its own thread while the caller works on these.
        const next = this.input.buffered(step.inputBytes);
        ahead = state === 'more' && next.length > 0 ? inflater.push(next) : undefined;
        for (const chunk of output) {
          this.count(chunk);
          yield chunk;
        }
        if (state === 'damaged') {
          // Each step is a call to another thread, so narrow the fault down first.
          const near = yield* this.recoverUpToFault(sound, coarseBytes);
          const fault = yield* this.recoverUpToFault(Math.max(sound, near - coarseBytes), 1);
          this.input.take(Math.max(0, this.dataStart + fault - this.input.offset));
          this.damage = 'gzip';
          return;
        }
        if (state === 'ended') break;
      }
    } finally {
      inflater.close();
    }
    await this.readTrailer();
  }

  private count(chunk: Uint8Array): void {
    this.checksum = crc32(chunk, this.checksum);
    this.length += chunk.length;
  }

  private async readTrailer(): Promise<void> {
    const trailer = await this.input.peek(8);
    if (trailer.length < 8) {
      this.damage = 'cut';
      this.input.take(trailer.length);
      return;
    }
    const view = new DataView(trailer.buffer, trailer.byteOffset, 8);
    const matches =
      view.getUint32(0, true) === this.checksum &&
      view.getUint32(4, true) === this.length % 2 ** 32;
    this.input.take(8);
    if (!matches) this.damage = 'checksum';
  }

  private keep(some: Uint8Array): void {
    this.kept?.push(some);
    this.keptLength += some.length;
    if (this.keptLength > this.maxKept) this.kept = undefined;
  }

  /**
   * Recovers the output that zlib dropped at an error by inflating the member again, in small steps
   * near the fault.
   * @param sound the number of compressed bytes known to be good
   * @returns the number of compressed bytes reread, up to the fault
   */
  private async *recoverUpToFault(
    sound: number,
    stepBytes: number,
  ): AsyncGenerator<Uint8Array, number, undefined> {
    const data = this.again?.(this.dataStart) ?? Readable.from(this.kept ?? []);
    const input = new ByteQueue(data);
    const inflater = new Inflater(outputBytes);
    let rest = this.length;
    try {
      for (let state = 'more'; state === 'more';) {
        const pace = input.offset < sound ? Math.min(inputBytes, sound - input.offset) : stepBytes;
        const some = await input.some(pace);
        if (some.length === 0) break;
        const step = await inflater.push(some);
        input.take(some.length);
        state = step.state;
        for (const chunk of step.output) {
          if (chunk.length > rest) {
            this.length += chunk.length - rest;
            yield chunk.subarray(rest);
          }
          rest = Math.max(0, rest - chunk.length);
        }
      }
      return input.offset;
    } finally {
      inflater.close();
      await input.close();
    }
  }
}

/**
 * Firehose writes a member for every few events, and setting up a stream costs far more than inflating them.
 * @returns undefined if the member is longer than these bytes, or damaged
 */
function inflateShortMember(bytes: Uint8Array): ZlibResult | undefined {
  try {
    const options = { info: true, maxOutputLength: outputBytes };
    return inflateRawSync(bytes, options) as unknown as ZlibResult;
  } catch {
    return undefined;
  }
}

interface Inflated {
  readonly output: readonly Uint8Array[];
  /** Input bytes consumed. */
  readonly taken: number;
  readonly state: 'more' | 'ended' | 'damaged';
}

/** Wraps zlib's stream so that each write returns its output and state. */
class Inflater {
  private readonly inflate: InflateRaw;
  private output: Uint8Array[] = [];
  private settle: ((state: Inflated['state']) => void) | undefined;

  constructor(chunkSize: number) {
    const flush = constants.Z_SYNC_FLUSH;
    this.inflate = createInflateRaw({ flush, finishFlush: flush, chunkSize });
    this.inflate.on('data', (chunk: Uint8Array) => this.output.push(chunk));
    this.inflate.on('end', () => this.settle?.('ended'));
    this.inflate.on('error', () => this.settle?.('damaged'));
  }

  async push(bytes: Uint8Array): Promise<Inflated> {
    const before = this.inflate.bytesWritten;
    const state = await new Promise<Inflated['state']>((resolve) => {
      this.settle = resolve;
      this.inflate.write(bytes, (error) => resolve(error instanceof Error ? 'damaged' : 'more'));
    });
    const { output } = this;
    this.output = [];
    return { output, taken: this.inflate.bytesWritten - before, state };
  }

  close(): void {
    this.settle = undefined;
    this.inflate.destroy();
  }
}

/** Output limit. A subscription record is at most 1 MiB, including its base64 and JSON. */
const largestRecord = 256 << 20;

/**
 * Decompresses gzip in one step, as for a record.
 * @param meter counts all records of a file
 * @throws RangeError above the limit, or zlib's error for invalid data
 */
export function gunzipRecord(
  bytes: Uint8Array,
  meter: UnpackMeter,
  options: ZlibOptions = {},
): Buffer {
  const most = options.maxOutputLength ?? largestRecord;
  const maxOutputLength = Math.max(1, Math.min(most, meter.room()));
  try {
    const record = gunzipSync(bytes, { ...options, maxOutputLength });
    meter.add(record.length);
    return record;
  } catch (error) {
    // Otherwise every further record could take as long again.
    if (error instanceof RangeError) meter.add(maxOutputLength);
    throw error;
  }
}
