import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../../log/text/quantities';
import { copyDelayUsecs } from '../../record/tables/copies';
import { formatLength, formatName, formatTimes } from '../../phrases';
import { distinct, lengthOf } from '../../series';
import {
  arePairs,
  describeActions,
  formatCommand,
  nameSenders,
  appendWrapping,
} from './actionWording';
import type { Act, Activity } from './activity';
import type { ActionRow } from './tables/actionTable';
import { describeClause, formatDoer, type Doer, type Wording } from './wording';

/** Whose activity it is, as the subject of a clause. */
export function nameDoer({ subject, verb }: Activity): Doer {
  if (typeof subject === 'string') return formatName(subject);
  if (verb === 'backup') return l10n.t('AWS');
  if (subject === undefined) return { phrase: l10n.t('an unknown user') };
  if (typeof subject === 'symbol') return { phrase: subject.description ?? '' };
  return subject.label;
}

export function formatSubject(activity: Activity): string {
  return formatDoer(nameDoer(activity));
}

type Tense = 'present' | 'past' | 'gerund';

/**
 * `exports session keys`, `exported session keys`, `exporting session keys`
 * @param counted replaces the kind of keys or the opcode: `12 session keys`
 */
export function formatActivity(
  { verb, object, detail = '', isKindUnknown, isOfPairs }: Act,
  tense: Tense = 'present',
  counted?: string,
): string {
  const noun = isOfPairs ? l10n.t('key pairs') : l10n.t('keys');
  const lasting = l10n.t(isKindUnknown ? '{0} that may be persistent' : 'persistent {0}', noun);
  const keys = counted ?? (object === 'session keys' ? l10n.t('session {0}', noun) : lasting);
  const users = object === 'admins' ? l10n.t('admins') : l10n.t('users');
  const conjugate = (what: string, present: string, past: string, gerund: string): string =>
    l10n.t({ present, past, gerund }[tense], what);
  const changing = (what: string): string =>
    conjugate(what, 'changes {0}', 'changed {0}', 'changing {0}');
  switch (verb) {
    case 'create':
    case 'createUser':
      return conjugate(
        verb === 'create' ? keys : users,
        'creates {0}',
        'created {0}',
        'creating {0}',
      );
    case 'delete':
    case 'deleteUser':
      return conjugate(
        verb === 'delete' ? keys : users,
        'deletes {0}',
        'deleted {0}',
        'deleting {0}',
      );
    case 'import':
      return conjugate(keys, 'imports {0}', 'imported {0}', 'importing {0}');
    case 'export':
      return conjugate(keys, 'exports {0}', 'exported {0}', 'exporting {0}');
    case 'share':
      return conjugate(keys, 'shares {0}', 'shared {0}', 'sharing {0}');
    case 'copy':
      return conjugate(keys, 'copies {0}', 'copied {0}', 'copying {0}');
    case 'modify':
      return changing(l10n.t('the attributes of {0}', keys));
    case 'resetPassword':
      if (object === 'own password') return changing(l10n.t('its own password'));
      return conjugate(
        l10n.t('the passwords of {0}', users),
        'resets {0}',
        'reset {0}',
        'resetting {0}',
      );
    case 'changeQuorum':
      return changing(l10n.t('the quorum'));
    case 'login':
      return conjugate('', 'logs in', 'logged in', 'logging in');
    case 'backup':
      return conjugate(l10n.t('the cluster'), 'backs up {0}', 'backed up {0}', 'backing up {0}');
    case 'run':
      return conjugate(counted ?? formatName(detail), 'runs {0}', 'ran {0}', 'running {0}');
    case 'fail':
      return conjugate('', 'has this failure', 'had this failure', 'having this failure');
  }
}

/** Describes some acts of an activity. Persistent keys and users are named, and the rest is counted. */
export function describeActs(activity: Activity, rows: readonly ActionRow[]): Wording {
  const { verb, object } = activity;
  if (object !== 'session keys' && object !== 'cluster') return describeActions(rows);
  const describe = (action: string): Wording =>
    describeClause(
      verb === 'backup' ? nameDoer(activity) : nameSenders(rows),
      rows.length === 1 ? action : l10n.t('{0} in {1}', action, formatLength(lengthOf(rows))),
    );
  const sentence = appendWrapping(describe(formatCounted(activity, rows)).headline, rows);
  return { ...describe(formatCounted(activity, rows, commandPhrase(activity))), sentence };
}

/** The phrase that replaces an activity's opcode in a headline; undefined unless its verb is `run`. */
export function commandPhrase({ verb, detail = '' }: Act): string | undefined {
  return verb === 'run' ? formatCommand(detail) : undefined;
}

/** `imported 200 session keys`, `logged in 150 times` */
function formatCounted(activity: Activity, rows: readonly ActionRow[], command?: string): string {
  const { verb, object } = activity;
  if (object !== 'session keys' && verb !== 'copy')
    return `${formatActivity(activity, 'past', command)} ${formatTimes(rows.length)}`;
  // Count keys by their creation, because handles are reused.
  const count = distinct(
    rows.map((row) => row.key?.created?.event ?? row.handles[0] ?? row),
  ).length;
  if (
    verb === 'copy' &&
    count > 1 &&
    rows.every(({ keyAge = Infinity }) => keyAge < copyDelayUsecs)
  )
    return l10n.t('created {0} persistent keys', formatInteger(count));
  if (verb === 'copy')
    return count === 1
      ? l10n.t('copied a persistent key for other HSMs')
      : l10n.t('copied {0} persistent keys for other HSMs', formatInteger(count));
  const halves = arePairs(rows) ? 0 : rows.filter((row) => arePairs([row])).length;
  const [one, many] = arePairs(rows)
    ? ['a session key pair', '{0} session key pairs']
    : ['a session key', '{0} session keys'];
  const keys = l10n.t(count === 1 ? one : many, formatInteger(count + halves));
  return formatActivity(activity, 'past', keys);
}
