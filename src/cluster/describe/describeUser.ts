import * as l10n from '@vscode/l10n';
import { fieldOf, type AuditEvent, type NamedField } from '../../log/syntax/auditEvent';
import { outcomeOf } from '../../log/event/outcome';
import { fieldFacts } from '../../log/reference/fields';
import {
  citeFact,
  hoverTitle,
  inBold,
  inCode,
  prose,
  type HoverDescription,
} from '../../log/reference/hoverDescription';
import type { UserNameMeaning } from '../../log/reference/opcode';
import { opcodeByName } from '../../log/reference/opcodes';
import { termName } from '../../log/reference/terms';
import { userTypeByCode, userTypeByName, type UserType } from '../../log/reference/userTypes';
import type { Phrase } from '../../log/text/phrase';
import { senderPhrase } from './describeSender';
import type { HoverContext } from './hoverContext';

/** Whom the event's `User Name` means. */
function namedUserOf(event: AuditEvent): UserNameMeaning | undefined {
  if (fieldOf(event, 'targetUserName') !== undefined) return 'actor';
  return opcodeByName(fieldOf(event, 'opcode')?.name ?? '')?.users;
}

/** The sender that an event prints, or else the one that its context gives. */
export function eventSenderPhrase(event: AuditEvent, context?: HoverContext): Phrase | undefined {
  const printed = namedUserOf(event) === 'actor' ? fieldOf(event, 'userName')?.value : undefined;
  return printed === undefined ? context && senderPhrase(context) : inBold(printed);
}

/** Whose `User id` an event prints. It may be only a placeholder. */
export function userIdPhrase(id: string, event: AuditEvent, context?: HoverContext): Phrase {
  const sender = isUnconfirmedLogin(event) ? undefined : eventSenderPhrase(event, context);
  if (sender === undefined) return [];
  return prose(/^[1-9]/.test(id) ? 'The ID of {0}.' : '{0} sent this command.', sender);
}

/** Whether `User Name` is the sender or the target of the command. */
export function userNamePhrase(event: AuditEvent): Phrase {
  if (isUnconfirmedLogin(event))
    return prose('The name that the client gave. Anyone can try any name.');
  const named = namedUserOf(event);
  if (named === 'actor') return prose('The user who sent this command.');
  return named === 'target'
    ? prose('The target of this command, not necessarily its sender.')
    : prose('Either the sender of this command or its target.');
}

/** Whose role a user type is. */
export function userTypePhrase(event: AuditEvent, nameId: 'userName' | 'targetUserName'): Phrase {
  if (isUnconfirmedLogin(event)) return prose('The role that the login asked for.');
  const name = fieldOf(event, nameId);
  return name === undefined ? [] : prose('The role of {0}.', inBold(name.value));
}

export function userTypeOf({ name, code }: NamedField): UserType | undefined {
  return userTypeByName(name) ?? (code === undefined ? undefined : userTypeByCode(code));
}

export function describeUserType(field: NamedField): HoverDescription {
  const type = userTypeOf(field);
  const { reference, page } = citeFact(type ?? fieldFacts.userType);
  const inTools = type?.cliRole
    ? prose(
        'Called {0} in CloudHSM CLI, and {1} in Client SDK 3.',
        inCode(type.cliRole),
        inCode(type.short),
      )
    : [];
  return {
    title: hoverTitle(
      type ? termName(type.role) : l10n.t('Unknown user type'),
      field.name,
      field.code ?? type?.code,
    ),
    paragraphs: [],
    reference: [...reference, inTools],
    page,
  };
}

/** Whether a login failed, or lacks its response, so that its name proves nothing. */
export function isUnconfirmedLogin(event: AuditEvent): boolean {
  return fieldOf(event, 'opcode')?.name === 'CN_LOGIN' && outcomeOf(event) !== 'success';
}
