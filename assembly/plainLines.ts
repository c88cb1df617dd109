/** Recognises lines that mean nothing to the decoder. See `src/client/indexing/plainLines.ts`. */
import { clueBuckets, clues, source } from './clientMemory';

/** Pattern ids below this are those of plain lines. */
export const plainIds: i32 = 512;

let clueCount: usize = 0;

/** Ignores case, as `isClueAt` does. */
// @ts-ignore: decorator
@inline
function clueBucket(at: usize): usize {
  return ((load<u32>(at) | 0x202020) * 0x9e377900) >> 18;
}

/** Adds the clue at the start of `source`. It has three letters or more; there is room for 255. */
export function addClue(length: u32): void {
  const clue = clues + 16 * ++clueCount;
  v128.store(clue, v128.load(source));
  store<u8>(clue, min(length, 14), 14);
  store<u8>(clue, load<u8>(clueBucket(source), clueBuckets), 15);
  store<u8>(clueBucket(source), clueCount, clueBuckets);
}

// @ts-ignore: decorator
@inline
function isClueAt(at: usize): bool {
  for (let next: usize = load<u8>(clueBucket(at), clueBuckets); next != 0; ) {
    const clue = clues + 16 * next;
    const differences = v128.andnot(v128.xor(v128.load(at), v128.load(clue)), i8x16.splat(0x20));
    const same = ctz(~i8x16.bitmask(i8x16.eq(differences, i8x16.splat(0))));
    if (same >= i32(load<u8>(clue, 14))) return true;
    next = load<u8>(clue, 15);
  }
  return false;
}

// @ts-ignore: decorator
@inline
function where(bytes: v128, code: i8): i32 {
  return i8x16.bitmask(i8x16.eq(bytes, i8x16.splat(code)));
}

/**
 * @returns the length of a plain line that every format prints unchanged: ASCII words with single
 * spaces between them; 0 for another plain line; -1 if it is not plain
 */
export function plainId(line: usize, length: usize): i32 {
  if (clueCount == 0) return -1;
  const end = line + length;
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
  if (visible == 0) return -1;
  for (let at = line; at < end; at++) if (isClueAt(at)) return -1;
  return changed == 0 && i32(length) < plainIds ? i32(length) : 0;
}
