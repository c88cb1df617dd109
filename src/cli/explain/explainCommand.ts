import * as l10n from '@vscode/l10n';
import { explainLog, explainArguments, type Explanations } from '../../answers/questions/explain';
import type { Description } from '../../log/reference/description';
import { printable, quoted } from '../../log/text/printable';
import { readErrorMessage } from '../../sources/files/readErrors';
import { type CliCommand, exitCodes } from '../command';
import { type Io, printNote } from '../io';
import { formatMoment } from '../terminal/moments';
import { wrapEachLine } from '../terminal/terminalText';
import { readAsClientLines } from '../../answers/input/clientFiles';
import { msToUsecs } from '../../log/time/units';

export const explainCommand: CliCommand = {
  name: 'explain',
  operands: 'CODE|RULE|TEXT…',
  options: {
    local: { about: () => l10n.t('show times in the local time zone (default: as printed)') },
  },
  example: 'CKR_PIN_INCORRECT',
  summary: () => l10n.t('explain a code, rule or log line, and what to do about it'),
  about: () =>
    l10n.t(
      'Explains what codes, messages and opcodes mean, what usually causes them and what to do. RULE is the id of a built-in audit rule, or a code that “check” reports. TEXT is one or more lines from a client, an application or an audit log, in quotes; - reads it from standard input. Given several lines, it explains each distinct failure once.',
    ),
  exits: () => [
    l10n.t('an explanation was printed'),
    l10n.t('a code is unknown, or nothing in the text could be explained'),
    l10n.t('the text could not be read, or the arguments are invalid'),
  ],
  validate: ({ operands }) =>
    operands.length === 0
      ? l10n.t('specify a code or some text; - reads the text from standard input')
      : undefined,
  async run({ operands, values }, io) {
    const iso =
      values.local === true ? (ms: number) => formatMoment(msToUsecs(ms), true) : undefined;
    const notes: string[] = [];
    let explained: Explanations;
    try {
      explained =
        operands.join(' ') === '-'
          ? await explainLog(await readAsClientLines(io, '-', notes), iso)
          : await explainArguments(operands, iso);
    } catch (error) {
      printNote(io, `explain: ${readErrorMessage(error, '-')}`);
      return exitCodes.failed;
    }
    const { descriptions, headlines, note, unknownCodes, isExplained, orderDoubt } = explained;
    const paragraphs = descriptions.map((one, at) => descriptionText(one, headlines?.[at]));
    if (note !== undefined) paragraphs.push(`${note}\n`);
    await io.write(wrapEachLine(io, paragraphs.join('\n')));
    printNote(
      io,
      ...[
        ...notes,
        ...(orderDoubt ? [orderDoubt.sentence] : []),
        ...describeUnexplained(explained, operands, io),
      ].map((one) => `explain: ${one}`),
    );
    if (notes.length > 0 || orderDoubt?.isRefusal === true) return exitCodes.failed;
    return isExplained && unknownCodes.length === 0 ? exitCodes.done : exitCodes.found;
  },
};

/** What was not explained, and what to try instead. */
function describeUnexplained(
  { descriptions, unknownCodes, isExplained }: Explanations,
  operands: readonly string[],
  io: Io,
): readonly string[] {
  if (isExplained || unknownCodes.length > 0) {
    return unknownCodes.map((word) =>
      l10n.t('{0} is not a known code. Try the whole log line.', quoted(word)),
    );
  }
  if (descriptions.length > 0) return [l10n.t('no explanation is known.')];
  const file = operands.find((word) => word !== '-' && io.identify?.(word)?.id !== undefined);
  return [
    file === undefined
      ? l10n.t(
          'this text has no error, code or known message. If the client SDK ran, its log may have one: see /opt/cloudhsm/run.',
        )
      : l10n.t(
          '{0} is a file. To explain its lines, run: cloudhsm-logs explain - < FILE',
          quoted(file),
        ),
  ];
}

/** @param headline gives a failure the order of a hover: its meaning, its text, the remedy, then the reference */
function descriptionText(description: Description, headline: string | undefined): string {
  const { title, sentences, facts, link, citations = [] } = description;
  const labelled = facts.map(([name, value]) => `${name}: ${value}`);
  const lines = [
    ...(headline === undefined
      ? [...sentences, ...labelled]
      : [title, ...labelled, ...sentences.filter((one) => one !== headline)]),
    ...(link === undefined ? [] : [link]),
    ...citations
      .filter(({ url }) => url !== link)
      .map((one) => l10n.t('Source: {0}, {1}', one.title, one.url)),
  ];
  return [headline ?? title, ...lines.map((line) => `  ${line}`)]
    .map((line) => `${printable(line, 1024)}\n`)
    .join('');
}
