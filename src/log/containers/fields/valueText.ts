import { timePrecision } from '../../event/timeFault';
import { commandTypeByName } from '../../reference/commandTypes';
import { logTypeByName } from '../../reference/logTypes';
import { opcodeByName } from '../../reference/opcodes';
import { responseByText } from '../../reference/responses';
import { userTypeByName } from '../../reference/userTypes';
import { formatHex } from '../../text/exactNumber';
import type { FieldLabel } from '../../syntax/labels';
import { parseTime } from '../../syntax/values';
import { usecsToMs } from '../../time/units';
import { formatHsmTime } from './eventLines';
import type { ValueParts } from './fieldNames';
import { parseBoolean, convertTypedTime, parseCellInteger } from './spreadsheetValues';

/**
 * Renders a field's value as an HSM prints it.
 * @param isOwn whether it comes from our own export, whose times are in UTC
 */
export function renderFieldValue({ form }: FieldLabel, given: ValueParts, isOwn: boolean): string {
  const { value, code } = given;
  switch (form) {
    case 'time':
      return restoreTime(given, isOwn);
    case 'response':
      return value ?? response(given);
    case 'decimal':
      return parseCellInteger(value ?? '') ?? value ?? '';
    default:
      return code === undefined ? (value ?? '') : `${value ?? ''} (${code})`;
  }
}

/** If the date and `usecs` disagree, keeps both, as the original line would. */
function restoreTime({ value, usecs }: ValueParts, isUtc: boolean): string {
  const words = value === undefined ? undefined : convertTime(value, isUtc);
  if (usecs === undefined) return words ?? value ?? '';
  const exact = formatHsmTime(BigInt(usecs)) ?? usecs;
  const { textUsecs, textEnd } = parseTime(words ?? '');
  if (words === undefined || textUsecs === undefined) return exact;
  const inWords = words.slice(0, textEnd);
  const apart = Math.abs(Number(BigInt(usecs) - textUsecs));
  return apart < timePrecision(inWords) ? exact : `${inWords}, usecs:${usecs}`;
}

/** Converts Unix s, ms or µs, ISO 8601 or a hand-typed time to the HSM's format. */
function convertTime(text: string, isUtc: boolean): string | undefined {
  const [, seconds, fraction = ''] = /^(\d{10})\.?(\d{1,6})?$/.exec(text) ?? [];
  if (seconds !== undefined) {
    return formatHsmTime(BigInt(seconds + fraction.padEnd(6, '0')), fraction.length);
  }
  const iso = parseIsoUsecs(isUtc ? appendUtcZone(text) : text);
  const digits = /\.(\d+)/.exec(text)?.[1]?.length ?? 0;
  return (
    (iso === undefined ? undefined : formatHsmTime(iso, Math.min(digits, 6))) ??
    convertTypedTime(text, isUtc)
  );
}

/** Parses a time that is in UTC unless it says otherwise, to Unix ms; NaN if it is ambiguous. */
export function parseUtcMs(text: string): number {
  if (/\dZ$/.test(text)) return Date.parse(text);
  return usecsToMs(Number(parseTime(convertTime(text, true) ?? '').textUsecs));
}

/** The only response text that means success. */
const success = 'SUCCESS';

/** Given only the success flag, renders just the verdict. */
function response({ code, text, success: given }: ValueParts): string {
  const isSuccess = given === undefined ? undefined : parseBoolean(given);
  if (code === undefined && text === undefined && isSuccess !== undefined)
    return isSuccess ? `HSM Return: ${success}` : 'HSM Error:';
  return [code, text].filter((part) => part !== undefined).join(':');
}

/** Restores what our CSV omits: the code for a name, and a response's verdict. */
export function restoreOmitted({ id }: FieldLabel, value: ValueParts): ValueParts {
  const { value: name = '', code } = value;
  switch (id) {
    case 'opcode':
      return { ...value, code: code ?? formatHex(opcodeByName(name)?.code) };
    case 'commandType':
      return { ...value, code: code ?? formatHex(commandTypeByName(name)?.code) };
    case 'logType':
      return { ...value, code: code ?? logTypeByName(name)?.code?.toString() };
    case 'userType':
    case 'targetUserType':
      return { ...value, code: code ?? userTypeByName(name)?.code.toString() };
    case 'response':
      return { ...value, text: withVerdict(value) };
    default:
      return value;
  }
}

function withVerdict({ code, text, success: given }: ValueParts): string | undefined {
  if (text === undefined || text.startsWith('HSM ')) return text;
  const isNamedSo = text.toUpperCase() === success;
  const flag = given === undefined ? undefined : parseBoolean(given);
  const isZero = code === '0' && responseByText(text) === undefined;
  // With a non-zero code, the success flag is ignored.
  const isSuccess =
    code === undefined || code === '0' ? (flag ?? (isNamedSo || isZero)) : isNamedSo;
  return `HSM ${isSuccess ? 'Return' : 'Error'}: ${text}`;
}

const iso = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d(?:\.\d{1,9})?)(Z|[+-]\d\d:?\d\d)$/;

/** Appends `Z` to an ISO time without a zone, as Logs Insights writes it. */
export function appendUtcZone(text: string): string {
  return /^[-\d]{10}[T ][\d:.]+$/.test(text) ? `${text}Z` : text;
}

/** Parses `2021-05-06T07:08:10.123456Z` to Unix µs; undefined if invalid or without a zone. */
export function parseIsoUsecs(text: string): bigint | undefined {
  const parts = iso.exec(text);
  if (parts === null) return undefined;
  const [, date = '', time = '', zone = ''] = parts;
  const ms = Date.parse(
    `${date}T${time.slice(0, 12)}${zone.replace(/^([+-]\d\d)(\d\d)$/, '$1:$2')}`,
  );
  if (Number.isNaN(ms)) return undefined;
  const fraction = time.slice(9);
  return BigInt(Math.floor(ms / 1000)) * 1_000_000n + BigInt(fraction.padEnd(6, '0').slice(0, 6));
}
