import { decodeByteText } from '../../syntax/byteText';
import { findLabelInLine } from './repeatedPrefix';

/** What a tool has done to the lines of a log. */
export interface LineChange {
  readonly hasPrefix: boolean;
  /** Text appended to every line: `$`, `<br>`, `,`. */
  readonly suffix: string;
  /** The last line comes first, as `tac` prints them. */
  readonly isReversed: boolean;
  /**
   * The first label of each excerpt, if excerpts run into the start of the next event, as with
   * `grep -A`.
   */
  readonly pieceLabel: string | undefined;
  /** Lines containing a comma are quoted, as when a spreadsheet saves plain text as CSV. */
  readonly isQuoted: boolean;
  /** The column at which a terminal or `fold` wrapped long lines. */
  readonly width: number | undefined;
  /** Long lines are wrapped at spaces, as by mail programs and `fold -s`. */
  readonly isWrapped: boolean;
  /** Lines are sorted, so events cannot be reassembled. */
  readonly isSorted: boolean;
}

/** Lines sampled for detection. */
const maxLines = 400;
/** Narrower lines would break the labels too. */
const minWidth = 20;
/** Lines needed to rule out a shared suffix by chance. */
const minSuffixLines = 8;

/** Labels that directly follow `Time`. */
const secondLabels: ReadonlySet<string | undefined> = new Set(['Sequence No', 'Version No']);

/** How a raw event begins. It is longer than any user name. */
export const wholeTime = /Time: [\d/]{8} [\d:.]{15}, usecs:\d{16}/;

interface LabelledLine {
  readonly index: number;
  readonly text: string;
  readonly label: string;
  readonly prefix: string;
}

/**
 * Detects how a tool changed a log's lines.
 * @param head the start of the text, one character per byte
 * @returns undefined if the lines are unchanged or hold no event
 */
export function detectLineChange(head: string): LineChange | undefined {
  const lines = head.split('\n', maxLines + 1);
  if (lines.length > minSuffixLines) lines.pop(); // it may be cut
  const labelled: LabelledLine[] = [];
  lines.forEach((text, index) => {
    const location = findLabelInLine(text);
    if (location === undefined) return;
    labelled.push({
      index,
      text,
      // A prefix may look like a field.
      label: wholeTime.test(text) ? 'Time' : location.label,
      prefix: text.slice(0, location.at).trim(),
    });
  });
  const labels = labelled.map(({ label }) => label);
  const hasSeveral = new Set(labels).size > 2;
  const prefixed = labelled.filter(({ prefix }) => prefix !== '').length;
  const hasPrefix = hasSeveral && prefixed >= 3 && prefixed * 2 > labelled.length;
  const repeated = labels.filter((label, at) => label === labels[at - 1]).length;
  const isSorted = (hasSeveral && repeated * 2 > labels.length) || areScrambled(labelled);
  const isReversed = areReversed(labels);
  const suffix = hasSeveral ? commonEnd(labelled.map(({ text }) => text.trimEnd())) : '';
  const width = isReversed
    ? undefined
    : (detectWrapWidth(lines, labelled, columnsOf) ??
      detectWrapWidth(lines, labelled, charactersOf));
  const pieceLabel = isReversed ? undefined : detectExcerptLabel(labels);
  const isQuoted = !hasPrefix && areQuoted(labelled);
  const isWrapped = width === undefined && !hasPrefix && areWrapped(lines, labelled);
  const isChanged =
    isWrapped ||
    hasPrefix ||
    isSorted ||
    isReversed ||
    isQuoted ||
    pieceLabel !== undefined ||
    suffix !== '' ||
    width !== undefined;
  return isChanged
    ? { hasPrefix, suffix, isReversed, pieceLabel, isQuoted, width, isWrapped, isSorted }
    : undefined;
}

function areReversed(labels: readonly string[]): boolean {
  let before = 0;
  let after = 0;
  labels.forEach((label, at) => {
    if (label !== 'Time') return;
    if (secondLabels.has(labels[at - 1])) before++;
    if (secondLabels.has(labels[at + 1])) after++;
  });
  return before > after;
}

/** The labels after `Time`, in order. */
const headLabels: readonly (string | undefined)[] = [
  'Version No',
  'Sequence No',
  'Reboot counter',
  'Command Type(hex)',
  'Opcode',
  'Session Handle',
];

/**
 * Detects excerpts that start after one event's time and end in the next event's first lines.
 * Returns their first label.
 */
function detectExcerptLabel(labels: readonly string[]): string | undefined {
  const [first] = labels;
  const location = [...headLabels, 'Response'].indexOf(first);
  if (location < 0 && first === 'Time') return undefined;
  if (first === undefined || secondLabels.has(first) || !labels.includes('Time')) return undefined;
  const areCut = labels.every((label, at) => {
    if (label !== 'Time') return true;
    let next = at + 1;
    while (headLabels.includes(labels[next]) && labels[next] !== first) next++;
    // Lines must be missing between one excerpt and the next.
    const last = headLabels.indexOf(labels[next - 1]);
    return [first, undefined].includes(labels[next]) && (location < 0 || last + 1 < location);
  });
  return areCut ? first : undefined;
}

/** Whether `Time` appears in the middle of its event, as after sorting. */
function areScrambled(labelled: readonly LabelledLine[]): boolean {
  let times = 0;
  let inside = 0;
  labelled.forEach(({ label, index }, at) => {
    if (label !== 'Time') return;
    times++;
    const [before, after] = [labelled[at - 1], labelled[at + 1]];
    const isHead = (line: LabelledLine | undefined, beside: number): boolean =>
      line?.index === beside && headLabels.includes(line.label);
    if (isHead(before, index - 1) && !isHead(after, index + 1) && !secondLabels.has(before?.label))
      inside++;
  });
  return times > 1 && inside * 2 > times;
}

/** Whether every `Time` line wraps before `usecs`. */
function areWrapped(lines: readonly string[], labelled: readonly LabelledLine[]): boolean {
  const times = labelled.filter(({ label, index }) => label === 'Time' && index + 1 < lines.length);
  return (
    times.length > 0 &&
    times.every(
      ({ text, index }) => /,\s*$/.test(text) && /^\s*usecs:/.test(lines[index + 1] ?? ''),
    )
  );
}

function areQuoted(labelled: readonly LabelledLine[]): boolean {
  const times = labelled.filter(({ label }) => label === 'Time');
  const isQuoted = ({ text }: LabelledLine): boolean => /^\s*".*"\s*$/.test(text);
  return times.length > 0 && times.every(isQuoted) && !labelled.every(isQuoted);
}

/**
 * The suffix shared by all texts, unless it could be part of a value: values end in a letter, digit
 * or bracket.
 */
function commonEnd(texts: readonly string[]): string {
  const [first = '', ...others] = texts;
  if (texts.length < minSuffixLines) return '';
  let length = 0;
  while (
    length < first.length &&
    others.every((text) => text.at(-1 - length) === first.at(-1 - length))
  ) {
    length++;
  }
  const end = decodeByteText(first.slice(first.length - length));
  return /^[^\w)]/.test(end) ? end : '';
}

/**
 * The wrap column: every unlabelled line follows a line of this width. A long user name could look
 * the same, so a `Time` line must be wrapped too.
 */
function detectWrapWidth(
  lines: readonly string[],
  labelled: readonly LabelledLine[],
  lengthOf: (line: string) => number,
): number | undefined {
  const isCutTime = (line: LabelledLine | undefined): boolean =>
    line?.label === 'Time' && !/usecs:\d{16}/.test(line.text);
  if (!labelled.some(isCutTime)) return undefined;
  const byLine = new Map(labelled.map((line) => [line.index, line]));
  const rests = lines.flatMap((line, index) =>
    index > 0 && !byLine.has(index) && /[^\s-]/.test(line) ? [index] : [],
  );
  if (rests.length === 0) return undefined;
  const widths = lines.map(lengthOf);
  const width = Math.max(...widths);
  if (width < minWidth) return undefined;
  const areBroken =
    rests.some((index) => isCutTime(byLine.get(index - 1))) &&
    rests.every((index) => widths[index - 1] === width);
  return areBroken ? width : undefined;
}

/** Word-wrapped lines are at least wide enough for the date and time. */
const timeWidth = 'Time: 03/12/26 03:12:07.140812,'.length;

/** Whether `line` continues `before`. */
export function continuesLine(
  before: string,
  line: string,
  { width, isWrapped }: LineChange,
): boolean {
  if (isWrapped) {
    const hadRoom = before.trim() === '' || columnsOf(`${before} ${line}`) <= timeWidth;
    return !hadRoom && /^\s*(?:usecs:|[^:\s][^:]*$)/.test(line);
  }
  if (width === undefined) return false;
  // Terminals count columns and other tools count characters, which differ for tabs.
  const isFull = charactersOf(before) === width || columnsOf(before) === width;
  return isFull && findLabelInLine(line) === undefined;
}

/** Width in terminal columns, with tab stops every eight. */
function columnsOf(line: string): number {
  if (!line.includes('\t')) return line.length;
  let columns = 0;
  for (const character of line) columns += character === '\t' ? 8 - (columns % 8) : 1;
  return columns;
}

function charactersOf(line: string): number {
  return line.length;
}
