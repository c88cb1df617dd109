import type { RecordEntry } from '../fields/fieldNames';
import type { JsonValue } from './jsonValue';

/**
 * Flattens members to dotted names, outermost first. An array stays one value unless it holds
 * name-value pairs.
 * @param isWanted filters members by dotted name
 */
export function flattenMembers(
  members: Iterable<readonly [name: string, value: JsonValue]>,
  isWanted: (name: string, value: JsonValue) => boolean = () => true,
): readonly RecordEntry[] {
  const found: RecordEntry[] = [];
  add(members, '', isWanted, found);
  return found;
}

function add(
  members: Iterable<readonly [name: string, value: JsonValue]>,
  before: string,
  isWanted: (name: string, value: JsonValue) => boolean,
  found: RecordEntry[],
): void {
  let inner: [name: string, members: ReadonlyMap<string, JsonValue>][] | undefined;
  for (const [name, value] of members) {
    const path = before + name;
    // Our exports keep unknown fields in `other`; leave it intact.
    const own = value.isLeaf || name === 'other' ? undefined : readNamedValues(value);
    if (own !== undefined && own.size > 0) (inner ??= []).push([`${path}.`, own]);
    else if (isWanted(path, value)) found.push([path, value.text]);
  }
  if (inner !== undefined) for (const [path, own] of inner) add(own, path, isWanted, found);
}

/** Keys for the name in a name-value pair, as in Logs Insights rows and OpenTelemetry. */
const pairNames = ['field', 'key', 'name'];

/** The members of an object or of an array of name-value pairs; empty for other arrays. */
export function readNamedValues(value: JsonValue): ReadonlyMap<string, JsonValue> {
  if (value.type !== 'array') return value.members;
  const pairs = new Map<string, JsonValue>();
  for (const { members } of value.elements) {
    const name = pairNames.flatMap((key) => members.get(key)?.string ?? [])[0];
    const found = members.get('value');
    if (name === undefined || found === undefined) return new Map();
    if (!pairs.has(name)) pairs.set(name, found.members.get('stringValue') ?? found);
  }
  return pairs;
}
