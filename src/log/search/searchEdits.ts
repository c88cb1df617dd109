/** Changes the text of a search. Only whole terms outside all groups are touched, and the rest stays as it was typed. */
import { userKey } from '../table/sender';
import { searchFieldOf, type SearchField } from './searchFields';
import { isTimeNode, leafNodes, parseSyntax, type SyntaxNode, type TermNode } from './searchSyntax';
import { hasWildcard, type Offsets, type TypedValue } from './searchTokens';
import { outcomeNamed } from './valueMatching';

/** Whether a search requires a term, excludes it or does not have it. */
export type TermState = 'only' | 'not' | 'none';

export interface TextEdit extends Offsets {
  readonly text: string;
}

const rootNodes = (text: string): readonly SyntaxNode[] => parseSyntax(text) ?? [];

/** Applies edits that do not overlap. A term that is removed takes its blank and its AND along. */
export function applyEdits(search: string, edits: readonly TextEdit[]): string {
  return edits
    .toSorted((one, other) => other.from - one.from)
    .reduce((whole, { from, to, text }) => {
      const [before, after] = [whole.slice(0, from), whole.slice(to)];
      if (text !== '') return `${before}${text}${after}`;
      const head = before
        .trimEnd()
        .replace(/(?:(?<!\S)(?:AND|and)|&&)$/, '')
        .trimEnd();
      const tail = after.replace(/^\s*(?:(?:AND|and)(?=[\s(])|&&)/, '');
      if (head === '') return tail.trimStart();
      return `${head}${/^\S/.test(tail) ? ' ' : ''}${tail}`;
    }, search);
}

/**
 * Narrows a search by further ones, skipping empty and repeated ones. Each goes at the end, unless
 * it would be taken there for the rest of an open quote, an `OR` or a `user:`.
 */
export function appendTerms(...searches: readonly string[]): string {
  return [...new Set(searches)].filter((text) => text !== '').reduce(appendTerm, '');
}

function appendTerm(search: string, term: string): string {
  if (search.trim() === '') return term;
  const listTerms = (text: string) => rootNodes(text).map(({ from, to }) => text.slice(from, to));
  const wanted = [...listTerms(search), ...listTerms(term)].sort().join('\n');
  const last = `${search}${/\s$/.test(search) ? '' : ' '}${term}`;
  const starts = rootNodes(search).map(({ from }) => from);
  const earlier = [starts.at(-1) ?? 0, 0].map(
    (at) => `${search.slice(0, at)}${term} ${search.slice(at)}`,
  );
  const places = [last, ...earlier];
  const apart = places.find((text) => listTerms(text).sort().join('\n') === wanted);
  if (apart !== undefined) return apart;
  // A lone `NOT` would claim a term on either side.
  const grouped = `(${search}) ${term}`;
  return listTerms(grouped).at(-1) === listTerms(term).at(-1) && starts.length > 0 ? grouped : last;
}

/** Replaces `since:` and `until:` by other terms, or by none. */
export function withTime(search: string, terms: string): string {
  const edits = rootNodes(search)
    .filter(isTimeNode)
    .map(({ from, to }) => ({ from, to, text: '' }));
  return appendTerms(applyEdits(search, edits), terms);
}

/** Removes the last term or group. */
export function withoutLastTerm(search: string): string {
  const from = rootNodes(search).at(-1)?.from ?? 0;
  return applyEdits(search, [{ from, to: search.length, text: '' }]);
}

/**
 * Adds, excludes or removes a term. `only` replaces the field's other values, so clicking users in
 * turn shows each one.
 */
export function withTerm(search: string, term: string, state: TermState): string {
  const [asked] = leafNodes(rootNodes(term));
  if (asked === undefined) return search;
  const edits: TextEdit[] = [];
  let written = { only: term, not: `-${term}`, none: '' }[state];
  for (const node of rootNodes(search)) {
    if (node.kind !== 'term') continue;
    const { from, to, isNot, values } = node;
    const left = values.filter((value) => !isSame(node, value, asked));
    const isReplaced =
      state === 'only' && !isNot && asked.field !== undefined && isSameField(node, asked);
    if (left.length === values.length && !isReplaced) continue;
    if (!isReplaced && left.length > 0) {
      const list = left.map(({ typed }) => typed).join(',');
      edits.push({ from: node.start, to, text: `${node.field ?? ''}:${list}` });
    } else if (isNot === (state === 'not')) {
      edits.push({ from, to, text: written });
      written = '';
    } else edits.push({ from, to, text: '' });
  }
  return appendTerms(applyEdits(search, edits), written);
}

/** The state of a term outside all groups. */
export function findTermState(search: string, term: string): TermState {
  return findState(
    rootNodes(search).filter((node) => node.kind === 'term'),
    term,
  );
}

/** Whether a search asks for a term, if only as one of several alternatives. */
export function asksForTerm(search: string, term: string): boolean {
  return findState(leafNodes(rootNodes(search)), term) === 'only';
}

function findState(nodes: readonly TermNode[], term: string): TermState {
  const [asked] = nodes.length === 0 ? [] : leafNodes(rootNodes(term));
  if (asked === undefined) return 'none';
  const found = nodes.find((node) => node.values.some((value) => isSame(node, value, asked)));
  return found === undefined ? 'none' : found.isNot ? 'not' : 'only';
}

function isSame(token: TermNode, value: TypedValue, asked: TermNode): boolean {
  const [other] = asked.values;
  if (other === undefined || !isSameField(token, asked)) return false;
  // Quoted text and a bare word are different terms.
  if (asked.field === undefined)
    return value.text === other.text && value.isQuoted === other.isQuoted;
  const field = searchFieldOf(asked.field);
  return (
    hasWildcard(value) === hasWildcard(other) &&
    normaliseValue(field, value.text) === normaliseValue(field, other.text)
  );
}

/** Equal for the ways to write a value, so that `outcome:Succeeded` marks the filter `is:ok`. */
function normaliseValue(field: SearchField | undefined, text: string): string {
  switch (field) {
    case 'is':
      return outcomeNamed(text) ?? text;
    case 'user':
    case 'by':
      return userKey(text);
    case 'what':
      return text.toLowerCase();
    default:
      return text;
  }
}

function isSameField({ field }: TermNode, { field: other }: TermNode): boolean {
  if (field === undefined || other === undefined) return field === other;
  return (searchFieldOf(field) ?? field) === (searchFieldOf(other) ?? other);
}
