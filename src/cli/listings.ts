import * as l10n from '@vscode/l10n';
import type { LogFile } from '../answers/input/logFile';
import { columnsOf, heldFile } from '../answers/input/readAhead';
import { LogSet } from '../answers/logSet';
import { type NamedLog, withListings } from '../answers/namedLog';
import type { ClusterNames } from '../cluster/names/clusterNames';
import { givenTime, listedAt, namesKeys } from '../log/listings/listing';
import { needsLabels } from '../log/search/search';
import { atOnce } from '../log/slices';
import { quoted } from '../log/text/printable';
import { type CommandArgs, type Option, stringValue } from './command';
import type { InputProblems } from './inputProblems';
import type { Io } from './io';
import { watched } from './progress';
import { parseWhere } from './where/whereOption';

export const listedAtOption: Option = {
  value: 'TIME',
  about: () =>
    l10n.t(
      'when the lists of keys and users were made (default: a date in the file name, or else the end of the log)',
    ),
  validate: (text) =>
    givenTime(text, Date.now()) === undefined
      ? l10n.t('{0} is not a time. Use 2026-03-12 or 2026-03-12T03:12:07Z.', quoted(text))
      : undefined,
};

/** Builds a log set with the key and user listings that were among the operands. */
export function listedSet(
  logs: readonly NamedLog[],
  words: CommandArgs,
  { listings }: Pick<InputProblems, 'listings'>,
): LogSet {
  const typed = stringValue(words, 'listed-at');
  const time = typed === undefined ? undefined : givenTime(typed, Date.now());
  const timed = time === undefined ? listings : listedAt(listings, time);
  return new LogSet(logs.map((log) => withListings(log, timed)));
}

/** Joins the listings to the logs, and prints how they fit. */
export function joinedNames(
  set: LogSet,
  io: Io,
  complaints: InputProblems,
): ClusterNames | undefined {
  const names = watched(set.names(), l10n.t('Replaying the events'), io);
  for (const { code, file, sentence } of atOnce(set.listingNotes()))
    complaints.add(code, file, sentence);
  return names;
}

export interface NamedFiles {
  /** Read these instead of the original files, because a pipe may already be partly consumed. */
  readonly files: readonly LogFile[];
  readonly names?: ClusterNames | undefined;
}

/**
 * Resolves key labels before a command streams its output. Handles are reused, so this takes an extra pass over the
 * logs. It is skipped unless there is a key list, and `--where` or the output uses labels.
 */
export async function namesAhead(
  given: readonly LogFile[],
  words: CommandArgs,
  io: Io,
  complaints: InputProblems,
  showsLabels = false,
): Promise<NamedFiles> {
  const search = parseWhere(words, Date.now());
  if (!showsLabels && !(search && needsLabels(search))) return { files: given };
  const hasKeys = (): boolean => complaints.listings.some(namesKeys);
  if (given.length < 2 && !hasKeys()) return { files: given };
  // Any of the files may be a pipe that carries a listing.
  const files = given.map(heldFile);
  for (const file of files) await file.readAhead?.(1);
  if (!hasKeys()) return { files };
  const set = listedSet(await columnsOf(files), words, complaints);
  return { files, names: joinedNames(set, io, complaints) };
}
