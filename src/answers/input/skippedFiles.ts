import { basename, relative } from 'node:path';
import * as l10n from '@vscode/l10n';
import { formatSome } from '../../cluster/phrases';
import { getOrAdd } from '../../log/collections/maps';
import { skippedRecordsMessages } from '../../log/containers/notes/readingNotes';
import { formatInteger } from '../../log/text/quantities';
import { type Note, formatFileName } from './note';
import { SkippedCheckpoint, type SkippedFile, type SkippedRecords } from './inputErrors';
import { hsmOfFileName, ExpectedLogs, type ReadFile } from './expectedLogs';

interface Folder {
  /** Summed over its files, of which an archive may have thousands. */
  readonly records: SkippedRecords;
  readonly files: Map<string, SkippedFile>;
}

/** The files and records in folders that gave no events. */
export class SkippedFiles {
  /** After `notes`: the files that are no fault, by their path below their folder. */
  readonly names: string[] = [];
  private readonly folders = new Map<string, Folder>();

  add(folder: string, file: string, skipped: SkippedFile): void {
    this.addRecords(folder, skipped.records);
    if (skipped.records.skipped === 0) this.folders.get(folder)?.files.set(file, skipped);
  }

  addRecords(folder: string, records: SkippedRecords): void {
    const known = getOrAdd(this.folders, folder, () => ({
      records: { skipped: 0, ofOtherGroups: 0 },
      files: new Map<string, SkippedFile>(),
    }));
    known.records.skipped += records.skipped;
    known.records.ofOtherGroups += records.ofOtherGroups;
  }

  /**
   * @param read the folders that hold a log. Any other is reported as having no events.
   * @param isRotation whether a file has lines of a client log that no other file has
   */
  *notes(
    read: ReadonlySet<string | undefined>,
    logs: readonly ReadFile[],
    isRotation: (file: string) => boolean,
  ): Iterable<Note> {
    let expected: ExpectedLogs | undefined;
    for (const [folder, { records, files }] of this.folders) {
      const about = (sentence: string, file = folder): Note => ({
        code: 'skipped',
        file,
        sentence,
      });
      yield* skippedRecordsMessages(records).map((sentence) => about(sentence));
      const harmless = new Map<string, Note>();
      for (const [file, { content, message }] of files) {
        expected ??= new ExpectedLogs(logs);
        const name = relative(folder, file) || basename(file);
        const code = hsmOfFileName(file) ? 'unknown-log' : 'unknown-file';
        if (content === 'events' && isRotation(file))
          yield { code: 'unread-rotation', file, sentence: unreadRotationMessage() };
        else if (content === 'events')
          yield { code, file, sentence: l10n.t('it may be a log, but {0}', message) };
        else if (expected.isMissingLog(file, name, content))
          yield { code, file, sentence: failedDownloadMessage() };
        else harmless.set(name, about(l10n.t('skipped: {0}', message), file));
      }
      for (const name of harmless.keys()) this.names.push(name);
      const some = [formatInteger(harmless.size), formatSome([...harmless.keys()], formatFileName)];
      // Without any log, the user needs the reasons.
      if (harmless.size < 2 || !read.has(folder)) yield* [...harmless.values()].slice(0, 5);
      if (harmless.size > 1)
        yield about(l10n.t('skipped {0} files that are not audit logs: {1}.', ...some));
      const isFile = files.has(folder);
      if (isFile ? read.size > 0 : read.has(folder)) continue;
      yield { code: 'eventless', file: folder, sentence: noEventsMessage(files.get(folder)) };
    }
  }
}

/** @param skipped undefined for a folder */
function noEventsMessage(skipped: SkippedFile | undefined): string {
  if (skipped === undefined) return l10n.t('there are no audit events in this folder.');
  return skipped instanceof SkippedCheckpoint
    ? l10n.t('there are no audit events in it. To use a checkpoint, verify the logs against it.')
    : l10n.t('there are no audit events in it.');
}

function unreadRotationMessage(): string {
  return l10n.t(
    'this rotation of a client log is in an unsupported compression format, so its failures are missing. Unpack it into the same folder.',
  );
}

function failedDownloadMessage(): string {
  return l10n.t(
    'there are no audit events in it, and it looks like a failed download. Fetch it again, or move it out of the folder.',
  );
}
