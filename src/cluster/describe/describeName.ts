import * as l10n from '@vscode/l10n';
import type { NamedField } from '../../log/event/auditEvent';
import { printable } from '../../log/text/printable';
import { commandTypeByCode, commandTypeByName } from '../../log/reference/commandTypes';
import { logTypeByCode, logTypeByName } from '../../log/reference/logTypes';
import type { NamedUser, Opcode } from '../../log/reference/opcode';
import {
  classifyUnknownOpcode,
  opcodeByCode,
  opcodeByName,
  relativeOf,
} from '../../log/reference/opcodes';
import { factSentences, type Description, type ValueWords } from '../../log/reference/description';

type Words = Omit<Description, 'title'>;

/** An opcode apart from any event: its meaning, category, what its user and keys are, and its commands. */
export function describeOpcode({ name, code }: Pick<NamedField, 'name' | 'code'>): Words {
  const opcode = opcodeByName(name);
  if (opcode === undefined) return describeUnknownOpcode(name, code);
  const { sentences, ...links } = factSentences(opcode);
  const { category, users, key, publicKey } = opcode;
  const facts = [
    [l10n.t('Category'), l10n.t(category)],
    [l10n.t('User name'), users && l10n.t(namedUsers[users])],
    [l10n.t('Key handle'), key && l10n.t(key)],
    [l10n.t('Public key handle'), publicKey && l10n.t(publicKey)],
  ] as const;
  return {
    sentences: [...sentences, ...codeWarning(opcode, code)],
    facts: [
      ...facts.flatMap(([label, value]) => (value === undefined ? [] : [[label, value] as const])),
      ...toolFacts(opcode),
    ],
    ...links,
  };
}

/** The commands of each tool that cause an opcode. */
export function toolFacts({ causedBy = {} }: Opcode): Description['facts'] {
  return Object.entries(causedBy).map(([tool, commands]) => [
    l10n.t('In {0}', tool),
    commands.join(', '),
  ]);
}

const namedUsers: Readonly<Record<NamedUser, string>> = {
  actor: 'the sender',
  target: 'the target, not the sender',
  unstated: 'either the sender or the target',
};

export function codeWarning(known: Opcode, code: bigint | undefined): string[] {
  if (known.code === undefined || code === undefined || known.code === code) return [];
  return [
    l10n.t(
      'Warning: this opcode normally has the code 0x{0}, but the log has 0x{1}.',
      known.code.toString(16),
      code.toString(16),
    ),
  ];
}

function describeUnknownOpcode(name: string, code: bigint | undefined): Words {
  const relative = relativeOf(name);
  if (relative !== undefined) {
    const like = l10n.t('AWS does not list this opcode. It is read as {0}.', relative.name);
    const words = describeOpcode({ name: relative.name, code: undefined });
    return { ...words, sentences: [like, ...words.sentences] };
  }
  const sentences = [l10n.t('Unknown opcode: the meaning of {0} is not known.', printable(name))];
  const byCode = code === undefined ? undefined : opcodeByCode(code);
  if (byCode !== undefined) {
    sentences.push(l10n.t('Its code belongs to {0}: {1}', byCode.name, l10n.t(byCode.meaning)));
  }
  const guess = classifyUnknownOpcode(name);
  const facts: [string, string][] =
    guess === undefined
      ? []
      : [
          [
            l10n.t('Category'),
            l10n.t('{0} (a guess, from {1} in its name)', guess.category, guess.token),
          ],
        ];
  return { sentences, facts, link: undefined };
}

export function describeCommandType({ name, code }: NamedField): ValueWords | undefined {
  const type = commandTypeByName(name) ?? (code === undefined ? code : commandTypeByCode(code));
  return type && factSentences(type);
}

export function describeLogType({ name, code }: NamedField): ValueWords | undefined {
  const type = logTypeByName(name) ?? (code === undefined ? code : logTypeByCode(code));
  return type && factSentences(type);
}
