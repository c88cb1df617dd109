/**
 * Finds the patterns of client log lines, and prints a line by a template. It knows nothing of messages or formats:
 * `src/log/client/indexing/linePattern.ts` learns patterns from the decoder, `src/log/client/indexing/lineTemplate.ts` templates from a formatter.
 *
 * AssemblyScript, compiled by scripts/assembly.mjs. Nothing is allocated.
 */
import {
  buckets, bucketsRoom, clock, constants, ids, kinds, kindsOfIds, learned, lengths, lines, maxRows,
  output, source, starts, threads, times, unmatched,
} from './clientMemory';
import { epochTime, isoTime, plainTime } from './clientTimes';
import { plainId } from './plainLines';
import { eightDigits, putNumber } from './text';

export * from './clientMemory';
export { addClue, plainIds } from './plainLines';

/** Learning a pattern costs about as much as decoding this many lines. */
const missesToLearn: u32 = 8;
/** A plain line is not decoded, so its pattern pays off later. */
const plainMissesToLearn: u32 = 255;
const maxChainLength: u32 = 48;

/**
 * Followed by three vectors per 16 bytes of the line, which is padded to a multiple of 32: minimum
 * values, ranges, and a mask that also allows a to f.
 */
@unmanaged
class Pattern {
  next: usize;
  id: i32;
  length: usize;
  timeAt: usize;
  /** 0 for none, 1 for a form that is left to the caller, 13 for Unix ms. */
  timeLength: usize;
  processAt: usize;
  processLength: usize;
  threadAt: usize;
  threadLength: usize;
  zoneMs: i32;
  hasHex: i32;
  sourceAt: u16;
  sourceLength: u16;
}

/** What `match` has found since `begin`. */
export let rowCount: usize = 0;
export let kindCount: usize = 0;
export let unmatchedCount: usize = 0;
/** The bucket of the last row if its pattern is worth learning, or else 0. */
export let frequent: usize = 0;

/** Whether a row has the time Infinity, which the caller has to read. */
export let hasUnreadTimes = false;

let plainZoneMs: i32 = 0;

/** Marks the bytes in a range that `storeRange` has encoded. */
// @ts-ignore: decorator
@inline
function inRange(bytes: v128, shift: v128, limit: v128): v128 {
  return i8x16.gt_s(i8x16.add(bytes, shift), limit);
}

/** Moves the range to the top of the signed bytes, so that one comparison tests both ends. */
function storeRange(at: usize, lowest: i8, highest: i8): void {
  v128.store(at, i8x16.splat(127 - highest));
  v128.store(at, i8x16.splat(126 - highest + lowest), 16);
}

/** Nonzero for each of 16 bytes that is outside its range in a pattern's block. */
// @ts-ignore: decorator
@inline
function excess(at: usize, block: usize): v128 {
  return i8x16.sub_sat_u(i8x16.sub(v128.load(at), v128.load(block)), v128.load(block, 16));
}

// @ts-ignore: decorator
@inline
function fits(pattern: Pattern, line: usize, hexShift: v128, hexLimit: v128): bool {
  let block = changetype<usize>(pattern) + offsetof<Pattern>();
  const end = line + pattern.length;
  if (pattern.hasHex) {
    for (let at = line; at < end; at += 16, block += 48) {
      const allowed = v128.and(inRange(v128.load(at), hexShift, hexLimit), v128.load(block, 32));
      if (v128.any_true(v128.andnot(excess(at, block), allowed))) return false;
    }
  } else {
    for (let at = line; at < end; at += 32, block += 96) {
      if (v128.any_true(v128.or(excess(at, block), excess(at + 16, block + 48)))) return false;
    }
  }
  return true;
}

/** @param length 1 to 8 */
// @ts-ignore: decorator
@inline
function decimal(at: usize, length: usize): i32 {
  return i32(eightDigits(load<u64>(at) << (64 - 8 * u64(length))));
}

/** @returns false for an unusual time, which is left to the decoder */
// @ts-ignore: decorator
@inline
function readHeader(pattern: Pattern, line: usize, row: usize): bool {
  const process = pattern.processLength == 0 ? 0 : decimal(line + pattern.processAt, pattern.processLength);
  const thread = pattern.threadLength == 0 ? -1 : decimal(line + pattern.threadAt, pattern.threadLength);
  // Must match `threadKey` and `hashSourceName` in src/log/client/lines/.
  let key = f64((i64(thread + 1) << 22) + process);
  if (pattern.sourceLength != 0) {
    let hash: u32 = 0;
    for (let at = line + pattern.sourceAt, end = at + pattern.sourceLength; at < end; at++) hash = (hash + load<u8>(at)) * 0x9e3779b1;
    key += f64((hash >> 14) | 1) / 262_144.0;
  }
  store<f64>(8 * row, key, threads);
  const length = pattern.timeLength;
  if (length < 19) {
    setTime(row, length == 0 ? NaN : length == 1 ? Infinity : epochTime(line + pattern.timeAt));
    return true;
  }
  const time = isoTime(line + pattern.timeAt, length > 19, pattern.zoneMs);
  store<f64>(8 * row, time, times);
  return !isNaN(time);
}

// @ts-ignore: decorator
@inline
function setTime(row: usize, time: f64): void {
  store<f64>(8 * row, time, times);
  if (time == Infinity) hasUnreadTimes = true;
}

// @ts-ignore: decorator
@inline
function setKind(row: usize, id: usize): void {
  let kind = load<usize>(4 * id, kindsOfIds);
  if (kind >= kindCount || load<usize>(4 * kind, ids) != id) {
    kind = kindCount++;
    store<usize>(4 * id, kind, kindsOfIds);
    store<usize>(4 * kind, id, ids);
  }
  store<usize>(4 * row, kind, kinds);
}

/**
 * Completes the row of a line that matches no learned pattern.
 * @returns whether lines like it are frequent enough to learn one
 */
function miss(line: usize, length: usize, row: usize, hash: u32): bool {
  const id = plainId(line, length);
  if (id < 0) store<usize>(4 * unmatchedCount++, row, unmatched);
  else setKind(row, id);
  setTime(row, id < 0 ? NaN : plainTime(line, line + length, plainZoneMs));
  store<f64>(8 * row, 0, threads);
  const enough = id > 0 ? plainMissesToLearn : missesToLearn;
  const before = load<u32>(8 * (hash >> 16), buckets + 4) - (hash << 8);
  const misses = before < enough ? before + 1 : 1;
  store<u32>(8 * (hash >> 16), (hash << 8) + misses, buckets + 4);
  return misses == enough;
}

/** Hashes a vector and a number to 32 bits. */
// @ts-ignore: decorator
@inline
function folded(sum: v128, seed: u64): u32 {
  const odd: u64 = 0x9e3779b97f4a7c15;
  const half = rotl<u64>((u64(i64x2.extract_lane(sum, 0)) + seed) * odd, 29);
  return u32(((half + u64(i64x2.extract_lane(sum, 1))) * odd) >> 32);
}

/**
 * Empties the columns.
 * @param zoneMs for a time without a zone
 */
export function begin(lineEnd: i8, zoneMs: i32): void {
  plainZoneMs = zoneMs;
  hasUnreadTimes = false;
  rowCount = kindCount = unmatchedCount = 0;
  storeRange(constants, 0x30, 0x39);
  storeRange(constants + 32, 0x61, 0x66);
  v128.store(constants + 64, i8x16.splat(lineEnd));
  v128.store(constants + 80, i16x8.splat(0x4f1b));
  // Followed by zeros: a mask for the first n of 32 bytes starts at 128 - n.
  memory.fill(constants + 96, 0xff, 32);
}

/**
 * Adds a row for each line in [from, to) of `source`, which must end with a line end. Stops early
 * if the columns are full, and after a `frequent` line.
 * @returns the offset reached
 */
export function match(from: usize, to: usize): usize {
  let start = from;
  let row = rowCount;
  frequent = 0;
  for (; start < to && row < maxRows && frequent == 0; row++) {
    const digitShift = v128.load(constants);
    const digitLimit = v128.load(constants, 16);
    const hexShift = v128.load(constants, 32);
    const hexLimit = v128.load(constants, 48);
    const ends = v128.load(constants, 64);
    const factor = v128.load(constants, 80);
    const line = source + start;
    let sum = i16x8.splat(0);
    let at = line;
    // The hash ignores hex digits, which may vary.
    while (true) {
      let low = v128.load(at);
      let high = v128.load(at, 16);
      const end = i8x16.bitmask(i8x16.eq(low, ends)) | (i8x16.bitmask(i8x16.eq(high, ends)) << 16);
      low = v128.andnot(low, v128.or(inRange(low, digitShift, digitLimit), inRange(low, hexShift, hexLimit)));
      high = v128.andnot(high, v128.or(inRange(high, digitShift, digitLimit), inRange(high, hexShift, hexLimit)));
      if (end != 0) {
        const mask = constants + 128 - ctz(end);
        low = v128.and(low, v128.load(mask));
        sum = i16x8.add(i16x8.mul(v128.xor(sum, low), factor), v128.and(high, v128.load(mask, 16)));
        at += ctz(end);
        break;
      }
      sum = i16x8.add(i16x8.mul(v128.xor(sum, low), factor), high);
      at += 32;
    }
    const length = at - line;
    store<usize>(4 * row, start, starts);
    store<usize>(4 * row, length, lengths);
    store<usize>(4 * row, row, lines);
    start += length + 1;

    const hash = folded(sum, length);
    const bucket = buckets + 8 * (hash >> 16);
    let next = load<usize>(bucket);
    let tried: u32 = 0;
    for (; next != 0; tried++) {
      const pattern = changetype<Pattern>(next);
      if (pattern.length == length && fits(pattern, line, hexShift, hexLimit)) break;
      next = pattern.next;
    }
    if (next == 0) {
      if (miss(line, length, row, hash) && tried < maxChainLength) frequent = bucket;
    } else if (readHeader(changetype<Pattern>(next), line, row)) {
      setKind(row, changetype<Pattern>(next).id);
    } else {
      store<usize>(4 * unmatchedCount++, row, unmatched);
    }
  }
  rowCount = row;
  return start;
}

/** Adds the pattern at an offset of `learned` to the bucket that was `frequent` for its line. */
export function addPattern(at: usize, bucket: usize): void {
  changetype<Pattern>(learned + at).next = load<usize>(bucket);
  store<usize>(bucket, learned + at);
}

export function forgetPatterns(): void {
  memory.fill(buckets, 0, bucketsRoom);
}

// @ts-ignore: decorator
@inline
function mix(sum: v128, bytes: v128, factor: v128): v128 {
  const product = i32x4.mul(v128.xor(sum, bytes), factor);
  return v128.xor(product, i32x4.shr_u(product, 15));
}

/** A checksum of the bytes [from, to) of `source`, a multiple of 64. Not cryptographic. */
export function checksum(from: usize, to: usize): i32 {
  store<u32>(constants, 0x9e3779b1, 256);
  const factor = v128.load32_splat(constants, 256);
  let a = factor, b = factor, c = factor, d = factor;
  for (let at = source + from; at < source + to; at += 64) {
    a = mix(a, v128.load(at), factor);
    b = mix(b, v128.load(at, 16), factor);
    c = mix(c, v128.load(at, 32), factor);
    d = mix(d, v128.load(at, 48), factor);
  }
  return folded(mix(mix(mix(mix(factor, a, factor), b, factor), c, factor), d, factor), 0);
}

/**
 * Copies in whole blocks; later output overwrites the excess.
 * @returns the end of the copy
 */
// @ts-ignore: decorator
@inline
function put(to: usize, from: usize, length: usize): usize {
  let i: usize = 0;
  do {
    v128.store(to + i, v128.load(from + i));
    v128.store(to + i, v128.load(from + i, 16), 16);
    i += 32;
  } while (i < length);
  return to + length;
}

// Instructions that replace a part's line offset. Must match src/log/client/indexing/lineTemplate.ts.
const putEnd: i32 = -1;
const putLine: i32 = -2;
const clockStart: i32 = 4096;

/**
 * Prints the line at offset `start` of `source` to offset `to` of `output`.
 * @param template its offset in `learned`. Each part is three i32 and fixed text: the text's
 * length, then the offset and length of the line bytes that follow it.
 * @param ms since the minute in `clock`
 * @returns the new end of the output
 */
export function print(template: usize, start: usize, line: f64, offset: f64, ms: u32, to: usize): usize {
  store<u8>(clock, 0x30 + ms / 10_000, 17);
  store<u8>(clock, 0x30 + (ms / 1000) % 10, 18);
  store<u8>(clock, 0x30 + (ms / 100) % 10, 20);
  store<u8>(clock, 0x30 + (ms / 10) % 10, 21);
  store<u8>(clock, 0x30 + ms % 10, 22);
  let part = learned + template;
  let at = output + to;
  while (true) {
    const length = load<usize>(part);
    const from = load<i32>(part, 4);
    at = put(at, part + 12, length);
    if (from >= 0) at = put(at, from < clockStart ? source + start + from : clock + from - clockStart, load<usize>(part, 8));
    else if (from == putEnd) return at - output;
    else at = putNumber(at, u64(from == putLine ? line : offset));
    part += 12 + length;
  }
}
