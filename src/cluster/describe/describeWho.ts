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

/** Adds the sender to what is said about an event's opcode, unless the event names the sender. */
export function withSender(description: Description, log: AuditLog, row: number): Description {
  const who = describeWho(log, row);
  if (who === undefined) return description;
  const isPrinted = printedActor(log.table, row) !== undefined;
  const sender = isPrinted ? [] : [[who.title, who.sentences.join(' ')] as const];
  return {
    ...description,
    facts: [...description.facts, ...sender, ...who.facts],
    ...(who.event && { event: who.event }),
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
    const sentences = [l10n.t(whyUnknown[actor.why])];
    const title = actor.why === 'service' ? l10n.t('By the service') : l10n.t('Sender not known');
    return { title, sentences, facts: [], link: undefined };
  }
  const name = printable(actor.name, 96);
  const isInferred = actor.sure === 'inferred';
  return {
    title: isInferred ? l10n.t('By {0} (inferred)', name) : l10n.t('By {0}', name),
    sentences: [
      isInferred
        ? actor.login === undefined
          ? l10n.t('Other events point to this user, but the login is not in this log.')
          : l10n.t('This is the last user who logged in on the same client connection.')
        : isPrinted
          ? l10n.t('The event itself names this user.')
          : l10n.t('The event has the user’s ID, and other events give the name.'),
    ],
    facts: [],
    link: undefined,
    ...(login !== undefined && { event: { name: l10n.t('Login'), ...login } }),
  };
}

const whyUnknown: Readonly<Record<WhyUnknown, string>> = {
  service: 'The AWS CloudHSM service sends this command, not a user.',
  'no-login': 'This log has no login for the command. AWS sends its own commands without one.',
  gap: 'Events are missing since the last login on this connection: another user may have logged in.',
  layout: 'In this log, session handles do not tie commands to logins, so no user is inferred.',
  'several-hsms':
    'The user cannot be determined: the log mixes several HSMs or is incomplete, and does not say which HSM wrote which event. Open the log of each HSM separately.',
};
