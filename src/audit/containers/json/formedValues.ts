import { originOf, type Said, type Origin } from '../recordOrigin';
import type { ContainerName } from '../container';
import { readForm, type GiveEvents } from './jsonForms';
import type { JsonValue } from './jsonValue';
import { membersOf, saidIn } from './saidIn';

/** A JSON value and the form it matched. */
export interface FormedValue {
  readonly value: JsonValue;
  /** Undefined, like `give`, for an unrecognised array element among recognised ones. */
  readonly form?: ContainerName;
  readonly give?: GiveEvents;
  /** The origin given by enclosing objects. */
  around: Origin;
}

/**
 * Finds every value with a known form, at any depth.
 * @param isWhole whether the value is undamaged
 */
export function formedValues(value: JsonValue, isWhole: boolean): readonly FormedValue[] {
  const found: FormedValue[] = [];
  find(value, isWhole, found);
  return found;
}

/** @returns the value's members as context for its parent, or none if it contains a match */
function find(value: JsonValue, isWhole: boolean, found: FormedValue[]): readonly Said[] {
  // A bare string in a damaged value may be truncated.
  if (!isWhole && value.type === 'string') return [];
  const { members } = value;
  const formed = readForm(value, members);
  if (formed !== undefined) {
    found.push({ value, ...formed, around: {} });
    return [];
  }
  return value.type === 'array'
    ? findInList(value, isWhole, found)
    : findInObject(members, isWhole, found);
}

function findInList(list: JsonValue, isWhole: boolean, found: FormedValue[]): readonly Said[] {
  const first = found.length;
  let isFound = false;
  for (const value of list.elements) {
    const before = found.length;
    find(value, isWhole, found);
    if (found.length > before) isFound = true;
    else if (isWhole) found.push({ value, around: {} });
  }
  if (isFound) return [];
  found.length = first;
  return saidIn(membersOf(list));
}

function findInObject(
  members: ReadonlyMap<string, JsonValue>,
  isWhole: boolean,
  found: FormedValue[],
): readonly Said[] {
  const first = found.length;
  const outer: Said[] = [];
  const inner: Said[] = [];
  for (const [name, value] of members) {
    if (value.type !== 'array' && value.type !== 'object') outer.push([name, value.string]);
    else {
      for (const [more, text] of find(value, isWhole, found)) inner.push([`${name}.${more}`, text]);
    }
  }
  const said = inner.length === 0 ? outer : [...outer, ...inner];
  if (found.length === first) return said;
  const { stream, cluster } = originOf(said);
  for (const one of found.slice(first)) {
    const { around } = one;
    one.around = { stream: around.stream ?? stream, cluster: around.cluster ?? cluster };
  }
  return [];
}
