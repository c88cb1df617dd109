/** Describes a run of commands of one kind. Names from the log are quoted where needed. */
import * as l10n from '@vscode/l10n';
import { type Sharing, formatUnnamedUser } from '../../record/sharing';
import { opcodeByName } from '../../../log/reference/opcodes';
import { formatList } from '../../../log/text/lists';
import { formatInteger } from '../../../log/text/quantities';
import { commandOf, verbOf } from '../../record/commands';
import { formatLength, formatName, formatNames, formatSome, formatTimes } from '../../phrases';
import { distinct, lengthOf, type Timed } from '../../series';
import { formatKeys, mentionId, formatKeyName, type MentionedKey } from './keyWording';
import type { Sender } from './senders';
import { describeClause, formatDoer, type Doer, type Wording, nameHsm } from './wording';

/** What these sentences need to know about a command. */
export interface CommandDetails extends Timed {
  readonly opcode: string;
  readonly createsAdmin: boolean;
  readonly isActivation: boolean;
  readonly sharing: Sharing;
  readonly hsm: string;
  readonly sender?: Sender;
  readonly by: string | undefined;
  readonly shownBy?: string | undefined;
  readonly user: string | undefined;
  readonly isOwnAccount: boolean | undefined;
  readonly handles: readonly string[];
  readonly labelledKeys: readonly MentionedKey[];
  readonly labelledWrappingKey: MentionedKey | undefined;
}

/** The most users that a headline names. */
const maxInHeadline = 2;

/** The headline `escrow exported 12 keys`, and a sentence with the details. */
export function describeActions(rows: readonly CommandDetails[]): Wording {
  const action = formatPredicate(rows, true);
  const counted = isOnUnnamedKeys(rows) ? `${action} ${formatTimes(rows.length)}` : action;
  return { ...describeClause(nameSubject(rows), counted), sentence: formatActions(rows) };
}

/** Whether there are several commands on keys, and none of their events names the key. */
function isOnUnnamedKeys(rows: readonly CommandDetails[]): boolean {
  const verb = verbOf(rows[0]?.opcode ?? '');
  const isOnKeys = verb !== undefined && verb !== 'changeQuorum' && rows[0]?.user === undefined;
  return isOnKeys && rows.length > 1 && rows.every(({ handles }) => handles.length === 0);
}

/** `escrow exported 12 keys (7, 8, 9, 10, 11 and 7 more) in 4 minutes, wrapped with key 6.` */
export function formatActions(rows: readonly CommandDetails[]): string {
  let clause = describeClause(nameSubject(rows), formatPredicate(rows, false)).headline;
  if (rows.length > 1) {
    const objectOf = (row: CommandDetails): unknown =>
      row.labelledKeys.map(mentionId)[0] ?? row.user;
    const objects = new Set(rows.map(objectOf)).size;
    const length = formatLength(lengthOf(rows));
    clause =
      objects === rows.length
        ? l10n.t('{0} in {1}', clause, length)
        : objects === 1
          ? l10n.t('{0} {1} in {2}', clause, formatTimes(rows.length), length)
          : l10n.t('{0} with {1} commands in {2}', clause, formatInteger(rows.length), length);
  }
  return appendWrapping(clause, rows);
}

/** Ends a sentence about commands with the wrapping keys that the log shows. */
export function appendWrapping(clause: string, rows: readonly CommandDetails[]): string {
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
export function nameSenders(rows: readonly CommandDetails[]): Doer {
  const names = rows.map(({ by, shownBy }) => by ?? shownBy);
  if (!names.includes(undefined)) return formatUsers(distinct(names), true);
  const [only, ...others] = new Set(rows.map(({ sender }) => sender));
  const isOne = typeof only === 'symbol' && others.length === 0;
  return { phrase: isOne ? (only.description ?? '') : l10n.t('someone') };
}

/** Formats the senders for the middle of a sentence. */
export function formatSenders(rows: readonly CommandDetails[]): string {
  return formatDoer(nameSenders(rows));
}

/** An HSM is the subject of its own initialisation or erasure, which no user sends. */
function nameSubject(rows: readonly CommandDetails[]): Doer {
  const command = commandOf(rows[0] ?? {});
  return command === 'zeroize' || command === 'initialise' ? nameHsms(rows) : nameSenders(rows);
}

/** Whether each command created a key pair. Those are counted as pairs; among other keys, a pair counts as two. */
export function arePairs(rows: readonly CommandDetails[]): boolean {
  return rows.length > 0 && rows.every(({ handles }) => handles.length === 2);
}

/** `12 key pairs (7/8, 9/10, …)` */
function formatPairs(rows: readonly CommandDetails[], isShort: boolean): string {
  const count = l10n.t('{0} key pairs', formatInteger(rows.length));
  return isShort
    ? count
    : `${count} (${formatSome(rows, (row) => row.labelledKeys.map(formatKeyName).join('/'))})`;
}

/** A command in words, for a headline: `“Find keys”`. */
export function formatCommand(opcode: string): string {
  const known = opcodeByName(opcode);
  return known === undefined ? l10n.t('an unknown command') : `“${l10n.t(known.short)}”`;
}

function nameHsms(rows: readonly CommandDetails[]): Doer {
  const hsms = distinct(rows.map(({ hsm }) => hsm));
  return hsms.length === 1 ? nameHsm(hsms.join()) : l10n.t('{0} HSMs', hsms.length);
}

function formatSharing(rows: readonly CommandDetails[], keys: string, isShort: boolean): string {
  if (rows.some(({ sharing }) => sharing.users.length === 0))
    return l10n.t(isShort ? 'changed who can use {0}' : 'shared or unshared {0}', keys);
  const all = rows.flatMap(({ sharing }) => sharing.users);
  const users = distinct(
    all.map(({ id, name }) => (name ? formatName(name) : formatUnnamedUser(id))),
  );
  const whom = users.length > maxInHeadline ? formatSome(users, String) : formatList(users);
  const areAll = (verb: string): boolean => rows.every(({ sharing }) => sharing.operation === verb);
  if (areAll('share')) return l10n.t('shared {0} with {1}', keys, whom);
  const action = areAll('unshare')
    ? 'stopped sharing {0} with {1}'
    : 'shared or unshared {0} with {1}';
  return l10n.t(action, keys, whom);
}

/** What was done, without the subject: `exported 12 keys`. */
function formatPredicate(rows: readonly CommandDetails[], isShort: boolean): string {
  const [first] = rows;
  if (first === undefined) return '';
  const named = rows.flatMap(({ labelledKeys }) => labelledKeys);
  const keys = isOnUnnamedKeys(rows) ? l10n.t('keys') : formatKeys(named, isShort);
  const whom = formatUsers(distinct(rows.map(({ user }) => user)), isShort);
  const isOneHsm = rows.every(({ hsm }) => hsm === first.hsm);
  switch (verbOf(first.opcode) ?? commandOf(first)) {
    case 'create':
      return l10n.t(
        'created {0}',
        rows.length > 1 && arePairs(rows) ? formatPairs(rows, isShort) : keys,
      );
    case 'import':
      return l10n.t('imported {0}', keys);
    case 'export':
      return l10n.t('exported {0}', keys);
    case 'share':
      return formatSharing(rows, keys, isShort);
    case 'modify':
      return l10n.t('changed the attributes of {0}', keys);
    case 'delete':
      return l10n.t('deleted {0}', keys);
    case 'createUser':
      return rows.every((row) => row.createsAdmin)
        ? l10n.t('created {0} with the admin role', whom)
        : l10n.t('created {0}', whom);
    case 'deleteUser':
      return l10n.t('deleted {0}', whom);
    case 'resetPassword':
      if (first.isActivation)
        return rows.length === 1
          ? l10n.t('activated the cluster')
          : l10n.t('activated the cluster, and changed the password of {0}', whom);
      if (first.isOwnAccount === true)
        return rows.every((row) => row.by === first.by)
          ? l10n.t('changed its own password')
          : l10n.t('changed their own passwords');
      if (first.by === undefined) return l10n.t('changed the password of {0}', whom);
      return rows.every(({ user }) => user === first.user)
        ? l10n.t('reset the password of {0}', whom)
        : l10n.t('reset the passwords of {0}', whom);
    case 'changeQuorum':
      return l10n.t('changed the quorum');
    case 'extract-key':
      return rows.length === 1
        ? l10n.t('took a masked copy of {0} from {1}', keys, formatDoer(nameHsms(rows)))
        : l10n.t('took masked copies of {0} from {1}', keys, formatDoer(nameHsms(rows)));
    case 'zeroize':
      return isOneHsm ? l10n.t('was erased') : l10n.t('were erased');
    case 'initialise':
      return isOneHsm ? l10n.t('was initialised') : l10n.t('were initialised');
    default:
      return l10n.t(
        'ran {0} on {1}',
        (isShort ? formatCommand : formatName)(first.opcode),
        formatDoer(nameHsms(rows)),
      );
  }
}
