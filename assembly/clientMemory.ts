/** The memory of assembly/client.ts. `src/log/client/indexing/clientMemory.ts` has the views. */

/** Vectors for inner loops. V8 would rebuild a literal in each iteration, but keeps a loaded value. */
export const constants: usize = 1024;
/** `2026-03-12T03:12` of the last line with a time. */
export const minute: usize = 2048;
/** `2026-03-12T03:12:07.140`, which templates print. The caller of `print` sets the minute. */
export const clock: usize = 2112;
export const clockRoom: usize = 32;
/**
 * Hash table of lines. Each bucket has two u32: its first pattern, and the low hash bits with a
 * miss count.
 */
export const buckets: usize = 8192;
export const bucketsRoom: usize = 8 << 16;
/** Hash table of the first three letters of clues. Each bucket has two u16: the `fourthBit`s of its clues, and the number of the first. */
export const clueBuckets: usize = buckets + bucketsRoom;
/** 32 bytes per clue, numbered from 1: its first 16 letters, their count, its set, and the next clue in its bucket. */
export const clues: usize = clueBuckets + (4 << 14);

/** The most lines that are matched at once, and the most pattern ids. */
export const maxRows: usize = 1 << 16;
/** By pattern id, its kind; valid only if `ids` agrees. */
export const kindsOfIds: usize = clues + 32 * 1024;
/** By kind, its pattern id. */
export const ids: usize = kindsOfIds + 4 * maxRows;
/** The rows without a pattern. */
export const unmatched: usize = ids + 4 * maxRows;

// The members of `PieceColumns`. The gaps keep them in different sets of the CPU's cache.
export const kinds: usize = unmatched + 4 * maxRows + 320;
export const starts: usize = kinds + 4 * maxRows + 320;
export const lengths: usize = starts + 4 * maxRows + 320;
export const lines: usize = lengths + 4 * maxRows + 320;
export const times: usize = lines + 4 * maxRows + 320;
export const threads: usize = times + 8 * maxRows + 320;

/** Patterns or templates. */
export const learned: usize = threads + 8 * maxRows;
export const learnedRoom: usize = 1 << 22;
export const source: usize = learned + learnedRoom + 64;
export const sourceRoom: usize = 1 << 20;
export const output: usize = source + sourceRoom + 64;
export const outputRoom: usize = 1 << 19;
