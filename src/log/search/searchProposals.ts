/** The searches that may have been meant instead of one that is in doubt. */
import { listCorrections, outcomeTerm, type Correction } from './corrections';
import { applyEdits, type TextEdit } from './searchEdits';
import { searchFieldOf } from './searchFields';
import { isTimeNode, leafNodes, parseSyntax, type SyntaxNode, type TermNode } from './searchSyntax';
import { quoteSearchValue, type Offsets, type TypedValue } from './searchTokens';
import type { KnownValue } from './suggestions';

/** A term, or one of its values, that can be tested on its own. */
export interface SearchPart extends Offsets {
  /** The search for it alone, without a minus. */
  readonly typed: string;
  readonly node: TermNode;
  readonly value: TypedValue;
  /** The outermost group around it, or its own term. */
  readonly root: SyntaxNode;
  /** Whether it stands outside all groups and lists. */
  readonly isAlone: boolean;
}

export interface Proposal {
  readonly text: string;
  /** Whether the typed search was hardly meant, so that even a script is told. */
  readonly isSlip: boolean;
  /** The terms that it leaves out. */
  readonly dropped?: string;
}

/** One correction for each of some parts. The lower its rank, the likelier it is. */
interface Choice {
  readonly edits: readonly TextEdit[];
  readonly rank: number;
  readonly isSlip: boolean;
}

/** Each one costs a search. */
const maxProposals = 10;

export function listSearchParts(text: string): readonly SearchPart[] {
  const leaves = (parseSyntax(text) ?? []).flatMap((root) =>
    leafNodes([root]).map((node) => ({ node, root })),
  );
  return leaves.flatMap(({ node, root }) => {
    const { field, start, to, values } = node;
    const [first] = values;
    if (first === undefined || isTimeNode(node)) return [];
    const isList = values.length > 1 && searchFieldOf(field ?? '') !== undefined;
    // A shared field, or the `is:` of `not ok`, stands elsewhere or nowhere.
    const hasOwnField = field === undefined || text.startsWith(`${field}:`, start);
    let at = hasOwnField && field !== undefined ? start + field.length : start;
    return (isList ? values : [first]).map((value) => {
      const from = text.indexOf(value.typed, at);
      at = from + value.typed.length;
      const typed =
        isList || !hasOwnField ? `${field ?? ''}:${value.typed}` : text.slice(start, to);
      return { from, to: at, typed, node, value, root, isAlone: root.kind === 'term' && !isList };
    });
  });
}

/**
 * Corrects all parts that match nothing at once, the likeliest combinations first.
 * @param isEmpty whether nothing was found, so that leaving a term out can help
 */
export function proposeCorrections(
  text: string,
  parts: readonly SearchPart[],
  values: readonly KnownValue[],
  isEmpty: boolean,
): readonly Proposal[] {
  let choices: readonly Choice[] = [{ edits: [], rank: 0, isSlip: false }];
  for (const part of parts.slice(0, maxProposals)) {
    const corrections = listCorrections(part.node, part.value, values).filter(
      ({ isWholeTerm }) => isWholeTerm !== true || isWholeNode(part),
    );
    const isStray = !/[\p{L}\d]/u.test(part.typed);
    if (part.isAlone && (isStray || (isEmpty && !part.node.isNot)))
      corrections.push({ text: '', isSlip: isStray });
    if (corrections.length === 0) continue;
    choices = choices
      .flatMap(({ edits, rank, isSlip }) =>
        corrections.map((correction, index) => ({
          edits: [...edits, toEdit(part, correction)],
          rank: rank + index,
          isSlip: isSlip || correction.isSlip,
        })),
      )
      .sort((one, other) => one.rank - other.rank)
      .slice(0, maxProposals);
  }
  return choices.map(({ edits, isSlip }) => {
    const dropped = edits
      .flatMap((edit) => (edit.text === '' ? text.slice(edit.from, edit.to) : []))
      .join(' ');
    return { text: applyEdits(text, edits), isSlip, ...(dropped !== '' && { dropped }) };
  });
}

function isWholeNode({ node }: SearchPart): boolean {
  return node.values.length === 1 && node.isFieldShared !== true;
}

function toEdit(
  { from, to, node, isAlone }: SearchPart,
  { text, isWholeTerm }: Correction,
): TextEdit {
  if (text === '') return { from: node.from, to: node.to, text };
  // Several words must stay together after a minus and beside an OR.
  const isLoose = (node.isNot || !isAlone) && (parseSyntax(text)?.length ?? 0) > 1;
  const whole = isLoose ? `(${text})` : text;
  return isWholeTerm === true
    ? { from: node.start, to: node.to, text: whole }
    : { from, to, text: whole };
}

/** The search without each of its terms in turn. */
export function proposeDrops(text: string): readonly Proposal[] {
  const nodes = (parseSyntax(text) ?? []).filter((node) => !isTimeNode(node));
  return nodes.slice(nodes.length > 1 ? -maxProposals : nodes.length).map(({ from, to }) => ({
    text: applyEdits(text, [{ from, to, text: '' }]),
    isSlip: false,
    dropped: text.slice(from, to),
  }));
}

/** The whole text as one quotation, if it looks like a piece of a raw log. */
export function proposeQuotation(text: string): readonly Proposal[] {
  const isPiece = /\S\s+\S/.test(text) && /(?<![a-z]):|:\s/.test(text);
  return isPiece ? [{ text: quoteSearchValue(text.trim()), isSlip: false }] : [];
}

/** The words that find something, but not what they say: `ok` is in `TOKEN`. */
export function findOutcomeWords(parts: readonly SearchPart[]): readonly (SearchPart & TextEdit)[] {
  return parts.flatMap((part) => {
    // Every event is described with one of these two words.
    const isExact = /^(?:failed|succeeded)$/i.test(part.typed);
    const text = isExact ? undefined : outcomeTerm(part.typed);
    return text === undefined ? [] : { ...part, text };
  });
}
