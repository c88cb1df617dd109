import * as vscode from 'vscode';
import { type Disk, createNodeDisk } from '../../../answers/input/disk';
import { type ExpiringLog, uncachedGroup } from '../../../answers/input/groupLog';
import { InputNotes } from '../../../answers/input/inputNotes';
import { resolveLogFiles } from '../../../answers/input/logOperands';
import { noteText } from '../../../answers/input/note';
import {
  assertReferenceOutside,
  assertNotItself,
  type ReferenceCopy,
  type SavedCheckpoint,
} from '../../../answers/questions/references';
import { hostSlicing, inSlices, type StepRunner } from '../../../log/collections/slices';
import { HumanError } from '../../../sources/humanError';
import type { CommandContext } from '../context';
import { withCancellableProgress } from '../../ui/progress';
import type { LogOrigins } from './logOrigins';
import { clusterFromLogGroup } from '../../../sources/model/logGroup';

interface Comparison<Reference, Result> {
  open(disk: Disk, notes: InputNotes): Promise<Reference>;
  compare(
    logs: readonly ExpiringLog[],
    notes: InputNotes,
    request: { readonly against: Reference; readonly run: StepRunner },
  ): Promise<Result>;
}

/**
 * Compares logs with a reference, reading them from where they are stored and not from a cache.
 * @returns the result, and the notes that the command line would print on standard error
 */
export async function compareStored<Reference extends SavedCheckpoint | ReferenceCopy, Result>(
  { sourceOf }: CommandContext,
  { name, files, clusters }: LogOrigins,
  comparison: Comparison<Reference, Result>,
): Promise<readonly [Result, readonly string[]]> {
  const messages: string[] = [];
  const addMessage = (sentence: string): void => void messages.push(sentence);
  const runComparison = async (disk: Disk, signal: AbortSignal): Promise<Result> => {
    const newNotes = (): InputNotes => new InputNotes(disk, (note) => addMessage(noteText(note)));
    const notes = newNotes();
    const referenceNotes = newNotes();
    const against = await comparison.open(disk, referenceNotes);
    const paths = files.map(({ fsPath }) => fsPath);
    const logs = [
      ...clusters.map(({ connection, logGroup }) => {
        const cluster = clusterFromLogGroup(logGroup);
        return uncachedGroup(sourceOf(connection), cluster, signal, addMessage);
      }),
      ...(await resolveLogFiles(paths, disk, undefined, notes)),
    ];
    assertReferenceOutside(against, paths, logs);
    assertNotItself(against, logs, disk);
    try {
      const run: StepRunner = (steps) => inSlices(steps, hostSlicing, signal);
      return await comparison.compare(logs, notes, { against, run });
    } finally {
      referenceNotes.end(false);
      notes.end(false);
      signal.throwIfAborted();
    }
  };
  try {
    return [
      await withCancellableProgress(vscode.l10n.t('Verifying {0}', name), (signal) => {
        const disk = createNodeDisk({ signal });
        return runComparison(disk, signal).finally(() => disk.close());
      }),
      messages,
    ];
  } catch (error) {
    // Only the notes say why nothing could be read.
    if (!(error instanceof HumanError) || messages.length === 0) throw error;
    throw new HumanError(`${error.message} ${messages[0]}`, error.remedy, error);
  }
}
