/**
 * The SIMD scanner for audit logs. It accepts only events in their usual form that it fully
 * understands. At any other it stops, and `src/log/scan/indexer.ts` falls back to the decoder.
 * AssemblyScript, compiled by scripts/assembly.mjs.
 */
import {
  cells,
  extrasRoom,
  furthestLine,
  hasOtherTime,
  rowRoom,
  stExtras,
  stLine,
  stRows,
  stStatus,
  statusFull,
  statusMore,
  statusOdd,
} from './memory';
import { dateAt, digitCount, eightDigits, exportTime, isBlank, time4, timeValue } from './text';
import { commit } from './rows';
import { earliest, noTime, printedTime } from './times';
import {
  linkOf,
  memoAction,
  memoCells,
  memoEnd,
  memoFor,
  memoFull,
  memoLine,
  memoLines,
  memoNext,
  memoSeen,
  memoShape,
  memoThen,
  nextDate,
  ownerOf,
} from './memos';
import {
  actionOf,
  beginValue,
  endAt,
  lineAt,
  lineNumber,
  readRun,
  runBits,
  runShape,
  stopAtOdd,
  stopForMore,
  valueAt,
} from './lines';
import { certificate, certificateLine, certificateStatus } from './certificate';

export {
  state,
  labelSlots,
  labelRecords,
  certificateKeys,
  starts,
  lengths,
  lines,
  extrasAt,
  times,
  sequences,
  sessions,
  reboots,
  shapes,
  extras,
  valueList,
  shapeList,
  input,
  inputRoom,
  rowRoom,
  classCounts,
} from './memory';
export { forgetMemos } from './memos';

// @ts-ignore: decorator
@inline
function stop(status: u32, line: u32, at: usize): usize {
  store<u32>(stStatus, status);
  store<u32>(stLine, line);
  return at;
}

/**
 * Writes a row per event. Text between numbers is compared with a memo (see memos.ts); on a miss,
 * `readRun` parses it.
 * @param from the start of a line outside any event
 * @param to the end of the input. 192 newlines must follow, so that no memo (which ends after a
 * colon or before a time) matches across it.
 * @param isLast whether the log ends at `to`
 * @returns the address of the first unread line; `stStatus` has the reason for stopping
 */
export function scan(from: usize, to: usize, isLast: bool): usize {
  let at = from;
  let line = load<u32>(stLine);
  // The address of the next event's date, if already found.
  let date: usize = 0;
  while (true) {
    if (at >= to) return stop(statusMore, line, at);
    let code = <u32>load<u8>(at);
    if (code == 10) {
      at++;
      line++;
      continue;
    }
    const rows = load<u32>(stRows);
    if (rows >= <u32>rowRoom || load<u32>(stExtras) > extrasRoom || line > furthestLine) {
      return stop(statusFull, line, at);
    }
    const start = at;
    const startLine = line;
    for (let i: usize = 16; i < 128; i += 16) v128.store(cells + i, i64x2.splat(0));
    let p = date;
    if (date == 0) {
      p = at;
      while (isBlank(code)) code = load<u8>(++p);
      if (code == 10) {
        if (p >= to) return stop(statusMore, startLine, start);
        at = p + 1;
        line++;
        continue;
      }
      if (code == 0x7b) {
        at = certificate(start, p, to, line);
        if (at == 0) return stop(certificateStatus, startLine, start);
        line = certificateLine;
        continue;
      }
      if (code - 0x30 <= 9) p += exportTime(p);
      if (load<u32>(p) != time4) {
        return stop(p + 32 > to ? statusMore : statusOdd, startLine, start);
      }
      p = timeValue(p);
      if (p == 0) return stop(start + 64 > to ? statusMore : statusOdd, startLine, start);
    }
    date = 0;
    // Matches `00/00/00 00:00:00.000000, usecs:`. Subtracting each byte's minimum and then its
    // range (9 for a digit) must leave zero.
    const v0 = i8x16.sub_sat_u(
      i8x16.sub(
        v128.load(p),
        i8x16(
          0x30, 0x30, 0x2f, 0x30, 0x30, 0x2f, 0x30, 0x30,
          0x20, 0x30, 0x30, 0x3a, 0x30, 0x30, 0x3a, 0x30,
        ),
      ),
      i8x16(9, 9, 0, 9, 9, 0, 9, 9, 0, 9, 9, 0, 9, 9, 0, 9),
    );
    const v1 = i8x16.sub_sat_u(
      i8x16.sub(
        v128.load(p, 16),
        i8x16(
          0x30, 0x2e, 0x30, 0x30, 0x30, 0x30, 0x30, 0x30,
          0x2c, 0x20, 0x75, 0x73, 0x65, 0x63, 0x73, 0x3a,
        ),
      ),
      i8x16(9, 0, 9, 9, 9, 9, 9, 9, 0, 0, 0, 0, 0, 0, 0, 0),
    );
    if (v128.any_true(v128.or(v0, v1))) {
      return stop(p + 64 > to ? statusMore : statusOdd, startLine, start);
    }
    const words = printedTime(p);
    if (words == noTime) return stop(statusOdd, startLine, start);
    p += 32;
    let count = digitCount(p);
    let usecs: u64 = 0;
    if (count == 16 && <u32>load<u8>(p, 16) - 0x30 > 9) {
      usecs = eightDigits(load<u64>(p)) * 100000000 + eightDigits(load<u64>(p, 8));
      p += 16;
      if (usecs < earliest) return stop(statusOdd, startLine, start);
    } else {
      count = 0;
      for (let digit: u32; (digit = <u32>load<u8>(p) - 0x30) <= 9; p++, count++) {
        usecs = usecs * 10 + digit;
      }
      if (count - 1 > 18 || usecs < earliest) {
        return stop(p + 32 > to ? statusMore : statusOdd, startLine, start);
      }
    }
    const time = <f64>usecs;

    let seen: u32 = 1;
    let shapeKey: u64 = usecs == words ? 0 : hasOtherTime;
    let end: usize = 0;
    // The current label, the address of its value, and the address at which to match a memo.
    let label: u32 = 0;
    let value = p;
    let text = p;
    let context = linkOf(ownerOf(label, seen));
    while (true) {
      const known: usize = text == 0 ? 0 : memoFor(text, context, ownerOf(label, seen));
      if (known != 0) {
        shapeKey |= load<u64>(known, memoShape);
        store<u32>(<usize>load<u32>(known, memoCells), load<u32>(known, memoCells + 4));
        store<u32>(<usize>load<u32>(known, memoCells + 8), load<u32>(known, memoCells + 12));
        line += load<u8>(known, memoLines);
        label = load<u8>(known, memoNext);
        if (label == 0) {
          date = nextDate;
          end = text + load<u8>(known, memoEnd);
          at = text + load<u8>(known, memoLine);
          break;
        }
        seen = load<u32>(known, memoSeen);
        context = load<u32>(known, memoThen);
        value = text + load<u8>(known, memoFull);
        text = beginValue(value, load<u8>(known, memoAction), context);
        continue;
      }
      lineNumber = line;
      const next = readRun(value, to, isLast, label, seen);
      if (next == stopForMore) return stop(statusMore, startLine, start);
      if (next == stopAtOdd) return stop(statusOdd, startLine, start);
      seen |= runBits;
      shapeKey |= runShape;
      end = endAt;
      at = lineAt;
      line = lineNumber;
      label = next;
      if (label == 0) break;
      context = linkOf(ownerOf(label, seen));
      value = valueAt;
      text = beginValue(value, actionOf(label), context);
    }
    if (!commit(start, end, startLine, 0, time, shapeKey)) {
      return stop(statusOdd, startLine, start);
    }
  }
}
