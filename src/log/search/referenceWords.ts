import { certificateOperations } from '../reference/certificateEvents';
import { opcodes } from '../reference/opcodes';
import { responses } from '../reference/responses';
import { userTypes } from '../reference/userTypes';
import { fragmentTest, wordValue } from './valueMatching';

/**
 * Whether a word begins one of those with which the reference describes events, as `delet` and `password` do.
 * A user's name can contain it too, so this must never decide what a search finds.
 */
export function isReferenceWord(word: string): boolean {
  const texts = [
    ...opcodes.flatMap((one) => [one.name, one.category, one.short, one.done, one.failed]),
    ...certificateOperations.flatMap(({ name, short, done }) => [name, short, done]),
    ...responses.flatMap(({ name, short }) => [name, short]),
    ...userTypes.map(({ name }) => name),
  ];
  const toWords = (text: string): string => ` ${text.replaceAll('_', ' ')}`;
  return fragmentTest(wordValue(toWords(word)))(toWords(texts.join(' ')));
}
