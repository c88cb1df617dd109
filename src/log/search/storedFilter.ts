import { addTo } from '../collections/maps';
import { sessionBits } from '../event/sessionHandle';
import { formatHex } from '../text/exactNumber';
import type { SearchField } from './searchFields';
import { formatAnyOfTerm, outcomeValues, timeTerm } from './searchText';
import { appendTerms } from './searchEdits';

/** Converts a stored value to that of a search; undefined if it is invalid. */
type Conversion = (stored: string) => string | undefined;

const text: Conversion = (stored) => stored;

function number(convert: (value: bigint) => string | undefined): Conversion {
  return (stored) => (/^-?\d{1,20}$/.test(stored) ? convert(BigInt(stored)) : undefined);
}

const outcomes: ReadonlyMap<string, string> = new Map(Object.entries(outcomeValues));

/** Each member of a stored filter, in the order of the search. */
const members = new Map<string, readonly [SearchField, Conversion]>([
  ['outcomes', ['is', (stored) => outcomes.get(stored)]],
  ['categories', ['what', text]],
  ['opcodes', ['opcode', text]],
  ['users', ['user', text]],
  ['keys', ['key', number(String)]],
  ['sessions', ['session', number((handle) => formatHex(handle))]],
  ['connections', ['connection', number((connection) => formatHex(connection << sessionBits))]],
  ['reboots', ['start', number((counter) => formatHex(counter))]],
  ['streams', ['hsm', text]],
  ['from', ['since', number((usecs) => timeTerm('since', usecs) ?? '')]],
  // The stored end is inclusive.
  ['to', ['until', number((usecs) => timeTerm('until', usecs + 1n) ?? '')]],
]);

/**
 * Converts a filter as the first release wrote it into the addresses of tabs to a search:
 * `outcomes=failure&users=bob` is `is:failed user:bob`.
 * @returns undefined if it is invalid
 */
export function convertStoredFilter(query: string): string | undefined {
  const found = new Map<string, string[]>();
  for (const part of query === '' ? [] : query.split('&')) {
    const [name = '', encoded] = part.split('=', 2);
    const stored = encoded === undefined ? undefined : decoded(encoded);
    const value = stored === undefined ? undefined : members.get(name)?.[1](stored);
    if (value === undefined) return undefined;
    addTo(found, name, value);
  }
  return appendTerms(
    ...[...members].map(([name, [field]]) => {
      const values = found.get(name) ?? [];
      return field === 'since' || field === 'until'
        ? (values.at(-1) ?? '')
        : formatAnyOfTerm(field, values);
    }),
  );
}

function decoded(encoded: string): string | undefined {
  try {
    return decodeURIComponent(encoded);
  } catch {
    return undefined; // malformed percent-encoding
  }
}
