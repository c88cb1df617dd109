import * as l10n from '@vscode/l10n';
import { clustersOf } from '../../answers/namedLog';
import { reportOf } from '../../answers/questions/report';
import { levels, type Level } from '../../cluster/findings/rules/rule';
import { reportFormats, type ReportFormat } from '../../cluster/report/reportWriter';
import { stringValue, type Command, exitCodes } from '../command';
import { formatOption } from '../inputOptions';
import { InputProblems } from '../inputProblems';
import { tell, writeAll } from '../io';
import { localOption } from '../localClock';
import { watching } from '../progress';
import { clusterOperands } from '../record/readCluster';
import type { Outcome } from '../sarif/sarifLog';
import { version } from '../version';
import { whereOption } from '../where/whereOption';
import { newsOf } from './alerts';
import { checkpointExitCode } from './checkpointOption';
import { auditCluster, auditInputs, validateInputs } from './clusterAudit';
import { outcomeOf } from './exitCode';
import { findingsText, headOf, joinBlocks } from './findingReports';
import { findingsSarif } from './findingsSarif';
import { incidentOption, namedIncidents } from './incidentOption';
import { incidentBlocks, styleOf } from './incidentText';
import { readRulesFile, rulesOption } from './rulesOption';
import { readBaseline } from './sarifBaseline';

export const audit: Command = {
  name: 'audit',
  operands: clusterOperands,
  options: {
    incident: incidentOption(() =>
      l10n.t('show this incident in full; the end of its id is enough'),
    ),
    all: { about: () => l10n.t('show everything on a terminal, as in a pipe') },
    format: {
      ...formatOption('text', 'html', 'md', 'json', 'csv', 'sarif'),
      about: () => l10n.t('default: text; html, md, json and csv write the full report'),
    },
    where: whereOption,
    rules: rulesOption,
    'fail-on': {
      about: () => l10n.t('exit with 1 if a finding has this level or a higher one'),
      choices: () => Object.fromEntries(levels.map((one) => [one, l10n.t('{0} or higher', one)])),
    },
    baseline: {
      value: 'FILE',
      about: () => l10n.t('report only what is new since this SARIF file of an earlier audit'),
      selects: true,
    },
    local: localOption,
    ...auditInputs,
  },
  example: '--sample --incident 00d8',
  summary: () => l10n.t('list the incidents of a cluster, or write an audit report'),
  about: () =>
    l10n.t(
      'Checks a cluster’s audit logs against the rules and lists the incidents. Pass the complete logs of every HSM, even to report on a shorter period.',
    ),
  exits: () => [
    l10n.t('all files were read, and no finding reaches the level of --fail-on'),
    l10n.t(
      'a finding reaches that level (the gaps of an excerpt count as high), the log differs from --checkpoint, the period lies outside the log, or a file has no audit events',
    ),
    l10n.t(
      'a file could not be read completely or compared with --checkpoint, the arguments are invalid, or, with --fail-on, a rule could not be tested or at least a tenth of the results are unreadable. A fault in the data counts only until it is reviewed or in the baseline',
    ),
  ],
  isGate: () => true,
  validate: (words) =>
    (words.values.incident !== undefined && (words.values.format ?? 'text') !== 'text'
      ? l10n.t('--incident works only with --format text; other formats have all incidents')
      : undefined) ??
    (words.values.where !== undefined && isReport(stringValue(words, 'format') ?? 'text')
      ? l10n.t(
          '--where selects findings for --format text and sarif; a report always covers its whole period',
        )
      : undefined) ??
    validateInputs(words),
  async run(words, io) {
    const complaints = new InputProblems(io);
    const given = await readRulesFile(stringValue(words, 'rules'), io);
    if (given === undefined) return exitCodes.failed;
    const earlier = stringValue(words, 'baseline');
    const baseline = earlier === undefined ? undefined : await readBaseline(earlier, io);
    if (baseline === null) return exitCodes.failed;
    const audited = await auditCluster(words, io, complaints, given.rules, baseline);
    if (typeof audited === 'number') return audited;
    const { set, verdict, checkpoint, safety } = audited;
    const named = namedIncidents(words, verdict, io);
    if (named === undefined) return exitCodes.failed;
    let outcome = (): Outcome => ({ exitCode: complaints.exitCode });
    try {
      const news = newsOf(verdict, baseline, clustersOf(set.logs));
      const least = stringValue(words, 'fail-on') as Level | undefined;
      if (least !== undefined && named.length > 0)
        tell(io, l10n.t('--fail-on counts all incidents, not only those of --incident.'));
      complaints.raise(checkpointExitCode(checkpoint, verdict, least !== undefined, io));
      const hasBaseline = baseline !== undefined;
      outcome = outcomeOf({ news, hasBaseline, least, safety }, complaints, io);
      const format = stringValue(words, 'format') ?? 'text';
      await set.assertUnchanged();
      if (isReport(format)) {
        const paths = set.logs.map(({ input }) => (input?.isFile === true ? input.name : null));
        const nameOf = (log: number): string | null => paths[log] ?? null;
        const { rulesFile } = given;
        const options = { verdict, checkpoint, format, nameOf, paths, rulesFile, version };
        await writeAll(io, reportOf(set, options, watching(io)));
      } else if (format === 'sarif') {
        const run = { files: complaints.fileResults, outcome: outcome() };
        await writeAll(io, findingsSarif(verdict, baseline, set, run, io));
      } else {
        const style = styleOf(io, words.values.local === true);
        await io.write(
          named.length > 0
            ? joinBlocks([headOf(verdict, style), ...incidentBlocks(named, set, style)])
            : findingsText(news, verdict, style, io.isTerminal && words.values.all !== true),
        );
      }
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
