import * as l10n from '@vscode/l10n';
import { ownRecord } from '../subjects/ownRecord';
import type { Actor, WhyUnknown } from '../record/actors';
import { categoryOf } from '../../log/event/category';
import type { OpcodeCategory } from '../../log/reference/opcode';
import { printedActor } from '../../log/event/who';
import { rowOf } from '../record/recordLog';
import type { AuditLog } from '../../log/table/auditLog';
import { printable } from '../../log/text/printable';
import {
  type Description,
  type LinkedEvent,
  formatEventPlace,
} from '../../log/reference/description';

/** Commands that the service and HSMs send by themselves, or that a client sends before it logs in. */
const withoutLogin: ReadonlySet<OpcodeCategory | undefined> = new Set([
  'session',
  'clone',
  'backup',
  'restore',
  'certificate',
  'initialisation',
  'hsm',
  'marker',
] as const);

/**
 * Who sent the command of an event, how that is known, and where the login is.
 * @returns undefined for a command that no user sends
 */
export function describeWho(log: AuditLog, row: number): Description | undefined {
  const record = ownRecord(log);
  const actor = record.by(0, row);
  if (actor.name === undefined) {
    const needsNoUser = withoutLogin.has(categoryOf(log.table.opcode(row) ?? ''));
    if (actor.why === 'service' || (actor.why === 'no-login' && needsNoUser)) return undefined;
  }
  const original = record.copyOf(0, row);
  const login =
    actor.name === undefined || actor.login === undefined ? undefined : rowOf(actor.login);
  return {
    ...describeActor(
      actor,
      printedActor(log.table, row) !== undefined,
      login === undefined || login === row
        ? undefined
        : { place: formatEventPlace(log, login), line: log.table.line(login) },
    ),
    facts:
      original === undefined
        ? []
        : [[l10n.t('Copy of (inferred)'), formatEventPlace(log, rowOf(original))]],
  };
}

/**
 * Like `describeWho`, for an event in merged logs.
 * @param isPrinted whether the event itself prints the name
 * @param login the login, if it is a different event and can be shown
 */
export function describeActor(
  actor: Actor,
  isPrinted: boolean,
  login: Pick<LinkedEvent, 'place' | 'line'> | undefined,
): Description {
  if (actor.name === undefined) {
    const sentences = [whyUnknown(actor.why)];
    const title = actor.why === 'service' ? l10n.t('By the service') : l10n.t('By: not known');
    return { title, sentences, facts: [], link: undefined };
  }
  const name = printable(actor.name, 96);
  const isInferred = actor.sure === 'inferred';
  return {
    title: isInferred ? l10n.t('By {0} (inferred)', name) : l10n.t('By {0}', name),
    sentences: [
      isInferred
        ? actor.login === undefined
          ? l10n.t('Inferred from other events: the login itself is not in this log.')
          : l10n.t(
              'Inferred: this user logged in on the same client connection, and is the last one who did.',
            )
        : isPrinted
          ? l10n.t('The event itself names this user.')
          : l10n.t('The event has the user id, and other events give the name for that id.'),
    ],
    facts: [],
    link: undefined,
    ...(login !== undefined && { event: { name: l10n.t('Login'), ...login } }),
  };
}

function whyUnknown(why: WhyUnknown): string {
  switch (why) {
    case 'service':
      return l10n.t('The AWS CloudHSM service sends this command, not a user.');
    case 'no-login':
      return l10n.t(
        'This log shows no login that the command belongs to. The service sends commands without one.',
      );
    case 'gap':
      return l10n.t(
        'Events are missing since the last login on this connection: another user may have logged in.',
      );
    case 'several-hsms':
      return l10n.t(
        'The user cannot be determined: the log mixes several HSMs or is incomplete, and does not say which HSM wrote which event. Open the log of each HSM separately.',
      );
  }
}
