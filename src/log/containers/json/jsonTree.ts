/** Parses JSON that may be cut off at either end, and keeps the place of each value. `JSON.parse` does neither. */
import { findMatchEnd } from '../../text/matchAt';
import { leafText, tryParseJson } from './parsedJson';

export interface JsonNode {
  readonly kind: 'object' | 'array' | 'string' | 'literal';
  /** Undefined unless it is the value of a member. */
  readonly name: string | undefined;
  /** Its range in the text, without the quotes of a string. */
  readonly start: number;
  end: number;
  readonly children: JsonNode[];
}

/** Deeper values count as children of the value at this depth, so that a tree can be walked by recursion. */
const maxDepth = 64;
const literal = /[^\s"[\]{},:]*/y;
/** Several words without quotes, as where one is lost or not escaped. They are one literal. */
export const unquotedText = /[^\s"[\]{},]{1,64} \w[^"\r\n{}]*/y;
const closingQuote = /"(?=[,}\]\r\n]|$)/y;
const colon = /[ \t]*:/y;
const nameRest = /[\w@.-]{1,64}":/y;

/** @returns an object around the values and members of the text */
export function parseJsonTree(text: string): JsonNode {
  let name: string | undefined;
  const root: JsonNode = { kind: 'object', name, start: 0, end: text.length, children: [] };
  const open = [root];
  const add = (kind: JsonNode['kind'], start: number, end: number): JsonNode => {
    const node = { kind, name, start, end, children: [] };
    open[Math.min(open.length - 1, maxDepth)]?.children.push(node);
    name = undefined;
    return node;
  };
  const close = (end: number): void => {
    const closed = open.length > 1 ? open.pop() : undefined;
    if (closed !== undefined) closed.end = end;
  };
  for (let at = 0; at < text.length; at++) {
    if (text.charCodeAt(at) <= 0x20) continue;
    const letter = text[at];
    if (letter === '"') {
      const start = at + 1;
      at = findClosingQuote(text, start);
      const next = text[at + 1];
      const isName = next === ':' || (next === ' ' && findMatchEnd(colon, text, at + 1) >= 0);
      // Where text is missing, a value may run into the next name.
      if (!isName || name !== undefined) add('string', start, at);
      if (isName) name = text.slice(start, at);
      // A string that is cut off ends with the first quote of the next record.
      const mayBeCut = next !== ':' && next !== ',' && text[at] === '"';
      if (mayBeCut && findMatchEnd(nameRest, text, at + 1) >= 0) at--;
    } else if (letter === '{' || letter === '[') {
      // An object in place of a name begins the next record: this one was cut off.
      while (
        letter === '{' &&
        name === undefined &&
        open.length > 1 &&
        open.at(-1)?.kind === 'object'
      )
        close(at);
      open.push(add(letter === '{' ? 'object' : 'array', at, text.length));
    } else if (letter === '}' || letter === ']') {
      close(at + 1);
    } else if (letter !== ':' && findMatchEnd(unquotedText, text, at) >= 0) {
      at = add('literal', at, unquotedText.lastIndex).end;
      if (findMatchEnd(closingQuote, text, at) < 0) at--;
    } else if (letter !== ',' && letter !== ':' && findMatchEnd(literal, text, at + 1) >= 0) {
      at = add('literal', at, literal.lastIndex).end - 1;
    }
  }
  return root;
}

/** The end of the text if the string is cut off. */
function findClosingQuote(text: string, from: number): number {
  for (let at = text.indexOf('"', from); at >= 0; at = text.indexOf('"', at + 1)) {
    let slashes = 0;
    while (text[at - 1 - slashes] === '\\') slashes++;
    if (slashes % 2 === 0) return at;
  }
  return text.length;
}

/** The text between the quotes of a string, which may end within an escape. One with an invalid escape stays as it is. */
export function unescapeJson(escaped: string): string {
  if (!escaped.includes('\\')) return escaped;
  const parse = (text: string): string | undefined => leafText(tryParseJson(`"${text}"`));
  return parse(escaped) ?? parse(escaped.replace(/\\(?:u\w{0,3})?$/, '')) ?? escaped;
}
