import * as l10n from '@vscode/l10n';
import { distance as editDistance } from 'fastest-levenshtein';

/** The search fields and their descriptions. */
export const searchFields = {
  user: () => l10n.t('done by or to this user: alice, led*'),
  by: () => l10n.t('done by this user'),
  key: () => l10n.t('on the key with this handle or label'),
  is: () => l10n.t('outcome: failed, ok or unknown'),
  what: () => l10n.t('category, such as “key export”'),
  hsm: () => l10n.t('from the HSM whose name starts with this'),
  opcode: () => l10n.t('this command: CN_LOGIN, login or 0xd'),
  response: () => l10n.t('this response: its code or its text'),
  session: () => l10n.t('with this session handle'),
  connection: () => l10n.t('on the same connection as this session handle'),
  seq: () => l10n.t('this sequence number'),
  start: () => l10n.t('with this reboot counter'),
  since: () => l10n.t('at or after this time: 2h, 03:05, 2026-03-12, …'),
  until: () => l10n.t('before this time'),
} as const;

export type SearchField = keyof typeof searchFields;

/** The headings of the explorer's filters that are not the name of their field. */
const aliases = { who: 'by', outcome: 'is' } as const satisfies Record<string, SearchField>;

/** Everything that can stand before a colon, each field followed by its alias. */
export const fieldsByName: ReadonlyMap<string, SearchField> = new Map(
  (Object.keys(searchFields) as SearchField[]).flatMap((field) => [
    [field, field] as const,
    ...Object.entries(aliases).filter(([, meant]) => meant === field),
  ]),
);

/** Common wrong guesses at field names. */
const otherNames: Readonly<Record<string, SearchField>> = {
  actor: 'by',
  name: 'user',
  username: 'user',
  target: 'user',
  handle: 'key',
  label: 'key',
  result: 'is',
  status: 'is',
  category: 'what',
  stream: 'hsm',
  logstream: 'hsm',
  host: 'hsm',
  action: 'opcode',
  command: 'opcode',
  op: 'opcode',
  code: 'response',
  error: 'response',
  sequence: 'seq',
  reboot: 'start',
  from: 'since',
  after: 'since',
  time: 'since',
  to: 'until',
  before: 'until',
};

export function searchFieldOf(name: string): SearchField | undefined {
  return fieldsByName.get(name.toLowerCase());
}

/** The field that a name stands for, or is a common guess at. */
export function namedField(name: string): SearchField | undefined {
  const lower = name.toLowerCase();
  return Object.hasOwn(otherNames, lower) ? otherNames[lower] : searchFieldOf(name);
}

/** Suggests a field for an unknown name. */
export function likelyField(name: string): string | undefined {
  const lower = name.toLowerCase();
  return (
    namedField(name) ??
    [...fieldsByName.keys()].find(
      (field) =>
        lower.startsWith(field) ||
        (lower.length > 1 && field.startsWith(lower)) ||
        (field.length > 3 && lower.length < 12 && editDistance(lower, field) === 1),
    )
  );
}
