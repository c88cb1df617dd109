import { malformedQuery } from './malformedQuery';

/** Keywords are case-insensitive word tokens. */
export interface Token {
  readonly kind: 'word' | 'name' | 'text' | 'number' | 'period' | 'mark' | 'end';
  /** For strings and names, the text between the quotes. */
  readonly value: string;
  readonly at: number;
  readonly end: number;
}

const blank = /(?:\s+|#[^\n]*)*/y;
const patterns: readonly (readonly [Token['kind'], RegExp])[] = [
  ['period', /\d+[a-zA-Z]+(?!\w)/y],
  ['number', /\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/y],
  ['word', /[A-Za-z_@][\w@.]*/y],
  ['name', /`[^`]*`/y],
  ['text', /"(?:[^"\\]|\\[^])*"|'(?:[^'\\]|\\[^])*'/y],
  ['mark', /<=|>=|!=|=~|[-+*/%^<>=(),[\]|]/y],
];
const expression = /\/((?:[^/\\\n]|\\.)+)\//y;

/**
 * Tokenises a query. A slash is ambiguous, so the parser must ask for a regular expression
 * explicitly.
 */
export class Scanner {
  private offset = 0;

  constructor(readonly text: string) {}

  peek(): Token {
    const at = this.nextTokenOffset();
    for (const [kind, pattern] of patterns) {
      const [found] = matchAt(pattern, this.text, at) ?? [];
      if (found === undefined) continue;
      const quoted = kind === 'text' || kind === 'name';
      const value = quoted ? found.slice(1, -1).replace(/\\(["'\\])/g, '$1') : found;
      return { kind, value, at, end: at + found.length };
    }
    if (at < this.text.length) throw malformedQuery(this.text, at, at + 1);
    return { kind: 'end', value: '', at, end: at };
  }

  next(): Token {
    const token = this.peek();
    this.offset = token.end;
    return token;
  }

  /** Consumes the next token if it is this punctuation. */
  mark(value: string): boolean {
    const token = this.peek();
    const found = token.kind === 'mark' && token.value === value;
    if (found) this.offset = token.end;
    return found;
  }

  /** Consumes the next token if it is this keyword. */
  keyword(value: string): boolean {
    const token = this.peek();
    const found = token.kind === 'word' && token.value.toLowerCase() === value;
    if (found) this.offset = token.end;
    return found;
  }

  /** Consumes a regular expression, if any, and returns the text between its slashes. */
  expression(): string | undefined {
    const found = matchAt(expression, this.text, this.nextTokenOffset());
    if (found === null) return undefined;
    this.offset = expression.lastIndex;
    return found[1];
  }

  expectMark(value: string): void {
    if (!this.mark(value)) throw this.unexpected();
  }

  fieldName(): string {
    const token = this.peek();
    if (token.kind !== 'word' && token.kind !== 'name') throw this.unexpected();
    this.offset = token.end;
    return token.value;
  }

  /** A syntax error at the token. */
  unexpected(token = this.peek()): Error {
    return malformedQuery(this.text, token.at, token.end);
  }

  /** Where the next token starts, and where the last one ended. */
  get at(): number {
    return this.nextTokenOffset();
  }

  get lastEnd(): number {
    return this.offset;
  }

  private nextTokenOffset(): number {
    blank.lastIndex = this.offset;
    return this.offset + (blank.exec(this.text)?.[0].length ?? 0);
  }
}

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}
