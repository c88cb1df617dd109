import * as l10n from '@vscode/l10n';
import { clustersOf } from '../../answers/namedLog';
import { noteText } from '../../answers/note';
import type { Level } from '../../cluster/findings/rules/rule';
import { reportFormats, type ReportFormat } from '../../cluster/report/reportWriter';
import { sinceOption, validateTimeRange, untilOption } from '../cloudwatch/timeOption';
import { stringValue, type Command, exitCodes } from '../command';
import { InputProblems } from '../inputProblems';
import { tell, writeAll } from '../io';
import { validateFiles } from '../inputOptions';
import { validateLocal, localOption } from '../localClock';
import { watched, watching } from '../progress';
import { readCluster, clusterOperands, clusterOptions } from '../record/readCluster';
import { tellIfNothingMatches, whereOption, whereInLogs } from '../where/whereOption';
import type { Outcome } from '../sarif/sarifLog';
import { version } from '../version';
import { checkpointExitCode, checkpointOption, readCheckpointOption } from './checkpointOption';
import { outcomeOf } from './exitCode';
import { findingsText } from './findingReports';
import { findingsSarif } from './findingsSarif';
import { periodOf, periodOption, validatePeriod } from './periodOption';
import { readRulesFile, rulesOption } from './rulesOption';
import { baselineRefusal, newsOf } from './alerts';
import { readBaseline } from './sarifBaseline';
import { safetyOf, verdictOf } from '../../answers/questions/audit';
import { reportOf } from '../../answers/questions/report';

export const audit: Command = {
  name: 'audit',
  operands: clusterOperands,
  options: {
    format: {
      about: () => l10n.t('default: text; html, md, json and csv write the full report'),
      choices: () => ({
        text: l10n.t('the findings as text (the default)'),
        html: l10n.t('the report as one printable HTML file'),
        md: l10n.t('the report in Markdown'),
        json: l10n.t('the report as one JSON object, for programs'),
        csv: l10n.t('the tables of the report, for spreadsheets'),
        sarif: l10n.t('the findings in SARIF 2.1.0, for code scanning'),
      }),
    },
    period: periodOption,
    since: sinceOption(),
    until: untilOption,
    where: whereOption,
    rules: rulesOption,
    checkpoint: checkpointOption,
    'fail-on': {
      about: () => l10n.t('exit with 1 if a finding has this level or a higher one'),
      choices: () => ({
        informational: l10n.t('exit with 1 on any finding'),
        low: l10n.t('exit with 1 on low or higher'),
        medium: l10n.t('exit with 1 on medium or higher'),
        high: l10n.t('exit with 1 on high or higher'),
        critical: l10n.t('exit with 1 on critical only'),
      }),
    },
    baseline: {
      value: 'FILE',
      about: () => l10n.t('report only what is new since this SARIF file of an earlier audit'),
      selects: true,
    },
    'no-cloudtrail': { about: () => l10n.t('skip CloudTrail and the rules that need it') },
    local: localOption,
    ...clusterOptions,
  },
  example: '--sample --period 2026-03',
  summary: () => l10n.t('list the incidents of a cluster, or write an audit report'),
  about: () =>
    l10n.t(
      'Checks a cluster’s audit logs against the rules and lists the incidents. Pass the complete logs of every HSM, even to report on a shorter period.',
    ),
  exits: () => [
    l10n.t('all files were read, and no finding reaches the level of --fail-on'),
    l10n.t(
      'a finding reaches that level (the gaps of an excerpt count as high), the log differs from --checkpoint, the period has no events, or a file has no audit events',
    ),
    l10n.t(
      'a file could not be read completely or compared with --checkpoint, the arguments are invalid, or, with --fail-on, a rule could not be tested or at least a tenth of the results are unreadable. A fault in the data counts only until it is reviewed or in the baseline',
    ),
  ],
  isGate: () => true,
  validate: (words) =>
    validatePeriod(words) ??
    validateTimeRange(words) ??
    (words.values.where !== undefined && isReport(stringValue(words, 'format') ?? 'text')
      ? l10n.t(
          '--where selects findings for --format text and sarif; a report always covers its whole period',
        )
      : undefined) ??
    validateLocal(words) ??
    validateFiles(words),
  async run(words, io) {
    const complaints = new InputProblems(io);
    const given = await readRulesFile(stringValue(words, 'rules'), io);
    if (given === undefined) return exitCodes.failed;
    const earlier = stringValue(words, 'baseline');
    const baseline = earlier === undefined ? undefined : await readBaseline(earlier, io);
    if (baseline === null) return exitCodes.failed;
    const verifying = await readCheckpointOption(words, io);
    if (verifying === undefined) return exitCodes.failed;
    const cluster = await readCluster(verifying.words, io, complaints, {
      onBatch: (file, batch) => verifying.tester?.add(file, batch),
    });
    if (cluster === undefined) return exitCodes.failed;
    const { set, record } = cluster;
    complaints.end(false);
    const clusters = clustersOf(set.logs);
    const refusal = baseline && baselineRefusal(baseline, clusters);
    if (refusal !== undefined) {
      tell(io, noteText({ file: earlier, sentence: refusal }));
      return exitCodes.failed;
    }
    const now = io.now?.() ?? Date.now();
    const period = periodOf(words, now);
    if (!(record.first < period.to && record.last >= period.from)) {
      if (Number.isFinite(record.first)) tell(io, l10n.t('there are no events in this period.'));
      complaints.raise(exitCodes.found);
      return complaints.exitCodeOf((effect) => baseline === undefined || effect === 'failure');
    }
    complaints.reportIrregularities();
    let outcome = (): Outcome => ({ exitCode: complaints.exitCode });
    try {
      const where = whereInLogs(words, record, record.names, io);
      tellIfNothingMatches(set, where, io);
      const checkpoint = await verifying.tester?.result(complaints, watching(io), now);
      const safety = await safetyOf(set);
      const steps = verdictOf(set, given.rules, { ...period, where, checkpoint, safety });
      const verdict = watched(steps, l10n.t('Applying the rules'), io);
      const news = newsOf(verdict, baseline, clusters);
      const least = stringValue(words, 'fail-on') as Level | undefined;
      complaints.raise(checkpointExitCode(checkpoint, verdict, least !== undefined, io));
      const hasBaseline = baseline !== undefined;
      outcome = outcomeOf({ news, hasBaseline, least, safety }, complaints, io);
      const format = stringValue(words, 'format') ?? 'text';
      await set.assertUnchanged();
      if (isReport(format)) {
        const nameOf = (log: number): string | null => {
          const { input } = set.logs[log] ?? {};
          return input?.isFile === true ? input.name : null;
        };
        const paths = set.logs.map((_, log) => nameOf(log));
        const { rulesFile } = given;
        const options = { verdict, checkpoint, format, nameOf, paths, rulesFile, version };
        await writeAll(io, reportOf(set, options, watching(io)));
      } else if (format === 'sarif') {
        const run = { files: complaints.fileResults, outcome: outcome() };
        await writeAll(io, findingsSarif(verdict, baseline, set, run, io));
      } else await io.write(findingsText(news, record, io, words.values.local === true));
      await set.assertUnchanged();
    } catch (error) {
      complaints.changed(error);
    }
    return outcome().exitCode;
  },
};

function isReport(format: string): format is ReportFormat {
  return reportFormats.some((one) => one === format);
}
