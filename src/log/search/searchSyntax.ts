/** The structure of a search: which terms are grouped, negated or alternatives. It needs no clock and no log. */
import { searchFieldOf } from './searchFields';
import {
  tokenizeSearch,
  wordToken,
  type Offsets,
  type SearchToken,
  type TermToken,
} from './searchTokens';
import { outcomeNamed } from './valueMatching';

/** More than a command line can hold, because scripts write long lists of keys. */
export const searchLimits = { characters: 200_000, terms: 20_000, depth: 20 } as const;

/** Its offsets include a minus or NOT. */
export interface TermNode extends TermToken {
  readonly isNot: boolean;
  /** The offset after the minus or NOT. */
  readonly start: number;
}

export interface GroupNode extends Offsets {
  readonly kind: 'all' | 'any';
  readonly isNot: boolean;
  readonly parts: readonly SyntaxNode[];
}

export type SyntaxNode = TermNode | GroupNode;

/**
 * From the tightest to the loosest: a group, NOT, AND, OR, a blank. So an appended term narrows the whole.
 * @returns the nodes that must all hold; undefined beyond `searchLimits`
 */
export function parseSyntax(text: string): readonly SyntaxNode[] | undefined {
  if (text.length > searchLimits.characters) return undefined;
  const tokens = readSearchTokens(text);
  let [depth, terms] = [0, 0];
  for (const { kind } of tokens) {
    depth += Number(kind === 'open') - Number(kind === 'close');
    terms += Number(kind === 'term');
    if (depth > searchLimits.depth || terms > searchLimits.terms) return undefined;
  }
  return new SyntaxParser(tokens).readSequence();
}

/** The tokens of a search. An operator that lacks a side has become a word. */
export function readSearchTokens(text: string): readonly SearchToken[] {
  const all = dropDanglingOperators(text, tokenizeSearch(text));
  const tokens: SearchToken[] = [];
  for (const [at, token] of all.entries()) {
    const [before, after] = [tokens.at(-1)?.kind, all[at + 1]];
    const typed = text.slice(token.from, token.to);
    const hasLeft = before === 'term' || before === 'close';
    const hasRight = after !== undefined && after.kind !== 'close';
    const isBinary = token.kind === 'and' || token.kind === 'or';
    const startsOperand = hasRight && after.kind !== 'and' && after.kind !== 'or';
    const isWhole = isBinary ? hasLeft && startsOperand : token.kind !== 'not' || hasRight;
    if (token.kind === 'not' && typed === 'not') {
      const negated = after && negatedByProse(after);
      if (negated !== undefined) all[at + 1] = negated;
      tokens.push(negated === undefined ? wordToken(text, token) : token);
    } else if (isWhole) tokens.push(token);
    // `failed AND` is a search in the making, and finds what `failed` does.
    else if (!/^(?:AND|NOT)$/.test(typed) || !(hasLeft || startsOperand))
      tokens.push(wordToken(text, token));
  }
  return tokens;
}

/** Leaves one operator of those that end a search or a group, so that `a AND NOT` is read as `a AND` is. */
function dropDanglingOperators(text: string, tokens: readonly SearchToken[]): SearchToken[] {
  const typed = (token: SearchToken | undefined) => token && text.slice(token.from, token.to);
  const kept: SearchToken[] = [];
  for (const [at, token] of [...tokens.entries()].reverse()) {
    const isLast = (kept.at(-1)?.kind ?? 'close') === 'close';
    const followsOperator = /^(?:AND|OR|NOT)$/.test(typed(tokens[at - 1]) ?? '');
    if (!isLast || !followsOperator || !/^(?:AND|NOT)$/.test(typed(token) ?? '')) kept.push(token);
  }
  return kept.reverse();
}

/** What `not` negates, if it is an operator before this token. In `not found` it is a word. */
function negatedByProse(token: SearchToken): SearchToken | undefined {
  if (token.kind !== 'term') return token.kind === 'open' ? token : undefined;
  if (token.field !== undefined) return searchFieldOf(token.field) && token;
  const typed = token.values[0]?.typed ?? '';
  if (outcomeNamed(typed) !== undefined) return { ...token, field: 'is' };
  return /^(?:CN|RET)_/i.test(typed) ? token : undefined;
}

class SyntaxParser {
  private at = 0;

  constructor(private readonly tokens: readonly SearchToken[]) {}

  /** Reads up to a closing parenthesis or the end. */
  readSequence(): readonly SyntaxNode[] {
    const nodes: SyntaxNode[] = [];
    while (this.at < this.tokens.length && this.tokens[this.at]?.kind !== 'close') {
      const sides = this.readList('or', () => this.readList('and', () => this.readOperand()));
      if (sides.length === 1) nodes.push(...sides.flat());
      else
        nodes.push(
          toGroup(
            'any',
            sides.map((side) => toGroup('all', side)),
          ),
        );
    }
    return nodes;
  }

  private readList<Item>(separator: 'and' | 'or', read: () => Item): readonly Item[] {
    const items = [read()];
    while (this.tokens[this.at]?.kind === separator) {
      this.at++;
      items.push(read());
    }
    return items;
  }

  private readOperand(): SyntaxNode {
    const from = this.tokens[this.at]?.from ?? 0;
    let isNot = false;
    for (; this.tokens[this.at]?.kind === 'not'; this.at++) isNot = !isNot;
    const token = this.tokens[this.at++];
    if (token?.kind === 'term') return { ...token, from, start: token.from, isNot };
    const parts = this.readSequence();
    const to = this.tokens[this.at++]?.to ?? from;
    return { kind: 'all', from, to, isNot, parts };
  }
}

function toGroup(kind: GroupNode['kind'], parts: readonly SyntaxNode[]): SyntaxNode {
  const [first, second] = parts;
  if (first !== undefined && second === undefined) return first;
  const [from = 0, to = 0] = [first?.from, parts.at(-1)?.to];
  return { kind, from, to, isNot: false, parts };
}

/** All terms, at any depth. `isNot` takes the groups around each into account. */
export function leafNodes(nodes: readonly SyntaxNode[], isNot = false): readonly TermNode[] {
  return nodes.flatMap((node) =>
    node.kind === 'term'
      ? { ...node, isNot: isNot !== node.isNot }
      : leafNodes(node.parts, isNot !== node.isNot),
  );
}

export function isTimeNode(node: SyntaxNode): boolean {
  const field = node.kind === 'term' && searchFieldOf(node.field ?? '');
  return field === 'since' || field === 'until';
}

/** The text with parentheses around each OR that stands beside other terms; undefined if there is none. */
export function formatReading(text: string, nodes: readonly SyntaxNode[]): string | undefined {
  const findMarks = (parts: readonly SyntaxNode[]): readonly (readonly [number, string])[] => {
    const isMixed = parts.filter((part) => !isTimeNode(part)).length > 1;
    return parts.flatMap((part) => {
      if (part.kind === 'term') return [];
      const inner = findMarks(part.parts);
      if (part.kind === 'all' || !isMixed) return inner;
      return [[part.from, '('] as const, ...inner, [part.to, ')'] as const];
    });
  };
  const marks = findMarks(nodes);
  if (marks.length === 0) return undefined;
  return marks.reduceRight((all, [at, mark]) => `${all.slice(0, at)}${mark}${all.slice(at)}`, text);
}
