import { stripVTControlCharacters } from 'node:util';
import { noBreak, plainStyle } from '../../answers/auditText/textStyle';
import { textWidth } from '../../log/text/textWidth';
import { wrapAtSpaces } from '../../log/text/wrappedLines';
import type { Io } from '../io';

/** The width of a line in columns, ignoring colour codes. */
function visibleWidth(line: string): number {
  return textWidth(stripVTControlCharacters(line));
}

/**
 * Wraps a paragraph to the terminal's width. In a pipe it stays one line, for grep. A word is never
 * broken, nor a quoted command that fits on a line, so that they can be copied.
 * @param head begins the first line, and is not wrapped
 * @param indent the column at which further lines start; by default, below the text
 * @returns lines without a final line break
 */
export function wrapParagraph(
  { width }: Pick<Io, 'width'>,
  text: string,
  head = '',
  indent = visibleWidth(head),
): string {
  if (width === undefined) return plainStyle.wrap(text, head);
  const bound = text.replace(/“[^“”]*”\S*/g, (quote) =>
    indent + visibleWidth(quote) <= width ? quote.replaceAll(' ', noBreak) : quote,
  );
  const [first = ''] = wrapAtSpaces(bound, (line) => visibleWidth(head + line) <= width);
  const rest = bound.slice(first.length).trimStart();
  const others =
    rest === '' ? [] : wrapAtSpaces(rest, (line) => indent + visibleWidth(line) <= width);
  const lines = [head + first, ...others.map((line) => ' '.repeat(indent) + line.trimStart())];
  return lines.map((line) => line.replaceAll(noBreak, ' ').trimEnd()).join('\n');
}

/** Wraps each line of a text, and continues it `hang` columns to the right of its start. */
export function wrapEachLine(io: Pick<Io, 'width'>, text: string, hang = 0): string {
  return text.replace(/( *)(.+)/g, (_, head: string, line: string) =>
    wrapParagraph(io, line, head, head.length + hang),
  );
}

/** On a terminal, drops the first folders of a path that would not fit beside `taken` other columns. */
export function shortenPath(
  { width = Infinity }: Pick<Io, 'width'>,
  path: string,
  taken: number,
): string {
  const tails = Array.from(path.matchAll(/[/\\]/g), ({ index }) => `…${path.slice(index)}`);
  return [path, ...tails].find((one) => taken + textWidth(one) <= width) ?? tails.at(-1) ?? path;
}
