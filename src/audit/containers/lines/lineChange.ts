import { textOfBytes } from '../records/byteText';
import { labelPlace } from './repeatedPrefix';

/** What a tool has done to the lines of a log. */
export interface LineChange {
  /** Something stands before every line. */
  readonly hasPrefix: boolean;
  /** What stands behind every line: `$`, `<br>`, `,`. */
  readonly suffix: string;
  /** The last line comes first, as `tac` prints them. */
  readonly isReversed: boolean;
  /**
   * The label that each piece begins with, where it ends in the time of the next event, whose other lines are not
   * there: `grep -A`.
   */
  readonly pieceLabel: string | undefined;
  /** Lines with a comma stand in quotes, as a spreadsheet writes a text that it took for a table. */
  readonly isQuoted: boolean;
  /** Where a terminal or `fold` has broken long lines, in columns. */
  readonly width: number | undefined;
  /** Long lines are broken at blanks, as mail programs and `fold -s` do. */
  readonly isWrapped: boolean;
  /** Lines with the same label stand together: which belong to one event cannot be told. */
  readonly isSorted: boolean;
}

/** So many lines show it. */
const mostLines = 400;
/** Narrower lines would break the labels too. */
const leastWidth = 20;
/** So many lines that end alike are no chance. */
const leastAlike = 8;

/** What stands behind the time of an event. */
const secondLabels: ReadonlySet<string | undefined> = new Set(['Sequence No', 'Version No']);

/** A line with a label of an event. */
interface LabelledLine {
  readonly index: number;
  readonly text: string;
  readonly label: string;
  readonly prefix: string;
}

/**
 * Finds out what was done to the lines of a text.
 *
 * @param head its beginning, a character a byte
 * @returns undefined where they are as an HSM prints them, or no event is in it
 */
export function lineChangeOf(head: string): LineChange | undefined {
  const lines = head.split('\n', mostLines + 1);
  if (lines.length > leastAlike) lines.pop(); // it may be cut
  const labelled = lines.flatMap((text, index): LabelledLine[] => {
    const place = labelPlace(text);
    if (place === undefined) return [];
    return [{ index, text, label: place.label, prefix: text.slice(0, place.at).trim() }];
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
    : (widthOf(lines, labelled, columnsOf) ?? widthOf(lines, labelled, charactersOf));
  const pieceLabel = isReversed ? undefined : pieceLabelOf(labels);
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
  let behind = 0;
  labels.forEach((label, at) => {
    if (label !== 'Time') return;
    if (secondLabels.has(labels[at - 1])) before++;
    if (secondLabels.has(labels[at + 1])) behind++;
  });
  return before > behind;
}

/** The lines that follow the time of an event, in their order. */
const headLabels: readonly (string | undefined)[] = [
  'Version No',
  'Sequence No',
  'Reboot counter',
  'Command Type(hex)',
  'Opcode',
  'Session Handle',
];

/** Whether pieces begin behind the time of their event, and end in the first lines of the next one: with which label they begin. */
function pieceLabelOf(labels: readonly string[]): string | undefined {
  const [first] = labels;
  const place = headLabels.indexOf(first);
  if (place < 0 && first === 'Time') return undefined;
  if (first === undefined || secondLabels.has(first) || !labels.includes('Time')) return undefined;
  const areCut = labels.every((label, at) => {
    if (label !== 'Time') return true;
    let next = at + 1;
    while (headLabels.includes(labels[next]) && labels[next] !== first) next++;
    // Between the last line of the next event and the next piece some are missing.
    const last = headLabels.indexOf(labels[next - 1]);
    return [first, undefined].includes(labels[next]) && (place < 0 || last + 1 < place);
  });
  return areCut ? first : undefined;
}

/** Whether the time stands among the other lines of its event, as where they were sorted. */
function areScrambled(labelled: readonly LabelledLine[]): boolean {
  let times = 0;
  let inside = 0;
  labelled.forEach(({ label, index }, at) => {
    if (label !== 'Time') return;
    times++;
    const [before, behind] = [labelled[at - 1], labelled[at + 1]];
    const isHead = (line: LabelledLine | undefined, beside: number): boolean =>
      line?.index === beside && headLabels.includes(line.label);
    if (isHead(before, index - 1) && !isHead(behind, index + 1) && !secondLabels.has(before?.label))
      inside++;
  });
  return times > 1 && inside * 2 > times;
}

/** Whether each time goes on in the next line, with its `usecs`. */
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

/** What all texts end with and no value of an event does: those end with letters, digits or a bracket. */
function commonEnd(texts: readonly string[]): string {
  const [first = '', ...others] = texts;
  if (texts.length < leastAlike) return '';
  let length = 0;
  while (
    length < first.length &&
    others.every((text) => text.at(-1 - length) === first.at(-1 - length))
  ) {
    length++;
  }
  const end = textOfBytes(first.slice(first.length - length));
  return /^[^\w)]/.test(end) ? end : '';
}

/**
 * The column at which long lines are broken: every line without a label follows one that is so long. Such a line may
 * be as an HSM prints it, behind the longest name of a user: that times are broken too shows what was done.
 */
function widthOf(
  lines: readonly string[],
  labelled: readonly LabelledLine[],
  lengthOf: (line: string) => number,
): number | undefined {
  const byLine = new Map(labelled.map((line) => [line.index, line]));
  const rests = lines.flatMap((line, index) =>
    index > 0 && !byLine.has(index) && /[^\s-]/.test(line) ? [index] : [],
  );
  if (rests.length === 0) return undefined;
  const widths = lines.map(lengthOf);
  const width = Math.max(...widths);
  if (width < leastWidth) return undefined;
  const isCutTime = (line: LabelledLine | undefined): boolean =>
    line?.label === 'Time' && !/usecs:\d{16}/.test(line.text);
  const areBroken =
    rests.some((index) => isCutTime(byLine.get(index - 1))) &&
    rests.every((index) => widths[index - 1] === width);
  return areBroken ? width : undefined;
}

/** Lines that are wrapped at blanks have room for the time in words at least. */
const timeWidth = 'Time: 03/12/26 03:12:07.140812,'.length;

/** Whether a line was the end of the one before it. */
export function isRestOf(before: string, line: string, { width, isWrapped }: LineChange): boolean {
  if (isWrapped) {
    const hadRoom = before.trim() === '' || columnsOf(`${before} ${line}`) <= timeWidth;
    return !hadRoom && /^\s*(?:usecs:|[^:\s][^:]*$)/.test(line);
  }
  if (width === undefined) return false;
  // Terminals count columns, other tools characters: tabs differ.
  const isFull = charactersOf(before) === width || columnsOf(before) === width;
  return isFull && labelPlace(line) === undefined;
}

/** How many columns of a terminal a line takes: tabs go to the next eighth one. */
function columnsOf(line: string): number {
  if (!line.includes('\t')) return line.length;
  let columns = 0;
  for (const character of line) columns += character === '\t' ? 8 - (columns % 8) : 1;
  return columns;
}

function charactersOf(line: string): number {
  return line.length;
}
