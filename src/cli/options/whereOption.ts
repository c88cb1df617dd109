import * as l10n from '@vscode/l10n';
import { parseSearch } from '../../log/search/parseSearch';
import { isEmptySearch, needsLabels, type Search, type SearchFault } from '../../log/search/search';
import { fieldsByName, searchFields } from '../../log/search/searchFields';
import { clockOfNow } from '../../log/search/searchTimes';
import { type CommandArgs, type CliOption, stringValue, UnusableOption } from '../command';
import { printNote, type Io } from '../io';
import { withLabels } from '../../answers/logSet/labelSearch';
import type { LogSet } from '../../answers/logSet/logSet';
import { atOnce } from '../../log/collections/slices';
import type { ClusterNames } from '../../cluster/record/names/clusterNames';
import { diagnoseLogs, type DiagnosisRequest } from '../../answers/questions/diagnosis';
import { formatDiagnosis, withLogEnd } from '../../log/search/noMatchExplainer';
import type { Diagnosis } from '../../log/search/searchDiagnosis';
import { shellQuote } from '../../log/text/printable';
import { msToUsecs } from '../../log/time/units';

/** Parses `--where`, if given, with times relative to now. */
export function parseWhere(args: CommandArgs, nowMs: number): Search | undefined {
  const text = stringValue(args, 'where');
  return text === undefined ? undefined : parseSearch(text, clockOfNow(msToUsecs(nowMs)));
}

/**
 * Looks up the labels of a search, and prints its faults and notes.
 * @throws UnusableOption
 */
export function resolveSearch(
  parsed: Search | undefined,
  names: ClusterNames | undefined,
  io: Pick<Io, 'complain'>,
): Search | undefined {
  if (parsed === undefined) return undefined;
  const search = withLabels(parsed, names);
  const unknown = search.faults.find(({ isUnknownLabel }) => isUnknownLabel);
  if (unknown !== undefined) throw new UnusableOption(unknown.sentence);
  printNote(io, ...search.faults.map(formatWhereFault), ...(search.notes ?? []));
  return search;
}

/** A fault's sentence, with the command line's own advice for `incident:`. */
export function formatWhereFault({ sentence, isIncident, isLeftOut }: SearchFault): string {
  if (isIncident !== true) return sentence;
  const fact = isLeftOut
    ? l10n.t('Only the explorer has the term incident:.')
    : l10n.t('Only the explorer has the term incident:, so this is searched for as a word.');
  return `${fact} ${l10n.t('To show an incident, use “cloudhsm-logs audit --incident ID”.')}`;
}

/** Rejects a search by key label: labels need the whole log, and this command reads part of it. */
export function validateNoLabels(args: CommandArgs): string | undefined {
  const search = parseWhere(args, Date.now());
  return search === undefined || !needsLabels(search)
    ? undefined
    : l10n.t(
        'key: takes only a handle here, such as 262152, because CloudWatch knows no labels. “cloudhsm-logs life GROUP KEY-LIST --key LABEL” shows the handle and the events of a key.',
      );
}

/** Without a terminal, what is said beside results ends up in somebody's mail. */
export function isScript({ status }: Pick<Io, 'status'>): boolean {
  return status === undefined;
}

/** The diagnosis with its offer as an option to copy; empty if there is nothing to say. */
export function formatWhereDiagnosis(diagnosis: Diagnosis): string {
  // A value that begins with a minus would be taken for an option.
  return formatDiagnosis(
    diagnosis,
    (text) => `--where${text.startsWith('-') ? '=' : ' '}${shellQuote(text)}`,
  );
}

/** @param endUsecs the time of the last event */
export function printDiagnosis(
  diagnosis: Diagnosis,
  { time }: Search,
  endUsecs: number,
  io: Pick<Io, 'complain'>,
): void {
  const sentence = formatWhereDiagnosis(diagnosis);
  if (sentence !== '') printNote(io, withLogEnd(sentence, time, endUsecs));
}

/** Names the terms that match nothing, so that an empty result is not taken for an all-clear. */
export function diagnoseWhere(
  set: LogSet,
  search: Search | undefined,
  io: Pick<Io, 'complain' | 'status'>,
  clients?: DiagnosisRequest['clients'],
): void {
  if (search === undefined) return;
  const diagnosis = atOnce(diagnoseLogs([set], search, { isScript: isScript(io), clients }));
  printDiagnosis(diagnosis, search, set.times.lastUsecs, io);
}

/** @param userTerms the terms for users that the command takes */
function describeWhere(userTerms: string): string {
  return l10n.t(
    'only events that match: words (in a user name, HSM, opcode or response), "exact text", {0}, key:, is:failed, what:, hsm:, opcode:, response:, since:, until:; * matches any characters, - excludes; combine with OR, AND, NOT and parentheses',
    userTerms,
  );
}

export const whereOption: CliOption = {
  value: 'SEARCH',
  about: () => describeWhere('user:, by:'),
  prefixes: () =>
    Object.fromEntries(
      [...fieldsByName].map(([name, field]) => [`${name}:`, searchFields[field]()]),
    ),
  selects: true,
  validate(text) {
    const search = parseSearch(text, clockOfNow(msToUsecs(Date.now())));
    const fault = search.faults.find(({ isLeftOut, isReversed }) => isLeftOut && !isReversed);
    if (fault !== undefined) return l10n.t('is not understood: {0}', formatWhereFault(fault));
    return isEmptySearch(search) ? l10n.t('needs something to search for') : undefined;
  },
};

/** For a command that reads no earlier logins. */
export const whereOptionWithoutSender: CliOption = {
  ...whereOption,
  about: () => describeWhere('user:'),
};
