/** The slow path: parses lines that match no memo, and memoises them. */
import {
  cells,
  className,
  classReboot,
  contextLength,
  forFew,
  forNothing,
  forPrivateKey,
  forReboot,
  forSequence,
  forSession,
  forTarget,
  forLastDetail,
  forUser,
  forUserId,
  forValue,
  hasSequence,
  hasTarget,
  hasUser,
  hasUserId,
  labelRecords,
  labelSlots,
  runCell,
  stParsedRuns,
} from './memory';
import {
  digitCount,
  eightDigits,
  exportTime,
  hexNumber,
  isBlank,
  lineEnds,
  number,
  readDecimal,
  readHex,
  time4,
  timeValue,
} from './text';
import { numberOf } from './numbering';
import { cell } from './rows';
import {
  linkOf,
  memoAction,
  memoCells,
  memoEnd,
  memoFull,
  memoLine,
  memoLines,
  memoNext,
  memoRoom,
  memoSeen,
  memoShape,
  memoThen,
  newMemo,
  ownerOf,
} from './memos';

const endOfLog: u32 = 0x100;
export const stopForMore: u32 = 0x101;
export const stopAtOdd: u32 = 0x102;

/** Minimum length of an event's first line, as in src/log/syntax/fieldLine.ts. */
const minTimeLength: usize = 32;
/** A tab and a brace. */
const tabBrace: u16 = 0x7b09;

// Parser position.
export let lineAt: usize = 0; // start of the line
export let valueAt: usize = 0; // start of its value
export let endAt: usize = 0; // end of the event's last line so far
export let lineNumber: u32 = 0;
// The current run of lines, which becomes a memo.
let runText: usize = 0;
export let runBits: u32 = 0;
export let runShape: u64 = 0;
let runCells: u32 = 0;

/** Whether a label's value varies between events. A run holds at most one such label. */
function varies(label: u32): bool {
  const action = actionOf(label);
  return action >= forUser || load<u8>(labelRecords + 64 * <usize>label, 51) != 0;
}

/** Whether a label has few enough values to include them in memos. */
// @ts-ignore: decorator
@inline
function isInMemos(action: u32): bool {
  return action - forFew <= forLastDetail - forFew;
}

/** Whether a label's values are interned. */
// @ts-ignore: decorator
@inline
function isNamed(action: u32): bool {
  return action - forValue <= forLastDetail - forValue;
}

// @ts-ignore: decorator
@inline
export function actionOf(label: u32): u32 {
  return load<u32>(labelRecords + 64 * <usize>label, 56);
}

/**
 * Finds the next label from the start of a line. Sets `lineAt`, `valueAt` and `lineNumber`.
 * @returns the label; 0 at the next event; or `endOfLog`, `stopForMore`, `stopAtOdd`
 */
function labelAt(at: usize, to: usize, isLast: bool): u32 {
  while (true) {
    if (at >= to) {
      lineAt = at;
      return !isLast || at > to ? stopForMore : endOfLog;
    }
    let code = <u32>load<u8>(at);
    let p = at;
    while (isBlank(code)) code = load<u8>(++p);
    if (code == 10) {
      if (p >= to) return stopForMore;
      at = p + 1;
      lineNumber++;
      continue;
    }
    lineAt = at;
    const word = load<u64>(p);
    if (u32(word) == time4) {
      valueAt = timeValue(p);
      if (valueAt != 0) return 0;
      return p + 64 > to ? stopForMore : stopAtOdd;
    }
    if (code - 0x30 <= 9) {
      const behind = p + exportTime(p);
      valueAt = p;
      if (load<u32>(behind) == time4 && timeValue(behind) != 0) return 0;
      return p + 96 > to ? stopForMore : stopAtOdd;
    }
    const hash = <usize>(((word & 0xffffffffffff) * 0x9e3779b97f4a7c15) >> 56);
    const head = v128.load(p);
    let label = <u32>load<u8>(labelSlots + hash);
    for (; label != 0; label = load<u8>(labelRecords + 64 * <usize>label, 52)) {
      const record = labelRecords + 64 * <usize>label;
      const other = v128.and(v128.xor(head, v128.load(record)), v128.load(record, 16));
      if (v128.any_true(other)) continue;
      const length = load<u8>(record, 48);
      if (length > 16) {
        const tail = v128.xor(v128.load(p + length - 16), v128.load(record, 32));
        if (v128.any_true(tail)) continue;
      }
      let q = p + length;
      code = load<u8>(q);
      while (code == 0x20 || code == 0x09) code = load<u8>(++q);
      if (code != 0x3a || q - p > 40) return q >= to ? stopForMore : stopAtOdd;
      do code = load<u8>(++q);
      while (isBlank(code));
      valueAt = q;
      return label;
    }
    return p + 64 > to ? stopForMore : stopAtOdd;
  }
}

/** Like `readValue`, for the rest of the `Time` line. */
function readRest(at: usize, to: usize): u32 {
  let p = at;
  while (isBlank(load<u8>(p))) p++;
  if (p >= to) return stopForMore;
  if (load<u8>(p) != 10) return stopAtOdd;
  endAt = p - (load<u8>(p - 1) == 0x0d ? 1 : 0);
  lineAt = p + 1;
  lineNumber++;
  runText = at;
  return 0;
}

/**
 * Whether [at, end) may contain the start of another event (`Time`, or a tab and a brace) after a
 * lost newline.
 */
// @ts-ignore: decorator
@inline
function holdsEvent(at: usize, end: usize): bool {
  if (load<u16>(end - 2) == tabBrace) return true;
  for (let p = at; p + minTimeLength <= end; p++) {
    if (load<u32>(p) == time4 || load<u16>(p) == tabBrace) return true;
  }
  return false;
}

// @ts-ignore: decorator
@inline
function isAscii(at: usize, end: usize): bool {
  for (let p = at; p < end; p++) if (load<u8>(p) > 0x7f) return false;
  return true;
}

/**
 * Whether all non-ASCII in [at, end) is valid UTF-8 in U+00C0 to U+07FF or U+3040 to U+9FFF. These
 * ranges have no spaces or line breaks.
 */
function isText(at: usize, end: usize): bool {
  let p = at;
  while (p < end) {
    const code = <u32>load<u8>(p);
    if (code < 0x80) {
      p++;
      continue;
    }
    const next = <u32>load<u8>(p, 1);
    if ((next & 0xc0) != 0x80) return false;
    if (code - 0xc3 <= 0xdf - 0xc3) {
      p += 2;
      continue;
    }
    const isLong = code - 0xe4 <= 0xe9 - 0xe4 || (code == 0xe3 && next > 0x80);
    if (!isLong || (load<u8>(p, 2) & 0xc0) != 0x80) return false;
    p += 3;
  }
  return p == end;
}

/**
 * Parses a value and adds it to the run. Sets `endAt` to the end of the line and `lineAt` to the
 * next.
 * @returns 0, `stopForMore` or `stopAtOdd`
 */
function readValue(at: usize, to: usize, label: u32): u32 {
  let nl = at;
  let ends = lineEnds(nl);
  let bytes = v128.or(v128.load(nl), v128.load(nl, 16));
  while (ends == 0) {
    nl += 32;
    ends = lineEnds(nl);
    bytes = v128.or(bytes, v128.or(v128.load(nl), v128.load(nl, 16)));
  }
  nl += ctz(ends);
  if (nl >= to) return stopForMore;
  // The vectors may include bytes of the next line.
  if (i8x16.bitmask(bytes) && !isAscii(at, nl)) {
    const its = actionOf(label);
    if ((its != forUser && its != forTarget) || !isText(at, nl)) return stopAtOdd;
  }
  let code = <u32>load<u8>(at);
  while (isBlank(code)) code = load<u8>(++at);
  let end = nl;
  while (isBlank(load<u8>(end - 1))) end--;
  if (at >= end || holdsEvent(at, end)) return stopAtOdd;
  const isReturn: usize = load<u8>(nl - 1) == 0x0d ? 1 : 0;
  const record = labelRecords + 64 * <usize>label;
  const action = actionOf(label);
  let text = end;
  if (action == forFew) {
    text = at;
  } else if (isNamed(action)) {
    text = at;
    const isValue = action == forValue;
    const valueClass: u32 = isValue
      ? load<u8>(record, 49)
      : action == forReboot
        ? classReboot
        : className;
    const most: u32 = isValue ? load<u16>(record, 60) : 0x3fff;
    const given = numberOf(at, u32(end - at), valueClass, most);
    if (given == 0) return stopAtOdd;
    if (isValue) runShape |= (<u64>given) << load<u8>(record, 50);
    else {
      if (action == forUser) runShape |= hasUser;
      else if (action == forTarget) runShape |= hasTarget;
      else if (action >= forUserId) runShape |= hasUserId << (action - forUserId);
      if (runCells < 2) {
        store<u32>(runCell + 8 * <usize>runCells, u32(cell(action)));
        store<u32>(runCell + 8 * <usize>runCells, given, 4);
      }
      runCells++;
      store<u32>(cell(action), given);
    }
  } else if (action == forNothing) {
    text = nl - isReturn;
  } else {
    if (action <= forSession ? !readHex(at, end) : !readDecimal(at, end)) return stopAtOdd;
    store<u64>(cell(action), number);
    runShape |= hasSequence << (action - forSequence);
  }
  if (runText == 0) runText = text;
  endAt = nl - isReturn;
  lineAt = nl + 1;
  lineNumber++;
  return 0;
}

/**
 * Parses and memoises a run: the rest of this line and the following lines with few distinct
 * values.
 * @param seen the bit set of the labels so far
 * @returns the next label, with `valueAt` set; 0 if the event ends at `lineAt`; or `stopForMore`,
 * `stopAtOdd`
 */
export function readRun(at: usize, to: usize, isLast: bool, label: u32, seen: u32): u32 {
  store<u32>(stParsedRuns, load<u32>(stParsedRuns) + 1);
  const line = lineNumber;
  runText = 0;
  runShape = 0;
  runCells = 0;
  runBits = 0;
  let hasVarying = varies(label);
  store<u64>(runCell, <u64>cells);
  store<u64>(runCell, <u64>cells, 8);
  let result = label == 0 ? readRest(at, to) : readValue(at, to, label);
  while (true) {
    if (result != 0) return result;
    const next = labelAt(lineAt, to, isLast);
    if (next == stopForMore || next == stopAtOdd) return next;
    if (next == endOfLog) return 0;
    if (next == 0) {
      rememberRun(to, line, label, 0, seen);
      return 0;
    }
    const bit: u32 = 1 << next;
    // A repeated label: a duplicate line, or the next event has lost its first lines.
    if ((seen | runBits) & bit) return stopAtOdd;
    runBits |= bit;
    const isVarying = varies(next);
    if (!isInMemos(actionOf(next)) || (isVarying && hasVarying) || valueAt - runText > 96) {
      rememberRun(to, line, label, next, seen);
      return next;
    }
    hasVarying = isVarying || hasVarying;
    result = readValue(valueAt, to, next);
  }
}

/** Memoises the run that ends at `valueAt`, the value of the next label or event. */
function rememberRun(to: usize, line: u32, label: u32, next: u32, seen: u32): void {
  const length = u32(valueAt - runText);
  if (length > memoRoom || runCells > 2 || valueAt >= to) return;
  const memo = newMemo(runText, ownerOf(label, seen));
  if (memo == 0) return;
  store<u32>(memo, u32(linkOf(ownerOf(next, seen | runBits))), memoThen);
  store<u32>(memo, seen | runBits, memoSeen);
  store<u64>(memo, runShape, memoShape);
  v128.store(memo, v128.load(runCell), memoCells);
  store<u8>(memo, u8(length), memoFull);
  store<u8>(memo, u8(next), memoNext);
  store<u8>(memo, u8(actionOf(next)), memoAction);
  store<u8>(memo, u8(lineNumber - line), memoLines);
  store<u8>(memo, u8(endAt - runText), memoEnd);
  store<u8>(memo, u8(lineAt - runText), memoLine);
}

/**
 * Fast path for a value in its usual form.
 * @returns the address at which to match a memo; 0 to take the slow path
 */
// @ts-ignore: decorator
@inline
export function beginValue(at: usize, action: u32, context: usize): usize {
  if (action >= forSequence) {
    let length: u32;
    let digits: u64;
    if (action >= forPrivateKey) {
      length = digitCount(at);
      if (length - 1 > 7) return 0;
      digits = eightDigits(load<u64>(at) << (64 - 8 * (length as u64)));
    } else {
      const v = v128.load(at, 2);
      const digit = i8x16.sub(v, i8x16.splat(0x30));
      const isDigit = i8x16.lt_u(digit, i8x16.splat(10));
      const letter = i8x16.sub(v128.or(v, i8x16.splat(0x20)), i8x16.splat(0x61));
      const isLetter = i8x16.lt_u(letter, i8x16.splat(6));
      const count = <u32>ctz(~i8x16.bitmask(v128.or(isDigit, isLetter)));
      if (count - 1 > 7) return 0;
      if (load<u16>(at) != 0x7830) return 0;
      const nibbles = v128.bitselect(digit, i8x16.add(letter, i8x16.splat(10)), isDigit);
      digits = hexNumber(i64x2.extract_lane(nibbles, 0), count);
      length = count + 2;
    }
    store<u64>(cell(action), digits);
    // Branching on the previous length lets the CPU speculate past the digit count.
    const foreseen = <u32>load<u8>(context, contextLength);
    if (length == foreseen) return at + foreseen;
    store<u8>(context, u8(length), contextLength);
    return at + length;
  }
  if (action != forNothing) return at;
  // Printable ASCII up to the end of the line.
  const odd: u32 =
    i8x16.bitmask(i8x16.lt_s(v128.load(at), i8x16.splat(0x20))) |
    (i8x16.bitmask(i8x16.lt_s(v128.load(at, 16), i8x16.splat(0x20))) << 16);
  if (odd == 0 || load<u8>(at) == 0x20) return 0;
  const length = ctz(odd);
  return length == 0 ? 0 : at + length;
}
