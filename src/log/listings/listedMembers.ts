/**
 * One key or user in an answer of the CloudHSM CLI.
 * Source: AWS CloudHSM User Guide, cloudhsm_cli-key-list and cloudhsm_cli-user-list.
 */
import { type JsonMembers, asJsonMembers } from '../containers/json/parsedJson';
import { parseKeyHandle } from '../text/exactNumber';
import type { KeyFacts, ListedKey, KeySource, ListedUser } from './listing';

const inconsistent = 'inconsistent';
const keyMembers = new Set(['key-reference', 'key-info', 'attributes']);
const userMembers = new Set(['username', 'role', 'locked', 'mfa', 'quorum', 'cluster-coverage']);

/** @param unknown receives the names of members that the CLI is not known to print */
export function parseListedKey(
  key: JsonMembers,
  source: KeySource,
  unknown: Set<string>,
): ListedKey | undefined {
  const reference = key['key-reference'];
  const handle = typeof reference === 'string' ? parseKeyHandle(reference) : undefined;
  if (handle === undefined) return undefined;
  for (const name in key) if (!keyMembers.has(name)) unknown.add(name);
  const attributes = asJsonMembers(key.attributes) ?? {};
  const sharing = asJsonMembers(key['key-info']) ?? {};
  const facts: { -readonly [Name in keyof KeyFacts]: KeyFacts[Name] } = {};
  const set = <Name extends keyof KeyFacts>(name: Name, value: KeyFacts[Name] | undefined) => {
    if (value !== undefined) facts[name] = value;
  };
  const keyClass = textOf(attributes.class);
  set('label', textOf(attributes.label));
  set('owner', namesOf(sharing['key-owners'])?.[0]);
  set('sharedWith', namesOf(sharing['shared-users']));
  set('type', typeOf(attributes, keyClass));
  set('isPublic', keyClass === undefined ? undefined : keyClass === 'public-key');
  set('isToken', parseBoolean(attributes.token));
  set('isExtractable', parseBoolean(attributes.extractable));
  set('isNeverExtractable', parseBoolean(attributes['never-extractable']));
  set('needsTrustedWrap', parseBoolean(attributes['wrap-with-trusted']));
  if ('key-info' in key)
    facts.inconsistent = [...inconsistentIn(sharing), ...inconsistentIn(attributes)];
  return { handle, source, facts };
}

export function parseListedUser(user: JsonMembers, unknown: Set<string>): ListedUser | undefined {
  const { username: name, mfa, quorum } = user;
  if (typeof name !== 'string') return undefined;
  for (const member in user) if (!userMembers.has(member)) unknown.add(member);
  const states = statesOf(mfa);
  const isDoubtful = states?.includes(inconsistent) === true;
  return {
    name,
    role: textOf(user.role),
    hasMfa: isDoubtful ? undefined : states?.includes('enabled'),
    isLocked: parseBoolean(user.locked),
    inconsistent: [
      ...inconsistentIn(user).filter((member) => member !== 'username'),
      ...(isDoubtful ? ['mfa'] : []),
      ...(statesOf(quorum)?.includes(inconsistent) === true ? ['quorum'] : []),
    ],
  };
}

function statesOf(strategies: unknown): readonly unknown[] | undefined {
  return Array.isArray(strategies)
    ? strategies.map((one) => asJsonMembers(one)?.status)
    : undefined;
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' && value !== inconsistent ? value : undefined;
}

/** `locked` is a string, and attributes are booleans. */
function parseBoolean(value: unknown): boolean | undefined {
  if (value === true || value === 'true') return true;
  return value === false || value === 'false' ? false : undefined;
}

function namesOf(users: unknown): readonly string[] | undefined {
  if (!Array.isArray(users)) return undefined;
  return users
    .map((user) => asJsonMembers(user)?.username)
    .filter((name) => typeof name === 'string');
}

function inconsistentIn(members: JsonMembers): readonly string[] {
  const names: string[] = [];
  for (const name in members) if (members[name] === inconsistent) names.push(name);
  return names;
}

function typeOf(attributes: JsonMembers, keyClass: string | undefined): string | undefined {
  const type = textOf(attributes['key-type']);
  if (type === undefined) return undefined;
  const bytes = attributes['key-length-bytes'];
  const bits =
    type === 'aes' && typeof bytes === 'number' ? bytes * 8 : attributes['modulus-size-bits'];
  const name = type === 'generic-secret' ? 'Generic secret' : type.toUpperCase();
  const size = typeof bits === 'number' && bits > 0 ? `-${bits}` : '';
  const half = keyClass === 'public-key' ? ' public' : keyClass === 'private-key' ? ' private' : '';
  return name + size + half;
}
