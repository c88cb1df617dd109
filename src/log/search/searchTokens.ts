import { unprintable } from '../text/printable';
import { readPastedText, type PastedText } from './pastedText';
import { searchFieldOf } from './searchFields';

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

/** A part of a search or a query document, in character offsets, `to` exclusive. */
export interface Offsets {
  readonly from: number;
  readonly to: number;
}

/** One term as typed, such as `user:"a b",c`, without what negates it. */
export interface TermToken extends Offsets {
  readonly kind: 'term';
  /** The letters before the colon, as typed. */
  readonly field: string | undefined;
  /** Exactly one if there is no field. */
  readonly values: readonly TypedValue[];
  /** Whether a closing quote is missing. */
  readonly isOpen?: boolean;
  /** Whether a blank follows the colon. */
  readonly isSpaced?: boolean;
  /** Whether the field stands before the term's group: `user:(a OR b)`. */
  readonly isFieldShared?: boolean;
  readonly pasted?: PastedText;
}

/** A parenthesis with a partner, or an operator, which may yet turn out to lack a side. */
export interface OperatorToken extends Offsets {
  readonly kind: 'and' | 'or' | 'not' | 'open' | 'close';
}

export type SearchToken = TermToken | OperatorToken;

const blanks = /\s*/y;
const fieldName = /([a-z]+):(?!\/\/)/iy;
/** Up to the closing quote or the end of the text. */
const quotedValue = /["“”]((?:\\["\\]|[^"“”])*)(["“”]?)/y;
const escapes = /\\(?:(["\\])|u\{([\da-f]{1,6})\})/gi;
const operators = [
  ['and', /&&|(?:AND|and)(?=$|[\s()])/y],
  ['or', /\|\|?|(?:OR|or)(?=$|[\s()])/y],
  ['not', /(?:NOT|not)(?=$|[\s()])|-(?=[^\s|)])|!(?=[\p{L}\d"“”(])/uy],
] as const;
const opener = /(?:([a-z]+):\s*)?\((?!\s*\))/iy;
const closer = /\)(?=$|[\s()|]|&&|AND\b|OR\b)/y;
const wordEnd = /\s|\||&&/y;
/** What cannot be the value of a field whose colon is followed by a blank. */
const noValue = /$|[-!|)]|&&|(?:AND|OR|NOT|and|or)(?!\S)/y;

/** Taking a parenthesis for text can leave another without a partner. After so many rounds, all are text. */
const maxRounds = 4;

export function tokenizeSearch(text: string): readonly SearchToken[] {
  const unpaired = new Set<number>();
  for (let round = 0; ; round++) {
    const reader = new TokenReader(text, (at) => round < maxRounds && !unpaired.has(at));
    if (reader.unpaired.length === 0) return reader.tokens;
    for (const at of reader.unpaired) unpaired.add(at);
  }
}

/** Tokenizes the start of a search, whose groups may be closed later. */
export function tokenizeSearchStart(text: string): readonly SearchToken[] {
  return new TokenReader(text, () => true).tokens;
}

class TokenReader {
  readonly tokens: SearchToken[] = [];
  /** Where the groups begin that were never closed. */
  readonly unpaired: number[] = [];
  /** The open parentheses. One inside a word has no offset. */
  private readonly open: { readonly from?: number; readonly field: string | undefined }[] = [];

  constructor(
    private readonly text: string,
    private readonly mayOpenGroup: (at: number) => boolean,
  ) {
    for (let at = this.skipBlanks(0); at < text.length;) {
      const token = this.readParenthesis(at) ?? this.readOperator(at) ?? this.readTerm(at);
      this.tokens.push(token);
      at = this.skipBlanks(token.to);
    }
    while (this.open.length > 0) this.dropParenthesis();
  }

  private match(pattern: RegExp, at: number): RegExpExecArray | undefined {
    pattern.lastIndex = at;
    return pattern.exec(this.text) ?? undefined;
  }

  private skipBlanks(at: number): number {
    return at + (this.match(blanks, at)?.[0].length ?? 0);
  }

  private closesGroup(at: number): boolean {
    return this.open.at(-1)?.from !== undefined && this.match(closer, at) !== undefined;
  }

  private startsField(at: number): boolean {
    return searchFieldOf(this.match(fieldName, at)?.[1] ?? '') !== undefined;
  }

  private dropParenthesis(): void {
    const from = this.open.pop()?.from;
    if (from !== undefined) this.unpaired.push(from);
  }

  private readParenthesis(from: number): OperatorToken | undefined {
    if (this.closesGroup(from)) {
      this.open.pop();
      return { kind: 'close', from, to: from + 1 };
    }
    const [typed, field] = this.match(opener, from) ?? [];
    if (typed === undefined || !this.mayOpenGroup(from)) return undefined;
    if (field !== undefined && searchFieldOf(field) === undefined) return undefined;
    this.open.push({ from, field: field ?? this.open.at(-1)?.field });
    return { kind: 'open', from, to: from + typed.length };
  }

  private readOperator(from: number): OperatorToken | undefined {
    const last = this.tokens.at(-1);
    // `-or` and `--help` exclude a word.
    if (last?.kind === 'not' && last.to === from) return undefined;
    for (const [kind, pattern] of operators) {
      const to = from + (this.match(pattern, from)?.[0].length ?? 0);
      if (to > from) return { kind, from, to };
    }
    return undefined;
  }

  private readTerm(from: number): TermToken {
    const shared = this.open.at(-1)?.field;
    const pasted = shared === undefined ? readPastedText(this.text, from) : undefined;
    if (pasted !== undefined) return { ...wordToken(this.text, { from, to: pasted.to }), pasted };
    const own = this.match(fieldName, from)?.[1];
    if (shared !== undefined && !this.startsField(from))
      return { ...this.readValues(from, shared), from, isFieldShared: true };
    const afterColon = own === undefined ? from : from + own.length + 1;
    const next = this.startsField(from) ? this.skipBlanks(afterColon) : afterColon;
    const isSpaced = next > afterColon && !this.match(noValue, next) && !this.startsField(next);
    return { ...this.readValues(isSpaced ? next : afterColon, own), from, isSpaced };
  }

  private readValues(from: number, field: string | undefined): TermToken {
    const { text } = this;
    const values: TypedValue[] = [];
    let isOpen = false;
    for (let at = from; ; at++) {
      const [whole, inside = '', end] = this.match(quotedValue, at) ?? [];
      const typed = whole ?? text.slice(at, this.readWord(at, field !== undefined));
      if (whole !== undefined) values.push({ text: unescapeValue(inside), isQuoted: true, typed });
      else if (typed !== '') values.push({ text: typed, isQuoted: false, typed });
      isOpen ||= end === '';
      at += typed.length;
      if (field === undefined || !this.continuesList(at, field))
        return { kind: 'term', from, to: at, field, values, isOpen };
    }
  }

  /** In `user:a|b` the bar separates values, and in `user:a|key:7` terms. */
  private continuesList(at: number, field: string): boolean {
    if (this.text[at] !== '|') return this.text[at] === ',';
    const isValue = /[^\s|(]/.test(this.text.charAt(at + 1)) && !this.startsField(at + 1);
    return isValue && searchFieldOf(field) !== undefined;
  }

  /** @returns the offset after the word */
  private readWord(from: number, isValue: boolean): number {
    const { text, tokens } = this;
    // After a minus, the first character is text, whatever it is.
    const isNegated = tokens.at(-1)?.kind === 'not' && tokens.at(-1)?.to === from;
    for (let at = from; at < text.length; at++) {
      const isEnd = this.match(wordEnd, at) !== undefined || (isValue && text[at] === ',');
      if ((isEnd && !(isNegated && at === from)) || this.closesGroup(at)) return at;
      if (text[at] === '(') this.open.push({ field: this.open.at(-1)?.field });
      else if (text[at] === ')') this.dropParenthesis();
    }
    return text.length;
  }
}

/** Takes a part of the text as one word. */
export function wordToken(text: string, { from, to }: Offsets): TermToken {
  const typed = text.slice(from, to);
  const values = [{ text: typed, isQuoted: false, typed }];
  return { kind: 'term', from, to, field: undefined, values };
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
