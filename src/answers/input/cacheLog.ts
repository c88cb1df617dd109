/** The folder of `--cache` as an input. */
import { existsSync, realpathSync } from 'node:fs';
import { basename } from 'node:path';
import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { msToUsecs } from '../../log/time/units';
import { OfflineArchive } from '../../sources/archive/offlineArchive';
import { settleMs } from '../../sources/cache/streamCache';
import { formatIsoRange } from '../../sources/model/timeRange';
import { archiveNotes, findExpiredTimes, formatSecond, formatStreams } from './archiveNotes';
import { ClientLineSplitter } from './clientLineSplitter';
import { toFetchedBatches } from './fetchedBatch';
import type { LogFile } from './logFile';
import type { Note } from './note';

/**
 * Presents each cached log group as a file that can be read once, with the folder of its first stream.
 * @param folders those of the cached streams
 */
export async function openCacheLogs(
  folders: readonly string[],
  defaultStream: string | undefined,
  hasClients: boolean,
): Promise<readonly (LogFile & { readonly folder: string })[]> {
  return (await OfflineArchive.of(folders)).map((archive) => ({
    name: archive.name,
    folder: archive.folder,
    id: existsSync(archive.folder) ? realpathSync(archive.folder) : archive.name,
    isSingleUse: true,
    expired: () => [
      ...findExpiredTimes(archive.report, archive.unfetched),
      // A stream that was last read before the others has not fallen silent.
      ...archive.filledUntil.map(({ stream, timeMs }) => ({
        hsm: stream,
        from: msToUsecs(timeMs),
        to: Infinity,
      })),
    ],
    notes: () => [...fillingNotes(archive), ...archiveNotes(archive.report, true)],
    async *batches() {
      const clients = hasClients ? new ClientLineSplitter() : undefined;
      for await (const events of archive.events(defaultStream))
        yield* toFetchedBatches(events, clients);
    },
  }));
}

/** Says up to when the cache was filled, and what it lacks before that. */
function fillingNotes({ name: file, filledUntil, unfetched, report }: OfflineArchive): Note[] {
  const notes = unfetched.map(({ stream, range }): Note => {
    const sentence = l10n.t(
      'the events of {0} from {1} were never fetched. Read the log group with --cache to add them.',
      formatStreams([stream]),
      formatIsoRange(range),
    );
    return { code: 'unread', file, sentence };
  });
  const times = [
    ...filledUntil.map(({ timeMs }) => timeMs),
    ...report.deleted.map((one) => one.seenAtMs),
  ];
  const latest = times.reduce((one, other) => Math.max(one, other), 0);
  if (latest === 0) return notes;
  const group = printable(basename(file), 64);
  const behind = filledUntil.filter(({ timeMs }) => timeMs < latest - settleMs);
  const sentence =
    behind.length === 0
      ? l10n.t('The cache of {0} was filled up to {1}.', group, formatSecond(latest))
      : l10n.t(
          'The cache of {0} was filled up to {1}, but for {2} only up to {3}.',
          group,
          formatSecond(latest),
          formatStreams(behind.map(({ stream }) => stream)),
          formatSecond(behind.reduce((least, { timeMs }) => Math.min(least, timeMs), latest)),
        );
  return [{ code: 'skipped', file: undefined, sentence }, ...notes];
}
