/**
 * The scanner's static memory layout; nothing is allocated. `src/log/scan/scanMemory.ts` has the
 * views.
 */

/** Limits at which `scan` stops with `statusFull`. */
export const rowRoom: i32 = 8192;
export const extrasRoom: u32 = 65500;
export const furthestLine: u32 = 65535;

// Byte addresses.
export const state: usize = 1024;
export const labelSlots: usize = 2048; // 256 bytes: label number by hash
export const labelRecords: usize = 2560; // 64 bytes per label
export const certificateKeys: usize = 6144; // 48 bytes per key: text, mask, length
export const starts: usize = 8192;
export const lengths: usize = starts + 4 * 8192;
export const lines: usize = lengths + 2 * 8192;
export const extrasAt: usize = lines + 2 * 8192;
export const times: usize = extrasAt + 2 * 8192;
export const sequences: usize = times + 8 * 8192;
export const sessions: usize = sequences + 4 * 8192;
export const reboots: usize = sessions + 4 * 8192;
export const shapes: usize = reboots + 4 * 8192;
export const extras: usize = shapes + 4 * 8192;
/** Open addressing, 16 bytes per slot: hash, address, length and class, number. */
export const valueSlots: usize = extras + 4 * 65536;
export const valueSlotMask: u32 = 0x7fff;
/** 16 bytes per value, in order of first appearance: address, length and class, number, slot. */
export const valueList: usize = valueSlots + 16 * 0x8000;
export const valueMost: u32 = 0x4000;
/** Open addressing, 16 bytes per slot: key, number. */
export const shapeSlots: usize = valueList + 16 * 0x4000;
export const shapeSlotMask: u32 = 0x1fff;
/** 16 bytes per shape, in order of first appearance: key, number, slot. */
export const shapeList: usize = shapeSlots + 16 * 0x2000;
export const shapeMost: u32 = 0x1000;
export const values: usize = shapeList + 16 * 0x1000;
export const valuesRoom: u32 = 1 << 20;
/** 256 bytes per memo: see memos.ts. */
export const memos: usize = values + (1 << 20) + 4096;
export const memoMost: usize = 2048;
/** A hash table, 8 bytes per link. The first four are the address of a memo, or 0. */
export const links: usize = memos + 256 * memoMost;
export const linkBits: usize = 14;
/** In a context's link: the length of the last number read there. */
export const contextLength: usize = 4;
export const input: usize = links + (8 << linkBits);
export const inputRoom: i32 = 1 << 19;

/** The counters; `src/log/scan/scanMemory.ts` reads and writes them as an array of u32. */
export const stRows: usize = 1024;
export const stExtras: usize = 1028;
export const stLine: usize = 1032;
export const stStatus: usize = 1036;
export const stShapes: usize = 1040;
export const stValues: usize = 1044;
export const stValueBytes: usize = 1048;
export const stBase: usize = 1052;
export const stShapeNews: usize = 1056;
/** How many runs matched no memo. */
export const stParsedRuns: usize = 1060;
/** 16 u32: the highest number assigned in each value class. */
export const classCounts: usize = 1088;
/** The current event's values, 8 bytes per action. */
export const cells: usize = 1152;
/** Two pairs of cell address and value for the current run. */
export const runCell: usize = 6656;

export const statusMore: u32 = 0;
export const statusOdd: u32 = 1;
export const statusFull: u32 = 2;

// Actions: what to do with a label's value.
export const forNothing: u32 = 0;
export const forFew: u32 = 1; // not indexed either, but included in memos
export const forValue: u32 = 2;
export const forReboot: u32 = 3;
export const forUser: u32 = 4;
export const forTarget: u32 = 5;
export const forUserId: u32 = 6;
/** The actions after `forUserId`, up to this one, are for `details` in src/log/scan/shape.ts. */
export const forLastDetail: u32 = 10;
export const forSequence: u32 = 11;
export const forSession: u32 = 12;
export const forPrivateKey: u32 = 13;
export const forPublicKey: u32 = 14;
export const forKey: u32 = 15;

// Classes of interned values. Must match src/log/scan/scanLabels.ts.
export const classReboot: u32 = 5;
export const className: u32 = 6;
export const classOperation: u32 = 7;
export const classResult: u32 = 8;

// Flags in the low bits of a shape key.
export const hasSequence: u64 = 1;
const hasSession: u64 = 2;
export const hasPrivateKey: u64 = 4;
export const hasPublicKey: u64 = 8;
export const hasKey: u64 = 16;
export const hasUser: u64 = 32;
export const hasTarget: u64 = 64;
export const hasWideKeys: u64 = 128;
export const hasColumn: u64 = 256;
export const isCertificate: u64 = 512;
/** The printed date and `usecs` disagree. */
export const hasOtherTime: u64 = 1024;
export const hasUserId: u64 = 2048;
/** One bit for each detail, in the order of their actions. */
export const hasDetails: u64 = 0xf000;
export const operationShift: u64 = 24;
export const resultShift: u64 = 36;
