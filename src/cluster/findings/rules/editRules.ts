/** Adds exceptions and reviews to the text of a rules file, and removes them. */
import { applyEdits, findNodeAtLocation, modify, parse, parseTree, visit } from 'jsonc-parser';
import { readRules } from './readRules';
import { isOfCluster, type Exception } from './rule';

/** An exception as written in a rules file, with dates such as `2026-03-12`. */
export interface WrittenException extends Pick<Exception, 'rule' | 'where' | 'reason'> {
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
 * Undoes `withException`, whatever else has changed. An exception that was edited since stays.
 * @throws RulesError if the file is invalid
 */
export function withoutException(text: string, exception: WrittenException): string {
  readRules(text);
  const { exceptions = [] } = parse(text) as { exceptions?: unknown[] };
  const at = exceptions.findLastIndex((one) => JSON.stringify(one) === JSON.stringify(exception));
  return withoutItem(text, 'exceptions', at);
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
        ? withoutItem(rest, 'reviews', at)
        : rest,
    text,
  );
}

/** Does not use `modify`, which drops comments, and corrupts a one-line list when it removes the last item. */
function withoutItem(text: string, list: string, at: number): string {
  const root = parseTree(text);
  const items = root && findNodeAtLocation(root, [list]);
  const own = items?.children?.[at];
  if (items === undefined || own === undefined) return text;
  const end = own.offset + own.length;
  const commas: number[] = [];
  visit(text, { onSeparator: (sign, offset) => sign === ',' && commas.push(offset) });
  const next = commas.find((one) => one >= end && one < items.offset + items.length);
  if (next !== undefined)
    return text.slice(0, own.offset) + (text.slice(end, next) + text.slice(next + 1)).trimStart();
  const previous = Math.max(items.offset, commas.findLast((one) => one < own.offset) ?? 0);
  const comments = text.slice(previous + 1, own.offset).replace(/^\s+$/, '');
  const [head, tail] = [text.slice(0, previous), text.slice(end)];
  return at === 0 ? `${head}[${comments}${tail.trimStart()}` : head + comments + tail;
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
