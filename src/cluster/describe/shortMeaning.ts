import * as l10n from '@vscode/l10n';
import type {
  AuditField,
  CertificateField,
  NamedField,
  ResponseField,
} from '../../log/syntax/auditEvent';
import { responseOutcome } from '../../log/event/outcome';
import type { Opcode } from '../../log/reference/opcode';
import { classifyUnknownOpcode, opcodeByName } from '../../log/reference/opcodes';
import { termName } from '../../log/reference/terms';
import { responseOf } from './describeResponse';
import { userTypeOf } from './describeUser';

/**
 * A hint after a field's value: what an opcode does, why a command failed, which role a user type is. A hint that only repeats the value is left out.
 * @param opcode as `opcodeOfEvent` words it
 */
export function describeFieldBriefly(
  field: AuditField | CertificateField,
  opcode?: Opcode,
): string | undefined {
  if (!('form' in field)) return undefined;
  switch (field.id) {
    case 'opcode':
      return unlessRepeated(opcodeHint(field as NamedField, opcode), field as NamedField);
    case 'response':
      return failureHint(field as ResponseField);
    case 'userType':
    case 'targetUserType':
      return roleHint(field as NamedField);
    default:
      return undefined;
  }
}

/** These add nothing to a name such as `CN_LOGIN` or `CN_ZEROIZE`. */
const impliedWords = ['user', 'hsm', 'or'];

/** What hints say for the parts of a name that they do not just spell out. */
const synonyms: ReadonlyMap<string, string> = new Map([
  ['begin', 'start'],
  ['get', 'read'],
  ['info', 'read'],
]);

/** A name with one of these parts always gets its hint. */
const abbreviations = new Set(['cert', 'enc', 'gen', 'init', 'nodeid', 'pswd']);

/** Compares stems, so that `AUTHORIZE` matches "authorisation". */
function unlessRepeated(hint: string, { name }: NamedField): string | undefined {
  const parts = name.toLowerCase().split('_');
  if (parts.some((part) => abbreviations.has(part))) return hint;
  const known = [...impliedWords, ...parts.flatMap((part) => synonyms.get(part) ?? [])];
  const stems = parts.filter(({ length }) => length > 2).map((part) => part.slice(0, 4));
  const isInName = (word: string): boolean =>
    known.includes(word) || stems.some((stem) => word.startsWith(stem));
  return hint
    .toLowerCase()
    .match(/\p{L}+/gu)
    ?.every(isInName) === true
    ? undefined
    : hint;
}

function opcodeHint({ name }: NamedField, ofEvent: Opcode | undefined): string {
  const known = ofEvent?.name === name ? ofEvent : opcodeByName(name);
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

/** Says that it is a role: below a user's name, "admin" alone reads as a second user. */
function roleHint(field: NamedField): string | undefined {
  const type = userTypeOf(field);
  const role = type && unlessRepeated(termName(type.role), field);
  return role && l10n.t('role: {0}', role);
}
