/** Tells the prefix that a script has put before each event from other text. See docs/log-forms.md. */
import { isTimeWord } from './filler';
import { hasHsmId } from './hsmId';
import { maxPrefixLength } from './linePrefix';
import { isLevelOrZone } from './streamNames';

/** A string in JSON or code, a line of Client SDK 5, or the zeroes of a damaged disk. */
const noPrefix = /["']$|\] ThreadId\(|\0{3}/;

export function mayBePrefix(text: string): boolean {
  return text.length <= maxPrefixLength && !noPrefix.test(text);
}

/** Stands for a part of a prefix that changes from one event to the next. */
const changing = '0';

function listWords(prefix: string): readonly string[] {
  return (prefix.match(/\0|[^\s\0[\](){}<>:,;|=]+/g) ?? [])
    .filter((word, at, all) => word !== '\0' || all[at - 1] !== word)
    .map((word) => (/\d/.test(word) || isTimeWord(word) || isLevelOrZone(word) ? changing : word));
}

/** Whether one script wrote two prefixes. They may differ in numbers, times and levels, and in one word. */
export function areAlike(one: string, other: string): boolean {
  if (one === '' || other === '') return false;
  if (one.replace(/\d+/g, changing) === other.replace(/\d+/g, changing)) return true; // fast path
  const [words, others] = [listWords(one), listWords(other)];
  const differing = words.flatMap((word, at) => (word === others[at] ? [] : [word, others[at]]));
  return words.length === others.length && differing.length <= 2 && !differing.includes(changing);
}

/** Whether to leave out a prefix in a log that began without any. An id in it names nothing there, so it is reported. */
export function isUsualPrefix(prefix: string, neighbours: readonly string[]): boolean {
  return (
    mayBePrefix(prefix) && !hasHsmId(prefix) && neighbours.some((one) => areAlike(prefix, one))
  );
}
