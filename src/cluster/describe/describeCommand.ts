import * as l10n from '@vscode/l10n';
import {
  fieldOf,
  type AuditEvent,
  type NamedField,
  type ResponseField,
} from '../../log/event/auditEvent';
import { outcomeOf, responseOutcome } from '../../log/event/outcome';
import { allCitations, factSentences, type ValueWords } from '../../log/reference/description';
import type { Opcode } from '../../log/reference/opcode';
import { opcodeByName } from '../../log/reference/opcodes';
import { formatHex } from '../../log/text/exactNumber';
import { quoted } from '../../log/text/printable';
import { eitherKey, keysOf } from './describeHandle';
import { codeWarning, describeOpcode, toolFacts } from './describeName';
import { describeResponse, responseOf } from './describeResponse';

/** An opcode in its event: what was done, or what failed and what to do. */
export function describeCommand(field: NamedField, event: AuditEvent): ValueWords {
  const opcode = opcodeByName(field.name);
  const response = outcomeOf(event) === 'failure' ? fieldOf(event, 'response') : undefined;
  const failure = response && describeResponse(response);
  if (opcode === undefined) {
    const unknown = describeOpcode(field);
    return { ...unknown, facts: [...(failure?.facts ?? []), ...unknown.facts] };
  }
  const warning = codeWarning(opcode, field.code);
  if (response === undefined || failure === undefined) {
    const own = factSentences(opcode, successSentence(opcode, event));
    return { ...own, sentences: [...warning, ...own.sentences], facts: toolFacts(opcode) };
  }
  // The note describes a success.
  const own = factSentences(opcode);
  return {
    sentences: [...warning, failureSentence(opcode, response, event)],
    facts: [...failure.facts, ...toolFacts(opcode)],
    link: own.link ?? failure.link,
    citations: allCitations(own, failure),
  };
}

/** A response in its event; undefined if it cannot be read. */
export function describeOutcome(field: ResponseField, event: AuditEvent): ValueWords | undefined {
  const { code, verdict } = field;
  switch (responseOutcome(code, verdict)) {
    case 'success': {
      const opcode = opcodeByName(fieldOf(event, 'opcode')?.name ?? '');
      if (opcode === undefined) return { sentences: [l10n.t('The command succeeded.')] };
      const done = successSentence(opcode, event) ?? '';
      return { sentences: [l10n.t('{0} succeeded. {1}', opcode.name, done).trimEnd()] };
    }
    case 'failure': {
      const words = describeResponse(field);
      const inHex = code ? [[l10n.t('Code in client tools'), formatHex(code)] as const] : [];
      return { ...words, facts: [...words.facts, ...inHex] };
    }
    case 'unknown':
      return undefined;
  }
}

/** @returns undefined if the event does not say that it succeeded, or lacks what the sentence names */
function successSentence(opcode: Opcode, event: AuditEvent): string | undefined {
  if (outcomeOf(event) !== 'success') return undefined;
  const { happened, done } = opcode;
  const subject = userOf(opcode, event) ?? keyOf(opcode, event);
  const type = fieldOf(event, 'targetUserType') ?? fieldOf(event, 'userType');
  const isFirstOfficer = type?.name === 'CN_CRYPTO_PRE_OFFICER';
  if (opcode.name === 'CN_CHANGE_PSWD' && isFirstOfficer && subject !== undefined)
    return l10n.t('Activated the cluster by changing the password of {0}.', subject);
  if (subject === undefined && (happened ?? done).includes('{0}')) return undefined;
  return happened === undefined
    ? `${l10n.t(done, subject ?? '')}.`
    : l10n.t(happened, subject ?? '');
}

/** `Login failed for user "bob": wrong password.` */
function failureSentence(opcode: Opcode, response: ResponseField, event: AuditEvent): string {
  const failed =
    opcode.failed === undefined
      ? l10n.t('“{0}” failed', l10n.t(opcode.short))
      : l10n.t(opcode.failed);
  const short = responseOf(response)?.short;
  const why = short === undefined ? quoted(response.value, 96) : l10n.t(short);
  const [user, key] = [userOf(opcode, event), keyOf(opcode, event)];
  if (user !== undefined) return l10n.t('{0} for user {1}: {2}.', failed, user, why);
  return key === undefined
    ? l10n.t('{0}: {1}.', failed, why)
    : l10n.t('{0} for key {1}: {2}.', failed, key, why);
}

function userOf({ users }: Opcode, event: AuditEvent): string | undefined {
  if (users === undefined) return undefined;
  const target = users === 'actor' ? undefined : fieldOf(event, 'targetUserName');
  const name = target ?? fieldOf(event, 'userName');
  return name && quoted(name.value, 96);
}

function keyOf({ users, publicKey }: Opcode, event: AuditEvent): string | undefined {
  if (users !== undefined) return undefined;
  const [first, second] = new Set(keysOf(event).map(({ number }) => String(number)));
  return first === undefined || second === undefined || publicKey === undefined
    ? (eitherKey(event) ?? first)
    : l10n.t('{0} and {1}', first, second);
}
