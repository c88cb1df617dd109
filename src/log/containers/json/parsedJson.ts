import { plainName } from '../fields/fieldNames';
import { isNullPlaceholder } from '../fields/nullPlaceholders';

export type JsonMembers = Readonly<Record<string, unknown>>;

/** Undefined if the text is not JSON. */
export function tryParseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined; // the caller reads what it can
  }
}

export function asJsonMembers(value: unknown): JsonMembers | undefined {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
    ? (value as JsonMembers)
    : undefined;
}

/** A member of a struct as Athena and CloudTrail Lake print it: `{type=IAMUser, arn=…}`. */
const structMember = /\b(\w+)=(?:(?=\[?\{)|(.*?)(?=, \w+=|\}[,}\]]|\}$))/gs;

/** A string or a constant in a dictionary as Python prints it: `{'type': 'Root', 'arn': None}`. */
const pythonValue = /u?(['"])((?:\\.|[^\\])*?)(?:\1|\\?$)|True|False|None/gs;

/** Rewrites a struct or a dictionary as JSON. */
function asJson(text: string): string {
  if (/^\[?\{\w+=.*\}\]?$/s.test(text))
    return text.replace(structMember, (_, name: string, own?: string) => {
      return `"${name}":${own === undefined ? '' : JSON.stringify(own)}`;
    });
  if (!/^\[?\{?u?'/.test(text)) return text;
  return text.replace(pythonValue, (word, _, own?: string) => {
    if (own !== undefined) return JSON.stringify(own.replace(/\\(['\\])/g, '$1'));
    return word === 'None' ? 'null' : word.toLowerCase();
  });
}

/** Undoes what a table does to a value: objects as text, numbered items, and words for null. */
function restoreCell(value: unknown): unknown {
  if (typeof value !== 'string')
    return asJsonMembers(value)?.[0] ? Object.values(value as JsonMembers) : value;
  if (/^\s*[[{].*[\]}]\s*$/s.test(value)) return tryParseJson(asJson(value)) ?? value;
  return value && !isNullPlaceholder(value) ? value : null;
}

/**
 * The values at a path, which may lead through JSON in a string. A list gives its items. A name may
 * be spelled in any way: `eventName`, `EventName`, `event_name`, `Event name`.
 */
export function valuesAt(value: unknown, ...[name, ...rest]: string[]): readonly unknown[] {
  const inner = restoreCell(value) ?? [];
  const items: readonly unknown[] = Array.isArray(inner) ? inner : [inner];
  if (name === undefined) return items;
  return items.flatMap((item) => {
    const members = asJsonMembers(item) ?? {};
    const key = name in members ? name : Object.keys(members).find((own) => isSameName(own, name));
    return key === undefined ? [] : valuesAt(members[key], ...rest);
  });
}

/** Compares names regardless of spelling. Tests the last letter first, which rules out most quickly. */
function isSameName(one: string, other: string): boolean {
  const isNear = one.at(-1)?.toLowerCase() === other.at(-1)?.toLowerCase();
  return isNear && plainName(one) === plainName(other);
}

/** Like `valuesAt`, for strings, numbers and booleans. */
export function textsAt(value: unknown, ...path: readonly string[]): readonly string[] {
  return valuesAt(value, ...path).flatMap((one) => leafText(one) ?? []);
}

/** Undefined for null, objects and lists. */
export function leafText(value: unknown): string | undefined {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  return typeof value === 'string' ? value : undefined;
}
