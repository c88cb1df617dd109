import * as l10n from '@vscode/l10n';
import { formatOption } from '../options/inputOptions';
import {
  assertReferenceOutside,
  assertNotItself,
  openReference,
} from '../../answers/questions/references';
import { verifyLogs } from '../../answers/questions/verify';
import { styled } from '../terminal/colours';
import { type CliCommand, exitCodes, stringValue } from '../command';
import { InputProblems } from '../input/inputProblems';
import { writeAll } from '../io';
import { trackReading, statusRunner } from '../terminal/progress';
import { momentOption } from '../terminal/moments';
import { wrapEachLine } from '../terminal/terminalText';
import {
  openComparedLogs,
  comparedOptions,
  reportCommandError,
  validateComparedInputs,
} from './comparedLogs';
import {
  formatVerificationJson,
  formatVerificationText,
} from '../../answers/questions/verificationReports';
import { resolvePeriod } from '../input/periodOptions';

const exitCodeOf = {
  unchanged: exitCodes.done,
  changed: exitCodes.found,
  incomplete: exitCodes.failed,
} as const;

export const verifyCommand: CliCommand = {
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
  validate: (args) =>
    validateComparedInputs(args, 'against') ??
    (stringValue(args, 'against') === undefined
      ? l10n.t('specify a checkpoint or a copy with --against')
      : undefined),
  async run(args, io) {
    const problems = new InputProblems(io);
    const ofCopy = new InputProblems(io);
    const name = stringValue(args, 'against') ?? '';
    const period = resolvePeriod(args, io).time;
    try {
      const against = await openReference(name, io, ofCopy, () =>
        openComparedLogs([name], args, io, ofCopy, period),
      );
      const copies = 'files' in against ? against.files : [];
      const logs = await openComparedLogs(args.operands, args, io, problems, period);
      assertReferenceOutside(against, args.operands, logs);
      assertNotItself(against, logs, io);
      const verification = await verifyLogs(logs, problems, {
        against,
        period,
        onBatch: await trackReading(io, [...copies, ...logs]),
        run: statusRunner(io),
      }).finally(() => {
        ofCopy.end(false);
        problems.end(false);
      });
      const nowMs = io.nowMs?.() ?? Date.now();
      const terminal = {
        alarm: (line: string) => styled(io, 'red', line),
        room: io.width,
        formatSince: (date: string) => l10n.t('To compare the rest, add --since {0}.', date),
      };
      await writeAll(
        io,
        stringValue(args, 'format') === 'json'
          ? formatVerificationJson(verification, name, [...ofCopy.all, ...problems.all])
          : Array.from(formatVerificationText(verification, name, nowMs, terminal), (text) =>
              wrapEachLine(io, text, 2),
            ),
      );
      return exitCodeOf[verification.result];
    } catch (error) {
      return reportCommandError(error, problems, io);
    }
  },
};
