import type { Said } from '../recordOrigin';
import type { JsonValue } from './jsonValue';

/**
 * Flattens members to dotted names, outermost first. An array stays one value unless it holds
 * name-value pairs.
 * @param isWanted filters members by dotted name
 */
export function saidIn(
  members: Iterable<readonly [name: string, value: JsonValue]>,
  isAsked: (name: string, value: JsonValue) => boolean = () => true,
): readonly Said[] {
  const said: Said[] = [];
  add(members, '', isAsked, said);
  return said;
}

function add(
  members: Iterable<readonly [name: string, value: JsonValue]>,
  before: string,
  isAsked: (name: string, value: JsonValue) => boolean,
  said: Said[],
): void {
  let inner: [name: string, members: ReadonlyMap<string, JsonValue>][] | undefined;
  for (const [name, value] of members) {
    const path = before + name;
    // Our exports keep unknown fields in `other`; leave it intact.
    const own = value.isLeaf || name === 'other' ? undefined : membersOf(value);
    if (own !== undefined && own.size > 0) (inner ??= []).push([`${path}.`, own]);
    else if (isAsked(path, value)) said.push([path, value.words]);
  }
  if (inner !== undefined) for (const [path, own] of inner) add(own, path, isAsked, said);
}

/** Keys for the name in a name-value pair, as in Logs Insights rows and OpenTelemetry. */
const pairNames = ['field', 'key', 'name'];

/** The members of an object or of an array of name-value pairs; empty for other arrays. */
export function membersOf(value: JsonValue): ReadonlyMap<string, JsonValue> {
  if (value.type !== 'array') return value.members;
  const pairs = new Map<string, JsonValue>();
  for (const { members } of value.elements) {
    const name = pairNames.flatMap((key) => members.get(key)?.string ?? [])[0];
    const said = members.get('value');
    if (name === undefined || said === undefined) return new Map();
    if (!pairs.has(name)) pairs.set(name, said.members.get('stringValue') ?? said);
  }
  return pairs;
}
