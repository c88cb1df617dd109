import * as l10n from '@vscode/l10n';
import type { LogFile } from '../../answers/input/logFile';
import { readColumnsOnly, withReadAhead } from '../../answers/input/readAhead';
import { LogSet } from '../../answers/logSet/logSet';
import { type NamedLog, withListings } from '../../answers/input/namedLog';
import type { ClusterNames } from '../../cluster/record/names/clusterNames';
import {
  parseListingTime,
  withListingTime,
  namesKeys,
  type Listing,
} from '../../log/listings/listing';
import { needsLabels } from '../../log/search/search';
import { atOnce } from '../../log/collections/slices';
import { quoted } from '../../log/text/printable';
import { type CommandArgs, type CliOption, stringValue } from '../command';
import type { InputProblems } from './inputProblems';
import type { Io } from '../io';
import { runWithStatus } from '../terminal/progress';
import { parseWhere } from '../options/whereOption';

export const listedAtOption: CliOption = {
  value: 'TIME',
  about: () =>
    l10n.t(
      'when the lists of keys and users were made (default: a date in the file name, or else the end of the log)',
    ),
  validate: (text) =>
    parseListingTime(text, Date.now()) === undefined
      ? l10n.t('{0} is not a time. Use 2026-03-12 or 2026-03-12T03:12:07Z.', quoted(text))
      : undefined,
};

/** Builds a log set with the key and user listings that were among the operands. */
export function buildListedSet(
  logs: readonly NamedLog[],
  args: CommandArgs,
  { listings }: Pick<InputProblems, 'listings'>,
): LogSet {
  const typed = stringValue(args, 'listed-at');
  const time = typed === undefined ? undefined : parseListingTime(typed, Date.now());
  const timed = time === undefined ? listings : withListingTime(listings, time);
  return new LogSet(logs.map((log) => withListings(log, timed)));
}

/** Joins the listings to the logs, and prints how they fit. */
export function joinListings(
  set: LogSet,
  io: Io,
  problems: InputProblems,
): ClusterNames | undefined {
  const names = runWithStatus(set.names(), l10n.t('Replaying the events'), io);
  for (const { code, file, sentence } of atOnce(set.listingNotes()))
    problems.add(code, file, sentence);
  return names;
}

export interface NamedFiles {
  /** Read these instead of the original files, because a pipe may already be partly consumed. */
  readonly files: readonly LogFile[];
  readonly names?: ClusterNames | undefined;
  /** The listings among the operands, as far as they have been read. */
  listings(): readonly Listing[];
  /** Finds `names` later and silently, at the cost of another pass over these files. */
  lookUpNames(files: readonly LogFile[]): Promise<ClusterNames | undefined>;
}

/**
 * Resolves key labels before a command streams its output. Handles are reused, so this takes an extra pass over the
 * logs. It is skipped unless there is a key list, and `--where` or the output uses labels.
 */
export async function preloadNames(
  given: readonly LogFile[],
  args: CommandArgs,
  io: Io,
  problems: InputProblems,
  showsLabels = false,
): Promise<NamedFiles> {
  const search = parseWhere(args, Date.now());
  const readSet = async (logs: readonly LogFile[]) =>
    buildListedSet(await readColumnsOnly(logs), args, problems);
  const named: NamedFiles = {
    files: given,
    listings: () => problems.listings,
    lookUpNames: async (logs) => atOnce((await readSet(logs)).names()),
  };
  if (!showsLabels && !(search && needsLabels(search))) return named;
  const hasKeys = (): boolean => problems.listings.some(namesKeys);
  if (given.length < 2 && !hasKeys()) return named;
  // Any of the files may be a pipe that carries a listing.
  const files = given.map(withReadAhead);
  for (const file of files) await file.readAhead?.(1);
  if (!hasKeys()) return { ...named, files };
  return { ...named, files, names: joinListings(await readSet(files), io, problems) };
}
