import * as l10n from '@vscode/l10n';
import type { AuditField, CertificateField, NamedField, ResponseField } from '../event/auditEvent';
import { responseOutcome } from '../event/outcome';
import { classifyUnknownOpcode, opcodeByName } from '../reference/opcodes';
import { responseByCode, responseByText } from '../reference/responses';
import { userTypeByCode, userTypeByName } from '../reference/userTypes';

/** A short hint displayed after a field's value. */
export interface ShortMeaning {
  readonly words: string;
  /** Whether the hint is guessed from the name alone. */
  readonly guess: boolean;
}

/** What an opcode does, why a command failed, which role a user type is. */
export function shortMeaning(field: AuditField | CertificateField): ShortMeaning | undefined {
  if (!('form' in field)) return undefined;
  switch (field.id) {
    case 'opcode':
      return opcodeHint(field as NamedField);
    case 'response':
      return failureHint(field as ResponseField);
    case 'userType':
    case 'targetUserType':
      return roleHint(field as NamedField);
    default:
      return undefined;
  }
}

function opcodeHint({ name }: NamedField): ShortMeaning | undefined {
  const known = opcodeByName(name);
  if (known !== undefined) return { words: l10n.t(known.short), guess: false };
  const guess = classifyUnknownOpcode(name);
  if (guess === undefined) return { words: l10n.t('unknown opcode'), guess: false };
  return { words: l10n.t('unknown opcode; by its name: {0}', guess.category), guess: true };
}

/** Success needs no hint. */
function failureHint({ code, text, verdict }: ResponseField): ShortMeaning | undefined {
  if (responseOutcome(code, verdict) !== 'failure') return undefined;
  const known = (code === undefined ? undefined : responseByCode(code)) ?? responseByText(text);
  const words = known === undefined ? l10n.t('failed; unknown code') : l10n.t(known.meaning);
  return { words: words.replace(/\.$/, ''), guess: false };
}

function roleHint({ name, code }: NamedField): ShortMeaning | undefined {
  const type = userTypeByName(name) ?? (code === undefined ? undefined : userTypeByCode(code));
  if (type === undefined) return undefined;
  const { cliRole, role } = type;
  const words =
    cliRole === undefined || cliRole === role.replaceAll(' ', '-')
      ? l10n.t(role)
      : l10n.t('{0} ({1} in CloudHSM CLI)', role, cliRole);
  return { words, guess: false };
}
