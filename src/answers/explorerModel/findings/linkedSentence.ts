import type { Finding } from '../../../cluster/findings/finding';
import { formatName } from '../../../cluster/findings/names';
import { termOf } from '../../../log/search/searchTerms';
import type { Part, Words } from '../shown';

/** A name as `formatName` writes it. A plain one does not take the punctuation after it. */
const namePattern = /"(?:[^"\\]|\\.)*"|[\w@-](?:[\w.@:-]*[\w@-])?/g;
/** Counts from 1,000 on have a separator, so only shorter numbers can be mistaken for handles. */
const shortNumber = /^\d{1,3}$/;
const beforeHandle = /\bkeys? \(?(?:\d+(?:,| and) )*$/;
const afterCount = /^ (?:more|times)\b/;
/** `the admin role` names no user. */
const beforeNoun = /\b(?:the|an?|shared) $/i;
/** How far back a word's context is read, in characters. */
const contextLength = 64;

/**
 * Returns a function that turns the users, keys and HSMs in a finding's sentences into links. The
 * text stays as `audit` prints it.
 */
export function linker({
  users,
  keys,
  hsms,
}: Pick<Finding, 'users' | 'keys' | 'hsms'>): (sentence: string, isInferred?: boolean) => Words {
  const named = new Map<string, { readonly field: 'hsm' | 'key' | 'user'; readonly name: string }>([
    ...hsms.map((name) => [formatName(name), { field: 'hsm', name }] as const),
    ...keys.map((name) => [name, { field: 'key', name }] as const),
    ...users.map((name) => [formatName(name), { field: 'user', name }] as const),
  ]);
  return (sentence, isInferred = false) => {
    const parts: Part[] = [];
    let end = 0;
    for (const { 0: text, index } of sentence.matchAll(namePattern)) {
      const subject = named.get(text);
      const before = sentence.slice(Math.max(0, index - contextLength), index);
      const after = sentence.slice(index + text.length, index + text.length + contextLength);
      if (subject === undefined || !isName(subject.field, text, before, after)) continue;
      const isSender = isInferred && index === 0 && subject.field === 'user';
      const term = termOf(subject.field, subject.name);
      parts.push(
        { text: sentence.slice(end, index) },
        { text, term, ...(isSender && { look: 'inferred' }) },
      );
      end = index + text.length;
    }
    return [...parts, { text: sentence.slice(end) }].filter(({ text }) => text !== '');
  };
}

function isName(field: string, text: string, before: string, after: string): boolean {
  if (field !== 'key') return !beforeNoun.test(before);
  return !shortNumber.test(text) || (beforeHandle.test(before) && !afterCount.test(after));
}
