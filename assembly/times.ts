/** Parses an event's printed time: `MM/DD/YY HH:MM:SS.ffffff`. */
import { eightDigits } from './text';

/** An invalid date or time. */
export const noTime: u64 = 0xffffffffffffffff;

/** The year 2000 in Unix µs. A smaller `usecs` has been truncated. */
export const earliest: u64 = 946_684_800_000_000;

/** The last date and its midnight in Unix µs, cached because most events share it. */
let date: u64 = 0;
let midnight: u64 = noTime;

/** Midnight of a printed date in Unix µs. Mirrors `dayNumber` in `src/log/syntax/values.ts`. */
function beginOf(printed: u64): u64 {
  const digits = printed & 0x0f0f000f0f000f0f;
  const pairs = digits * 10 + (digits >> 8);
  const month = u32(pairs) & 0xff;
  const day = u32(pairs >> 24) & 0xff;
  const year = 2000 + (u32(pairs >> 48) & 0xff);
  if (month - 1 > 11 || day == 0) return noTime;
  const most: u32 = month == 2 ? (year % 4 == 0 ? 29 : 28) : 30 + ((month + (month >> 3)) & 1);
  if (day > most) return noTime;
  // Starting the year in March puts the leap day last.
  const isEarly = month < 3;
  const count = year - u32(isEarly);
  const before = (153 * (isEarly ? month + 9 : month - 3) + 2) / 5;
  const centuries = count / 100;
  const days = count * 365 + count / 4 - centuries + centuries / 4 + before + day - 719469;
  return <u64>days * 86_400_000_000;
}

/** Converts a printed time, whose digits the caller has checked, to Unix µs or `noTime`. */
// @ts-ignore: decorator
@inline
export function printedTime(at: usize): u64 {
  const printed = load<u64>(at);
  if (printed != date) {
    date = printed;
    midnight = beginOf(printed);
  }
  const clock = load<u64>(at, 9) & 0x0f0f000f0f000f0f;
  const pairs = clock * 10 + (clock >> 8);
  const hour = pairs & 0xff;
  const minute = (pairs >> 24) & 0xff;
  const second = (pairs >> 48) & 0xff;
  if (midnight == noTime || hour > 23 || minute > 59 || second > 59) return noTime;
  const micros = eightDigits(load<u64>(at, 16) & 0xffffffffffff0000);
  return midnight + ((hour * 60 + minute) * 60 + second) * 1_000_000 + micros;
}
