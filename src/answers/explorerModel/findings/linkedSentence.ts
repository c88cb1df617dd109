import { formatName } from '../../../cluster/phrases';
import type { DescribedFinding } from '../../../cluster/findings/wording/describedFinding';
import { formatTerm } from '../../../log/search/searchTerms';
import type { RichTextPart, RichText } from '../viewModel';

const quotedName = String.raw`"(?:[^"\\]|\\.)*"`;
/** Matches a name as `formatName` writes it: quoted, or plain without any trailing punctuation. */
const namePattern = new RegExp(String.raw`${quotedName}|[\w@-](?:[\w.@:-]*[\w@-])?`, 'g');
const label = String.raw`(?:${quotedName}|[\w./@:-]+) `;
/** What `formatKeys` writes before a handle. Captures the key's label. */
const beforeHandle = new RegExp(
  String.raw`\bkeys? \(?(?:(?:${label})?\d+(?:,| and) )*(${label})?$`,
);
/** Counts from 1,000 on have a separator, so only shorter numbers can be mistaken for handles. */
const shortNumber = /^\d{1,3}$/;
const afterCount = /^ (?:more|(?:time|second|minute|hour|day|key|user)s?)\b/;
/** After an article, a word is not a user's name: `the admin role`. */
const beforeNoun = /\b(?:the|an?|shared) $/i;
/** How much of a word's context is read, in characters. */
const contextLength = 400;

interface LinkedName {
  readonly field: 'hsm' | 'key' | 'user';
  readonly name: string;
}

/**
 * Returns a function that turns the users, keys and HSMs in a finding's sentences into links. The
 * text stays as `audit` prints it.
 */
export function createLinker({
  users,
  keys,
  hsms,
}: Pick<DescribedFinding, 'users' | 'keys' | 'hsms'>) {
  const named = new Map<string, LinkedName>([
    ...hsms.map((name) => [formatName(name), { field: 'hsm', name }] as const),
    ...keys.map((name) => [name, { field: 'key', name }] as const),
    ...users.map((name) => [formatName(name), { field: 'user', name }] as const),
  ]);
  return (sentence: string, isInferred = false): RichText => {
    const parts: RichTextPart[] = [];
    let rest = sentence;
    // From the end, so that a key takes its label even if a user has the same name.
    for (const { 0: word, index } of [...sentence.matchAll(namePattern)].reverse()) {
      const linked = named.get(word);
      const end = index + word.length;
      const start =
        linked && end <= rest.length ? findLinkStart(linked, sentence, index) : undefined;
      if (linked === undefined || start === undefined) continue;
      const isSender = isInferred && start === 0 && linked.field === 'user';
      const link = { text: rest.slice(start, end), term: formatTerm(linked.field, linked.name) };
      parts.push({ text: rest.slice(end) }, isSender ? { ...link, look: 'inferred' } : link);
      rest = rest.slice(0, start);
    }
    return [{ text: rest }, ...parts.reverse()].filter(({ text }) => text !== '');
  };
}

/** Where the link for the word at `index` begins; undefined if the word only looks like the name. */
function findLinkStart(
  { field, name }: LinkedName,
  sentence: string,
  index: number,
): number | undefined {
  const before = sentence.slice(Math.max(0, index - contextLength), index);
  if (field !== 'key') return beforeNoun.test(before) ? undefined : index;
  const phrase = beforeHandle.exec(before);
  const isCount = phrase === null || afterCount.test(sentence.slice(index + name.length));
  return isCount && shortNumber.test(name) ? undefined : index - (phrase?.[1]?.length ?? 0);
}
