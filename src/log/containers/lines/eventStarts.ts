import { knownLabel, lineEnd, skipBlanks } from '../../syntax/fieldLine';
import { type LinePrefix, prefixStart, readPrefix } from '../../syntax/linePrefix';
import { mayBePrefix } from '../../syntax/scriptPrefix';
import { findMatchEnd } from '../../text/matchAt';
import { findLabelInLine } from './repeatedPrefix';

/** The first line of an event, and the text before the event on that line. */
export interface EventStart {
  /** Where the line's text begins, and where the event does. */
  readonly first: number;
  readonly at: number;
  /** Empty if the text is one that no script puts before an event. */
  readonly prefix: string;
  /** The end of the prefix, or all of it, if it is in `prefixForms.ts`. */
  readonly known: LinePrefix | undefined;
  readonly knownStart: number;
  /** Whether the prefix is more than that. */
  readonly isCustom: boolean;
}

const timeLabel = String.raw`(?<![A-Za-z])Time[ \t]{0,8}:[ \t]{0,8}\d\d/\d\d/\d\d(?!\d)`;
const firstKey = String.raw`"(?:object_handle|op_code)"`;
/** An indented certificate event has only its brace on its first line. */
const anyStart = new RegExp(String.raw`${timeLabel}|\{[ \t\r]{0,64}(?:${firstKey}|\n)`, 'g');
const wholeStart = new RegExp(
  String.raw`${timeLabel}[^\n]{1,32}usecs:\d+\s+(?:Sequence|Version|Reboot|Command|Opcode)|\{\s*${firstKey}`,
  'y',
);

/** Whether more of an event follows its start, unlike after a time that a text only mentions. */
export function isWholeStart(text: string, at: number): boolean {
  return findMatchEnd(wholeStart, text, at) >= 0;
}

/** Finds the next line on which an event starts. `from` is the start or the end of a line. */
export function findEventStart(text: string, from: number): EventStart | undefined {
  for (anyStart.lastIndex = from; ;) {
    const at = anyStart.exec(text)?.index;
    if (at === undefined) return undefined;
    const first = skipBlanks(text, text.lastIndexOf('\n', at) + 1, at);
    const before = text.slice(first, at);
    // A script may write `Time:` too. Any other label makes the line a field, such as a user name.
    const isField =
      before !== '' &&
      ((knownLabel(text, first) ?? 'time') !== 'time' ||
        (findLabelInLine(before)?.label ?? 'Time') !== 'Time');
    if (!isField || isWholeStart(text, at)) {
      return readStart(text, first, at, !isField && mayBePrefix(before) ? before : '');
    }
    anyStart.lastIndex = lineEnd(text, at);
  }
}

function readStart(text: string, first: number, at: number, prefix: string): EventStart {
  if (prefix === '')
    return { first, at, prefix, known: undefined, knownStart: at, isCustom: false };
  const whole = readPrefix(text, first);
  const start = whole?.end === at ? first : prefixStart(text, first, at);
  const known = start === first ? whole : readPrefix(text, start);
  return { first, at, prefix, known, knownStart: start, isCustom: start > first };
}

/** Yields the starts from one on. */
export function* listEventStarts(text: string, start?: EventStart): Generator<EventStart, void> {
  for (let one = start; one !== undefined; one = findEventStart(text, lineEnd(text, one.at)))
    yield one;
}
