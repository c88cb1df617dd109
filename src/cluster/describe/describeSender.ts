import * as l10n from '@vscode/l10n';
import { categoryOf } from '../../log/event/category';
import { printedSenderName } from '../../log/table/sender';
import {
  hoverTitle,
  inBold,
  prose,
  type HoverDescription,
} from '../../log/reference/hoverDescription';
import type { OpcodeCategory } from '../../log/reference/opcode';
import { opcodeByName } from '../../log/reference/opcodes';
import type { Phrase } from '../../log/text/phrase';
import type { CommandSender, UnknownSenderReason } from '../record/senders';
import { toEventRef } from '../record/recordLog';
import { linkEvent, type HoverContext } from './hoverContext';

const serviceCategories: ReadonlySet<OpcodeCategory | undefined> = new Set([
  'clone',
  'backup',
  'restore',
  'certificate',
  'initialisation',
  'hsm',
  'marker',
] as const);

/** Whether an opcode is part of running the HSM, which is AWS's job. */
export function isServiceOpcode(name: string): boolean {
  return serviceCategories.has(opcodeByName(name)?.category) || name === 'CN_CREATE_APPLIANCE_USER';
}

/** Whether a command is only sent after a login. A client opens its sessions before it logs in. */
export function needsLogin(name: string): boolean {
  return categoryOf(name) !== 'session' && (!isServiceOpcode(name) || name === 'UNKNOWN_OPCODE');
}

const whyUnknown: Readonly<Record<UnknownSenderReason, string>> = {
  service: 'AWS does this itself, without a login.',
  'no-login': 'The sender is unknown: this log has no current login for the session.',
  gap: 'The sender is unknown: events are missing since the last login.',
  layout: 'The sender is unknown: in this log, session handles do not tie commands to logins.',
  'several-hsms':
    'The sender is unknown: this log is incomplete, or mixes HSMs without naming them.',
};

function senderOf({ record, logNumber, row }: HoverContext): CommandSender | undefined {
  return record?.senderAt(logNumber, row);
}

/** A sender's name, marked if it is inferred; undefined if it is unknown. */
export function senderNamePhrase({ name, sure }: CommandSender): Phrase | undefined {
  if (name === undefined) return undefined;
  return sure === 'recorded' ? inBold(name) : prose('{0} (inferred)', inBold(name));
}

/** The sender's name, and what it is inferred from; undefined if the sender is unknown. */
export function senderPhrase(context: HoverContext): Phrase | undefined {
  const sender = senderOf(context);
  if (sender?.name === undefined) return undefined;
  if (sender.sure === 'recorded' || sender.login === undefined) return senderNamePhrase(sender);
  const login = linkEvent(context, l10n.t('the login'), sender.login);
  return prose('{0} (inferred from {1})', inBold(sender.name), login);
}

/** Why no sender is named; undefined if one is, or if the command needs none. */
export function unknownSenderPhrase(context: HoverContext): Phrase | undefined {
  const sender = senderOf(context);
  if (sender === undefined || sender.name !== undefined) return undefined;
  const name = context.log.table.opcode(context.row) ?? '';
  if (context.mayHaveUnreadLogin === true)
    return prose('The sender is unknown: the login may be in the time that was not read.');
  if (sender.why !== 'no-login' || needsLogin(name)) return prose(whyUnknown[sender.why]);
  return categoryOf(name) === 'session' ? undefined : prose(whyUnknown.service);
}

/** Which login a session belongs to. No event records that, even if it names its user. */
export function sessionPhrase(context: HoverContext): Phrase {
  const sender = senderOf(context);
  if (sender?.name === undefined || sender.login === undefined) return [];
  if (sender.login === toEventRef(context.logNumber, context.row))
    return prose('The session in which {0} logged in.', inBold(sender.name));
  const login = linkEvent(context, l10n.t('the login'), sender.login);
  return prose('Belongs to {0} by {1} (inferred).', login, inBold(sender.name));
}

/** Explains the column of senders in a decoded view. */
export function describeSenderColumn(context: HoverContext): HoverDescription | undefined {
  const [sender, phrase] = [senderOf(context), senderPhrase(context)];
  const sentence = phrase ? prose('Sent by {0}.', phrase) : unknownSenderPhrase(context);
  if (sender === undefined || sentence === undefined) return undefined;
  const isPrinted = printedSenderName(context.log.table, context.row) !== undefined;
  const evidence =
    sender.sure !== 'recorded'
      ? 'If an event names no sender, it is taken to be the last user who logged in on the same connection.'
      : isPrinted
        ? 'The event itself names this user.'
        : 'The event identifies this user, and other events confirm the name.';
  return {
    title: hoverTitle(l10n.t('Sender'), sender.name),
    paragraphs: [sentence],
    reference: [prose(evidence)],
  };
}
