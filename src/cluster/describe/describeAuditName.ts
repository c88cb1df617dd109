/** The names of an audit log in plain text, for `explain`. */
import * as l10n from '@vscode/l10n';
import { commandTypes } from '../../log/reference/commandTypes';
import { factSentences, type Description } from '../../log/reference/description';
import { fieldFacts } from '../../log/reference/fields';
import { logTypes } from '../../log/reference/logTypes';
import type { UserNameMeaning, Opcode } from '../../log/reference/opcode';
import { formatHex } from '../../log/text/exactNumber';
import { findFieldLabel } from '../../log/syntax/labels';
import { opcodeByName, opcodeByStem } from '../../log/reference/opcodes';
import { userTypeByName } from '../../log/reference/userTypes';
import { joinPhrases } from '../../log/text/phrase';
import { describeUnknownOpcode } from './describeName';

/** A command type, a log type or a label, alone or as its line prints it: `Log type : USER_AUTH_LOG (7)`. */
export function describeAuditName(text: string): Description | undefined {
  const [, printed, value = ''] = /^(?:([^:]+):\s*)?(.+?)(?:\s*\(\w+\))?$/.exec(text) ?? [];
  const [label, word] = [findFieldLabel((printed ?? value).trim()), value.toUpperCase()];
  if (printed !== undefined && (label === undefined || value.includes(' '))) return undefined;
  const type =
    commandTypes.find(({ name, code }) => name === word || formatHex(code) === text) ??
    logTypes.find(({ name }) => name === word);
  if (type !== undefined) return { title: type.name, facts: [], ...factSentences(type) };
  // With these labels the user is asking about the value, which no table has, so the label is not explained.
  const isOfValue = label?.form === 'time' || label?.form === 'response' || label?.form === 'named';
  const fact = label && (!isOfValue || label.id === 'operation') ? fieldFacts[label.id] : undefined;
  return fact && { title: fact.name, facts: [], ...factSentences(fact) };
}

const opcodeText = /^(?:Opcode\s*:\s*|(?=CN_))([A-Z]\w{0,99})(?:\s*\((0x[\da-f]{1,16})\))?$/i;

/** What the hover says of an opcode that no table has, given its line or its name: `Opcode : CN_NEW (0x1f4)`. */
export function explainUnknownOpcode(text: string): Description | undefined {
  const [, typed, hex] = opcodeText.exec(text.trim()) ?? [];
  const name = typed?.toUpperCase();
  if (name === undefined || name.endsWith('_CMD')) return undefined;
  if (opcodeByName(name) ?? opcodeByStem(name) ?? userTypeByName(name)) return undefined;
  const code = hex === undefined ? undefined : BigInt(hex);
  const { reference, page } = describeUnknownOpcode({ name, code });
  const parts = joinPhrases(reference).map((part) => part.text);
  return {
    title: l10n.t('Unknown opcode {0}', hex === undefined ? name : `${name} (${hex})`),
    sentences: [parts.join('')],
    facts: [],
    link: page?.url,
  };
}

const namedUsers: Readonly<Record<UserNameMeaning, string>> = {
  actor: 'the sender',
  target: 'the target, not the sender',
  unstated: 'either the sender or the target',
};

/**
 * An opcode's meaning, its category, what its user and keys are, and its commands.
 * @param name differs from the opcode's for a form that AWS does not list
 */
export function explainOpcode(opcode: Opcode, name = opcode.name): Description {
  const { sentences, ...links } = factSentences(opcode);
  const { code, category, users, key, publicKey, causedBy = {} } = opcode;
  const isListed = name === opcode.name;
  const unlisted = l10n.t('AWS does not list this opcode. It is read as {0}.', opcode.name);
  const facts = [
    [l10n.t('Category'), l10n.t(category)],
    [l10n.t('User name'), users && l10n.t(namedUsers[users])],
    [l10n.t('Key handle'), key && l10n.t(key)],
    [l10n.t('Public key handle'), publicKey && l10n.t(publicKey)],
    ...Object.entries(causedBy).map(
      ([tool, commands]) => [l10n.t('In {0}', tool), commands.join(', ')] as const,
    ),
  ] as const;
  return {
    title: l10n.t(
      'Opcode {0}',
      isListed && code !== undefined ? `${name} (${formatHex(code)})` : name,
    ),
    sentences: isListed ? sentences : [unlisted, ...sentences],
    facts: facts.flatMap(([label, value]) =>
      value === undefined ? [] : [[label, value] as const],
    ),
    ...links,
  };
}
