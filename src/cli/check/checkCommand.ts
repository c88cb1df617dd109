import * as l10n from '@vscode/l10n';
import type { CheckOptions } from '../../cluster/check/findings';
import { formatInteger } from '../../log/text/quantities';
import { systemClock } from '../../sources/clock';
import { stringValue, type Command, type CommandArgs, exitCodes } from '../command';
import { InputProblems } from '../inputProblems';
import { formatOption } from '../inputOptions';
import { tell, writeAll, type Io } from '../io';
import { formatEventProgress, Progress, readingProgress, watched, watching } from '../progress';
import { whereOption, checkedSearch } from '../where/whereOption';
import { reportJson, reportSarif, reportText } from './reports';
import { checkOf } from '../../answers/questions/check';
import { shapesOf } from '../../answers/questions/shapes';
import { version } from '../version';
import { namesAhead } from '../listings';
import {
  clusterLogs,
  clusterOperands,
  clusterOptions,
  readCluster,
  validateReading,
} from '../record/readCluster';
import { periodOptions, toldPeriod } from '../where/periodOptions';
import { withLogEnd } from '../../log/search/nothingFound';
import type { LogTimes } from '../../log/time/timeInput';

export const check: Command = {
  name: 'check',
  operands: clusterOperands,
  options: {
    format: formatOption('text', 'json', 'sarif'),
    partial: { about: () => l10n.t('the files are part of a stream and need not begin at 0x0') },
    filtered: {
      about: () => l10n.t('the files are the result of a filter or a query: gaps are expected'),
    },
    shapes: {
      about: () => l10n.t('describe the format of the events, without names, for a bug report'),
    },
    where: whereOption,
    ...periodOptions,
    ...clusterOptions,
  },
  example: '--sample',
  summary: () => l10n.t('check for missing, duplicate, truncated and out-of-order events'),
  about: () =>
    l10n.t(
      'Checks the integrity of audit logs: missing, duplicate and truncated events, order, times, restarts and opcodes. All files of a log stream are checked together. --since and --until choose the findings; all events are checked.',
    ),
  exits: () => [
    l10n.t('no errors or warnings were found'),
    l10n.t('errors, warnings or stray text were found, or a file or period has no events'),
    l10n.t('a file could not be read completely, or the arguments are invalid'),
  ],
  isGate: () => true,
  validate(words) {
    const other = ['format', 'where', 'since', 'until'].find(
      (name) => words.values[name] !== undefined,
    );
    return words.values.shapes === true && other !== undefined
      ? l10n.t('--shapes describes whole logs as text, so it does not go with --{0}.', other)
      : validateReading(words);
  },
  async run(words, io) {
    if (words.values.shapes === true) return printShapes(words, io);
    const options: CheckOptions = {
      partial: words.values.partial === true,
      filtered: words.values.filtered === true,
    };
    const complaints = new InputProblems(io);
    const stream = stringValue(words, 'stream');
    const given = await clusterLogs(words, io, complaints);
    const { files: logs, names } = await namesAhead(given, words, io, complaints);
    const checking = new Progress(io, systemClock, formatEventProgress);
    const { where, since, until } = words.values;
    let none = l10n.t(
      where === undefined ? 'there are no events in this period.' : 'No event matches.',
    );
    const select = (times: LogTimes) => {
      const { search, given: period, time } = toldPeriod(words, io, times);
      none = withLogEnd(none, time, times.last);
      return { search: checkedSearch(search, names, io), period };
    };
    const checked = await checkOf(logs, complaints, {
      ...options,
      stream,
      ...((where ?? since ?? until) !== undefined && { select }),
      onBatch: await readingProgress(io, logs),
      onChecked: (done, all) => checking.reached(done, done / all),
      run: watching(io),
    });
    const { findings, events, matches } = checked;
    if (matches === 0 && events > 0) {
      tell(io, none);
      if (where === undefined) complaints.raise(exitCodes.found);
    }
    const files = complaints.fileResults;
    const format = stringValue(words, 'format');
    const report = format === 'json' ? reportJson : reportText;
    const parts =
      format === 'sarif' ? reportSarif(findings, files, io) : report(checked, files, io);
    await writeAll(io, withProgress(parts, findings.length, io));
    // Stray text may be an event damaged beyond recognition.
    const hasOther = files.some(({ places }) => places > 0);
    if (hasOther || findings.some(({ finding }) => finding.severity !== 'information')) {
      complaints.raise(exitCodes.found);
    }
    complaints.end(false);
    return complaints.exitCode;
  },
};

async function printShapes(words: CommandArgs, io: Io): Promise<number> {
  const complaints = new InputProblems(io);
  const cluster = await readCluster(words, io, complaints);
  if (cluster === undefined) return exitCodes.failed;
  await io.write(watched(shapesOf(cluster.set, version), l10n.t('Describing the events'), io));
  complaints.end(false);
  return complaints.exitCode;
}

/** @param parts about one for each finding */
async function* withProgress(
  parts: Iterable<string> | AsyncIterable<string>,
  findings: number,
  io: Io,
): AsyncIterable<string> {
  const progress = new Progress(io, systemClock, (count) =>
    l10n.t('{0} findings', formatInteger(count)),
  );
  let done = 0;
  for await (const part of parts) {
    progress.reached(done, done++ / findings);
    yield part;
  }
}
