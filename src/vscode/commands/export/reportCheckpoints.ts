/** The checkpoint that a report is verified against, and the one that is written with it. */
import * as vscode from 'vscode';
import { readCheckpoint } from '../../../answers/questions/references';
import { type Renewal, renewCheckpoint } from '../../../answers/questions/renewal';
import type { Checkpoint } from '../../../cluster/checkpoints/checkpoint';
import { formatCheckpoint } from '../../../cluster/checkpoints/checkpointFile';
import { HumanError } from '../../../sources/humanError';
import { baseName } from '../../addresses/tabName';
import { findUnusedFile, writeFileAtomically } from '../../files/atomicFiles';
import { remedyButton } from '../../ui/remedies';
import type { CommandContext } from '../context';
import { findCheckpointFile, rememberReference } from '../record/referencePick';
import { compareStored } from '../record/storedComparison';
import type { LogOrigins } from '../record/logOrigins';
import { askForTarget, offerToOpen, proposeFolder } from './exportTarget';

/**
 * @param reference a checkpoint or an evidence folder
 * @throws HumanError if there is no checkpoint of these logs in it, or they cannot be read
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
  }).catch(sayNoReportWritten);
  for (const note of notes) context.log.warn(note);
  await rememberReference(context, logs, 'used', reference);
  return renewal;
}

/** Rethrows an error with its remedy, and adds how to get a report all the same. */
function sayNoReportWritten(error: unknown): never {
  if (!(error instanceof HumanError)) throw error;
  const message = vscode.l10n.t(
    'No report was written. {0} For a report without verification, try again and choose “Do not verify”.',
    error.message,
  );
  // Without a button, VS Code shows only the first line of a message.
  const remedy = remedyButton(error) === undefined ? 'retry' : error.remedy;
  throw new HumanError(message, remedy, error);
}

/** Writes a checkpoint beside its report. It never replaces one, which may be the only proof. */
export async function writeCheckpoint(
  checkpoint: Checkpoint,
  report: vscode.Uri,
): Promise<vscode.Uri> {
  const file = await findUnusedFile(checkpointUriOf(report));
  await writeFileAtomically(file, new TextEncoder().encode(formatCheckpoint(checkpoint)));
  return file;
}

/**
 * Offers a save dialog for the checkpoint of a report beside which nothing can be written.
 * @returns undefined if it was not saved
 */
export async function offerToSaveCheckpoint(
  checkpoint: Checkpoint,
  report: vscode.Uri,
): Promise<vscode.Uri | undefined> {
  const chosen = await vscode.window.showWarningMessage(
    vscode.l10n.t(
      'The report’s checkpoint is not saved yet: your browser allows only the file that you chose. The next report needs it to verify the log.',
    ),
    vscode.l10n.t('Save Checkpoint…'),
  );
  if (chosen === undefined) return undefined;
  const name = baseName(checkpointUriOf(report));
  const file = await askForTarget(
    vscode.l10n.t('Save the checkpoint'),
    proposeFolder(undefined),
    name,
  );
  if (file === undefined) return offerToSaveCheckpoint(checkpoint, report);
  await writeFileAtomically(file, new TextEncoder().encode(formatCheckpoint(checkpoint)));
  void offerToOpen(file, formatKeepAdvice(file));
  return file;
}

export function formatKeepAdvice(checkpoint: vscode.Uri): string {
  return vscode.l10n.t('Keep {0} where log admins cannot edit it.', baseName(checkpoint));
}

function checkpointUriOf(report: vscode.Uri): vscode.Uri {
  const stem = report.path.replace(/(?:-report(?:-\d+)?)?\.html?$/i, '');
  return report.with({ path: `${stem}-checkpoint.json` });
}
