/** The option that takes the ids of incidents, or their ends. */
import * as l10n from '@vscode/l10n';
import { formatSome } from '../../cluster/phrases';
import type { Verdict } from '../../cluster/findings/verdict';
import type { Incident } from '../../cluster/findings/wording/incident';
import { quoted } from '../../log/text/printable';
import { type CommandArgs, type CliOption, stringValues } from '../command';
import { type Io, printNote } from '../io';

export function incidentOption(about: () => string): CliOption {
  const validate = (value: string): string | undefined =>
    idsIn(value).includes('') ? l10n.t('has an empty id') : undefined;
  return { value: 'ID', multiple: true, about, validate };
}

const idsIn = (value: string): string[] => value.split(',').map((id) => id.trim().toLowerCase());

export const givenIds = (args: CommandArgs): readonly string[] =>
  stringValues(args, 'incident').flatMap(idsIn);

/**
 * The incidents that `--incident` names: by their id, its end, or an id from before the log grew.
 * @param isForReview refuses an id from before an incident gained calls, because whoever gives it has not seen those
 * @returns undefined after printing an error
 */
export function findNamedIncidents(
  args: CommandArgs,
  { incidents }: Verdict,
  io: Pick<Io, 'complain'>,
  { isForReview = false } = {},
): readonly Incident[] | undefined {
  const named = new Set<Incident>();
  for (const id of givenIds(args)) {
    const hasOutgrown = (one: Incident): boolean => one.hasOutgrown(id);
    const matching = [
      (one: Incident) => one.id === id,
      (one: Incident) => one.id.endsWith(id),
      (one: Incident) => one.record.possibleIds().includes(id),
      hasOutgrown,
    ].find((test) => incidents.some(test));
    const [found, ...others] = matching ? incidents.filter(matching) : [];
    if (found === undefined || others.length > 0) {
      const ids = found && formatSome([found, ...others], (one) => one.id);
      const sentence = ids
        ? '{0} matches several incidents: {1}. Give more of the id.'
        : 'no incident has the id {0}. Run “cloudhsm-logs audit” with the same logs, period and rules to list the ids.';
      printNote(io, l10n.t(sentence, quoted(id), ids ?? ''));
      return undefined;
    }
    if (isForReview && matching === hasOutgrown) {
      const sentence =
        'the incident {0} has gained calls, and its id is now {1}. Read it with “cloudhsm-logs audit --incident”, then review the new id.';
      printNote(io, l10n.t(sentence, id, found.id));
      return undefined;
    }
    named.add(found);
  }
  return [...named];
}
