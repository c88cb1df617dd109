/** Finds the records of indented JSON from the patterns of its lines, so that few bytes have to be read. */
import { ByteText } from '../../syntax/byteText';
import { findBrackets, JsonLayout, type JsonBracket } from '../lines/jsonLayout';
import type { MatchedLines } from './lineMatcher';
import type { LinePattern } from './linePattern';
import { decodeLineBytes, type ClientFileForm } from './rowTexts';

/** What a line tells by itself. */
interface LineSyntax {
  readonly brackets: readonly JsonBracket[];
  /** Whether it may make the object that the line above opens the value of a field. See `findBrackets`. */
  readonly mayNameField: boolean;
}

/** In an indented document, a plain line is one string member. See `plainId` in assembly/plainLines.ts. */
const plainMember: LineSyntax = { brackets: [], mayNameField: false };
const syntaxOfPatterns = new WeakMap<LinePattern, LineSyntax | undefined>();

/** @param readText returns the lines, with one character for each byte */
export function layOutLines(
  { columns: { starts, lengths, kinds }, patterns, unmatched, texts }: MatchedLines,
  { isExport }: ClientFileForm,
  readText: () => string,
): JsonLayout {
  const layout = new JsonLayout();
  const plain = isExport ? plainMember : undefined;
  const byKind = patterns.map((one) => (one.text === undefined ? plain : syntaxOfPattern(one)));
  let next = 0;
  /** Takes each row once, in order. */
  const readRow = (row: number): LineSyntax | undefined =>
    next < unmatched.length && unmatched[next] === row
      ? readSyntax(texts[next++] ?? '')
      : byKind[kinds[row] ?? 0];
  let below = readRow(0);
  for (let row = 0; row < starts.length; row++) {
    const brackets = below?.brackets;
    below = row + 1 < starts.length ? readRow(row + 1) : plainMember;
    if (brackets?.length === 0) continue;
    const start = starts[row] ?? 0;
    const isKnown =
      brackets !== undefined &&
      (brackets.at(-1)?.role !== 'record' || below?.mayNameField === false);
    layout.add(
      isKnown ? brackets : findBrackets(readText(), start, start + (lengths[row] ?? 0)),
      start,
    );
  }
  return layout;
}

/** Undefined if the digits that vary may decide what a bracket opens. */
function syntaxOfPattern(pattern: LinePattern): LineSyntax | undefined {
  if (!syntaxOfPatterns.has(pattern)) {
    const syntax = readSyntax(decodeLineBytes(pattern.bytes));
    const isFixed = syntax.brackets.length === 0 || pattern.varying.every(({ is }) => is !== 'hex');
    syntaxOfPatterns.set(pattern, isFixed ? syntax : undefined);
  }
  return syntaxOfPatterns.get(pattern);
}

function readSyntax(line: string): LineSyntax {
  return {
    brackets: findBrackets(line),
    mayNameField: /^\s*(?:"(?:field|key|value)"|$)/.test(line),
  };
}

/** Where the last of the least indented objects or arrays begins that have a line of their own; -1 for none. */
export function findRecordLine(bytes: Uint8Array): number {
  let [start, least] = [-1, Infinity];
  for (const { 0: line, index } of new ByteText(bytes).text.matchAll(/\n[ \t]*[[{](?=\r?\n)/g)) {
    if (line.length <= least) [start, least] = [index + 1, line.length];
  }
  return start;
}
