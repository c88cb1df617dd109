/** Adds exceptions and reviews to the text of a rules file, and removes them. */
import { findNodeAtLocation, parse, parseTree, visit, type Node } from 'jsonc-parser';
import { indentedJson } from '../../../log/export/jsonText';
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

/** Removes an item. jsonc-parser's `modify` drops comments, and corrupts a one-line list when the last item goes. */
function withoutItem(text: string, list: string, at: number): string {
  const root = parseTree(text);
  const items = root && findNodeAtLocation(root, [list]);
  const own = items?.children?.[at];
  if (items === undefined || own === undefined) return text;
  const end = own.offset + own.length;
  const commas = findCommas(text, items);
  const next = commas.find((one) => one >= end);
  const comma = next ?? commas.findLast((one) => one < own.offset) ?? -1;
  const part = (from: number, to: number): string =>
    comma >= from && comma < to
      ? text.slice(from, comma) + text.slice(comma + 1, to)
      : text.slice(from, to);
  const [head, tail] = [part(0, own.offset), part(end, text.length)];
  const rest = tail.replace(/^[ \t]+/, '');
  const isEmptied = head.trimEnd().length === items.offset + 1 && /^\s*\]/.test(tail);
  if (isEmptied) return head.trimEnd() + tail.trimStart();
  // A comment after the item keeps its line, or it would seem to be about the item before.
  if (/^[\r\n]/.test(rest)) return head.replace(/(?:\r\n?|\n)?[ \t]*$/, '') + rest;
  return rest.startsWith(']') ? head.replace(/ $/, '') + tail : head + rest;
}

/** Appends an item to a list of a rules file. */
export function withItem(text: string, list: string, item: object): string {
  const before = text.trim() === '' ? '{}\n' : text;
  readRules(before);
  const root = parseTree(before);
  if (root === undefined) throw new RangeError('a valid rules file has no object');
  const items = findNodeAtLocation(root, [list]);
  const after = items
    ? appendMembers(before, items, [item])
    : appendMembers(before, root, { [list]: [item] });
  readRules(after);
  return after;
}

/**
 * Adds the members of `more` to a list or object. Unlike `modify`, it neither reformats the previous member nor
 * separates it from its comment.
 */
function appendMembers(text: string, parent: Node, more: object): string {
  const step = /^[ \t]+(?=")/m.exec(text)?.[0] ?? '  ';
  const newLine = (/\r\n?|\n/.exec(text)?.[0] ?? '\n') + (parent.parent ? step : '');
  const lines = indentedJson(more, step).slice(1, -2).replaceAll('\n', newLine);
  const closing = parent.offset + parent.length - 1;
  const lastBreak = text.slice(0, closing).search(/[\r\n]\s*$/);
  const at = lastBreak < 0 ? closing : lastBreak;
  const added = text.slice(0, at) + lines + (lastBreak < 0 ? newLine : '') + text.slice(at);
  const last = parent.children?.at(-1);
  if (last === undefined) return added;
  const end = last.offset + last.length;
  // A list that ends with a comma does so afterwards too.
  const comma = findCommas(text, parent).some((one) => one >= end) ? at + lines.length : end;
  return `${added.slice(0, comma)},${added.slice(comma)}`;
}

function findCommas(text: string, { offset, length }: Node): readonly number[] {
  const commas: number[] = [];
  visit(text, { onSeparator: (sign, at) => sign === ',' && commas.push(at) });
  return commas.filter((at) => at > offset && at < offset + length);
}
