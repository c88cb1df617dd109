import { findMatchEnd, matchAt } from '../text/matchAt';
import { hsmIdIn } from './hsmId';
import { findClusterId, mayNameStream } from './streamNames';
import { type PrefixForm, prefixForms } from './prefixForms';

/** A parsed prefix. */
export interface LinePrefix {
  readonly form: PrefixForm['name'];
  /** Where the event's own text begins. */
  readonly end: number;
  /** What stands in the place of the stream. It may be a level or a number instead. */
  readonly word: string | undefined;
  readonly stream: string | undefined;
  readonly cluster: string | undefined;
}

/**
 * Fast rejection: a prefix starts with a digit, `[`, `/`, an escape sequence or a stream name.
 * Labels never do, so logs without prefixes pay nothing.
 */
function mayBegin(text: string, at: number): boolean {
  const code = text.charCodeAt(at);
  return (
    (code >= 0x30 && code <= 0x39) ||
    code === 0x5b ||
    code === 0x2f ||
    code === 0x1b ||
    (code === 0x68 && text.startsWith('hsm-', at)) ||
    (code === 0x63 && text.startsWith('cluster-', at))
  );
}

/** The last exclusive form that matched. The next line probably has it too. */
let likely = prefixForms[0];

/** Finds the form matching at `first` and leaves its `lastIndex` at the end of the prefix. */
function formAt(text: string, first: number): PrefixForm | undefined {
  if (!mayBegin(text, first)) return undefined;
  if (findMatchEnd(likely.pattern, text, first) >= 0) return likely;
  const form = prefixForms.find(({ pattern }) => findMatchEnd(pattern, text, first) >= 0);
  if (form?.isExclusive === true) likely = form;
  return form;
}

/** The offset after the prefix at `first`, or `first` if there is none. */
export function prefixEnd(text: string, first: number, end: number): number {
  const behind = formAt(text, first)?.pattern.lastIndex;
  return behind !== undefined && behind < end ? behind : first;
}

/** No known tool writes a longer prefix. */
export const maxPrefixLength = 400;

/** A time that starts a prefix. Earlier digits belong to the value that lost its newline. */
const timeAhead = /\d\d(?:\d\d-\d\d-\d\d[T ]|:\d\d:\d\d\t)/y;

/** The start of the prefix that ends at `end`, no earlier than `from`; `end` if there is none. */
export function prefixStart(text: string, from: number, end: number): number {
  for (let at = Math.max(from, end - maxPrefixLength); at < end; at++) {
    const code = text.charCodeAt(at);
    const isDigit = code >= 0x30 && code <= 0x39;
    if (isDigit && findMatchEnd(timeAhead, text, at) < 0) continue;
    if (prefixEnd(text, at, end + 1) === end) return at;
  }
  return end;
}

/**
 * Parses a line's prefix, if it has one.
 * @param first offset of the line's first non-blank character
 */
export function readPrefix(text: string, first: number): LinePrefix | undefined {
  const form = formAt(text, first);
  if (form === undefined) return undefined;
  const { name, pattern } = form;
  const end = pattern.lastIndex;
  const { group, alone, stream: printed = alone } = matchAt(pattern, text, first)?.groups ?? {};
  // Brackets, quotes and separators are no part of a name.
  const word = printed && /[\]>"',;|=]/.test(printed) ? (hsmIdIn(printed) ?? printed) : printed;
  const stream = word && (word.startsWith('hsm-') || mayNameStream(word)) ? word : undefined;
  return { form: name, end, word, stream, cluster: findClusterId(group) ?? findClusterId(stream) };
}
