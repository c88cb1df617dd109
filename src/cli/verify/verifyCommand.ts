import * as l10n from '@vscode/l10n';
import { formatOption } from '../inputOptions';
import { assertApart, assertNotItself, referenceOf } from '../../answers/questions/references';
import { verificationOf } from '../../answers/questions/verify';
import { styled } from '../colours';
import { type Command, exitCodes, stringValue } from '../command';
import { InputProblems } from '../inputProblems';
import { writeAll } from '../io';
import { readingProgress, watching } from '../progress';
import { momentOption } from '../record/moments';
import { wrappedText } from '../terminalText';
import { comparedLogs, comparedOptions, failure, validateInputs } from './comparedLogs';
import { verificationJson, verificationText } from '../../answers/questions/verificationReports';
import { periodIn } from '../where/periodOptions';

const exitCodeOf = {
  unchanged: exitCodes.done,
  changed: exitCodes.found,
  incomplete: exitCodes.failed,
} as const;

export const verify: Command = {
  name: 'verify',
  operands: 'FILE…|GROUP',
  options: {
    against: {
      value: 'FILE',
      about: () =>
        l10n.t('the reference: a checkpoint, a log, a folder of logs or evidence, or a log group'),
      selects: true,
    },
    since: momentOption(() => l10n.t('start comparing on this day (UTC): 7d, 2026-03-12')),
    until: momentOption(() => l10n.t('compare only the days (UTC) that begin before this time')),
    format: formatOption('text', 'json'),
    ...comparedOptions,
  },
  example: '--sample --against checkpoint.json',
  summary: () => l10n.t('compare logs with a checkpoint or a copy'),
  about: () =>
    l10n.t(
      'Compares logs with a reference, and reports each range of events as unchanged, changed, missing, added, expired or not compared. If the reference was kept safe, a match proves that the log has not changed since. It does not prove that an HSM wrote the events.',
    ),
  exits: () => [
    l10n.t('every event in the reference is unchanged or has expired'),
    l10n.t('events are changed or missing'),
    l10n.t('something could not be read or compared, or the arguments are invalid'),
  ],
  validate: (words) =>
    validateInputs(words, 'against') ??
    (stringValue(words, 'against') === undefined
      ? l10n.t('specify a checkpoint or a copy with --against')
      : undefined),
  async run(words, io) {
    const complaints = new InputProblems(io);
    const ofCopy = new InputProblems(io);
    const name = stringValue(words, 'against') ?? '';
    const period = periodIn(words, io).time;
    try {
      const against = await referenceOf(name, io, ofCopy, () =>
        comparedLogs([name], words, io, ofCopy, period),
      );
      const copies = 'files' in against ? against.files : [];
      const logs = await comparedLogs(words.words, words, io, complaints, period);
      assertApart(against, words.words, logs);
      assertNotItself(against, logs, io);
      const verification = await verificationOf(logs, complaints, {
        against,
        period,
        onBatch: await readingProgress(io, [...copies, ...logs]),
        run: watching(io),
      }).finally(() => {
        ofCopy.end(false);
        complaints.end(false);
      });
      const alarm = (line: string): string => styled(io, 'red', line);
      await writeAll(
        io,
        stringValue(words, 'format') === 'json'
          ? verificationJson(verification, name, [...ofCopy.all, ...complaints.all])
          : Array.from(verificationText(verification, name, alarm, io.width), (text) =>
              wrappedText(io, text, 2),
            ),
      );
      return exitCodeOf[verification.result];
    } catch (error) {
      return failure(error, complaints, io);
    }
  },
};
