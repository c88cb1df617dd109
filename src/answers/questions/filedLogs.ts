import { createHash } from 'node:crypto';
import * as l10n from '@vscode/l10n';
import type { NewHash } from '../../cluster/checkpoints/canonicalForm';
import { printable } from '../../log/text/printable';
import type { TextSpill } from '../../sources/files/textSpill';
import { HumanError } from '../../sources/humanError';
import type { Batch } from '../input/eventBatch';
import type { InputNotes } from '../input/inputNotes';
import type { LogFile } from '../input/logFile';
import { type FiledLogs, Filing } from './filing';

export const newHash: NewHash = () => createHash('sha256');

/** A log group's retention period. */
export interface Retention {
  readonly days: number;
  /** Events before this time may have been deleted. Unix ms. */
  readonly before: number;
}

/** A file, or a log group, whose events may expire. */
export interface ExpiringLog extends LogFile {
  /** Only for a log group that was read. Resolves to undefined if its events never expire. */
  readonly retention?: () => Promise<Retention | undefined>;
}

/**
 * Reads logs for hashing. Their text stays in the files, or goes to `spill`.
 * @throws HumanError if they are of several clusters
 */
export async function filedLogs(
  files: readonly LogFile[],
  notes: InputNotes,
  spill: TextSpill,
  onBatch?: (batch: Batch) => void,
): Promise<FiledLogs> {
  const filing = new Filing();
  for (const file of files) {
    await notes.readAll(file, (batch) => {
      onBatch?.(batch);
      filing.add(file, batch);
      if (batch.client === undefined) spill.add(batch.log.content);
    });
  }
  return filing.result(notes);
}

/** The retention of the log group among the logs, if there is one. */
export async function retentionOf(files: readonly ExpiringLog[]): Promise<Retention | undefined> {
  return files.find(({ retention }) => retention !== undefined)?.retention?.();
}

/** @throws HumanError if both clusters are known, and differ */
export function assertOneCluster(reference: string | undefined, found: string | undefined): void {
  if (reference === undefined || found === undefined || reference === found) return;
  throw new HumanError(
    l10n.t(
      'The logs are from {0} and cannot be compared with a checkpoint or copy of {1}. Use one of the same cluster.',
      found,
      printable(reference, 64),
    ),
  );
}
