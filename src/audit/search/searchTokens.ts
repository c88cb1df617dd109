import { unprintable } from '../text/printable';

/** A value as it was typed. */
export interface TypedValue {
  readonly text: string;
  /** What stands between quotes is meant as it is printed. */
  readonly isQuoted: boolean;
  /** With its quotes. */
  readonly typed: string;
}

/** A part of a search between two blanks: `-user:"a b",c`, with a NOT before it. */
export interface Token {
  /** Where it stands in the text, its minus or NOT included. */
  readonly from: number;
  readonly to: number;
  readonly isNot: boolean;
  /** What stands before a colon, as typed: letters only. */
  readonly field: string | undefined;
  /** Without a field there is one. */
  readonly values: readonly TypedValue[];
  /** Whether a quote has no end. */
  readonly isOpen: boolean;
}

const blank = /\s/;
const opening = /["“”]/;
const fieldName = /([a-z]+):(?!\/\/)/iy;
/** Until the quote that ends it, or the end of the text. */
const quotedValue = /["“”]((?:\\["\\]|[^"“”])*)(["“”]?)/y;
const escapes = /\\(?:(["\\])|u\{([\da-f]{1,6})\})/gi;

/** Takes a search apart. An AND says nothing, nor does a NOT before nothing. */
export function searchTokens(text: string): readonly Token[] {
  const tokens: Token[] = [];
  let at = 0;
  let not: Token | undefined;
  for (;;) {
    while (at < text.length && blank.test(text.charAt(at))) at++;
    if (at === text.length) return tokens;
    const token = tokenAt(text, at);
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

function tokenAt(text: string, from: number): Token {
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
      values.push({ text: unescaped(inside), isQuoted: true, typed: whole });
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

/** Other backslashes are what they are: `"DOMAIN\name"`. */
function unescaped(text: string): string {
  return text.replace(escapes, (escape, plain: string | undefined, code: string | undefined) => {
    if (plain !== undefined) return plain;
    const point = parseInt(code ?? '', 16);
    return point <= 0x10ffff ? String.fromCodePoint(point) : escape;
  });
}

/** A value between quotes, with everything in it visible. `searchTokens` reads it back as it was. */
export function quotedValueOf(text: string): string {
  const escaped = text
    .replace(/["\\]/g, '\\$&')
    .replace(/[“”]/g, escapeOf)
    .replace(unprintable, escapeOf);
  return `"${escaped}"`;
}

function escapeOf(character: string): string {
  return `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
}
