/** Undoes what a tool did to the lines of one event, as `containers/lines/` does for a whole log. */
import { continuesLine, detectLineChange } from '../containers/lines/lineChange';
import { findLabelInLine, RepeatedPrefix } from '../containers/lines/repeatedPrefix';
import { withSpaces } from '../text/blanks';
import { lineEnd, trimBlanks } from '../syntax/fieldLine';
import { type TextExtent, joinParts, type MappedPart, type MappedText } from './mappedText';

/** An event's first lines are within so many characters of any field. */
const maxDistance = 1024;

/** Puts the lines back in order if `tac` has reversed those near an extent. */
export function restoreOrder(piece: MappedText, { start, end }: TextExtent): MappedText {
  const near = piece.text.slice(Math.max(0, start - maxDistance), end + maxDistance);
  const mayBeReversed = /(?:Sequence|Version) No.{0,64}\r?\n.*Time/.test(near);
  if (!mayBeReversed || detectLineChange(`${piece.text}\n`)?.isReversed !== true) return piece;
  return joinLines(piece, [...splitLines(piece.text)].reverse());
}

/** Strips the prefix from the lines of a certificate event. */
export function restoreObject(rest: MappedText): MappedText {
  if (/^.*\}/.test(rest.text)) return rest;
  const repeated = new RepeatedPrefix((line) => {
    const at = line.search(/"\w+"\s*:/);
    return at < 0 ? undefined : { at };
  });
  const lines = Array.from(splitLines(rest.text), ({ start, end }) => ({
    start: start === 0 ? 0 : start + repeated.read(rest.text.slice(start, end)).at,
    end,
  }));
  return joinLines(rest, lines);
}

/** A label that we do not know. Unlike people, an HSM puts a space before the colon. */
const unknownLabel = /^\s*[A-Za-z][\w ()/.-]{0,47}\s+:/;

/**
 * The lines of the audit event that starts a text, without their prefixes and suffixes. They end at
 * a blank line, at `--`, at prose and at a field from another source.
 * @param prefix what precedes the text on its first line
 */
export function restoreLines(rest: MappedText, prefix: string): MappedText {
  const whole = joinWrappedLines(rest, prefix);
  const text = withSpaces(whole.text);
  const firstLine = text.slice(0, lineEnd(text, 0));
  const mark = suffixOfLine(firstLine);
  const words = wordsOfPrefix(prefix);
  const findOwnLabel = (line: string) => {
    const label = findLabelInLine(line);
    if (label === undefined || label.at === 0) return label;
    const ownWords = wordsOfPrefix(line.slice(0, label.at));
    return ownWords.every((word) => words.includes(word)) ? label : undefined;
  };
  const repeated = new RepeatedPrefix(findOwnLabel);
  if (prefix !== '') repeated.read(withSpaces(prefix) + firstLine);
  const lines: TextExtent[] = [];
  for (const { start, end } of splitLines(text)) {
    const line = text.slice(start, trimBlanks(text, start, end));
    const label = findOwnLabel(line);
    const own = label?.at === 0 ? { at: 0, source: '' } : repeated.read(line);
    const startsAgain = start > 0 && label !== undefined && text.startsWith(label.label);
    if (startsAgain || !prefix.includes(own.source ?? '')) break;
    if (label === undefined && !unknownLabel.test(line.slice(own.at))) {
      // In syslog, other programs write between the lines of an event.
      const hasOtherHeader =
        own.at === 0 && words.length > 1 && line.startsWith(prefix.slice(0, 6));
      if (hasOtherHeader && findLabelInLine(line) === undefined) continue;
      break;
    }
    const isQuoted = (start === 0 ? prefix : line.slice(0, own.at)) === '"';
    const ending = isQuoted ? `"${mark}` : mark;
    const length = line.endsWith(ending) ? line.length - ending.length : line.length;
    lines.push({ start: start + own.at, end: start + length });
  }
  return joinLines(whole, lines);
}

/** What a tool may have put after each line: a frame, a comma, a tag, or the `^M$` of `cat -A`. */
function suffixOfLine(line: string): string {
  if (/^(?:Target )?User Name/.test(line)) return ''; // a name may end in anything
  const [marks = ''] = /(?<=[\w)])(?:<br ?\/?>|<\/\w+>|\^M|[^\w)])*$/.exec(line) ?? [];
  return marks.trim().replace(/^"/, '');
}

/** The words of a prefix, which all lines of an event share. Numbers, times and ids may differ. */
function wordsOfPrefix(prefix: string): readonly string[] {
  return prefix.match(/\b[A-Za-z_]+\b/g) ?? [];
}

/** Rejoins lines that a terminal or a mail program has wrapped, which a split Time line shows. */
function joinWrappedLines(rest: MappedText, prefix: string): MappedText {
  if (!/^Time(?!.*usecs:\d{16}).{0,64}\r?\n/.test(rest.text)) return rest;
  const [paragraph = ''] = rest.text.split(/\n(?:\s*\n|--|```|~~~|.*Time\s*:)/, 1);
  const lines = (prefix + paragraph).split(/\r?\n/);
  const lastField = lines.findLastIndex((line) => findLabelInLine(line) !== undefined);
  const change = detectLineChange(lines.slice(0, Math.max(2, lastField + 1)).join('\n'));
  if (change === undefined) return rest;
  return joinLines(rest, [...splitLines(paragraph)], (index) => {
    if (!continuesLine(lines[index] ?? '', lines[index + 1] ?? '', change)) return '\n';
    return change.isWrapped && lines[index]?.endsWith(' ') !== true ? ' ' : '';
  });
}

function* splitLines(text: string): Generator<TextExtent> {
  for (let start = 0, end; start < text.length; start = end + 1) {
    end = lineEnd(text, start);
    yield { start, end: text[end - 1] === '\r' ? end - 1 : end };
  }
}

function joinLines(
  outer: MappedText,
  lines: readonly TextExtent[],
  separatorAfter: (index: number) => string = () => '\n',
): MappedText {
  const parts: MappedPart[] = [];
  for (const [index, line] of lines.entries())
    parts.push(line, { start: line.end, end: line.end, text: separatorAfter(index) });
  return joinParts(outer, parts);
}
