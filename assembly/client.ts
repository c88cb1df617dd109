/**
 * Finds the pattern of a client log line, and prints a line by a template. It knows nothing of messages or formats:
 * `src/client/indexing/linePattern.ts` learns patterns from the decoder, `src/client/indexing/lineTemplate.ts` templates from a formatter.
 *
 * AssemblyScript, compiled by scripts/assembly.mjs. Nothing is allocated; `src/client/indexing/clientMemory.ts` has the views.
 */
import { eightDigits, putNumber } from './text';

/** What `match` found: the members of `Found` in src/client/indexing/lineMatcher.ts, f64 each. */
export const found: usize = 1024;
/** `2026-03-12T03:12` of the last line with a time. */
const minute: usize = 2048;
/**
 * Hash table of lines. Each bucket has two u32: its first pattern, and the low hash bits with a
 * miss count.
 */
const buckets: usize = 8192;
const bucketsRoom: usize = 8 << 16;
/** Patterns or templates. */
export const learned: usize = buckets + bucketsRoom;
export const learnedRoom: usize = 1 << 22;
export const source: usize = learned + learnedRoom + 64;
export const sourceRoom: usize = 1 << 20;
export const output: usize = source + sourceRoom + 64;
export const outputRoom: usize = 1 << 17;

/** Learning a pattern costs about as much as decoding this many lines. */
const missesToLearn: u32 = 16;
const maxChainLength: u32 = 48;

/**
 * Followed by three vectors per 16 bytes of the line: minimum values, ranges, and a mask that also
 * allows a to f.
 */
@unmanaged
class Pattern {
  next: usize;
  id: i32;
  length: usize;
  timeAt: usize;
  timeLength: usize;
  processAt: usize;
  processLength: usize;
  threadAt: usize;
  threadLength: usize;
}

/** The bucket of the last line passed to `match`. */
let bucket: usize = 0;

// @ts-ignore: decorator
@inline
function isHexLetter(bytes: v128): v128 {
  return i8x16.le_u(i8x16.sub(bytes, i8x16.splat(0x61)), i8x16.splat(5));
}

// @ts-ignore: decorator
@inline
function fits(pattern: Pattern, line: usize): bool {
  let block = changetype<usize>(pattern) + offsetof<Pattern>();
  for (let at = line, end = line + pattern.length; at < end; at += 16, block += 48) {
    const bytes = v128.load(at);
    const beyond = i8x16.sub_sat_u(i8x16.sub(bytes, v128.load(block)), v128.load(block, 16));
    if (v128.any_true(v128.andnot(beyond, v128.and(isHexLetter(bytes), v128.load(block, 32))))) return false;
  }
  return true;
}

/** @param length 1 to 8 */
// @ts-ignore: decorator
@inline
function decimal(at: usize, length: usize): i32 {
  return i32(eightDigits(load<u64>(at) << (64 - 8 * u64(length))));
}

// @ts-ignore: decorator
@inline
function readHeader(pattern: Pattern, line: usize): void {
  store<f64>(found, pattern.processLength == 0 ? 0 : decimal(line + pattern.processAt, pattern.processLength), 8);
  store<f64>(found, pattern.threadLength == 0 ? -1 : decimal(line + pattern.threadAt, pattern.threadLength), 16);
  if (pattern.timeLength == 0) return;
  const time = line + pattern.timeAt;
  const ms = pattern.timeLength > 19 ? decimal(time + 20, 3) : 0;
  store<f64>(found, 1000 * decimal(time + 17, 2) + ms, 24);
  store<f64>(found, i32(v128.any_true(v128.xor(v128.load(time), v128.load(minute)))), 32);
  v128.store(minute, v128.load(time));
}

/**
 * @param start the offset in `source` of a line terminated by `lineEnd`
 * @returns the pattern's id; -1 if none matches; -2 if none matches and one is worth learning
 */
export function match(start: usize, lineEnd: i32): i32 {
  const line = source + start;
  const ends = i8x16.splat(i8(lineEnd));
  let sum = i32x4.splat(0);
  let length: usize = 0;
  // The hash ignores hex digits, which may vary.
  while (true) {
    const bytes = v128.load(line + length);
    const isDigit = i8x16.le_u(i8x16.sub(bytes, i8x16.splat(0x30)), i8x16.splat(9));
    const fixed = v128.andnot(bytes, v128.or(isDigit, isHexLetter(bytes)));
    const end = i8x16.bitmask(i8x16.eq(bytes, ends));
    sum = i32x4.add(v128.xor(sum, i32x4.shr_u(sum, 17)), i32x4.shl(sum, 5));
    if (end != 0) {
      const lanes = i8x16(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15);
      sum = i32x4.add(sum, v128.and(fixed, i8x16.lt_s(lanes, i8x16.splat(i8(ctz(end))))));
      length += ctz(end);
      break;
    }
    sum = i32x4.add(sum, fixed);
    length += 16;
  }
  const odd: u64 = 0x9e3779b97f4a7c15;
  const half = rotl<u64>((u64(i64x2.extract_lane(sum, 0)) + length) * odd, 29);
  const hash = u32(((half + u64(i64x2.extract_lane(sum, 1))) * odd) >> 32);
  bucket = buckets + 8 * (hash >> 16);
  store<f64>(found, i32(start + length));
  let tried: u32 = 0;
  for (let next = load<usize>(bucket); next != 0; tried++) {
    const pattern = changetype<Pattern>(next);
    if (pattern.length == length && fits(pattern, line)) {
      readHeader(pattern, line);
      return pattern.id;
    }
    next = pattern.next;
  }
  const before = load<u32>(bucket, 4) - (hash << 8);
  const misses = before < missesToLearn ? before + 1 : 1;
  store<u32>(bucket, (hash << 8) + misses, 4);
  return misses == missesToLearn && tried < maxChainLength ? -2 : -1;
}

/** Adds the pattern at an offset of `learned` to the last line's bucket. */
export function addPattern(at: usize): void {
  changetype<Pattern>(learned + at).next = load<usize>(bucket);
  store<usize>(bucket, learned + at);
}

export function forgetPatterns(): void {
  memory.fill(buckets, 0, bucketsRoom);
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

// Instructions that replace a part's line offset. Must match src/client/indexing/lineTemplate.ts.
const putEnd: i32 = -1;
const putLine: i32 = -2;

/**
 * Prints the line at offset `start` of `source` to offset `to` of `output`.
 * @param template its offset in `learned`. Each part is three i32 and fixed text: the text's
 * length, then the offset and length of the line bytes that follow it.
 * @returns the new end of the output
 */
export function print(template: usize, start: usize, line: f64, offset: f64, to: usize): usize {
  let part = learned + template;
  let at = output + to;
  while (true) {
    const length = load<usize>(part);
    const from = load<i32>(part, 4);
    at = put(at, part + 12, length);
    if (from >= 0) at = put(at, source + start + from, load<usize>(part, 8));
    else if (from == putEnd) return at - output;
    else at = putNumber(at, u64(from == putLine ? line : offset));
    part += 12 + length;
  }
}
