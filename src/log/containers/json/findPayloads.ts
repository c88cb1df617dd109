import { guessOrigin, findRecordOrigin, mergeOrigins } from '../fields/recordOrigin';
import type { RecordEntry } from '../fields/fieldNames';
import { readForm, type Payload } from './jsonForms';
import type { JsonValue } from './jsonValue';
import { readNamedValues, flattenMembers } from './flattenMembers';

/**
 * Finds the payloads of every value with a known form, at any depth.
 * @param isWhole whether the value is undamaged
 */
export function findPayloads(value: JsonValue, isWhole: boolean): readonly Payload[] {
  const found: Payload[] = [];
  find(value, isWhole, found);
  return found;
}

/** @returns the value's members as context for its parent, or none if it contains a match */
function find(value: JsonValue, isWhole: boolean, found: Payload[]): readonly RecordEntry[] {
  if (!value.hasText) return [];
  // A bare string in a damaged value may be truncated.
  if (!isWhole && value.type === 'string') return [];
  const { members } = value;
  if (isRule(members)) return [];
  const payloads = readForm(value);
  for (const payload of payloads) found.push(payload);
  if (payloads.length > 0) return [];
  return value.type === 'array'
    ? findInList(value, isWhole, found)
    : findInObject(members, isWhole, found);
}

/** A rule or exception from a rules file. Its conditions look like an event's fields. */
function isRule(members: ReadonlyMap<string, JsonValue>): boolean {
  return members.get('where')?.type === 'object' && (members.has('table') || members.has('rule'));
}

function findInList(list: JsonValue, isWhole: boolean, found: Payload[]): readonly RecordEntry[] {
  const first = found.length;
  let isFound = false;
  for (const value of list.elements) {
    const before = found.length;
    find(value, isWhole, found);
    if (found.length > before) isFound = true;
    else if (isWhole) found.push({ kind: 'foreign', value });
  }
  if (isFound) return [];
  found.length = first;
  return flattenMembers(readNamedValues(list));
}

function findInObject(
  members: ReadonlyMap<string, JsonValue>,
  isWhole: boolean,
  found: Payload[],
): readonly RecordEntry[] {
  const first = found.length;
  const outer: RecordEntry[] = [];
  const inner: RecordEntry[] = [];
  for (const [name, value] of members) {
    if (value.isLeaf) outer.push([name, value.string]);
    else {
      const before = found.length;
      for (const [more, text] of find(value, isWhole, found)) inner.push([`${name}.${more}`, text]);
      for (const one of found.slice(before))
        one.origin = mergeOrigins(one.origin ?? {}, guessOrigin(name));
    }
  }
  const values = inner.length === 0 ? outer : [...outer, ...inner];
  if (found.length === first) return values;
  const origin = findRecordOrigin(values);
  for (const one of found.slice(first)) one.origin = mergeOrigins(one.origin ?? {}, origin);
  return [];
}
