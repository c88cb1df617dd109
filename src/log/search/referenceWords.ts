import { certificateOperations } from '../reference/certificateEvents';
import { opcodes } from '../reference/opcodes';
import { responses } from '../reference/responses';
import { userTypes } from '../reference/userTypes';
import { fragmentTest, wordValue } from './valueMatching';

/** The reference has these too, but many users are named with them. */
const commonInNames = /^(?:admin|app|crypto|user)$/i;
/** People describe failures with these words too. */
const everydayWords = 'refuse deny denied reject wrong invalid lockout';

/**
 * Whether a word, without its ending, begins one of those with which the reference describes events, as `deletes` and `password` do.
 * A user's name can contain it too, so this must never decide what a search finds.
 */
export function isReferenceWord(word: string): boolean {
  if (commonInNames.test(word)) return false;
  const stem = word.replace(/(?<=\w{3})(?:e?s|ed|ing)$/i, '');
  const texts = [
    everydayWords,
    ...opcodes.flatMap((one) => [one.name, one.category, one.short, one.done, one.failed]),
    ...certificateOperations.flatMap(({ name, short, done }) => [name, short, done]),
    ...responses.flatMap(({ name, short }) => [name, short]),
    ...userTypes.map(({ name }) => name),
  ];
  const toWords = (text: string): string => ` ${text.replaceAll('_', ' ')}`;
  return fragmentTest(wordValue(toWords(stem)))(toWords(texts.join(' ')));
}
