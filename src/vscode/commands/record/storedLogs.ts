import * as vscode from 'vscode';
import { type Disk, nodeDisk } from '../../../answers/input/disk';
import { uncachedGroup } from '../../../answers/input/groupLog';
import { InputNotes } from '../../../answers/input/inputNotes';
import { namedLogs } from '../../../answers/input/logFile';
import { noteText } from '../../../answers/note';
import type { ExpiringLog } from '../../../answers/questions/filedLogs';
import {
  assertApart,
  assertNotItself,
  type Copy,
  type SavedCheckpoint,
} from '../../../answers/questions/references';
import { hostSlicing, inSlices, type StepRunner } from '../../../log/slices';
import { HumanError } from '../../../sources/humanError';
import type { Context } from '../context';
import { withCancellableProgress } from '../progress';
import type { VerifiedLogs } from './verifiedLogs';
import { clusterAt } from '../../../sources/logGroup';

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
export async function compareStored<Reference extends SavedCheckpoint | Copy, Result>(
  { sourceOf }: Context,
  { name, files, clusters }: VerifiedLogs,
  comparison: Comparison<Reference, Result>,
): Promise<readonly [Result, readonly string[]]> {
  const told: string[] = [];
  const tell = (sentence: string): void => void told.push(sentence);
  const compared = async (signal: AbortSignal): Promise<Result> => {
    const disk = nodeDisk({ signal });
    const newNotes = (): InputNotes => new InputNotes(disk, (note) => tell(noteText(note)));
    const notes = newNotes();
    const ofCopy = newNotes();
    const against = await comparison.open(disk, ofCopy);
    const paths = files.map(({ fsPath }) => fsPath);
    const logs = [
      ...clusters.map(({ connection, logGroup }) => {
        const cluster = clusterAt(logGroup);
        return uncachedGroup(sourceOf(connection), cluster, signal, tell);
      }),
      ...(await namedLogs(paths, disk, undefined, notes)),
    ];
    assertApart(against, paths, logs);
    assertNotItself(against, logs, disk);
    try {
      const run: StepRunner = (steps) => inSlices(steps, hostSlicing, signal);
      return await comparison.compare(logs, notes, { against, run });
    } finally {
      ofCopy.end(false);
      notes.end(false);
      disk.close();
      signal.throwIfAborted();
    }
  };
  try {
    return [await withCancellableProgress(vscode.l10n.t('Verifying {0}', name), compared), told];
  } catch (error) {
    // Only the notes say why nothing could be read.
    if (!(error instanceof HumanError) || told.length === 0) throw error;
    throw new HumanError(`${error.message} ${told[0]}`, error.remedy, { cause: error });
  }
}
