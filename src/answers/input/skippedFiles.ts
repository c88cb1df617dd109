import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../log/maps';
import { skippedRecordsMessages } from '../../log/containers/notes/readingNotes';
import { type Note, shownName } from '../note';

export interface SkippedRecords {
  skipped: number;
  ofOtherGroups: number;
}

interface Folder {
  /** Those of all its files, of which an archive may have thousands. */
  readonly records: SkippedRecords;
  /** The reason for each other file. */
  readonly reasons: Map<string, string>;
}

/** Further files of a folder are only counted. */
const maxNamed = 5;

/** The files and records in folders that turned out not to be logs. */
export class SkippedFiles {
  private readonly folders = new Map<string, Folder>();

  add(folder: string, file: string, reason: string, records: SkippedRecords): void {
    this.addRecords(folder, records);
    if (records.skipped === 0) this.folders.get(folder)?.reasons.set(file, reason);
  }

  addRecords(folder: string, records: SkippedRecords): void {
    const known = getOrAdd(this.folders, folder, () => ({
      records: { skipped: 0, ofOtherGroups: 0 },
      reasons: new Map<string, string>(),
    }));
    known.records.skipped += records.skipped;
    known.records.ofOtherGroups += records.ofOtherGroups;
  }

  /** @param read the folders that hold a log. Any other was given in vain. */
  *notes(read: ReadonlySet<string | undefined>): Iterable<Note> {
    for (const [folder, { records, reasons }] of this.folders) {
      const about = (sentence: string): Note => ({ code: 'skipped', file: folder, sentence });
      yield* skippedRecordsMessages(records).map(about);
      const all = [...reasons];
      for (const [file, reason] of all.slice(0, maxNamed))
        yield { code: 'skipped', file, sentence: l10n.t('skipped: {0}', reason) };
      const [next] = all[maxNamed] ?? [];
      if (next !== undefined) {
        const more = all.length - maxNamed;
        yield about(
          l10n.t(
            'other files skipped because they are not logs: {0}. The first is {1}.',
            more,
            shownName(next),
          ),
        );
      }
      const isFile = reasons.has(folder);
      if (isFile ? read.size > 0 : read.has(folder)) continue;
      const sentence = isFile
        ? l10n.t(
            'there are no audit events in it. To use a checkpoint, pass it to “verify --against”.',
          )
        : l10n.t('there are no audit events in this folder.');
      yield { code: 'eventless', file: folder, sentence };
    }
  }
}
