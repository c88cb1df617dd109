import * as l10n from '@vscode/l10n';
import type {
  AuditField,
  CertificateField,
  NamedField,
  ResponseField,
} from '../../log/syntax/auditEvent';
import { responseOutcome } from '../../log/event/outcome';
import { classifyUnknownOpcode, opcodeByName } from '../../log/reference/opcodes';
import { termName } from '../../log/reference/terms';
import { responseOf } from './describeResponse';
import { userTypeOf } from './describeUser';

/** A hint after a field's value: what an opcode does, why a command failed, which role a user type is. A hint that only repeats the value is left out. */
export function describeFieldBriefly(field: AuditField | CertificateField): string | undefined {
  if (!('form' in field)) return undefined;
  switch (field.id) {
    case 'opcode':
      return unlessRepeated(opcodeHint(field as NamedField), field as NamedField);
    case 'response':
      return failureHint(field as ResponseField);
    case 'userType':
    case 'targetUserType':
      return unlessRepeated(roleHint(field as NamedField), field as NamedField);
    default:
      return undefined;
  }
}

/** These add nothing to a name such as `CN_LOGIN` or `CN_ZEROIZE`. */
const impliedWords = ['user', 'hsm'];

function unlessRepeated(hint: string | undefined, { name }: NamedField): string | undefined {
  const known = [...name.toLowerCase().split('_'), ...impliedWords];
  const words = hint?.toLowerCase().split(' ');
  return words?.every((word) => known.includes(word)) === true ? undefined : hint;
}

function opcodeHint({ name }: NamedField): string {
  const known = opcodeByName(name);
  if (known !== undefined) return l10n.t(known.short);
  const guess = classifyUnknownOpcode(name);
  if (guess === undefined) return l10n.t('unknown opcode');
  return l10n.t('unknown opcode, probably about: {0}', guess.category);
}

/** Success needs no hint. */
function failureHint(field: ResponseField): string | undefined {
  if (responseOutcome(field.code, field.verdict) !== 'failure') return undefined;
  const known = responseOf(field);
  const text = known === undefined ? l10n.t('Failed with an unknown code') : l10n.t(known.meaning);
  return text.replace(/\.$/, '');
}

function roleHint(field: NamedField): string | undefined {
  const type = userTypeOf(field);
  return type && termName(type.role);
}
