import type { FieldLabel } from '../../syntax/labels';
import { fieldForName, type RecordEntry } from './fieldNames';

/** Null placeholders written by databases, data frames and reports. */
const nullPlaceholder =
  /^(?:null|nan|nat|none|nil|n\/?a|#n\/a|undefined|\\n|<(?:null|na)>|\(null\)|[-\u2013\u2014]{1,2})$/i;
const maxWordLength = 9;

export function isNullPlaceholder(text: string): boolean {
  return text.length <= maxWordLength && nullPlaceholder.test(text);
}

/** An HSM always prints a user type with a user name. */
const typeOf: Readonly<Partial<Record<FieldLabel['id'], FieldLabel['id']>>> = {
  userName: 'userType',
  targetUserName: 'targetUserType',
};

/**
 * Drops null placeholders. A user can be called `NULL`, so this applies only if the record also has
 * a placeholder in a field that is not free text. A user name is always kept if its type is
 * present.
 */
export function dropNullPlaceholders(values: readonly RecordEntry[]): readonly RecordEntry[] {
  const isWord = ([, text]: RecordEntry): boolean => text !== undefined && isNullPlaceholder(text);
  if (!values.some((one) => isWord(one) && isValue(one[0]))) return values;
  const known = new Set(
    values.flatMap((one) =>
      one[1] === undefined || one[1] === '' || isWord(one) ? [] : [fieldForName(one[0])?.label.id],
    ),
  );
  return values.filter((one) => {
    const id = fieldForName(one[0])?.label.id;
    const type = id && typeOf[id];
    return !isWord(one) || (type !== undefined && known.has(type));
  });
}

/** Whether a field holds a number, a time or an HSM-defined name rather than free text. */
function isValue(name: string): boolean {
  const fieldPart = fieldForName(name);
  return fieldPart !== undefined && fieldPart.label.form !== 'text' && fieldPart.part !== 'text';
}
