/** Firehose gzips every few events separately, and a call of zlib costs more than inflating them. */
import { gunzipSync, type InflateRaw } from 'node:zlib';
import type { ByteQueue } from './byteQueue';

/** What zlib returns with the option `info`. */
export interface ZlibResult {
  readonly buffer: Buffer;
  readonly engine: InflateRaw;
}

/** Small enough for one call not to block the thread for long. */
const run = { inputBytes: 1 << 15, outputBytes: 1 << 20 };
const memberStart = Uint8Array.of(0x1f, 0x8b, 0x08);

/** Inflates whole gzip members in one call; undefined if they are damaged, padded or too long. */
export function gunzipMembers(bytes: Uint8Array, maxOutputLength: number): Buffer | undefined {
  try {
    const options = { info: true, maxOutputLength };
    const { buffer, engine } = gunzipSync(bytes, options) as unknown as ZlibResult;
    return engine.bytesWritten < bytes.length ? undefined : buffer;
  } catch {
    return undefined;
  }
}

/** Takes runs of short members from a queue. */
export class MemberRuns {
  /** The end of the last run that failed. Trying again before it would take quadratic time. */
  private failedUntil = 0;

  constructor(private readonly input: ByteQueue) {}

  /** Inflates the members that have arrived whole; undefined if the next must be read on its own. */
  take(): Uint8Array | undefined {
    if (this.input.offset < this.failedUntil) return undefined;
    const bytes = this.input.buffered(run.inputBytes);
    // These bytes may also occur within a member. The run then fails as truncated.
    const end = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).lastIndexOf(memberStart);
    if (end <= 0) return undefined;
    const output = gunzipMembers(bytes.subarray(0, end), run.outputBytes);
    if (output === undefined) this.failedUntil = this.input.offset + end;
    else this.input.take(end);
    return output;
  }
}
