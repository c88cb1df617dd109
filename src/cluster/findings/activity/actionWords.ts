import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import { formatKeys } from '../keyWords';
import { formatLength, formatName, formatNames, formatSender, formatTimes } from '../phrases';
import { distinct, lengthOf } from '../series';
import type { ActionRow } from './tables/actionTable';

/** Describes a run of commands of one kind. Names from the log are quoted where needed. */

const verbs = {
  CN_GENERATE_KEY: 'create',
  CN_GENERATE_KEY_PAIR: 'create',
  CN_DERIVE_KEY: 'create',
  CN_UNWRAP_KEY: 'import',
  CN_CREATE_OBJECT: 'import',
  CN_WRAP_KEY: 'export',
  CN_SHARE_OBJECT: 'share',
  CN_MODIFY_OBJECT: 'modify',
  CN_TOMBSTONE_OBJECT: 'delete',
  CN_DESTROY_OBJECT: 'delete',
  CN_CREATE_USER: 'createUser',
  CN_CREATE_CO: 'createUser',
  CN_DELETE_USER: 'deleteUser',
  CN_CHANGE_PSWD: 'resetPassword',
  CN_SET_M_VALUE: 'changeQuorum',
} as const;

export type Verb = (typeof verbs)[keyof typeof verbs];

const verbsByOpcode: ReadonlyMap<string, Verb> = new Map(Object.entries(verbs));

/** What a command does to keys or users, by the documented name of its opcode. */
export function verbOf(opcode: string): Verb | undefined {
  return verbsByOpcode.get(opcode);
}

/** The most that a headline names. */
const maxInHeadline = 2;

/** `escrow exported 12 keys` */
export function actionHeadline(rows: readonly ActionRow[]): string {
  const clause = clauseOf(rows, true);
  return isOnUnnamedKeys(rows) ? `${clause} ${formatTimes(rows.length)}` : clause;
}

/** Whether there are several commands on keys, and none of their events names the key. */
function isOnUnnamedKeys(rows: readonly ActionRow[]): boolean {
  const verb = verbOf(rows[0]?.opcode ?? '');
  const isOnKeys = verb !== undefined && verb !== 'changeQuorum' && rows[0]?.user === undefined;
  return isOnKeys && rows.length > 1 && rows.every(({ handles }) => handles.length === 0);
}

/** `escrow exported 12 keys (7, 8, 9, 10, 11 and 7 more) in 4 minutes, wrapped with key 6.` */
export function actionSentence(rows: readonly ActionRow[]): string {
  let clause = clauseOf(rows, false);
  if (rows.length > 1) {
    const objects = new Set(rows.map((row) => row.handles[0] ?? row.user)).size;
    const length = formatLength(lengthOf(rows));
    clause =
      objects === rows.length
        ? l10n.t('{0} in {1}', clause, length)
        : objects === 1
          ? l10n.t('{0} {1} in {2}', clause, formatTimes(rows.length), length)
          : l10n.t('{0} with {1} commands in {2}', clause, formatInteger(rows.length), length);
  }
  return withWrapping(clause, rows);
}

/** Ends a sentence about commands with the wrapping keys that the log shows. */
export function withWrapping(clause: string, rows: readonly ActionRow[]): string {
  const wrapping = rows.flatMap(({ labelledWrappingKey }) => labelledWrappingKey ?? []);
  if (wrapping.length === 0) return `${clause}.`;
  if (wrapping.length === rows.length)
    return l10n.t('{0}, wrapped with {1}.', clause, formatKeys(wrapping));
  return l10n.t(
    '{0}. The log shows the wrapping key of {1} of these: {2}.',
    clause,
    formatInteger(wrapping.length),
    formatKeys(wrapping),
  );
}

/** `a`, `a and b`, `12 users (a, b, …)` */
export function formatUsers(names: readonly string[], isShort: boolean): string {
  if (names.length === 0) return l10n.t('a user');
  if (names.length === 1) return formatNames(names);
  if (names.length === maxInHeadline) return l10n.t('{0} and {1}', ...names.map(formatName));
  const count = l10n.t('{0} users', formatInteger(names.length));
  return isShort ? count : `${count} (${formatNames(names)})`;
}

/** Who sent some commands. Names are given only if they are known for every command. */
export function formatSenders(rows: readonly ActionRow[]): string {
  const names = rows.map(({ by }) => by);
  return names.includes(undefined) ? formatSender(undefined) : formatUsers(distinct(names), true);
}

function clauseOf(rows: readonly ActionRow[], isShort: boolean): string {
  const [first] = rows;
  if (first === undefined) return '';
  const { opcode } = first;
  const by = formatSenders(rows);
  const named = rows.flatMap(({ labelledKeys }) => labelledKeys);
  const keys = isOnUnnamedKeys(rows) ? l10n.t('keys') : formatKeys(named, isShort);
  const whom = formatUsers(distinct(rows.map(({ user }) => user)), isShort);
  const hsms = distinct(rows.map((row) => row.hsm));
  const hsm = hsms.length === 1 ? formatName(first.hsm) : l10n.t('{0} HSMs', hsms.length);
  switch (verbOf(opcode) ?? opcode) {
    case 'create':
      return l10n.t('{0} created {1}', by, keys);
    case 'import':
      return l10n.t('{0} imported {1}', by, keys);
    case 'export':
      return l10n.t('{0} exported {1}', by, keys);
    case 'share':
      return isShort
        ? l10n.t('{0} changed who can use {1}', by, keys)
        : l10n.t('{0} shared or unshared {1}', by, keys);
    case 'modify':
      return l10n.t('{0} changed the attributes of {1}', by, keys);
    case 'delete':
      return l10n.t('{0} deleted {1}', by, keys);
    case 'createUser':
      return rows.every((row) => row.opcode === 'CN_CREATE_CO')
        ? l10n.t('{0} created {1} with the admin role', by, whom)
        : l10n.t('{0} created {1}', by, whom);
    case 'deleteUser':
      return l10n.t('{0} deleted {1}', by, whom);
    case 'resetPassword':
      if (first.isOwnAccount === true)
        return rows.every((row) => row.by === first.by)
          ? l10n.t('{0} changed its own password', by)
          : l10n.t('{0} changed their own passwords', by);
      if (first.by === undefined) return l10n.t('{0} changed the password of {1}', by, whom);
      return rows.every(({ user }) => user === first.user)
        ? l10n.t('{0} reset the password of {1}', by, whom)
        : l10n.t('{0} reset the passwords of {1}', by, whom);
    case 'changeQuorum':
      return l10n.t('{0} changed the quorum', by);
    case 'CN_EXTRACT_MASKED_OBJECT_USER':
      return l10n.t('{0} copied {1} out of {2}', by, keys, hsm);
    case 'CN_ZEROIZE':
      return hsms.length === 1 ? l10n.t('{0} was erased', hsm) : l10n.t('{0} were erased', hsm);
    case 'CN_INIT_TOKEN':
      return hsms.length === 1
        ? l10n.t('{0} was initialised', hsm)
        : l10n.t('{0} were initialised', hsm);
    default:
      return l10n.t('{0} ran {1} on {2}', by, formatName(opcode), hsm);
  }
}
