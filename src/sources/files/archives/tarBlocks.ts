/** Source: GNU tar manual, "Basic Tar Format" and "Storing Sparse Files". */
import { eventClue } from '../../../log/embedded/eventClue';
import { readBytesAt, readChunksAt, type SizedBytes } from '../byteChunks';
import { ByteQueue } from '../byteQueue';
import { gunzipChunks, isGzip, type OnDamage } from '../gunzip';
import type { UnpackMeter } from '../unpackBudget';
import { ratioError } from './archiveLimits';

const blockBytes = 512;
/** For an extended header, and for what follows the end marker. */
const maxExtraBytes = 4 << 20;

/**
 * The bytes of a tar file, plain or in gzip, without the two things that tar-stream takes for damage:
 * the rest of a sparse member's map, and what follows the end marker.
 * @param onHeader receives each header's type flag, and its offset in the result
 * @throws if it is damaged or has no end marker
 */
export async function* readTarBlocks(
  bytes: SizedBytes,
  meter: UnpackMeter,
  onHeader: (type: string, offset: number) => void,
): AsyncGenerator<Uint8Array> {
  const input = new ByteQueue(
    isGzip(readBytesAt(bytes, 0, 4)) ? gunzipTar(bytes, meter) : readChunksAt(bytes),
  );
  let paxSize: string | undefined;
  try {
    for (let header, offset = 0; (header = await readHeader(input)) !== undefined;) {
      const type = header.toString('latin1', 156, 157);
      const size = type === '5' ? 0 : Number(paxSize ?? sizeIn(header));
      const padded = Math.ceil(size / blockBytes) * blockBytes;
      onHeader(type, offset);
      let hasMoreMap = type === 'S' && header[482] !== 0;
      while (hasMoreMap) hasMoreMap = (await readBlock(input))[504] !== 0;
      const keywords = await input.peek(type === 'x' ? Math.min(size, maxExtraBytes) : 0);
      paxSize = /^\d+ size=(\d+)$/m.exec(Buffer.from(keywords).toString())?.[1];
      yield header;
      yield* readUpTo(input, input.offset + padded);
      offset += blockBytes + padded;
    }
  } finally {
    await input.close();
  }
}

async function* gunzipTar(bytes: SizedBytes, meter: UnpackMeter): AsyncGenerator<Uint8Array> {
  let rest: Uint8Array | undefined;
  const onDamage: OnDamage = (damage, offset) => {
    if (damage === 'bomb') throw ratioError();
    if (damage !== 'gzip') throw new Error(damage);
    rest = readBytesAt(bytes, offset, maxExtraBytes);
  };
  const again = (offset: number) => readChunksAt(bytes, offset);
  for await (const chunk of gunzipChunks(new ByteQueue(again(0)), { meter }, onDamage, again)) {
    if (rest !== undefined) throw new Error('damaged');
    yield chunk;
  }
  if (rest !== undefined) yield rest;
}

/** Reads the next header, also of a tar file that was appended. Returns undefined at the end. */
async function readHeader(input: ByteQueue): Promise<Buffer | undefined> {
  const start = input.offset;
  let block = await input.peek(blockBytes);
  for (; block.length === blockBytes && !block.some(Boolean); block = await input.peek(blockBytes))
    input.take(blockBytes);
  if (hasValidChecksum(Buffer.from(block))) return readBlock(input);
  // Only the end marker, which is zeros, shows that it was not cut between two members.
  if (input.offset === start || mayHideLogs(await input.peek(maxExtraBytes)))
    throw new Error('incomplete');
  return undefined;
}

/** Whether the bytes after an end marker may hold logs, as they do if damage has zeroed a header. */
function mayHideLogs(rest: Uint8Array): boolean {
  const text = Buffer.from(rest).toString('latin1').replace(/^\0+/, '');
  const marks = ['\0'.repeat(2 * blockBytes), 'ustar', '\x1f\x8b\b', 'H4sI', 'PK\x03\x04'];
  const hasMark = marks.some((mark) => text.includes(mark));
  return hasMark || eventClue.test(text.replaceAll('\0', '')) || rest.length === maxExtraBytes;
}

function hasValidChecksum(header: Buffer): boolean {
  let sum = 0;
  for (let at = 0; at < header.length; at++)
    sum += at >= 148 && at < 156 ? 0x20 : (header[at] ?? 0);
  return sum === parseInt(header.toString('latin1', 148, 156), 8);
}

/** Octal, or binary from 8 GiB on. */
function sizeIn(header: Buffer): number {
  if (header[124] === 0x80) return header.readUIntBE(130, 6);
  return parseInt(header.toString('latin1', 124, 136), 8) || 0;
}

async function readBlock(input: ByteQueue): Promise<Buffer> {
  const block = await input.peek(blockBytes);
  if (block.length < blockBytes) throw new Error('incomplete');
  input.take(blockBytes);
  return Buffer.from(block);
}

async function* readUpTo(input: ByteQueue, end: number): AsyncGenerator<Uint8Array> {
  while (input.offset < end) {
    const chunk = await input.some(end - input.offset);
    if (chunk.length === 0) throw new Error('incomplete');
    input.take(chunk.length);
    yield chunk;
  }
}
