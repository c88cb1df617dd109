/** Parses and prints numbers, and recognises times. */

export const time4: u32 = 0x656d6954; // "Time"

/** The result of `readDecimal` or `readHex`. */
export let number: u64 = 0;

// @ts-ignore: decorator
@inline
export function isBlank(code: u32): bool {
  return code == 0x20 || code == 0x09 || code == 0x0d;
}

/** Parses eight digits, the first in the lowest byte. */
// @ts-ignore: decorator
@inline
export function eightDigits(digits: u64): u64 {
  let x = digits & 0x0f0f0f0f0f0f0f0f;
  x = (x * 10 + (x >> 8)) & 0x00ff00ff00ff00ff;
  x = (x * 100 + (x >> 16)) & 0x0000ffff0000ffff;
  return (x * 10000 + (x >> 32)) & 0xffffffff;
}

/** Counts leading digits, up to 16. */
// @ts-ignore: decorator
@inline
export function digitCount(at: usize): u32 {
  const digit = i8x16.lt_u(i8x16.sub(v128.load(at), i8x16.splat(0x30)), i8x16.splat(10));
  return ctz(~i8x16.bitmask(digit));
}

/**
 * Parses [at, end) as up to 19 decimal digits into `number`.
 * @returns whether it is valid
 */
// @ts-ignore: decorator
@inline
export function readDecimal(at: usize, end: usize): bool {
  const length = u32(end - at);
  if (length - 1 > 18) return false;
  if (length <= 8) {
    if (digitCount(at) < length) return false;
    number = eightDigits(load<u64>(at) << (64 - 8 * (length as u64)));
    return true;
  }
  let sum: u64 = 0;
  for (let p = at; p < end; p++) {
    const digit = <u32>load<u8>(p) - 0x30;
    if (digit > 9) return false;
    sum = sum * 10 + digit;
  }
  number = sum;
  return true;
}

/** Packs the first `length` (1 to 8) nibbles, one per byte, into a number. */
// @ts-ignore: decorator
@inline
export function hexNumber(nibbles: u64, length: u32): u64 {
  let x = nibbles << (64 - 8 * (length as u64));
  x = ((x << 4) | (x >> 8)) & 0x00ff00ff00ff00ff;
  x = ((x << 8) | (x >> 16)) & 0x0000ffff0000ffff;
  return ((x << 16) | (x >> 32)) & 0xffffffff;
}

/**
 * Parses [at, end) as `0x` and up to eight digits into `number`.
 * @returns whether it is valid
 */
// @ts-ignore: decorator
@inline
export function readHex(at: usize, end: usize): bool {
  const length = u32(end - at) - 2;
  if (length - 1 > 7) return false;
  if (load<u16>(at) != 0x7830) return false;
  const v = v128.load(at, 2);
  const digit = i8x16.sub(v, i8x16.splat(0x30));
  const isDigit = i8x16.lt_u(digit, i8x16.splat(10));
  const letter = i8x16.sub(v128.or(v, i8x16.splat(0x20)), i8x16.splat(0x61));
  const isLetter = i8x16.lt_u(letter, i8x16.splat(6));
  if (<u32>ctz(~i8x16.bitmask(v128.or(isDigit, isLetter))) < length) return false;
  const nibbles = v128.bitselect(digit, i8x16.add(letter, i8x16.splat(10)), isDigit);
  number = hexNumber(i64x2.extract_lane(nibbles, 0), length);
  return true;
}

/** Given the address of "Time", returns that of the date after its colon, or 0. */
// @ts-ignore: decorator
@inline
export function timeValue(at: usize): usize {
  let p = at + 4;
  let code = <u32>load<u8>(p);
  while (code == 0x20 || code == 0x09) code = load<u8>(++p);
  if (code != 0x3a) return 0;
  code = load<u8>(++p);
  while (code == 0x20 || code == 0x09) code = load<u8>(++p);
  return isDate(p) ? p : 0;
}

/** Matches `00/00/00` with any digits. */
// @ts-ignore: decorator
@inline
function isDate(at: usize): bool {
  const v = v128.load(at);
  const digit = i8x16.bitmask(i8x16.lt_u(i8x16.sub(v, i8x16.splat(0x30)), i8x16.splat(10)));
  return (digit & 0xdb) == 0xdb && load<u8>(at, 2) == 0x2f && load<u8>(at, 5) == 0x2f;
}

/**
 * The address of the date at `at`, or after an S3 export prefix and `Time:`; 0 if there is none.
 */
// @ts-ignore: decorator
@inline
export function dateAt(at: usize): usize {
  if (isDate(at)) return at;
  const behind = at + exportTime(at);
  return behind != at && load<u32>(behind) == time4 ? timeValue(behind) : 0;
}

/** The length of an S3 export prefix like `2026-03-12T03:12:07.140Z `, or 0. */
// @ts-ignore: decorator
@inline
export function exportTime(at: usize): usize {
  const digit = i8x16.lt_u(i8x16.sub(v128.load(at), i8x16.splat(0x30)), i8x16.splat(10));
  if ((i8x16.bitmask(digit) & 0xffff) != 0xdb6f) return 0;
  const later = i8x16.lt_u(i8x16.sub(v128.load(at, 16), i8x16.splat(0x30)), i8x16.splat(10));
  if ((i8x16.bitmask(later) & 0xff) != 0x76) return 0;
  const good =
    load<u8>(at, 4) == 0x2d &&
    load<u8>(at, 7) == 0x2d &&
    load<u8>(at, 10) == 0x54 &&
    load<u8>(at, 13) == 0x3a &&
    load<u8>(at, 16) == 0x3a &&
    load<u8>(at, 19) == 0x2e &&
    load<u16>(at, 23) == 0x205a;
  return good ? 25 : 0;
}

/** A bit mask of the newlines in 32 bytes. */
// @ts-ignore: decorator
@inline
export function lineEnds(at: usize): u32 {
  const newLine = i8x16.splat(10);
  return (
    i8x16.bitmask(i8x16.eq(v128.load(at), newLine)) |
    (i8x16.bitmask(i8x16.eq(v128.load(at, 16), newLine)) << 16)
  );
}

/** Splits a number into eight decimal digits, the first in the lowest byte. */
// @ts-ignore: decorator
@inline
function digitsOf(number: u32): u64 {
  const fours = u64(number / 10000) | (u64(number % 10000) << 32);
  const hundreds = ((fours * 10486) >> 20) & 0x0000007f0000007f;
  const twos = hundreds | ((fours - 100 * hundreds) << 16);
  const tens = ((twos * 103) >> 10) & 0x000f000f000f000f;
  return tens | ((twos - 10 * tens) << 8);
}

/**
 * Writes a number below 10^16, and may clobber seven bytes after it.
 * @returns the end of the number
 */
export function putNumber(at: usize, number: u64): usize {
  const zeros: u64 = 0x3030303030303030;
  const high = number < 100_000_000 ? 0 : number / 100_000_000;
  const low = u32(number - u64(high) * 100_000_000);
  const first = digitsOf(high == 0 ? low : u32(high));
  const leading = min<u64>(ctz(first) & ~7, 56);
  store<u64>(at, (first | zeros) >> leading);
  at += 8 - usize(leading >> 3);
  if (high == 0) return at;
  store<u64>(at, digitsOf(low) | zeros);
  return at + 8;
}
