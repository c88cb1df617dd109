import { maskRecord, maskRecordLine } from '../../containers/json/recordSecrets';
import { mask } from '../../text/quotedSecrets';
import { tokenClue } from '../../text/secretName';
import type { ClientLine } from '../lines/clientLine';
import { decodeClientLine, decodeRecord, mayContinue } from '../lines/decodeClientLine';
import { explanationOf, reportsFailure } from '../lines/describeClientLine';
import { errorFormOf, beginsError, namesHsm } from '../lines/errorForms';
import { isContextual } from '../lines/lineContext';
import { findSourceName } from '../lines/lineSource';
import { readLineStamp, type LineTimestamp } from '../lines/lineTimes';
import { decodeLineBytes, type ClientFileForm } from './rowTexts';
import type { JsonLayout } from '../lines/fileHead';
import { levelNames } from '../lines/jsonRecord';
import { isLineFragment } from '../lines/lineFragments';
import { unwrapRecords, type WrappedRecord } from '../lines/wrappedRecords';

/** A byte range in a line. */
export interface ByteSpan {
  readonly at: number;
  readonly length: number;
}

/** A byte that differs between the lines of a pattern. */
export interface VaryingByte {
  readonly at: number;
  /** `first` is a leading digit, 1 to 9. */
  readonly is: 'digit' | 'first' | 'hex';
}

/** Lines of equal length that differ only in digits that do not affect their meaning. */
export interface LinePattern {
  /** The line it was learned from; empty if its lines have no common form. */
  readonly bytes: Uint8Array;
  /** That line decoded; undefined for skipped lines, such as the header of a CSV file. */
  readonly sample: ClientLine | undefined;
  readonly varying: readonly VaryingByte[];
  /** The text of its rows, with `anyDigit` for what varies; undefined for plain lines. */
  readonly text: string | undefined;
  /** Likewise the JSON record that is searched with them; empty if there is none. It is not masked. */
  readonly searched?: string;
  /** Whether `searched` may have a secret. It may then only rule a match out, or a search could confirm the secret. */
  readonly hasSecret?: boolean;
  /** Whether `text` is the whole line, with no wrapper or colours. */
  readonly isBare: boolean;
  /**
   * Unix ms in 13 digits, or a time like ISO 8601 without its zone, which is `zoneMs` ahead of UTC.
   * `unread` for any other form, which `readLineStamp` reads from each line.
   */
  readonly time: ByteSpan | 'unread' | undefined;
  readonly zoneMs: number;
  readonly layout?: JsonLayout;
  /** See `WrappedRecord`. */
  readonly linesAbove?: number | undefined;
  readonly process?: ByteSpan | undefined;
  readonly thread?: ByteSpan | undefined;
  readonly key?: ByteSpan | undefined;
  readonly source?: ByteSpan | undefined;
}

export const anyDigit = '\0';
export const maxPatternBytes = 2048;

/** Digits that must not vary, mostly because one particular value matters, which a trial would miss. */
const fixedDigits = [
  // A level that is a number, as in "level":30. If it varied, each number of the record would have to be tried alone.
  String.raw`"(?:${levelNames})\\*" ?: ?\d\d?\b`,
  // An escape: \u002B
  String.raw`\\u[\da-fA-F]{4}`,
  // Addresses, of which two may be equal: IP: "10.0.1.10", and HSM 10.0.1.10:2223
  String.raw`IP: [\\"]+[^"]+`,
  String.raw`HSM \S+:(?=\d)`,
  // Names: pkcs11, p11 and Hsm1
  String.raw`(?:pkcs|PKCS#?)\d+`,
  String.raw`\b[pP]\d\d\b`,
  String.raw`(?<=[A-Za-z])(?<!\b0x)\d(?!\d)`,
  // The 0 of 0x1f
  String.raw`\d+x`,
];
const hexadecimalIds = [
  // A UUID
  String.raw`\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b`,
  // Eight digits or more, with a letter among them
  String.raw`\b(?!\d+\b)[\da-f]{8,}\b`,
  // After 0x, or in a cursor of the journal: ;i=1f
  String.raw`(?<=\b0x|;[a-z]=)[\da-f]+\b`,
];
/** Skips the fixed digits, and captures a hexadecimal id or else a decimal number. */
const numbers = new RegExp(
  String.raw`${fixedDigits.join('|')}|(${hexadecimalIds.join('|')})|(\d+)`,
  'g',
);

const latin1 = new TextDecoder('latin1');

/**
 * Learns which numbers of a line may vary: it changes one at a time, and asks the decoder whether the line still means
 * the same. So the fast path has no grammar of its own, and works in any wrapper.
 *
 * @param isRow false for a line that the reader skips
 * @returns undefined for a line that has to be decoded each time, such as one that shows a password
 */
export function learnLinePattern(
  line: Uint8Array,
  form: ClientFileForm,
  isRow: boolean,
): LinePattern | undefined {
  if (line.length > maxPatternBytes) return undefined;
  const whole = decodeLineBytes(line);
  const { layout, clock } = form;
  const decode = (some: Uint8Array): ClientLine =>
    decodeClientLine(decodeLineBytes(some), '', layout);
  const record = findLearnableRecord(whole, layout);
  if (record === undefined) return undefined;
  const sample = decodeRecord(record, '');
  // Codes are deduplicated, so a trial that turns one into another of the line would go unnoticed.
  if (new Set(sample.codes.map(({ set }) => set)).size < sample.codes.length) return undefined;
  const bytes = Uint8Array.from(line);
  const timeOf = (some: Uint8Array): LineTimestamp | undefined => {
    if (sample.printedTime === undefined)
      return readLineStamp(decodeLineBytes(some), clock, layout);
    const { printedTime = '', timeMs = NaN } = decode(some);
    return { printed: printedTime, timeMs };
  };
  const stamp = timeOf(bytes);
  const time = stamp && findTimeSpan(bytes, stamp, timeOf);
  if (time === undefined && sample.printedTime !== undefined) return undefined;
  const found = findVaryingNumbers(bytes, record, decode, time, stamp?.printed.length ?? 0);
  if (found === undefined) return undefined;
  const [trial] = unwrapRecords(decodeLineBytes(withOtherDigits(bytes, found.varying)), layout);
  if (trial === undefined || showsSecret(trial)) return undefined;
  const text = maskVaryingDigits(record.text, trial.text);
  const searched = maskVaryingDigits(record.searched ?? '', trial.searched ?? '');
  if (text === undefined || searched === undefined) return undefined;
  const name = findSourceName(whole);
  const source =
    name === undefined ? name : { at: latin1.decode(bytes).indexOf(name), length: name.length };
  if (source && source.at < 0) return undefined;
  return {
    ...found,
    bytes,
    sample: isRow ? { ...sample, isSample: true } : undefined,
    text,
    searched,
    hasSecret: mayHaveSecret(record) || mayHaveSecret(trial),
    isBare: record.text === whole,
    time: time ?? (stamp && 'unread'),
    zoneMs: stamp && time ? zoneOf(stamp, time) : 0,
    source,
    layout,
    linesAbove: record.linesAbove,
  };
}

/** Returns a line's only record, unless it shows a secret, depends on other lines, or has a copy whose digits may differ next time. */
function findLearnableRecord(line: string, layout: JsonLayout): WrappedRecord | undefined {
  const [record, other] = unwrapRecords(line, layout);
  if (record === undefined || other !== undefined || record.hasCopy === true) return undefined;
  if (showsSecret(record) || mayContinue(line)) return undefined;
  return isContextual(record.text) || isLineFragment(line) ? undefined : record;
}

function showsSecret(record: WrappedRecord): boolean {
  return maskRecordLine(record) !== record.text;
}

/** Masking is slow, and a web server has one of these in every record. */
const likelySecret = new RegExp(`authorization|${tokenClue.source}`, 'i');

function mayHaveSecret({ searched }: WrappedRecord): boolean {
  if (searched === undefined) return false;
  return likelySecret.test(searched) || maskRecord(searched, []).includes(mask);
}

/** Puts `anyDigit` where a trial line differs; undefined if the trial changes the length. */
function maskVaryingDigits(text: string, changed: string): string | undefined {
  if (changed.length !== text.length || changed.includes(anyDigit)) return undefined;
  return text.replace(/[\da-f]/g, (digit, at: number) =>
    changed[at] === digit ? digit : anyDigit,
  );
}

const readableTime = /^(?:\d{13}$|20\d\d\D\d\d\D\d\d\D\d\d:\d\d:\d\d(?:[.,]\d{3,})?(?![.,\d]))/;

/** Finds the bytes of a line's time by changing each candidate, because a wrapper may print the same time. */
function findTimeSpan(
  bytes: Uint8Array,
  { timeMs, printed }: LineTimestamp,
  timeOf: (bytes: Uint8Array) => LineTimestamp | undefined,
): ByteSpan | undefined {
  const length = readableTime.exec(printed)?.[0].length;
  if (Number.isNaN(timeMs) || length === undefined) return undefined;
  const text = latin1.decode(bytes);
  for (let at = text.indexOf(printed); at >= 0; at = text.indexOf(printed, at + 1)) {
    if (timeOf(withOtherDigits(bytes, [{ at }]))?.timeMs !== timeMs) return { at, length };
  }
  return undefined;
}

function zoneOf({ timeMs, printed }: LineTimestamp, { length }: ByteSpan): number {
  if (length === 13) return 0;
  const day = printed.slice(0, 10).replaceAll('/', '-');
  return Date.parse(`${day}T${printed.slice(11, length).replace(',', '.')}Z`) - timeMs;
}

const members = ['process', 'thread', 'key'] as const;
type MemberSpans = Partial<Record<(typeof members)[number], ByteSpan>>;

/** @param stampLength the length of the time with its zone */
function findVaryingNumbers(
  bytes: Uint8Array,
  record: WrappedRecord,
  decode: (bytes: Uint8Array) => ClientLine,
  time: ByteSpan | undefined,
  stampLength: number,
): (MemberSpans & Pick<LinePattern, 'varying'>) | undefined {
  const { start, end } = record;
  const sample = decodeRecord(record, '');
  const varying: VaryingByte[] = [];
  const spans: MemberSpans = {};
  const [meaning, explained] = [meaningOf(sample), explanationKeyOf(sample)];
  const meansTheSame = (trial: ClientLine): boolean =>
    meaningOf(trial) === meaning &&
    (trial.message === sample.message || explanationKeyOf(trial) === explained);
  const all = Array.from(
    latin1.decode(bytes).matchAll(numbers),
    ({ 1: hex, 2: decimal, index }) => {
      const digits: VaryingByte[] = [];
      for (let at = index; at < index + (hex ?? decimal ?? '').length; at++)
        if (bytes[at] !== 0x2d) digits.push({ at, is: hex === undefined ? 'digit' : 'hex' });
      return { decimal, index, digits, isOutside: index < start || index >= end };
    },
  );
  // One trial usually shows that no number of the wrapper matters.
  const outside = all.flatMap(({ isOutside, digits }) => (isOutside ? digits : []));
  const isWrapperFree =
    outside.length > 0 &&
    JSON.stringify(decode(withOtherDigits(bytes, outside))) === JSON.stringify(sample);
  for (const { decimal, index, digits, isOutside } of all) {
    if (digits.length === 0) continue;
    const inTime = index - (time?.at ?? Infinity);
    if (inTime >= 0 && inTime < stampLength) {
      if (inTime >= (time?.length ?? 0)) continue; // the zone
      // The century is fixed: far-off dates lose precision in microseconds.
      if (inTime === 0) digits.splice(0, time?.length === 13 ? 1 : 2);
    } else if (!isOutside || !isWrapperFree) {
      const trial = decode(withOtherDigits(bytes, digits));
      if (!meansTheSame(trial)) continue;
      // A count of errors must not vary, because 0 means success.
      const zeroed = bytes.slice().fill(0x30, index, index + digits.length);
      if (beginsError(sample) && !beginsError(decode(zeroed))) continue;
      for (const member of members.filter((name) => trial[name] !== sample[name])) {
        if (String(sample[member]) !== decimal) return undefined;
        spans[member] = { at: index, length: digits.length };
        if (member === 'key') continue;
        if (digits.length > 8) return undefined;
        // These are printed as numbers, which drops leading zeros.
        if (digits.length > 1) digits[0] = { at: index, is: 'first' };
      }
    }
    varying.push(...digits);
  }
  const isComplete = members.every((name) => sample[name] === undefined || name in spans);
  return isComplete ? { varying, ...spans } : undefined;
}

function meaningOf(line: ClientLine): string {
  const { kind, printedTime, level, module, hsm, codes, message, key } = line;
  return JSON.stringify([
    kind,
    printedTime,
    level,
    module,
    line.function,
    hsm,
    codes,
    message.length,
    key?.length,
    line.recordLevel,
  ]);
}

function explanationKeyOf(line: ClientLine): string {
  return `${reportsFailure(line)} ${errorFormOf(line)} ${namesHsm(line)} ${explanationOf(line)?.fact.name}`;
}

function withOtherDigits(
  bytes: Uint8Array,
  digits: readonly { readonly at: number }[],
): Uint8Array {
  const changed = bytes.slice();
  for (const { at } of digits) changed[at] = bytes[at] === 0x31 ? 0x32 : 0x31;
  return changed;
}
