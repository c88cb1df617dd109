import { terminalCodes } from '../text/printable';
import { fieldLabels, labelPattern } from './labels';

/** Several times the longest user name, and less than the distance to the next event's. */
const maxNameLength = 128;

/**
 * A name and its label. It may hold line ends and labels, so it ends only at the last type that can be its
 * own, or where the text is cut off.
 */
const userName = new RegExp(
  String.raw`((?:Target )?User) Name[ \t]*:(?:[^]{0,${maxNameLength}}(?=(?<!Target )\1 Type[ \t]*:)|[^]{0,${maxNameLength}}$|[^\r\n]*)`,
  'g',
);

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
  const rest = head.replace(userName, '');
  if (!rest.includes('\u001b')) return rest;
  return rest.replace(textField, (field) => field.replace(terminalCodes, ''));
}

/** How much text on each side of an offset `isInUserName` reads. */
export const nameContextLength = 2 * maxNameLength;

export function isInUserName(text: string, offset: number): boolean {
  const start = Math.max(0, offset - nameContextLength);
  const around = text.slice(start, offset + nameContextLength);
  return [...around.matchAll(userName)].some(
    ({ 0: name, index }) => start + index <= offset && offset < start + index + name.length,
  );
}
