/**
 * A cache of parsed lines. Events mostly repeat earlier ones, so the text between one number and
 * the next (a run) is stored with its parse result. A repeat then costs a comparison or two, with no
 * search for newlines or labels.
 * The memos of a context (the event's labels so far) form a tree: where a text differs from a memo,
 * that place and its byte lead to the next one. So no run displaces another, however alike they are.
 */
import { linkBits, links, memoMost, memos } from './memory';
import { dateAt } from './text';

// Capacity for a memo's text. The fields below follow it.
export const memoRoom: u32 = 192;
export const memoOwner: usize = 192; // u64: see `ownerOf`
export const memoSeen: usize = 200; // u32: the labels seen, including the next one
export const memoThen: usize = 204; // u32: the next context
export const memoFull: usize = 208; // text length
export const memoNext: usize = 209; // the next label; 0 at the end of the event
export const memoAction: usize = 210; // the next label's action
export const memoLines: usize = 211; // number of newlines
export const memoEnd: usize = 212; // offset of the end of the event's last line
export const memoLine: usize = 213; // offset of the next label's line
export const memoShape: usize = 216; // u64
export const memoCells: usize = 224; // u32 each: two pairs of cell address and value
const memoSize: usize = 256;

/** The address for the next memo. */
let free: usize = memos;
/** The link at which the last search failed. */
let openLink: usize = 0;
/** The address of the next event's date, if the memo found last ends an event. */
export let nextDate: usize = 0;

/** Identifies a context: the current label, and the bit set of the labels so far. */
// @ts-ignore: decorator
@inline
export function ownerOf(label: u32, seen: u32): u64 {
  return ((<u64>seen) << 32) | label;
}

/** Keys may share a link. That only makes a search longer. */
// @ts-ignore: decorator
@inline
export function linkOf(key: u64): usize {
  return links + (<usize>((key * 0x9e3779b97f4a7c15) >> (64 - linkBits)) << 3);
}

/** How many bytes are the same, up to `length`. */
// @ts-ignore: decorator
@inline
function sameLength(at: usize, other: usize, length: usize): usize {
  let same: usize = 0;
  do {
    const low = i8x16.bitmask(i8x16.ne(v128.load(at + same), v128.load(other + same)));
    const high = i8x16.bitmask(i8x16.ne(v128.load(at + same, 16), v128.load(other + same, 16)));
    const more = <usize>ctz(low | (high << 16));
    same += more;
    if (more < 32) break;
  } while (same < length);
  return min(same, length);
}

/**
 * The memo of the run at `text`, or 0.
 * @param context the link of `owner`
 */
// @ts-ignore: decorator
@inline
export function memoFor(text: usize, context: usize, owner: u64): usize {
  let link = context;
  let memo: usize = 0;
  // Following only later memos rules out cycles.
  while (<usize>load<u32>(link) > memo) {
    memo = load<u32>(link);
    const length = <usize>load<u8>(memo, memoFull);
    const same = sameLength(text, memo, length);
    if (same == length && load<u64>(memo, memoOwner) == owner) {
      if (load<u8>(memo, memoNext) != 0 || (nextDate = dateAt(text + length)) != 0) return memo;
    }
    link = linkOf(((<u64>memo) << 16) | (same << 8) | load<u8>(text + same));
  }
  openLink = link;
  return 0;
}

/** Adds a memo for the run at `text`, for the caller to complete; 0 if it has one. */
export function newMemo(text: usize, owner: u64): usize {
  if (free == memos + memoSize * memoMost) forgetMemos();
  if (memoFor(text, linkOf(owner), owner) != 0) return 0;
  const memo = free;
  free += memoSize;
  store<u32>(openLink, u32(memo));
  for (let i: usize = 0; i < memoRoom; i += 16) v128.store(memo + i, v128.load(text + i));
  store<u64>(memo, owner, memoOwner);
  return memo;
}

export function forgetMemos(): void {
  memory.fill(links, 0, 8 << linkBits);
  free = memos;
}
