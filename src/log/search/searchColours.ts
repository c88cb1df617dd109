import { searchFieldOf } from './searchFields';
import { parseSyntax, readSearchTokens } from './searchSyntax';
import type { Offsets } from './searchTokens';

export interface ColouredPart extends Offsets {
  readonly role?: 'field' | 'operator';
}

/** Splits the whole text of a search as the parser does, so that only a real operator looks like one. */
export function splitForColours(text: string): readonly ColouredPart[] {
  const parts: ColouredPart[] = [];
  const extendTo = (to: number, role?: ColouredPart['role']): void => {
    const from = parts.at(-1)?.to ?? 0;
    if (to > from) parts.push({ from, to, ...(role && { role }) });
  };
  for (const token of parseSyntax(text) === undefined ? [] : readSearchTokens(text)) {
    extendTo(token.from);
    const name = /^[^:"]*:/.exec(text.slice(token.from, token.to))?.[0] ?? '';
    const isField = searchFieldOf(name.slice(0, -1)) !== undefined;
    if (isField || (token.kind === 'term' && token.pasted?.label !== undefined))
      extendTo(token.from + name.length, 'field');
    extendTo(token.to, token.kind === 'term' ? undefined : 'operator');
  }
  extendTo(text.length);
  return parts;
}
