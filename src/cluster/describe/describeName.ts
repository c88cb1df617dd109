/** What the names in an audit log mean, apart from any event. */
import * as l10n from '@vscode/l10n';
import {
  commandTypeByCode,
  commandTypeByName,
  commandTypes,
} from '../../log/reference/commandTypes';
import { fieldFacts } from '../../log/reference/fields';
import {
  citeFact,
  codeAlternatives,
  hoverTitle,
  inCode,
  prose,
  warningPhrase,
  type HoverDescription,
} from '../../log/reference/hoverDescription';
import { logTypeByCode, logTypeByName } from '../../log/reference/logTypes';
import type { Opcode } from '../../log/reference/opcode';
import {
  classifyUnknownOpcode,
  opcodeByCode,
  opcodeByName,
  opcodeByStem,
} from '../../log/reference/opcodes';
import type { NamedField } from '../../log/syntax/auditEvent';
import { formatHex } from '../../log/text/exactNumber';
import { joinPhrases, type Phrase } from '../../log/text/phrase';

/** @param wanted whether to cite the opcode's meaning and note, only the note, or neither */
export function describeOpcode(
  field: NamedField,
  wanted: 'all' | 'note' | 'none',
  opcode = opcodeByName(field.name) ?? opcodeByStem(field.name),
): HoverDescription {
  const { name, code } = field;
  if (opcode === undefined) return describeUnknownOpcode(field);
  const isListed = opcode.name === name;
  const { reference, page } = citeFact(opcode, [
    isListed ? [] : prose('AWS does not list this opcode. It is read as {0}.', inCode(opcode.name)),
    wanted === 'all' ? prose(opcode.meaning) : [],
    wanted === 'none' ? [] : prose(opcode.note),
  ]);
  return {
    title: hoverTitle(l10n.t(opcode.short), name, formatHex(code ?? opcodeByName(name)?.code)),
    paragraphs: isListed ? [codeWarning(opcode, code)] : [],
    reference: [...reference, commandsSentence(opcode)],
    page,
  };
}

function codeWarning({ code: usual }: Opcode, code: bigint | undefined): Phrase {
  if (usual === undefined || code === undefined || usual === code) return [];
  const codes = [usual, code].map((one) => inCode(formatHex(one)));
  return warningPhrase('This opcode normally has the code {0}, but the log has {1}.', ...codes);
}

function commandsSentence({ causedBy = {} }: Opcode): Phrase {
  const { 'CloudHSM CLI': cli = [], ...olderTools } = causedBy;
  const current = codeAlternatives(cli);
  const older = codeAlternatives([...new Set(Object.values(olderTools).flat())]);
  if (older.length === 0) return cli.length === 0 ? [] : prose('Sent by {0}.', current);
  return cli.length === 0
    ? prose('Sent in Client SDK 3 by {0}.', older)
    : prose('Sent by {0}; in Client SDK 3, by {1}.', current, older);
}

export function describeUnknownOpcode({
  name,
  code,
}: Pick<NamedField, 'name' | 'code'>): HoverDescription {
  const byCode = code === undefined ? undefined : opcodeByCode(code);
  const guess = classifyUnknownOpcode(name);
  return {
    title: hoverTitle(l10n.t('Unknown opcode'), name, formatHex(code)),
    paragraphs: [],
    ...citeFact(fieldFacts.opcode, [
      prose('AWS does not list this opcode.'),
      byCode && prose('Its code belongs to {0}.', inCode(byCode.name)),
      guess &&
        prose(
          'Category: {0} (a guess, from {1} in its name).',
          guess.category,
          inCode(guess.token),
        ),
    ]),
  };
}

export function describeCommandType({ name, code }: NamedField): HoverDescription {
  const type = commandTypeByName(name) ?? (code === undefined ? code : commandTypeByCode(code));
  const others = commandTypes
    .filter((other) => other !== type)
    .map((other) =>
      prose(
        other.confidence === 'documented' ? '{0} ({1})' : '{0} ({1}, undocumented)',
        inCode(other.name),
        l10n.t(other.short),
      ),
    );
  const { reference, page } = citeFact(type ?? fieldFacts.commandType);
  return {
    title: hoverTitle(
      l10n.t(type?.short ?? 'Unknown command type'),
      name,
      formatHex(code ?? type?.code),
    ),
    paragraphs: [],
    reference: [...reference, prose('Other types: {0}.', joinPhrases(others, ', '))],
    page,
  };
}

export function describeLogType({ name, code }: NamedField): HoverDescription {
  const type = logTypeByName(name) ?? (code === undefined ? code : logTypeByCode(code));
  return {
    title: hoverTitle(l10n.t(type?.short ?? 'Unknown log type'), name, code),
    paragraphs: [],
    ...citeFact(type ?? fieldFacts.logType),
  };
}
