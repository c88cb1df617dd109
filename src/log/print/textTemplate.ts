import { utf8Length } from '../syntax/byteText';
import { noSender, type SenderView } from '../table/sender';
import { padToWidth, textWidth } from '../text/textWidth';

/** Output text, to be padded with spaces to `width`. */
export interface PrintedCell {
  readonly text: string;
  readonly width: number;
}

/** Fixed text, followed by a `Hole` or `Put` code. */
export interface TemplatePart {
  readonly text: string;
  readonly next: number;
}

/** A pattern for input text, and the output to produce for a match. */
export interface TextTemplate {
  readonly source: readonly TemplatePart[];
  readonly output: readonly TemplatePart[];
}

/** Hole types in the source pattern. Must match assembly/print.ts. */
export const Hole = {
  end: 0,
  /** `03/12/26 03:12:07.140812` */
  date: 1,
  /** 16 digits: Unix µs. See `tieUsecsToDates`. */
  usecs: 2,
  hex: 3,
  decimal: 4,
  name: 5,
  text: 6,
  /** `2026-03-12T03:12:07.140812Z` */
  iso: 7,
  /** A fixed number of digits, given with `withOperand`. */
  digits: 8,
} as const;

/** Output instructions. Must match assembly/print.ts. */
const Put = {
  end: 0,
  hole: 1,
  time: 2,
  line: 3,
  offset: 4,
  length: 5,
  beginCell: 6,
  endCell: 7,
  text: 8,
  date: 9,
  usecs: 10,
} as const;

/** The operands of `Put.text`. */
export const RowText = { who: 0, cluster: 1, stream: 2, file: 3, time: 4 } as const;
/** Must match assembly/print.ts. */
export const textsPerRow = 5;

/** Adds an operand to a code: a hole index, a width or a count. */
export function withOperand(part: number, number: number): number {
  return part | (number << 8);
}

/** The capacity of assembly/print.ts. */
const maxHoles = 64;

/**
 * Placeholder values that can be found again in the output; `#` becomes the hole's number. The two
 * sets differ in characters and length.
 */
export interface Placeholders {
  readonly date: string;
  readonly usecs: string;
  readonly iso: string;
  /** The event's position. */
  readonly line: number;
  readonly offset: number;
  readonly length: number;
  readonly who: SenderView;
  readonly cluster: string;
  readonly stream: string;
  readonly file: string;
  readonly hex: string;
  readonly decimal: string;
  readonly word: string;
  readonly digit: string;
}

const somePlaceholders: Placeholders = {
  date: '11/22/33 14:55:46.7788#',
  usecs: '20162841467788#',
  iso: '2033-11-22T14:55:46.7788#Z',
  line: 91_827_301,
  offset: 91_827_302,
  length: 91_827_303,
  who: { ...noSender, name: 'Some.Body-17', sure: 'inferred' },
  cluster: 'Some.Cluster',
  stream: 'Some.Stream',
  file: 'Some.File',
  hex: 'fedcb#',
  decimal: '746352#',
  word: 'Mark.Wood#',
  digit: '7',
};

const otherPlaceholders: Placeholders = {
  date: '04/05/27 06:07:08.9900#',
  usecs: '18069052289900#',
  iso: '2027-04-05T06:07:08.9900#Z',
  line: 6_405_061,
  offset: 6_405_062,
  length: 6_405_063,
  who: { ...noSender, name: 'other_one', sure: 'recorded' },
  cluster: 'other_cluster',
  stream: 'other_stream',
  file: 'other_file',
  hex: 'a#e',
  decimal: '58#58585858',
  word: 'kim_hill-#@x',
  digit: '3',
};

/**
 * Formats what an event's text lacks, each part exactly as that contiguous text appears in the output. Without the
 * function for a part, output that shows it gets no template.
 */
export interface RowFormat {
  readonly printWho?: ((who: SenderView) => string) | undefined;
  /** For a time, Unix µs, that is not shown in UTC. */
  readonly printTime?: ((usecs: number) => string) | undefined;
  /** For the name of a cluster, stream or file. */
  readonly printName?: ((name: string) => string) | undefined;
}

/** Formats a text whose holes are filled with marks. */
export type WriteMarked = (
  text: string,
  placeholders: Placeholders,
) => readonly PrintedCell[] | undefined;

/**
 * Derives a template by formatting the text with marks in its holes and finding them in the output.
 * This is done with two sets of marks. If the results differ anywhere else, the output depends on a
 * value and there is no template.
 */
export function deriveTextTemplate(
  source: readonly TemplatePart[],
  write: WriteMarked,
  format: RowFormat = {},
): TextTemplate | undefined {
  if (source.length > maxHoles) return undefined;
  const output = deriveOutput(source, write, format, somePlaceholders);
  const other = deriveOutput(source, write, format, otherPlaceholders);
  const isSame =
    output?.length === other?.length &&
    output?.every(({ text: fixed, next }, at) => {
      const its = other?.[at];
      return its?.text === fixed && its.next === next;
    });
  return output && isSame === true ? { source: tieUsecsToDates(source), output } : undefined;
}

/** Makes each `usecs` that follows an ISO time match only if the two agree. */
function tieUsecsToDates(source: readonly TemplatePart[]): readonly TemplatePart[] {
  let iso = 0;
  return source.map((part, index) => {
    if (part.next === Hole.iso) iso = index + 1;
    else if (part.next === Hole.date) iso = 0;
    return part.next === Hole.usecs ? { ...part, next: withOperand(Hole.usecs, iso) } : part;
  });
}

/**
 * Shorter digit marks could match by accident and are not searched for. Output that includes one
 * gets no template.
 */
const minDigits = 8;

/** @param number two digits that make the mark unique to its hole */
function fillHole(next: number, number: string, placeholders: Placeholders): string {
  switch (next & 0xff) {
    case Hole.date:
      return placeholders.date.replace('#', number);
    case Hole.iso:
      return placeholders.iso.replace('#', number);
    case Hole.usecs:
      return placeholders.usecs.replace('#', number);
    case Hole.hex:
      return placeholders.hex.replace('#', number);
    case Hole.decimal:
      return placeholders.decimal.replace('#', number);
    case Hole.digits: {
      const count = next >> 8;
      return count < minDigits
        ? placeholders.digit.repeat(count)
        : placeholders.digit.repeat(count - number.length) + number;
    }
    default:
      return placeholders.word.replace('#', number);
  }
}

function deriveOutput(
  source: readonly TemplatePart[],
  write: WriteMarked,
  { printWho, printName, printTime }: RowFormat,
  placeholders: Placeholders,
): readonly TemplatePart[] | undefined {
  const instructions = new Map<string, number>([
    [String(placeholders.line), Put.line],
    [String(placeholders.offset), Put.offset],
    [String(placeholders.length), Put.length],
  ]);
  if (printWho !== undefined)
    instructions.set(printWho(placeholders.who), withOperand(Put.text, RowText.who));
  for (const name of ['cluster', 'stream', 'file'] as const) {
    if (printName !== undefined)
      instructions.set(printName(placeholders[name]), withOperand(Put.text, RowText[name]));
  }
  let marked = '';
  /** `usecs` must agree with the preceding date. */
  let moment = '';
  source.forEach(({ text: fixed, next }, index) => {
    marked += fixed;
    if (next === Hole.end) return;
    const number = String(index + 10);
    if (next === Hole.date || next === Hole.iso) moment = number;
    const its = fillHole(next, next === Hole.usecs ? moment : number, placeholders);
    marked += its;
    if (next === Hole.date) {
      instructions.set(fillHole(Hole.iso, number, placeholders), withOperand(Put.time, index));
    } else if (next === Hole.iso) {
      instructions.set(fillHole(Hole.date, number, placeholders), withOperand(Put.date, index));
      instructions.set(fillHole(Hole.usecs, number, placeholders), withOperand(Put.usecs, index));
    } else if (next === Hole.usecs && printTime !== undefined) {
      instructions.set(printTime(Number(its)), withOperand(Put.text, RowText.time));
    }
    if ((next & 0xff) !== Hole.digits || its.length >= minDigits)
      instructions.set(its, withOperand(Put.hole, index));
  });
  const written = write(marked, placeholders);
  if (written === undefined) return undefined;
  const parts: TemplatePart[] = [];
  let fixed = '';
  const add = (next: number): void => {
    parts.push({ text: fixed, next });
    fixed = '';
  };
  for (const cell of written) {
    const found = findMarks(cell.text, instructions);
    if (found.length === 0) {
      fixed += cell.width > 0 ? padToWidth(cell.text, cell.width) : cell.text;
      continue;
    }
    if (cell.width > 0) add(Put.beginCell);
    // The printer pads by bytes, which differ from columns outside ASCII.
    let width = cell.width;
    let from = 0;
    const addFixed = (to?: number): void => {
      const its = cell.text.slice(from, to);
      fixed += its;
      if (cell.width > 0) width += utf8Length(its) - textWidth(its);
    };
    for (const { at, mark, put } of found) {
      if (at < from) continue;
      addFixed(at);
      add(put);
      from = at + mark.length;
    }
    addFixed();
    if (cell.width > 0) add(withOperand(Put.endCell, width));
  }
  add(Put.end);
  return parts;
}

/** Finds all marks, in order. Compiling a regular expression would take longer. */
function findMarks(
  text: string,
  instructions: ReadonlyMap<string, number>,
): readonly { readonly at: number; readonly mark: string; readonly put: number }[] {
  const found: { at: number; mark: string; put: number }[] = [];
  instructions.forEach((put, mark) => {
    for (
      let at = text.indexOf(mark);
      at >= 0 && at < text.length;
      at = text.indexOf(mark, at + 1)
    ) {
      found.push({ at, mark, put });
    }
  });
  return found.sort((one, other) => one.at - other.at);
}
