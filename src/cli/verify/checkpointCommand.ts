import * as l10n from '@vscode/l10n';
import { createCheckpoint, type NewCheckpoint } from '../../answers/questions/checkpoint';
import { readCheckpoint } from '../../answers/questions/references';
import { countByVerdict } from '../../answers/questions/verify';
import { formatCheckpoint } from '../../cluster/checkpoints/checkpointFile';
import { describeLateEvents } from '../../cluster/checkpoints/lateEvents';
import { formatInteger } from '../../log/text/quantities';
import { formatUtcDay, isoTime } from '../../log/time/moments';
import { usecsToMs } from '../../log/time/units';
import { untilOption } from '../options/timeOption';
import { type CliCommand, exitCodes, stringValue } from '../command';
import { InputProblems } from '../input/inputProblems';
import { type Io, printNote } from '../io';
import { trackReading, statusRunner } from '../terminal/progress';
import { momentOption } from '../terminal/moments';
import {
  openComparedLogs,
  comparedOptions,
  reportCommandError,
  validateComparedInputs,
} from './comparedLogs';
import { resolvePeriod } from '../input/periodOptions';

export const checkpointCommand: CliCommand = {
  name: 'checkpoint',
  operands: 'FILE…|GROUP',
  options: {
    previous: {
      value: 'FILE',
      about: () => l10n.t('the last checkpoint, whose hashes are carried forward'),
      selects: true,
    },
    since: momentOption(() =>
      l10n.t('start on this day (UTC): 7d. Use --previous to keep the earlier days'),
    ),
    until: untilOption,
    ...comparedOptions,
  },
  example: '--sample -o checkpoint.json',
  summary: () => l10n.t('print hashes of the logs, so that you can verify them later'),
  about: () =>
    l10n.t(
      'Prints a small JSON file with hashes by HSM, boot and day, and no log text. “verify” uses it to show that the log has not changed. Keep it where the log’s admins cannot edit it.',
    ),
  exits: () => [
    l10n.t('the checkpoint was written'),
    l10n.t(
      'it was written, but events have changed or gone since --previous, the retention has become shorter, events contradict each other or have no time, or a file has no audit events',
    ),
    l10n.t('it was not written: input could not be read completely, or the arguments are invalid'),
  ],
  validate: (args) => validateComparedInputs(args, 'previous'),
  async run(args, io) {
    const problems = new InputProblems(io);
    try {
      const file = stringValue(args, 'previous');
      const previous = file === undefined ? undefined : await readCheckpoint(file, io);
      const period = resolvePeriod(args, io).time;
      const logs = await openComparedLogs(args.operands, args, io, problems, period);
      const created = await createCheckpoint(logs, problems, {
        nowMs: io.nowMs?.() ?? Date.now(),
        previous,
        period,
        onBatch: await trackReading(io, logs),
        run: statusRunner(io),
      }).finally(() => problems.end(false));
      await io.write(formatCheckpoint(created.checkpoint));
      if (period.from > -Infinity && previous === undefined) {
        const sentence = 'Days before {0} are left out. To keep their hashes, use --previous.';
        printNote(io, l10n.t(sentence, formatUtcDay(period.from)));
      }
      if (period.to < Infinity)
        printNote(io, l10n.t('Events from {0} on were not added.', isoTime(usecsToMs(period.to))));
      if (reportFaults(created, io)) problems.raise(exitCodes.found);
      return Math.min(problems.exitCode, exitCodes.found);
    } catch (error) {
      return reportCommandError(error, problems, io);
    }
  },
};

/** @returns whether something is wrong */
function reportFaults(created: NewCheckpoint, io: Io): boolean {
  const { ranges, conflicts, untimed, isSequel, shortened } = created;
  const { changed, missing, expired, 'not-compared': open } = countByVerdict(ranges);
  const absent = missing + open + (isSequel ? expired : 0);
  const sentences = [
    shortened,
    describeLateEvents(ranges),
    changed + missing > 0 &&
      l10n.t(
        'The log has changed since the previous checkpoint, whose hashes are kept. Run “cloudhsm-logs verify” to see where.',
      ),
    absent > 0 &&
      l10n.t(
        'Events of the previous checkpoint that are missing here or could not be compared: {0}. Their hashes are kept.',
        formatInteger(absent),
      ),
    conflicts > 0 &&
      l10n.t(
        'Events that have the sequence number of a different event: {0}. All versions are hashed. Run “cloudhsm-logs check” to see them, and name each file after its HSM.',
        formatInteger(conflicts),
      ),
  ];
  printNote(io, ...sentences.filter((sentence) => typeof sentence === 'string'));
  return changed + missing + conflicts + untimed > 0 || shortened !== undefined;
}
