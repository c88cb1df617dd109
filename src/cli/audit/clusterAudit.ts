/** From the arguments of `audit` and `review` to a verdict. */
import * as l10n from '@vscode/l10n';
import { clustersOf } from '../../answers/namedLog';
import { noteText } from '../../answers/note';
import { safetyOf, verdictOf } from '../../answers/questions/audit';
import type { RuleSet } from '../../cluster/findings/rules/rule';
import { type CommandArgs, exitCodes, type Option, stringValue } from '../command';
import type { InputProblems } from '../inputProblems';
import { type Io, tell } from '../io';
import { watched, watching } from '../progress';
import { clusterOptions, readCluster, validateReading } from '../record/readCluster';
import { periodOptions, periodIn } from '../where/periodOptions';
import { tellIfNothingMatches, checkedSearch } from '../where/whereOption';
import { baselineRefusal } from './alerts';
import { checkpointOption, readCheckpointOption } from './checkpointOption';
import type { Baseline } from './sarifBaseline';
import { reaches } from '../../log/search/searchTimes';
import { withLogEnd } from '../../log/search/nothingFound';

export const auditInputs: Readonly<Record<string, Option>> = {
  period: {
    value: 'PERIOD',
    about: () =>
      l10n.t('instead of --since and --until: last-quarter, last-month, 2026-Q1, 2026-03, 2026'),
  },
  ...periodOptions,
  checkpoint: checkpointOption,
  'no-cloudtrail': { about: () => l10n.t('skip CloudTrail and the rules that need it') },
  ...clusterOptions,
};

export function validateInputs(words: CommandArgs): string | undefined {
  const { period, since, until } = words.values;
  return period !== undefined && (since ?? until) !== undefined
    ? l10n.t('use either --period, or --since and --until')
    : validateReading(words);
}

/** Reads the logs and applies the rules. Where that fails, it prints why and returns the exit code. */
export async function auditCluster(
  words: CommandArgs,
  io: Io,
  complaints: InputProblems,
  rules: RuleSet,
  baseline?: Baseline,
) {
  const verifying = await readCheckpointOption(words, io);
  if (verifying === undefined) return exitCodes.failed;
  const cluster = await readCluster(words, io, complaints, {
    onBatch: (file, batch) => verifying.tester?.add(file, batch),
  });
  if (cluster === undefined) return exitCodes.failed;
  const { set, record } = cluster;
  complaints.end(false);
  const refusal = baseline && baselineRefusal(baseline, clustersOf(set.logs));
  if (refusal !== undefined) {
    tell(io, noteText({ file: stringValue(words, 'baseline'), sentence: refusal }));
    return exitCodes.failed;
  }
  const now = io.now?.() ?? Date.now();
  const { time: period, search } = periodIn(words, io, set.times);
  if (!reaches(period, record)) {
    const none = l10n.t('there are no events in this period.');
    if (Number.isFinite(record.first)) tell(io, withLogEnd(none, period, record.last));
    complaints.raise(exitCodes.found);
    return complaints.exitCodeOf((effect) => baseline === undefined || effect === 'failure');
  }
  complaints.reportIrregularities();
  try {
    const where = checkedSearch(search, record.names, io);
    tellIfNothingMatches(set, where, io);
    const checkpoint = await verifying.tester?.result(complaints, watching(io), now);
    const safety = await safetyOf(set);
    const steps = verdictOf(set, rules, { ...period, where, checkpoint, safety });
    return { set, checkpoint, safety, verdict: watched(steps, l10n.t('Applying the rules'), io) };
  } catch (error) {
    complaints.changed(error);
    return complaints.exitCode;
  }
}
