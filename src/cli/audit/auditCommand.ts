import * as l10n from '@vscode/l10n';
import { clustersOf } from '../../answers/namedLog';
import { noteText } from '../../answers/note';
import { unreadableResults } from '../../cluster/findings/detect/notTested';
import type { Level } from '../../cluster/findings/rules/rule';
import { failsAsExcerpt, gate, type Verdict } from '../../cluster/findings/verdict';
import { reportFormats, type ReportFormat } from '../../cluster/report/reportWriter';
import { atOnce } from '../../log/slices';
import { sinceOption, validateTimeRange, untilOption } from '../cloudwatch/timeOption';
import { stringValue, type Command, exitCodes } from '../command';
import { InputProblems } from '../inputProblems';
import { tell, writeAll } from '../io';
import { validateFiles } from '../inputOptions';
import { validateLocal, localOption } from '../localClock';
import { watched, watching } from '../progress';
import { readCluster, clusterOperands, clusterOptions } from '../record/readCluster';
import { tellIfNothingMatches, whereOption, whereInLogs } from '../where/whereOption';
import { version } from '../version';
import { checkpointExitCode, checkpointOption, readCheckpointOption } from './checkpointOption';
import { findingsText } from './findingReports';
import { findingsSarif } from './findingsSarif';
import { periodOf, periodOption, validatePeriod } from './periodOption';
import { readRulesFile, rulesOption } from './rulesOption';
import { baselineRefusal, newsOf } from './alerts';
import { readBaseline, type Baseline } from './sarifBaseline';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';
import { trailOutage } from '../../answers/questions/lookedUpCalls';
import { safetyOf, verdictOf } from '../../answers/questions/audit';
import { reportOf } from '../../answers/questions/report';

export const audit: Command = {
  name: 'audit',
  operands: clusterOperands,
  options: {
    format: {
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
      about: () =>
        l10n.t('the SARIF of an earlier audit: only findings that are new since then count'),
      selects: true,
    },
    'no-cloudtrail': { about: () => l10n.t('do not ask CloudTrail; its rules are not tested') },
    local: localOption,
    ...clusterOptions,
  },
  summary: () => l10n.t('find what an auditor would ask about, and write a report'),
  about: () =>
    l10n.t(
      'Replays the audit logs of all HSMs of a cluster, checks them against rules, and reports each finding with its evidence. Pass the complete logs, even to report on a shorter period.',
    ),
  exits: () => [
    l10n.t('all files were read, and no finding reaches the level of --fail-on'),
    l10n.t(
      'a finding reaches that level (the gaps of an excerpt count as high), the log differs from --checkpoint, the period has no events, or a file has no audit events',
    ),
    l10n.t(
      'a file could not be read completely or compared with --checkpoint, the arguments are invalid, or, with --fail-on, CloudTrail did not answer or at least a tenth of the results are unreadable',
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
      complaints.end(false);
      return complaints.exitCode;
    }
    try {
      const where = whereInLogs(words, record, record.names, io);
      tellIfNothingMatches(set, where, io);
      const checkpoint = await verifying.tester?.result(complaints, watching(io), now);
      const safety = await safetyOf(set);
      const steps = verdictOf(set, given.rules, { ...period, where, checkpoint, safety });
      const verdict = watched(steps, l10n.t('Applying the rules'), io);
      if (verdict.facts.lacksResults) tell(io, unreadableResults(verdict.facts));
      const news = newsOf(verdict, baseline, clusters);
      const least = stringValue(words, 'fail-on') as Level | undefined;
      const result = least === undefined ? 'pass' : gate(news, least);
      if (result !== 'pass')
        complaints.raise(result === 'fail' ? exitCodes.found : exitCodes.failed);
      if (least !== undefined && failsAsExcerpt(news, least)) tell(io, excerptMessage());
      for (const reason of least === undefined ? [] : blindSpots(verdict, baseline, safety)) {
        tell(io, reason);
        if (result === 'pass') complaints.raise(exitCodes.failed);
      }
      complaints.raise(checkpointExitCode(checkpoint, verdict, least !== undefined, io));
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
        await writeAll(io, findingsSarif(verdict, baseline, set, complaints.fileResults, io));
      } else await io.write(findingsText(news, record, io, words.values.local === true));
      await set.assertUnchanged();
    } catch (error) {
      complaints.changed(error);
    }
    complaints.reportIrregularities();
    complaints.end(false);
    return complaints.exitCode;
  },
};

/** What `--fail-on` could not test although nothing is wrong with the rules or the input as a whole. */
function blindSpots(
  verdict: Verdict,
  baseline: Baseline | undefined,
  safety: GroupSafety | undefined,
): readonly string[] {
  const { facts } = verdict;
  // A long log must not hide that its newest events, the only ones that can be news, were not audited.
  const news =
    baseline && !facts.lacksResults
      ? atOnce(facts.events.unreadable(baseline.endUsecs + 1))
      : undefined;
  const outage = trailOutage(verdict, safety);
  return [
    news?.areTooMany === true &&
      l10n.t(
        'at least a tenth of the events since the baseline have unreadable results. “cloudhsm-logs check --shapes” shows why.',
      ),
    outage !== undefined && l10n.t('the rules that need CloudTrail were not tested. {0}', outage),
  ].filter((reason) => reason !== false);
}

function excerptMessage(): string {
  return l10n.t(
    'the log skips sequence numbers, which --fail-on counts as missing events. Pass the log of each HSM as a separate file, or add an exception for events-missing to the rules file.',
  );
}

function isReport(format: string): format is ReportFormat {
  return reportFormats.some((one) => one === format);
}
