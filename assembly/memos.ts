/**
 * A cache of parsed lines. Events mostly repeat earlier ones, so the text between one number and
 * the next (a run) is stored with its parse result. A repeat then costs one comparison, with no
 * search for newlines or labels.
 * A memo is keyed by its context (the event's labels so far) and eight bytes of its text.
 * Collisions decide which eight: those at which the texts differ. Most contexts have a single memo,
 * so the CPU can start on the next run before it has loaded this one.
 */
import { contextOnly, contexts, masks, memos } from './memory';

// Capacity for a memo's text. The fields below follow it.
export const memoRoom: u32 = 128;
export const memoOwner: usize = 128; // u64: label, round and the labels seen before
export const memoSeen: usize = 136; // u32: the labels seen, including the next one
export const memoContext: usize = 140; // u32: its own context
export const memoThen: usize = 144; // u32: the next context
export const memoFull: usize = 148; // text length
export const memoNext: usize = 149; // the next label; 0 at the end of the event
export const memoAction: usize = 150; // the next label's action
export const memoLines: usize = 151; // number of newlines
export const memoEnd: usize = 152; // offset of the end of the event's last line
export const memoLine: usize = 153; // offset of the next label's line
export const memoShape: usize = 160; // u64
export const memoCells: usize = 168; // u32 each: two pairs of cell address and value

/** Compares up to 128 bytes. The result is non-zero if they differ. */
// @ts-ignore: decorator
@inline
export function differs(at: usize, other: usize, length: u32): v128 {
  const mask = masks + 128 - <usize>length;
  let differ = v128.or(
    v128.and(v128.xor(v128.load(at), v128.load(other)), v128.load(mask)),
    v128.and(v128.xor(v128.load(at, 16), v128.load(other, 16)), v128.load(mask, 16)),
  );
  if (length > 32) {
    differ = v128.or(
      differ,
      v128.or(
        v128.and(v128.xor(v128.load(at, 32), v128.load(other, 32)), v128.load(mask, 32)),
        v128.and(v128.xor(v128.load(at, 48), v128.load(other, 48)), v128.load(mask, 48)),
      ),
    );
    if (length > 64) {
      differ = v128.or(
        differ,
        v128.or(
          v128.and(v128.xor(v128.load(at, 64), v128.load(other, 64)), v128.load(mask, 64)),
          v128.and(v128.xor(v128.load(at, 80), v128.load(other, 80)), v128.load(mask, 80)),
        ),
      );
      differ = v128.or(
        differ,
        v128.or(
          v128.and(v128.xor(v128.load(at, 96), v128.load(other, 96)), v128.load(mask, 96)),
          v128.and(v128.xor(v128.load(at, 112), v128.load(other, 112)), v128.load(mask, 112)),
        ),
      );
    }
  }
  return differ;
}

/** The address of the candidate memo for a text. */
// @ts-ignore: decorator
@inline
export function memoFor(text: usize, context: usize): usize {
  const only = <usize>load<u32>(context, contextOnly);
  return only != 0 ? only : memoByText(text, context);
}

/** The hash lookup for a context with several memos. */
// @ts-ignore: decorator
@inline
export function memoByText(text: usize, context: usize): usize {
  const mixed = load<u64>(text + load<u8>(context)) ^ ((<u64>context) << 24);
  return memos + (<usize>((mixed * 0x9e3779b97f4a7c15) >> 54) << 8);
}

/** The context after one more label. */
export function contextWith(context: usize, label: u32): usize {
  const mixed = (context - contexts + 8 * <usize>label + 8) * 0x9e3779b1;
  return contexts + (((<u32>mixed) >> 22) << 3);
}
