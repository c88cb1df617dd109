import { existsSync } from 'node:fs';
import * as l10n from '@vscode/l10n';
import { formatFileName } from '../../answers/input/note';
import { withReview } from '../../cluster/findings/incidents/reviews';
import { RulesError } from '../../cluster/findings/rules/ruleReader';
import { formatList } from '../../log/text/lists';
import { formatUtcDay } from '../../log/time/moments';
import { editFile } from '../../sources/files/writing/editFile';
import { HumanError } from '../../sources/humanError';
import {
  type CliCommand,
  type CommandArgs,
  exitCodes,
  stringValue,
  stringValues,
} from '../command';
import { InputProblems } from '../input/inputProblems';
import { printNote, type Io } from '../io';
import { clusterOperands } from '../input/readCluster';
import { minShortIdLength } from '../../answers/auditText/shortId';
import { wrapParagraph } from '../terminal/terminalText';
import { auditCluster, auditInputs, validateAuditInputs } from './clusterAudit';
import { incidentOption, findNamedIncidents, givenIds } from '../options/incidentOption';
import { readRulesFile } from '../options/rulesOption';
import { withSuggestion } from '../terminal/suggestion';
import type { Incident } from '../../cluster/findings/wording/incident';
import { msToUsecs } from '../../log/time/units';

export const reviewCommand: CliCommand = {
  name: 'review',
  operands: clusterOperands,
  options: {
    incident: incidentOption(() => l10n.t('the id of an incident, or its end; can be repeated')),
    reason: { value: 'TEXT', selects: true, about: () => l10n.t('what the review found') },
    by: { value: 'NAME', selects: true, about: () => l10n.t('who reviewed it') },
    rules: { value: 'FILE', selects: true, about: () => l10n.t('the rules file to add it to') },
    ...auditInputs,
  },
  hasNoDocument: true,
  example: '--sample --incident 00d8 --reason CHG-7 --rules my.json',
  summary: () => l10n.t('close incidents that you have looked into'),
  about: () =>
    l10n.t(
      'Adds a review of each incident to a rules file, and creates the file if needed. Audits that use the file then count the incident as closed, until it grows. Pass the same logs and period as to “audit”.',
    ),
  exits: () => [
    l10n.t('every given incident has a review'),
    l10n.t('not used'),
    l10n.t('nothing was written: an id, a file or an argument could not be used'),
  ],
  isGate: () => true,
  validate: (args) =>
    suggestIncidentOption(args) ?? validateReview(args) ?? validateAuditInputs(args),
  async run(args, io) {
    const [file = '', reason = '', by] = ['rules', 'reason', 'by'].map((name) =>
      stringValue(args, name)?.trim(),
    );
    const given = await readRulesFile(io.identify?.(file)?.size ? file : undefined, io);
    if (given === undefined) return exitCodes.failed;
    const problems = new InputProblems(io);
    const audited = await auditCluster(args, io, problems, given.rules);
    // A fault in the data can be reviewed. A read failure prevents a review, as it may hide part of an incident.
    const hasFailed = problems.exitCodeOf((effect) => effect === 'failure') === exitCodes.failed;
    const named =
      typeof audited === 'number' || hasFailed
        ? undefined
        : findNamedIncidents(args, audited.verdict, io, { isForReview: true });
    const open = named?.filter((one) => one.review === undefined) ?? [];
    if (named === undefined || !(await isConfirmed(open, args, io))) {
      printNote(io, l10n.t('no review was written.'));
      return exitCodes.failed;
    }
    const signed = { by, date: formatUtcDay(msToUsecs(io.nowMs?.() ?? Date.now())) };
    try {
      if (open.length > 0)
        await editFile(file, (text) =>
          open.reduce((all, one) => withReview(all, one, reason, signed), text),
        );
    } catch (error) {
      if (!(error instanceof HumanError || error instanceof RulesError)) throw error;
      printNote(
        io,
        l10n.t('no review was written to {0}: {1}', formatFileName(file), error.message),
      );
      return exitCodes.failed;
    }
    for (const { id, headline, review: earlier } of named) {
      const done = earlier ? 'Already reviewed {0}: {1}' : 'Reviewed {0}: {1}';
      await io.write(`${wrapParagraph(io, l10n.t(done, id, headline), '', 2)}\n`);
    }
    return exitCodes.done;
  },
};

/** On a terminal, asks about each incident that was named by a very short id. */
async function isConfirmed(open: readonly Incident[], args: CommandArgs, io: Io): Promise<boolean> {
  if (io.ask === undefined) return true;
  const ends = givenIds(args).filter(({ length }) => length < minShortIdLength);
  for (const { id, headline } of open.filter((one) => ends.some((end) => one.id.endsWith(end)))) {
    printNote(io, `${id}: ${headline}`);
    const answer = await io.ask(l10n.t('Close this incident? [y/N] '));
    if (!/^y(?:es)?$/i.test(answer?.trim() ?? '')) return false;
  }
  return true;
}

/** `00d8`, `20260416-234109-00d8`, `log-changed-5d41402a`, or several with commas. */
const idList = /^(?:(?:[\w.-]+-)?[\da-f]{1,8}(?:,|$))+$/i;

/** Suggests the right command if an id was given as an operand, with placeholders in capitals. */
function suggestIncidentOption({ operands, values }: CommandArgs): string | undefined {
  const incident = operands.filter((word) => idList.test(word) && !existsSync(word));
  if (values.incident !== undefined || incident.length === 0) return undefined;
  const logs = operands.filter((word) => !incident.includes(word));
  const { reason = 'REASON', rules = 'cloudhsm-rules.json' } = values;
  const meant: CommandArgs = {
    operands: logs.length > 0 ? logs : ['LOGS'],
    values: { ...values, incident, reason, rules },
  };
  const blanks = [logs.length > 0 ? [] : 'LOGS', values.reason ? [] : 'REASON'].flat();
  const sentence =
    blanks.length > 0
      ? 'the id goes after --incident. Fill in {0}:'
      : 'the id goes after --incident:';
  return withSuggestion(l10n.t(sentence, formatList(blanks)), 'review', meant);
}

function validateReview(args: CommandArgs): string | undefined {
  const isBlank = (name: string): boolean => stringValues(args, name).join('').trim() === '';
  const missing = ['incident', 'reason', 'rules'].filter(isBlank).map((name) => `--${name}`);
  if (missing.length > 0) return l10n.t('specify {0}', formatList(missing));
  return args.values.rules === '-' ? l10n.t('--rules must be a file') : undefined;
}
