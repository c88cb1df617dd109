/** The checkpoint that a report is verified against, and the one that is written with it. */
import * as vscode from 'vscode';
import { readCheckpoint } from '../../../answers/questions/references';
import { type Renewal, renewCheckpoint } from '../../../answers/questions/renewal';
import type { Checkpoint } from '../../../cluster/checkpoints/checkpoint';
import { formatCheckpoint } from '../../../cluster/checkpoints/checkpointFile';
import { findUnusedFile, writeFileAtomically } from '../../files/atomicFiles';
import type { CommandContext } from '../context';
import { findCheckpointFile, rememberReference } from '../record/referencePick';
import { compareStored } from '../record/storedComparison';
import type { LogOrigins } from '../record/logOrigins';

/**
 * @param reference a checkpoint or an evidence folder
 * @throws HumanError if there is no checkpoint of these logs in it
 */
export async function verifyForReport(
  context: CommandContext,
  logs: LogOrigins,
  reference: vscode.Uri,
): Promise<Renewal> {
  const file = await findCheckpointFile(reference);
  const [name, nowMs] = [vscode.workspace.asRelativePath(file), context.nowMs()];
  const [renewal, notes] = await compareStored(context, logs, {
    open: (disk) => readCheckpoint(file.fsPath, disk),
    compare: (files, own, { against, run }) =>
      renewCheckpoint(files, own, { name, saved: against, nowMs, run }),
  });
  for (const note of notes) context.log.warn(note);
  await rememberReference(context, logs, 'used', reference);
  return renewal;
}

/** Writes a checkpoint beside its report. It never replaces one, which may be the only proof. */
export async function writeCheckpoint(
  checkpoint: Checkpoint,
  report: vscode.Uri,
): Promise<vscode.Uri> {
  const stem = report.path.replace(/(?:-report(?:-\d+)?)?\.html?$/i, '');
  const file = await findUnusedFile(report.with({ path: `${stem}-checkpoint.json` }));
  await writeFileAtomically(file, new TextEncoder().encode(formatCheckpoint(checkpoint)));
  return file;
}
