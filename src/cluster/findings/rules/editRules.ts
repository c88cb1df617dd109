/** Adds exceptions and reviews to the text of a rules file, and removes reviews from it. */
import { applyEdits, findNodeAtLocation, modify, parseTree, type Node } from 'jsonc-parser';
import { readRules } from './readRules';
import { isOfCluster, type Exception } from './rule';

/** An exception as written in a rules file, with dates such as `2026-03-12`. */
interface WrittenException extends Pick<Exception, 'rule' | 'where' | 'reason'> {
  readonly since: string;
  readonly until: string;
}

/**
 * Appends an exception to a rules file, preserving comments and indentation.
 * @throws RulesError if the file or the result is invalid
 */
export function withException(text: string, exception: WrittenException): string {
  return withItem(text, 'exceptions', exception);
}

/**
 * Removes all reviews of an incident, which reopens it.
 * @throws RulesError if the file is invalid
 */
export function withoutReviews(
  text: string,
  ids: readonly string[],
  cluster: readonly string[],
): string {
  const { reviews = [] } = readRules(text);
  return reviews.reduceRight(
    (rest, review, at) =>
      ids.includes(review.incident) && isOfCluster(review, cluster)
        ? withoutReview(rest, at)
        : rest,
    text,
  );
}

/** Does not use `modify`, which corrupts a one-line list when it removes the last item. */
function withoutReview(text: string, at: number): string {
  const root = parseTree(text);
  const list = root && findNodeAtLocation(root, ['reviews']);
  const [before, own, after] = [at - 1, at, at + 1].map((place) => list?.children?.[place]);
  if (list === undefined || own === undefined) return text;
  const endOf = ({ offset, length }: Node): number => offset + length;
  if (after !== undefined) return text.slice(0, own.offset) + text.slice(after.offset);
  if (before !== undefined) return text.slice(0, endOf(before)) + text.slice(endOf(own));
  return `${text.slice(0, list.offset)}[]${text.slice(endOf(list))}`;
}

/** Appends an item to a list of a rules file. */
export function withItem(text: string, list: string, item: object): string {
  const before = text.trim() === '' ? '{}\n' : text;
  readRules(before);
  const indent = /^[ \t]+(?=")/m.exec(before)?.[0] ?? '  ';
  const formattingOptions = { insertSpaces: !indent.includes('\t'), tabSize: indent.length };
  const after = applyEdits(before, modify(before, [list, -1], item, { formattingOptions }));
  readRules(after);
  return after;
}
