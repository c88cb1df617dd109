import { dayNumber } from './dayNumber';

const zero = 0x30;
const timeLabel = 'Time: ';

/**
 * Parses a line starting with `Time: MM/DD/YY HH:MM:SS.ffffff` to Unix µs. Returns NaN for a
 * non-digit or an invalid date.
 */
export function printedTime(line: string): number {
  const at = timeLabel.length;
  const month = two(line, at);
  const day = two(line, at + 3);
  const year = two(line, at + 6);
  const hour = two(line, at + 9);
  const minute = two(line, at + 12);
  const second = two(line, at + 15);
  const micros = two(line, at + 18) * 10_000 + two(line, at + 20) * 100 + two(line, at + 22);
  const days = dayNumber(2000 + year, month, day) ?? NaN;
  return (((days * 24 + hour) * 60 + minute) * 60 + second) * 1e6 + micros;
}

function two(text: string, at: number): number {
  const tens = text.charCodeAt(at) - zero;
  const ones = text.charCodeAt(at + 1) - zero;
  return tens >= 0 && tens <= 9 && ones >= 0 && ones <= 9 ? tens * 10 + ones : NaN;
}
