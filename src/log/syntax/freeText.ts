import { withSpaces } from '../text/blanks';
import { foundByGrep, terminalCodes } from '../text/printable';
import { isEventStart, lineEnd } from './fieldLine';
import { fieldLabels, labelPattern } from './labels';

/** Several times the longest user name, and less than the distance to the next event's. */
const maxNameLength = 128;

/**
 * A name and its label. It may hold line ends and labels, so it ends only at the last type that can be its
 * own, or where the text is cut off. Each kind is searched apart, because one may seem to end in the other.
 * In a `ByteText`, a wide blank is up to three spaces.
 */
const userNames = ['Target {1,3}User', '(?<!Target {1,3})User'].map(
  (user) =>
    new RegExp(
      String.raw`${user} {1,3}Name[ \t]*:(?:[^]{0,${maxNameLength}}(?=${user} {1,3}Type[ \t]*:)|[^]{0,${maxNameLength}}$|[^\r\n]*)`,
      'g',
    ),
);

/** Ordered by their starts. They may overlap. */
function findUserNames(text: string): readonly { start: number; end: number }[] {
  const spaced = withSpaces(text);
  return userNames
    .flatMap((pattern) => [...spaced.matchAll(pattern)])
    .map(({ 0: name, index }) => ({ start: index, end: index + name.length }))
    .sort((one, other) => one.start - other.start);
}

const textLabels = labelPattern(fieldLabels.filter(({ form }) => form === 'text'));
/** An event that has lost its line ends has the next label on the same line. */
const textField = new RegExp(
  String.raw`(?:${textLabels})[ \t]*:(?:(?!(?:${labelPattern(fieldLabels)})[ \t]*:)[^\r\n])*`,
  'g',
);

/**
 * The start of a log without its user names, and without colour codes in other free text. Whoever tries to
 * log in chooses the name, so only the rest shows what a tool has done to the log.
 */
export function withoutFreeText(head: string): string {
  let rest = '';
  let from = 0;
  for (const { start, end } of findUserNames(head)) {
    if (start > from) rest += head.slice(from, start);
    from = Math.max(from, end);
  }
  rest += head.slice(from);
  if (!rest.includes('\u001b')) return rest;
  return rest.replace(textField, (field) => field.replace(terminalCodes, ''));
}

/** How much text on each side of an offset `isInUserName` reads. */
export const nameContextLength = 2 * maxNameLength;

export function isInUserName(text: string, offset: number): boolean {
  const from = Math.max(0, offset - nameContextLength);
  const around = text.slice(from, offset + nameContextLength);
  return findUserNames(around).some(
    ({ start, end }) => from + start <= offset && offset < from + end,
  );
}

/** Removes the colours of `grep` from an event, except in its user names. */
export function withoutGrepColours(event: string): string {
  if (!event.includes('\u001b')) return event;
  const plain = event.replace(foundByGrep, (match, word: string, at: number) =>
    isInUserName(event, at) ? match : word,
  );
  // An event without a time may be the rest of a name.
  return isEventStart(plain, 0, lineEnd(plain, 0)) ? plain : event;
}
