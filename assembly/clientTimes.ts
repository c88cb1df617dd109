/** Reads the common forms of a time. `src/log/client/lines/lineTimes.ts` has the rules, and the rest. */
import { minute } from './clientMemory';

/** `minute` in Unix ms. */
let minuteMs: f64 = NaN;

// @ts-ignore: decorator
@inline
function twoDigits(at: usize): i32 {
  return 10 * i32(load<u8>(at)) + i32(load<u8>(at, 1)) - 11 * 0x30;
}

/** Days since 1970 at the start of a month (1 to 13) of a year from 2000 (0) to 2099. */
function monthStart(year: i32, month: i32): i32 {
  const february = month < 3 ? 0 : year % 4 == 0 ? 1 : 2;
  return 10957 + 365 * year + (year + 3) / 4 + (367 * month - 362) / 12 - february;
}

/** Unix ms; NaN for an invalid date or another century. */
function readMinute(time: usize): f64 {
  const year = twoDigits(time + 2);
  const month = twoDigits(time + 5);
  const day = twoDigits(time + 8);
  const hours = twoDigits(time + 11);
  const minutes = twoDigits(time + 14);
  if (twoDigits(time) != 20 || month < 1 || month > 12 || hours > 23 || minutes > 59) return NaN;
  const days = monthStart(year, month) + day - 1;
  if (day < 1 || days >= monthStart(year, month + 1)) return NaN;
  return f64((24 * days + hours) * 60 + minutes) * 60_000;
}

/** Reads the digits of `2026-03-12T03:12:07.140` as Unix ms; NaN for an unusual time. */
// @ts-ignore: decorator
@inline
export function isoTime(time: usize, hasFraction: bool, zoneMs: i32): f64 {
  if (v128.any_true(v128.xor(v128.load(time), v128.load(minute)))) {
    v128.store(minute, v128.load(time));
    minuteMs = readMinute(time);
  }
  const fraction = hasFraction ? 10 * twoDigits(time + 20) + (load<u8>(time, 22) & 15) : 0;
  const ms = 1000 * twoDigits(time + 17) + fraction;
  return ms < 60_000 ? minuteMs + f64(ms - zoneMs) : NaN;
}

/** Reads 13 digits. */
export function epochTime(time: usize): f64 {
  let ms: i64 = load<u8>(time) & 15;
  for (let at = time + 1; at < time + 13; at += 2) ms = 100 * ms + twoDigits(at);
  return f64(ms);
}

/** A bit for each of 16 bytes that is a digit. */
// @ts-ignore: decorator
@inline
function digitsAt(at: usize): i32 {
  return i8x16.bitmask(i8x16.lt_u(i8x16.sub(v128.load(at), i8x16.splat(0x30)), i8x16.splat(10)));
}

/** The end of a date and time with no fraction or one of 3 to 9 digits; 0 if there is none. */
export function timeEnd(time: usize): usize {
  const digits = digitsAt(time) | (digitsAt(time + 16) << 16);
  const dash = load<u8>(time, 4);
  const between = load<u8>(time, 10);
  if ((digits & 0xfffff) != 0b0110_1101_1011_0110_1111 || load<u8>(time, 7) != dash) return 0;
  if ((dash != 0x2d && dash != 0x2f) || (between != 0x54 && between != 0x20)) return 0;
  if (load<u8>(time, 13) != 0x3a || load<u8>(time, 16) != 0x3a) return 0;
  if (load<u8>(time, 19) != 0x2e && load<u8>(time, 19) != 0x2c) return time + 19;
  const fraction = ctz(~(digits >>> 20));
  return fraction < 3 || fraction > 9 ? 0 : time + 20 + fraction;
}

// Little-endian text.
const timeMember: u64 = 0x223a22656d697422; // "time":"

/** The time of a line that ends with Docker's member; NaN for any other line. */
function dockerTime(line: usize, end: usize): f64 {
  if (end - line < 48 || (load<u32>(end - 4) >>> 8) != 0x7d225a) return NaN; // Z"}
  let time = end - 22;
  while (time > end - 33 && load<u8>(time - 1) != 0x22) time--;
  if (load<u64>(time - 8) != timeMember || load<u8>(time, 4) != 0x2d) return NaN;
  return timeEnd(time) == end - 3 ? isoTime(time, end - time > 22, 0) : NaN;
}

/** The abbreviation of a zone has three capitals, or four that end with T or Z. */
function mayBeZoneName(at: usize): bool {
  const fourth = load<u8>(at, 3);
  return u8(load<u8>(at) - 0x41) < 26 && u8(load<u8>(at, 1) - 0x41) < 26 && (fourth == 0x54 || fourth == 0x5a || u8(fourth - 0x41) >= 26);
}

/** The time at the start of a line; NaN if there is none or its zone is unusual. */
function headerTime(line: usize, end: usize, zoneMs: i32): f64 {
  const time = line + usize(load<u8>(line) == 0x5b);
  const after = timeEnd(time);
  if (after == 0 || after + 2 > end) return NaN;
  const hasFraction = after > time + 19;
  const next = load<u8>(after);
  if (next == 0x5a) return isoTime(time, hasFraction, 0);
  if (next == 0x2b || next == 0x2d) {
    if ((digitsAt(after) & 0x3f) != 0b110110 || load<u8>(after, 3) != 0x3a) return NaN;
    const ahead = 60_000 * (60 * twoDigits(after + 1) + twoDigits(after + 4));
    return isoTime(time, hasFraction, next == 0x2b ? ahead : -ahead);
  }
  const word = load<u8>(after, 1);
  const isOffset = (word == 0x2b || word == 0x2d) && load<u8>(after, 2) != 0x20;
  let name = after + usize(next == 0x20);
  if (load<u8>(name) == 0x5b || load<u8>(name) == 0x28) name++;
  const mayBeZone = u8(next - 0x41) < 26 || (next == 0x20 && (isOffset || word == 0x5a)) || mayBeZoneName(name);
  return mayBeZone ? NaN : isoTime(time, hasFraction, zoneMs);
}

/** Whether a line has two colons three bytes apart, or begins like a row of CSV. */
function mayHaveTime(line: usize, end: usize): bool {
  const colon = i8x16.splat(0x3a);
  for (let at = line; at < end; at += 16) {
    const both = v128.and(i8x16.eq(v128.load(at), colon), i8x16.eq(v128.load(at, 3), colon));
    if (i8x16.bitmask(both) & ((1 << min(16, i32(end - at))) - 1)) return true;
  }
  return (digitsAt(line) & 0x1fff) == 0x1fff;
}

/**
 * The time of a plain line in Unix ms: NaN for none, Infinity if the caller has to read it.
 * @param zoneMs for a time without a zone
 */
export function plainTime(line: usize, end: usize, zoneMs: i32): f64 {
  let first = line;
  while (load<u8>(first) == 0x20) first++;
  const isJson = load<u8>(first) == 0x7b || load<u8>(first) == 0x22;
  const isDocker = load<u16>(line) == 0x227b;
  const time = isDocker ? dockerTime(line, end) : headerTime(line, end, zoneMs);
  if (!isNaN(time)) return time;
  return isJson || mayHaveTime(line, end) ? Infinity : NaN;
}
