import {
  contentStart,
  findLine,
  lineEnd,
  newFieldLine,
  readFieldLine,
  visitLines,
} from '../../syntax/fieldLine';
import { isInUserName } from '../../syntax/freeText';
import { foundByGrep, terminalCodes } from '../../text/printable';
import type { Container } from '../container';
import { ContainerHead } from '../containerHead';
import { findLabelInLine } from './repeatedPrefix';
import { Stripper, unwrapWithStripper, type Remove } from './stripper';

/** Text between a colour code and its reset. The lookahead tries only a line's first code, which avoids quadratic time. */
const colouredSpan =
  /(?<![^\n])(?=([^\n]*?\u001b\[[\d;]{1,16}m))\1[^\n]*\u001b\[(?:0{0,2}|[234]9|2[2-9])m/; // oxlint-disable-line no-control-regex -- ESC is intended

/** A grep pattern matches only a few distinct words in names. */
const maxWords = 16;

/** In bytes. */
const maxCodeLength = 19;

class ColourStripper extends Stripper {
  protected override strip(remove: Remove, ended: boolean): number {
    const { text } = this.window;
    const last = text.lastIndexOf('\u001b');
    const whole = !ended && last >= 0 && last + maxCodeLength > text.length ? last : text.length;
    for (const { 0: code, index } of text.slice(0, whole).matchAll(terminalCodes)) {
      remove(index, index + code.length);
    }
    return whole;
  }
}

/** Also reports each code that it removes, because the code may be part of the log's own text. */
class ReportingStripper extends ColourStripper {
  /** The end of the last code, so that adjacent codes are reported once. */
  private last = -1;

  protected override strip(remove: Remove, ended: boolean): number {
    const whole = super.strip((start, end) => {
      // These bytes are already counted with the enclosing event.
      if (start !== this.last)
        this.output.foreign(this.window.decode(start, end), 0, this.locate(start, end));
      this.last = end;
      remove(start, end);
    }, ended);
    this.last -= whole;
    return whole;
  }
}

function container(
  recognises: (text: string) => boolean,
  Reader: typeof ColourStripper,
): Container {
  return {
    name: 'coloured',
    isText: false,
    recognises: ({ text }) => hasColouredSpan(text) && recognises(text),
    unwrap: unwrapWithStripper(Reader),
  };
}

/**
 * Logs in any form coloured by a tool such as `grep --color` or `jq -C`. Known prefixes handle
 * their own colours. Codes in a user name may have been typed, so they are removed only if that
 * name never appears without them, and each removal is reported.
 */
export const colouredTexts: readonly Container[] = [
  container((text) => isColouredJson(text) || hasColouredLines(text), ColourStripper),
  container(areAllColoured, ReportingStripper),
];

/** A line of a certificate event. JSON escapes the codes in its own values. */
const jsonLine = /^\s*[{"]/;

/**
 * Finds the first line with colour codes outside free-text values, however far down it is.
 * @returns the start of the line; undefined if there is no such code in [from, to)
 */
export function findToolColours(text: string, from = 0, to = text.length): number | undefined {
  for (let at = text.indexOf('\u001b', from); at >= 0 && at < to;) {
    const start = text.lastIndexOf('\n', at) + 1;
    const end = lineEnd(text, at);
    const line = text.slice(start, end);
    const isColoured = isColouredLine(line) || (jsonLine.test(line) && hasColouredSpan(line));
    if (isColoured && !isInUserName(text, at)) return start;
    at = text.indexOf('\u001b', end);
  }
  return undefined;
}

function hasColouredSpan(text: string): boolean {
  return text.includes('\u001b') && colouredSpan.test(text);
}

function isColouredJson(text: string): boolean {
  return new ContainerHead(text.replace(terminalCodes, '')).isJson;
}

/** Ignores codes within a user name: removing every code for their sake would turn one name into another. */
function hasColouredLines(text: string): boolean {
  const isOfTool = (_: string, start: number, end: number): boolean => {
    if (!isColouredLine(text.slice(start, end))) return false;
    const from = contentStart(text, start, end);
    const codes = [...text.slice(from, end).matchAll(terminalCodes)];
    return codes.some(({ index }) => !isInUserName(text, from + index));
  };
  return findLine(text, isOfTool) !== undefined;
}

/** Whether a line has colour codes outside free-text values. */
function isColouredLine(line: string): boolean {
  const own = line.slice(contentStart(line, 0, line.length));
  if (!hasColouredSpan(own)) return false;
  if (!readFieldLine(own, 0, own.length, newFieldLine())) {
    return findLabelInLine(own.replace(terminalCodes, '')) !== undefined;
  }
  let isOfTool = false;
  visitLines(own, 0, own.length, (field) => {
    if (field?.label === undefined || field.label.form === 'text') return;
    isOfTool ||= hasColouredSpan(own.slice(field.valueStart, field.valueEnd));
  });
  return isOfTool;
}

function areAllColoured(text: string): boolean {
  const words = new Set<string>();
  const others = text.replace(foundByGrep, (_, word: string) => {
    words.add(word);
    return '\u001b';
  });
  const isAny = words.size > 0 && words.size <= maxWords;
  return isAny && [...words].every((word) => !others.includes(word));
}
