import { zoneHours } from '../../time/ambiguousTimes';
import { normaliseTimeText, parseTypedDate } from '../../time/typedDate';
import { millisecondUsecs, msToBigUsecs } from '../../time/units';
import { formatHsmTime } from './eventLines';

/**
 * Parses an integer as spreadsheets write it: `7.0`, `262,152`, `1.31079E+05`, full-width digits.
 * Undefined if it is ambiguous (`1.000`), has lost digits (`2.4904E+06`) or is not an integer.
 */
export function parseCellInteger(text: string): string | undefined {
  if (/^\d{1,20}$/.test(text)) return text;
  const plain = text.normalize('NFKC').trim();
  if (/^\d{1,20}$/.test(plain)) return plain;
  const whole = /^(\d{1,20})[.,]0{1,2}$/.exec(plain)?.[1];
  if (whole !== undefined) return whole;
  if (/^[1-9]\d{0,2}([.,' ])(?!000$)\d{3}(?:\1\d{3}){0,5}$/.test(plain)) {
    return plain.replace(/\D/g, '');
  }
  const [, first, fraction = '', exponent = ''] =
    /^(\d)(?:[.,](\d{1,18}))?E\+?(\d{1,2})$/i.exec(plain) ?? [];
  const isExact = first === '0' || Number(exponent) <= fraction.length;
  if (first === undefined || !isExact) return undefined;
  const digits = `${first}${fraction.slice(0, Number(exponent))}`;
  return /^0*$/.test(fraction.slice(Number(exponent))) ? String(BigInt(digits)) : undefined;
}

/** Spreadsheets localise booleans. */
const yes = /^(?:true|yes|1|wahr|ja|vrai|oui|verdadero|sí|vero|verdadeiro|waar)$/i;
const no = /^(?:false|no|0|falsch|nein|faux|non|falso|onwaar)$/i;

/** Parses a boolean cell. */
export function parseBoolean(text: string): boolean | undefined {
  const plain = text.normalize('NFKC').trim();
  if (yes.test(plain)) return true;
  return no.test(plain) ? false : undefined;
}

/**
 * Converts a hand-typed or spreadsheet time to the HSM's format, keeping its precision. Undefined
 * if the date is ambiguous or the zone unknown.
 * @param isUtc whether to assume UTC if no zone is given
 */
export function convertTypedTime(text: string, isUtc: boolean): string | undefined {
  const plain = normaliseTimeText(text);
  const zone = plain.match(/[A-Z]{3,4}\b/g)?.find((word) => word in zoneHours) ?? '';
  const typed = parseTypedDate(plain.replace(zone, ''));
  const { year, month, day, hour, minute = 0, second, micros = 0 } = typed ?? {};
  const offset = typed?.offset ?? (zoneHours[zone] ?? (isUtc ? 0 : NaN)) * 60;
  if (year === undefined || month === undefined || day === undefined || hour === undefined)
    return undefined;
  if (Number.isNaN(offset)) return undefined;
  const ms = Date.UTC(year, month - 1, day, hour, minute - offset, second ?? 0);
  const digits = micros === 0 ? 0 : micros % millisecondUsecs === 0 ? 3 : 6;
  const line = formatHsmTime(msToBigUsecs(ms) + BigInt(micros), digits);
  return line?.replace(second === undefined ? /:\d\d,.*/ : /,.*/, '');
}
