/** Recognises lines that mean nothing to the decoder. See `src/log/client/indexing/plainLines.ts`. */
import { clueBuckets, clues, source } from './clientMemory';
import { timeEnd } from './clientTimes';

/** Pattern ids below this are those of plain lines: a third each for harmless ones, errors and exceptions. */
export const plainIds: i32 = 1536;
const errorIds: i32 = plainIds / 3;
const exceptionIds: i32 = 2 * errorIds;

let clueCount: usize = 0;

/** Ignores case, as `setsAt` does. */
// @ts-ignore: decorator
@inline
function clueBucket(at: usize): usize {
  return 4 * (((load<u32>(at) | 0x202020) * 0x9e377900) >> 18);
}

/** Most words that begin like a clue differ from it in the fourth letter. */
// @ts-ignore: decorator
@inline
function fourthBit(at: usize): u32 {
  return 1 << (u32(load<u8>(at, 3)) & 15);
}

// The sets of clues, as bits in the order of `buildClueSets`.
const always = 1;
const ofForm = 2;
const despiteLevel = 4;
const inError = 8;
const ofLevel = 16;
const ofException = 32;
const ofToken = 64;

/** Where the message begins that `isOneRecord` has found last; 0 if it found none. */
let messageAt: usize = 0;

/**
 * Adds the clue at the start of `source`. It has three letters or more; there is room for 1023.
 * @param set its index in `buildClueSets`
 */
export function addClue(length: u32, set: u32): void {
  const clue = clues + 32 * ++clueCount;
  v128.store(clue, v128.load(source));
  store<u8>(clue, min(length, 16), 16);
  store<u8>(clue, 1 << u8(set), 17);
  const bucket = clueBuckets + clueBucket(source);
  store<u16>(clue, load<u16>(bucket, 2), 18);
  store<u16>(bucket, clueCount, 2);
  store<u16>(bucket, load<u16>(bucket) | (length > 3 ? fourthBit(source) : 0xffff));
}

/** The sets of the clues that begin at a byte. */
// @ts-ignore: decorator
@inline
function setsAt(at: usize): i32 {
  const bucket = load<u32>(clueBucket(at), clueBuckets);
  if (!(bucket & fourthBit(at))) return 0;
  let sets = 0;
  for (let next: usize = bucket >> 16; next != 0; ) {
    const clue = clues + 32 * next;
    const differences = v128.andnot(v128.xor(v128.load(at), v128.load(clue)), i8x16.splat(0x20));
    const same = ctz(~i8x16.bitmask(i8x16.eq(differences, i8x16.splat(0))));
    if (same >= i32(load<u8>(clue, 16))) sets |= load<u8>(clue, 17);
    next = load<u16>(clue, 18);
  }
  return sets;
}

// @ts-ignore: decorator
@inline
function where(bytes: v128, code: i8): i32 {
  return i8x16.bitmask(i8x16.eq(bytes, i8x16.splat(code)));
}

/**
 * @param isJson whether a level may be in another member than the message
 * @returns the first id of such lines; -1 if the line has to be decoded
 */
function firstId(line: usize, end: usize, isJson: bool): i32 {
  let sets = 0;
  for (let at = line; at < end && !(sets & always); at++) sets |= setsAt(at);
  if (sets & always || hasOddByte(line, end)) return -1;
  if (sets & ofToken && (!isJson || mayHaveTokenInMessage(end))) return -1;
  if (!(sets & ofForm)) return 0;
  if (isJson) return -1;
  if (!(sets & (inError | ofException)) && hasErrorLevel(line, end)) return errorIds;
  if (!(sets & (inError | ofLevel)) && beginsWithException(line)) return exceptionIds;
  return sets & despiteLevel || !hasLowLevel(line, end) ? -1 : 0;
}

function mayHaveTokenInMessage(end: usize): bool {
  if (messageAt == 0) return true;
  for (let at = messageAt; at < end && load<u8>(at) != 0x22; at++) if (setsAt(at) & ofToken) return true;
  return false;
}

/**
 * Whether the first level after a line's time is ERROR, with no name of a host or a log stream before it, and the line
 * does not end with a class such as `IOError`.
 */
function hasErrorLevel(line: usize, end: usize): bool {
  let at = timeEnd(line);
  if (at == 0) return false;
  while (load<u8>(end - 1) <= 0x20) end--;
  // The zone, unless a comma makes the line a row of CSV.
  for (; at < end && load<u8>(at) != 0x20; at++) if (load<u8>(at) == 0x2c) return false;
  for (; at < end && !(setsAt(at) & ofLevel); at++) if (load<u8>(at) == 0x2f || load<u8>(at) == 0x3a) return false;
  const word = load<u64>(at - 1);
  return at < end && ((word << 8) >> 8 == error || word == bracketedError) && load<u32>(end - 4) != errorEnd;
}

/** Whether the first word of a line is a class such as `java.io.IOException`, with a colon after it. */
function beginsWithException(line: usize): bool {
  let at = line;
  while (u8((load<u8>(at) | 0x20) - 0x61) < 26 || load<u8>(at) == 0x2e) at++;
  return at >= line + 9 && load<u8>(at - 9) == 0x45 && load<u64>(at - 8) == exceptionEnd && load<u16>(at) == 0x203a;
}

// Little-endian text.
const error: u64 = 0x20524f52524520; // ERROR, between spaces
const bracketedError: u64 = 0x205d524f5252455b; // [ERROR], and a space
const exceptionEnd: u64 = 0x6e6f697470656378; // xception
const errorEnd: u32 = 0x726f7272; // rror
const info: u64 = 0x4f464e49; // INFO
const debug: u64 = 0x4755424544; // DEBUG
const trace: u64 = 0x4543415254; // TRACE

/** Whether a line has one of these words after a space or a bracket, and does not begin with glog's `E0312`. */
function hasLowLevel(line: usize, end: usize): bool {
  if (u8(load<u8>(line) - 0x41) < 26 && u8(load<u8>(line, 1) - 0x30) < 10) return false;
  for (let at = line; at + 6 < end; at++) {
    if (load<u8>(at) != 0x20 && load<u8>(at) != 0x5b) continue;
    const word = load<u64>(at, 1) & 0xffffffffff;
    const after = word == debug || word == trace ? load<u8>(at, 6) : u32(word) == info ? load<u8>(at, 5) : 0;
    if (after == 0x20 || after == 0x5d) return true;
  }
  return false;
}

/** Whether a line may have a no-break or typographic space, or has the `@` of `user:…@library`. */
function hasOddByte(line: usize, end: usize): bool {
  for (let block = line; block < end; block += 16) {
    const bytes = v128.load(block);
    const odd = where(bytes, i8(0xc2)) | where(bytes, i8(0xe2)) | where(bytes, 0x40);
    for (let left = odd & ((1 << min(16, i32(end - block))) - 1); left != 0; left &= left - 1) {
      const at = block + ctz(left);
      if (load<u8>(at) != 0x40 || followsColon(line, at)) return true;
    }
  }
  return false;
}

/** Whether the colon is in the same word, or inside the first word of a quoted text. */
function followsColon(line: usize, sign: usize): bool {
  let isSameWord = true;
  let hasColon = false;
  for (let at = sign; at > line; at--) {
    const byte = load<u8>(at - 1);
    if (byte == 0x3a && isSameWord) return true;
    if (byte == 0x3a && load<u8>(at) != 0x20) hasColon = true;
    if (byte == 0x20) isSameWord = hasColon = false;
    if ((byte == 0x22 || byte == 0x27) && hasColon) return true;
    if (byte == 0x22 || byte == 0x40) break;
  }
  return false;
}

// Little-endian text.
const logEnd: u32 = 0x22676f6c; // log"
const messageEnd: u32 = 0x22656761; // age"
const msgEnd: u32 = 0x2267736d; // msg"
const lastLineEnd: u16 = 0x226e; // n"

/**
 * Whether `unwrapRecords` finds exactly one record in a line of JSON, and no escape can hide a clue: at
 * most one member may be a message, which is not empty, no list of records precedes it, and the only escape is a final line end.
 */
function isOneRecord(line: usize, end: usize): bool {
  let messages = 0;
  messageAt = 0;
  for (let block = line; block < end - 1; block += 16) {
    const bytes = v128.load(block);
    const within = (1 << min(16, i32(end - 1 - block))) - 1;
    const spaces = where(bytes, 0x09) | where(bytes, 0x0a) | where(bytes, 0x0d);
    if (i8x16.bitmask(i8x16.lt_u(bytes, i8x16.splat(0x20))) & ~spaces & within) return false;
    // Backslashes, brackets, and the last three letters of each string.
    const marks = where(bytes, 0x5c) | where(bytes, 0x5b) | where(v128.load(block, 3), 0x22);
    for (let left = marks & within; left != 0; left &= left - 1) {
      const at = block + ctz(left);
      if (load<u8>(at) == 0x5c && load<u16>(at, 1) != lastLineEnd) return false;
      if (load<u8>(at) == 0x5b && messages == 0 && (load<u8>(at, 1) | 0x20) == 0x7b) return false;
      const word = load<u32>(at) | 0x202020;
      if (word != logEnd && word != messageEnd && word != msgEnd) continue;
      const colon = at + (load<u8>(at, 4) == 0x20 ? 5 : 4);
      const value = colon + (load<u8>(colon, 1) == 0x20 ? 2 : 1);
      if (++messages > 1 || load<u8>(colon) != 0x3a || load<u8>(value) != 0x22) return false;
      messageAt = value + 1;
      const first = load<u8>(messageAt);
      if (first < 0x20 || first == 0x22 || first == 0x5c) return false;
    }
  }
  return load<u8>(end - 1) != 0;
}

/**
 * @returns the length of a plain line that every format prints unchanged: ASCII words with single
 * spaces between them; 0 for another plain line; either plus `errorIds` for an error, or `exceptionIds`; -1 if it is not plain
 */
export function plainId(line: usize, length: usize): i32 {
  // Docker's pieces of a long line are joined.
  if (length > 1 << 14) return -1;
  const end = line + length;
  let first = line;
  while (load<u8>(first) == 0x20) first++;
  if (load<u8>(first) == 0x7b) return isOneRecord(line, end) ? firstId(line, end, true) : -1;
  let visible = 0;
  let changed = i32(load<u8>(line) == 0x20 || load<u8>(end - 1) == 0x20);
  for (let at = line; at < end; at += 16) {
    const bytes = v128.load(at);
    const within = (1 << min(16, i32(end - at))) - 1;
    // Quotes, backslashes and escapes may belong to a wrapper or a colour, zeros to UTF-16.
    if ((where(bytes, 0x22) | where(bytes, 0x5c) | where(bytes, 0x1b) | where(bytes, 0)) & within) return -1;
    const letters = i8x16.bitmask(i8x16.gt_s(bytes, i8x16.splat(0x20))) & ~where(bytes, 0x7f);
    const singleSpaces = where(bytes, 0x20) & ~where(v128.load(at, 1), 0x20);
    visible |= letters & within;
    changed |= ~(letters | singleSpaces) & within;
  }
  const id = visible == 0 ? -1 : firstId(line, end, false);
  return id >= 0 && changed == 0 && i32(length) < errorIds ? id + i32(length) : id;
}
