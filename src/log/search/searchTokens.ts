import { unprintable } from '../text/printable';

export interface TypedValue {
  readonly text: string;
  /** A quoted value is taken literally. */
  readonly isQuoted: boolean;
  /** With its quotes. */
  readonly typed: string;
}

/** Whether a value has a `*` that stands for any characters. In quotes it stands for itself. */
export function hasWildcard({ text, isQuoted }: Pick<TypedValue, 'text' | 'isQuoted'>): boolean {
  return !isQuoted && text.includes('*');
}

/** One term as typed, such as `-user:"a b",c`, including a preceding NOT. */
export interface SearchToken {
  /** Offsets in the text, including a minus or NOT. */
  readonly from: number;
  readonly to: number;
  readonly isNot: boolean;
  /** The letters before the colon, as typed. */
  readonly field: string | undefined;
  /** Exactly one if there is no field. */
  readonly values: readonly TypedValue[];
  /** Whether a closing quote is missing. */
  readonly isOpen: boolean;
}

const blank = /\s/;
const opening = /["“”]/;
const fieldName = /([a-z]+):(?!\/\/)/iy;
/** Up to the closing quote or the end of the text. */
const quotedValue = /["“”]((?:\\["\\]|[^"“”])*)(["“”]?)/y;
const escapes = /\\(?:(["\\])|u\{([\da-f]{1,6})\})/gi;

/** Tokenizes a search. AND and a trailing NOT are ignored. */
export function tokenizeSearch(text: string): readonly SearchToken[] {
  const tokens: SearchToken[] = [];
  let at = 0;
  let not: SearchToken | undefined;
  for (;;) {
    while (at < text.length && blank.test(text.charAt(at))) at++;
    if (at === text.length) return tokens;
    const token = readToken(text, at);
    at = token.to;
    const word = text.slice(token.from, at);
    if (word === 'NOT') {
      not = token;
    } else if (word !== 'AND') {
      const { from } = not ?? token;
      tokens.push({ ...token, from, isNot: token.isNot !== (not !== undefined) });
      not = undefined;
    }
  }
}

function readToken(text: string, from: number): SearchToken {
  const isNot = text[from] === '-' && !blank.test(text.charAt(from + 1) || ' ');
  let at = from + (isNot ? 1 : 0);
  fieldName.lastIndex = at;
  const field = fieldName.exec(text)?.[1];
  if (field !== undefined) at += field.length + 1;
  const values: TypedValue[] = [];
  let isOpen = false;
  for (;;) {
    if (opening.test(text.charAt(at))) {
      quotedValue.lastIndex = at;
      const [whole = '', inside = '', end] = quotedValue.exec(text) ?? [];
      values.push({ text: unescapeValue(inside), isQuoted: true, typed: whole });
      isOpen ||= end === '';
      at += whole.length;
    } else {
      const start = at;
      while (at < text.length && !blank.test(text.charAt(at))) {
        if (field !== undefined && text[at] === ',') break;
        at++;
      }
      if (at > start || field === undefined) {
        const typed = text.slice(start, at);
        values.push({ text: typed, isQuoted: false, typed });
      }
    }
    if (field === undefined || text[at] !== ',') break;
    at++;
  }
  return { from, to: at, isNot, field, values, isOpen };
}

/** Other backslashes are literal: `"DOMAIN\name"`. */
function unescapeValue(text: string): string {
  return text.replace(escapes, (escape, plain: string | undefined, code: string | undefined) => {
    if (plain !== undefined) return plain;
    const point = parseInt(code ?? '', 16);
    return point <= 0x10ffff ? String.fromCodePoint(point) : escape;
  });
}

/** Quotes a value and escapes unprintable characters. Round-trips through `tokenizeSearch`. */
export function quoteSearchValue(text: string): string {
  const escaped = text
    .replace(/["\\]/g, '\\$&')
    .replace(/[“”]/g, escapeOf)
    .replace(unprintable, escapeOf);
  return `"${escaped}"`;
}

function escapeOf(character: string): string {
  return `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
}
