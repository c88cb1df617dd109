import type { Label } from '../text/labels';
import { placeOf } from './fieldPlaces';
import type { Said } from './recordOrigin';

/** Null placeholders written by databases, data frames and reports. */
const emptyWord =
  /^(?:null|nan|nat|none|nil|n\/?a|#n\/a|undefined|\\n|<(?:null|na)>|\(null\)|[-\u2013\u2014]{1,2})$/i;
const longestWord = 9;

export function mayBeEmpty(text: string): boolean {
  return text.length <= longestWord && emptyWord.test(text);
}

/** An HSM always prints a user type with a user name. */
const typeOf: Readonly<Partial<Record<Label['id'], Label['id']>>> = {
  userName: 'userType',
  targetUserName: 'targetUserType',
};

/**
 * Drops null placeholders. A user can be called `NULL`, so this applies only if the record also has
 * a placeholder in a field that is not free text. A user name is always kept if its type is
 * present.
 */
export function withoutEmptyWords(said: readonly Said[]): readonly Said[] {
  const isWord = ([, text]: Said): boolean => text !== undefined && mayBeEmpty(text);
  if (!said.some((one) => isWord(one) && isValue(one[0]))) return said;
  const known = new Set(
    said.flatMap((one) =>
      one[1] === undefined || one[1] === '' || isWord(one) ? [] : [placeOf(one[0])?.label.id],
    ),
  );
  return said.filter((one) => {
    const id = placeOf(one[0])?.label.id;
    const type = id && typeOf[id];
    return !isWord(one) || (type !== undefined && known.has(type));
  });
}

/** Whether a field holds a number, a time or an HSM-defined name rather than free text. */
function isValue(name: string): boolean {
  const place = placeOf(name);
  return place !== undefined && place.label.form !== 'text' && place.part !== 'text';
}
