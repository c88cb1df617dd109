import * as l10n from '@vscode/l10n';
import { fieldOf, type AuditEvent, type NamedField } from '../../log/syntax/auditEvent';
import { outcomeOf } from '../../log/event/outcome';
import { inBold, inCode, prose, type HoverDescription } from '../../log/reference/hoverDescription';
import type { Opcode } from '../../log/reference/opcode';
import { joinPhrases, type Phrase } from '../../log/text/phrase';
import { keysPhrase } from './describeHandle';
import { describeOpcode } from './describeName';
import { responseOf } from './describeResponse';
import { eventSenderPhrase, isUnconfirmedLogin } from './describeUser';
import { isServiceOpcode, unknownSenderPhrase } from './describeSender';
import { findDestroyedKind, opcodeOfEvent } from './eventOpcode';
import { linkEvent, type HoverContext } from './hoverContext';

/** An opcode in its event: who did what, or what failed. The remedy is left to the response. */
export function describeCommand(
  field: NamedField,
  event: AuditEvent,
  context?: HoverContext,
): HoverDescription {
  const keyKind =
    context && findDestroyedKind(context.cluster?.record, context.logNumber, context.row);
  const opcode = opcodeOfEvent(event, keyKind);
  const sender = eventSenderPhrase(event, context);
  const command = { opcode, event, sender, target: targetPhrase(opcode, event, context) };
  const outcome = outcomeOf(event);
  const success = outcome === 'success' ? successSentence(command) : undefined;
  const original = context?.record?.originalOf(context.logNumber, context.row);
  const story = joinPhrases([
    outcome === 'failure' ? failureSentence(command) : (success ?? sentBySentence(command)),
    sender ? undefined : context && unknownSenderPhrase(context),
    context && original !== undefined
      ? prose(
          'It matches {0} (inferred).',
          linkEvent(context, l10n.t('another HSM’s event'), original),
        )
      : undefined,
  ]);
  // A sentence on success already gives the meaning, and the note is about successes.
  const cited = success ? 'note' : outcome === 'failure' ? 'none' : 'all';
  const general = describeOpcode(field, cited, opcode);
  return { ...general, paragraphs: [...general.paragraphs, story] };
}

interface SentCommand {
  readonly opcode: Opcode | undefined;
  readonly event: AuditEvent;
  readonly sender: Phrase | undefined;
  /** The user or the keys that it was about. */
  readonly target: Phrase | undefined;
}

function targetPhrase(
  opcode: Opcode | undefined,
  event: AuditEvent,
  context?: HoverContext,
): Phrase | undefined {
  if (opcode?.users === undefined)
    return keysPhrase(event, opcode?.publicKey !== undefined, context);
  const name = fieldOf(event, 'targetUserName') ?? fieldOf(event, 'userName');
  return opcode.users === 'actor' ? undefined : name && inBold(name.value);
}

function sentBySentence({ event, sender }: SentCommand): Phrase | undefined {
  const sentence = isUnconfirmedLogin(event)
    ? 'A client asked to log in as {0}.'
    : '{0} sent this command.';
  return sender && prose(sentence, sender);
}

/** @returns undefined if the event lacks what the sentence names */
function successSentence(command: SentCommand): Phrase | undefined {
  const { opcode, event, sender, target } = command;
  if (opcode === undefined) return undefined;
  const type = fieldOf(event, 'targetUserType') ?? fieldOf(event, 'userType');
  const sentence =
    opcode.name === 'CN_CHANGE_PSWD' && type?.name === 'CN_CRYPTO_PRE_OFFICER'
      ? 'Activated the cluster by changing the password of {0}.'
      : (opcode.happened ?? `${opcode.done}.`);
  if (target === undefined && sentence.includes('{0}')) return undefined;
  // The service's sentences may have a subject of their own: "Backup started."
  if (sender === undefined || isServiceOpcode(opcode.name))
    return joinPhrases([prose(sentence, target ?? ''), sentBySentence(command)]);
  const predicate = sentence.charAt(0).toLowerCase() + sentence.slice(1);
  return joinPhrases([sender, prose(predicate, target ?? '')]);
}

function failureSentence({ opcode, event, sender, target }: SentCommand): Phrase {
  const response = fieldOf(event, 'response');
  const short = response && responseOf(response)?.short;
  const reason = short === undefined ? inCode(response?.value ?? '') : l10n.t(short);
  if (opcode?.command === 'login' && sender !== undefined)
    return prose('The login of {0} failed: {1}.', sender, reason);
  const failure =
    target === undefined
      ? prose('The command failed: {0}.', reason)
      : opcode?.users === undefined
        ? prose('The command failed for key {0}: {1}.', target, reason)
        : prose('The command failed for user {0}: {1}.', target, reason);
  return joinPhrases([failure, sender && prose('{0} sent it.', sender)]);
}
