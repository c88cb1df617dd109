import { matchAt } from '../../log/text/matchAt';

/** The part of a query between two pipes. */
export interface QueryCommand {
  /** The first word in lowercase (`filter`), or empty if there is none. */
  readonly word: string;
  /** The whole command, without surrounding whitespace and comments. */
  readonly text: string;
  /** Character offset in the query. */
  readonly at: number;
}

/**
 * Splits a query at pipes, except those in strings, backticks, regular expressions and comments.
 * Source: CloudWatch Logs User Guide, query syntax.
 */
export function splitQuery(query: string): readonly QueryCommand[] {
  const commands: QueryCommand[] = [];
  let span: { readonly at: number; end: number } | undefined;
  const finish = (): void => {
    if (span === undefined) return;
    const text = query.slice(span.at, span.end);
    commands.push({ word: /^\w+/.exec(text)?.[0].toLowerCase() ?? '', text, at: span.at });
    span = undefined;
  };
  for (const { kind, at, end } of tokenize(query)) {
    if (kind === 'pipe') finish();
    else if (kind !== 'other') continue;
    else if (span === undefined) span = { at, end };
    else span.end = end;
  }
  finish();
  return commands;
}

interface Token {
  readonly kind: 'pipe' | 'comment' | 'blank' | 'other';
  readonly at: number;
  readonly end: number;
}

/** A string, a name in backticks, a comment, a word, whitespace or an operator. */
const pieceAt = /"(?:[^"\\]|\\[^])*"|'(?:[^'\\]|\\[^])*'|`[^`]*`|#[^\n]*|[\w@.]+|\s+|=~|[^]/y;
/** A regular expression, up to the next unescaped slash. */
const expressionAt = /\/(?:[^/\\\n]|\\.)+\//y;

/** Tokenizes a query. Every character belongs to a token. */
function* tokenize(query: string): Generator<Token> {
  /** The last two significant tokens, in lowercase. */
  let last = '';
  let beforeLast = '';
  for (let at = 0; at < query.length;) {
    // Anywhere else, a slash means division.
    const isExpression = last === 'like' || last === '=~' || beforeLast === 'parse';
    const expression = isExpression ? matchAt(expressionAt, query, at) : undefined;
    const text = (expression ?? matchAt(pieceAt, query, at))?.[0] ?? '';
    const end = at + Math.max(1, text.length);
    const kind = kindOf(text);
    yield { kind, at, end };
    if (kind === 'other' || kind === 'pipe') [last, beforeLast] = [text.toLowerCase(), last];
    at = end;
  }
}

function kindOf(text: string): Token['kind'] {
  if (text === '|') return 'pipe';
  if (text.startsWith('#')) return 'comment';
  return /^\s/.test(text) ? 'blank' : 'other';
}
