import { appendBytes } from '../../syntax/byteText';
import type { ClientLine } from '../lines/clientLine';
import { decodeClientLine } from '../lines/decodeClientLine';
import type { LinePattern } from './linePattern';
import { decodeLineBytes } from './rowTexts';

/** Special values of `Hole.from`, shared with assembly/client.ts. */
const HoleSource = { end: -1, line: -2, offset: -3 } as const;

/** From this value on, `Hole.from` is an offset in the clock instead of the line. */
const clockStart = 4096;

/** A sample time that stays a valid date when a trial changes any digit after the century. */
const clock = '2011-01-01T01:01:01.111';
const clockDigits = Array.from(clock.matchAll(/(?<=..)\d/g), ({ index }) => index);

/** Sentinels that locate the line number and the offset in the output. */
const sentinels = { line: 918_273_645_546_301, offset: 918_273_645_546_302 } as const;

/** The maximum output of a template, in bytes. */
export const maxPrintedLength = 1 << 15;

/** Bytes of the output that differ from line to line, and where they come from. */
interface Hole {
  readonly at: number;
  readonly from: number;
  length: number;
}

const encoder = new TextEncoder();

/**
 * Learns from a formatter how the lines of a pattern are printed. The varying bytes are numbered from 1, and trial n
 * changes those whose number has bit n set. The trials in which a byte of the output changes then spell the number of
 * the byte that it is a copy of.
 *
 * A sample time is appended to the line's bytes, because a row's time may come from another line or zone.
 *
 * @param zoneMs how far the printed times are ahead of UTC; undefined for rows without a time
 * @returns the template for assembly/client.ts; undefined if the output is not made of copied bytes
 */
export function learnLineTemplate(
  pattern: LinePattern,
  zoneMs: number | undefined,
  print: (line: ClientLine, lineNumber: number, offset: number) => string,
): readonly (Uint8Array | Int32Array)[] | undefined {
  const { length } = pattern.bytes;
  if (length === 0) return undefined;
  const render = (bytes: Uint8Array): Uint8Array => {
    const line = decodeClientLine(decodeLineBytes(bytes, 0, length), '', pattern.layout);
    const timeMs =
      zoneMs === undefined ? undefined : Date.parse(`${decodeLineBytes(bytes, length)}Z`) - zoneMs;
    return encoder.encode(
      print({ ...line, timeMs, printedTime: undefined }, sentinels.line, sentinels.offset),
    );
  };
  const varying = [...pattern.varying.map(({ at }) => at), ...clockDigits.map((at) => length + at)];
  const input = appendBytes(pattern.bytes, encoder.encode(clock));
  for (const { at } of pattern.varying) input[at] = 0x31;
  const output = render(input);
  if (output.length > maxPrintedLength) return undefined;
  const numbers = new Uint16Array(output.length);
  for (let bit = 1; bit <= varying.length; bit *= 2) {
    const other = render(buildTrial(input, varying, bit));
    if (other.length !== output.length) return undefined;
    for (let at = 0; at < output.length; at++) {
      if (other[at] !== output[at]) numbers[at] = (numbers[at] ?? 0) | bit;
    }
  }
  const holes: Hole[] = [];
  for (let at = 0; at < output.length; at++) {
    if (numbers[at] === 0) continue;
    const from = varying[(numbers[at] ?? 0) - 1];
    if (from === undefined || input[from] !== output[at]) return undefined;
    const last = holes.at(-1);
    // Merge digits and their separators, as in a time, into one copy.
    const isNext =
      last !== undefined && at - last.at === from - last.from && at <= last.at + last.length + 1;
    if (isNext && input[from - 1] === output[at - 1]) last.length = at + 1 - last.at;
    else holes.push({ at, from, length: 1 });
  }
  const copies = holes.map((hole) =>
    hole.from < length ? hole : { ...hole, from: hole.from - length + clockStart },
  );
  return encodeTemplate(
    output,
    [...copies, ...findSentinelHoles(output)].sort((one, other) => one.at - other.at),
  );
}

function buildTrial(input: Uint8Array, varying: readonly number[], bit: number): Uint8Array {
  const changed = input.slice();
  varying.forEach((at, index) => (changed[at] = (input[at] ?? 0) + Math.sign((index + 1) & bit)));
  return changed;
}

/** Takes the last match: the source is printed after the message, which could contain a sentinel. */
function findSentinelHoles(output: Uint8Array): readonly Hole[] {
  const text = new TextDecoder('latin1').decode(output);
  return (['line', 'offset'] as const).flatMap((name) => {
    const mark = String(sentinels[name]);
    const at = text.lastIndexOf(mark);
    return at < 0 ? [] : { at, from: HoleSource[name], length: mark.length };
  });
}

function encodeTemplate(
  output: Uint8Array,
  holes: readonly Hole[],
): readonly (Uint8Array | Int32Array)[] {
  let done = 0;
  return [...holes, { at: output.length, from: HoleSource.end, length: 0 }].flatMap(
    ({ at, from, length }) => {
      const text = output.subarray(done, at);
      done = at + length;
      return [Int32Array.of(text.length, from, length), text];
    },
  );
}
