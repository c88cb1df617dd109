/**
 * Parsers for field values. Patterns are anchored and bounded, so long input costs no extra time.
 */

const hexNumber = /^0x[0-9a-fA-F]{1,16}$/;
const decimalNumber = /^\d{1,20}$/;
const maximum = (1n << 64n) - 1n;

/** `0x1d` as an unsigned 64-bit number; undefined for anything else. */
export function parseHex(value: string): bigint | undefined {
  return value.length <= 18 && hexNumber.test(value) ? BigInt(value) : undefined;
}

/** `131079` as an unsigned 64-bit number; undefined for anything else. */
export function parseDecimal(value: string): bigint | undefined {
  if (value.length > 20 || !decimalNumber.test(value)) return undefined;
  const number = BigInt(value);
  return number <= maximum ? number : undefined;
}

/** Either form. The known logs print key handles and responses in decimal, but other tools do not. */
export function parseNumber(value: string): bigint | undefined {
  return parseDecimal(value) ?? parseHex(value);
}

/** Offsets are counted from the start of the value. */
export interface NamedValue {
  readonly nameEnd: number;
  readonly codeStart: number;
  readonly codeEnd: number;
  /** Undefined when no code in parentheses ends the value. */
  readonly code: bigint | undefined;
}

/** `CN_LOGIN (0xd)` or `MGMT_KEY_DETAILS_LOG (1)`. */
export function parseNamed(value: string): NamedValue {
  const none = { nameEnd: value.length, codeStart: 0, codeEnd: 0, code: undefined };
  if (!value.endsWith(')')) return none;
  const open = value.lastIndexOf('(');
  const codeEnd = value.length - 1;
  const digits = value.slice(open + 1, codeEnd);
  const code = open < 0 ? undefined : parseNumber(digits);
  if (code === undefined) return none;
  return { nameEnd: value.slice(0, open).trimEnd().length, codeStart: open + 1, codeEnd, code };
}

export interface ResponseValue {
  readonly code: bigint | undefined;
  readonly codeEnd: number;
  readonly verdict: 'return' | 'error' | undefined;
  readonly textStart: number;
}

const responseCode = /^(0x[\da-f]{1,16}|\d{1,20})[ \t]*:[ \t]*/i;
const responseVerdict = /^HSM (Return|Error)[ \t]*:[ \t]*/;

/** `0:HSM Return: SUCCESS`. Tolerates a space after the code, and a missing code or verdict. */
export function parseResponse(value: string): ResponseValue {
  const head = value.slice(0, 96);
  const number = responseCode.exec(head);
  const codeStop = number?.[0].length ?? 0;
  const verdict = responseVerdict.exec(head.slice(codeStop));
  const bare = number === null && verdict === null ? parseNumber(head.toLowerCase()) : undefined;
  // A response may be only a name. All such names but RET_OK are failures.
  const named = number === null && /^(?:RET|ERR)_[A-Z]{3}/.test(head) ? 'error' : undefined;
  return {
    code: bare ?? (number === null ? undefined : parseNumber(number[1]?.toLowerCase() ?? '')),
    codeEnd: bare === undefined ? (number?.[1]?.length ?? 0) : value.length,
    verdict: verdict === null ? named : verdict[1] === 'Return' ? 'return' : 'error',
    textStart: bare === undefined ? codeStop + (verdict?.[0].length ?? 0) : value.length,
  };
}

export interface TimeValue {
  readonly textEnd: number;
  readonly textUsecs: bigint | undefined;
  readonly usecsStart: number;
  readonly usecsEnd: number;
  readonly usecs: bigint | undefined;
}

const timeText = /^(\d\d)\/(\d\d)\/(\d\d)[ \t]+(\d\d):(\d\d)(?::(\d\d)(?:\.(\d{1,6}))?)?/;
const timeUsecs = /^[ \t]*,?[ \t]*usecs?:[ \t]*(\d{1,19})(?!\d)/;

/** The year 2000 in Unix µs. No HSM is that old, so a smaller number is truncated. */
const earliest = 946_684_800_000_000;

/**
 * `12/19/17 21:01:17.140812, usecs:1513717277140812` and the forms of the `local time` and
 * `host time` lines (`usec:`, the comma missing). The human part is month/day/year in UTC.
 */
export function parseTime(value: string): TimeValue {
  const head = value.slice(0, 96);
  const text = timeText.exec(head);
  const textEnd = text?.[0].length ?? 0;
  const textUsecs = text === null ? undefined : unixMicroseconds(text);
  const usecs = timeUsecs.exec(head.slice(textEnd));
  const digits = usecs?.[1];
  if (digits === undefined || Number(digits) < earliest) {
    return { textEnd, textUsecs, usecsStart: textEnd, usecsEnd: textEnd, usecs: undefined };
  }
  const usecsEnd = textEnd + (usecs?.[0].length ?? 0);
  return {
    textEnd,
    textUsecs,
    usecsStart: usecsEnd - digits.length,
    usecsEnd,
    usecs: BigInt(digits),
  };
}

/** Converts a `timeText` match to Unix µs; undefined for an invalid date or time. */
function unixMicroseconds(parts: RegExpExecArray): bigint | undefined {
  const [, month = '', day = '', year = '', hour = '', minute = '', second = ''] = parts;
  if (+hour > 23 || +minute > 59 || +second > 59) return undefined;
  if (!isRealDay(2000 + +year, +month, +day)) return undefined;
  const ms = Date.UTC(2000 + +year, +month - 1, +day, +hour, +minute, +second);
  return BigInt(ms * 1000 + +(parts[7] ?? '').padEnd(6, '0'));
}

/** @param month 1 to 12 */
export function isRealDay(year: number, month: number, day: number): boolean {
  const date = new Date(Date.UTC(year, month - 1, day));
  return date.getUTCMonth() === month - 1 && date.getUTCDate() === day;
}
