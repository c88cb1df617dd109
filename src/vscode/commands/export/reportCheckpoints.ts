/** The checkpoint that a report is verified against, and the one that is written with it. */
import * as vscode from 'vscode';
import { readCheckpoint } from '../../../answers/questions/references';
import { type Renewal, renewalOf } from '../../../answers/questions/renewal';
import type { Checkpoint } from '../../../cluster/checkpoints/checkpoint';
import { checkpointText } from '../../../cluster/checkpoints/checkpointFile';
import { HumanError } from '../../../sources/humanError';
import { exists, writeFileAtomically } from '../../documents/files/atomicFiles';
import { baseName } from '../../documents/files/tabName';
import type { Context } from '../context';
import { rememberReference } from '../record/references';
import { compareStored } from '../record/storedLogs';
import type { VerifiedLogs } from '../record/verifiedLogs';

/**
 * @param reference a checkpoint or an evidence folder
 * @throws HumanError if there is no checkpoint of these logs in it
 */
export async function verifyForReport(
  context: Context,
  logs: VerifiedLogs,
  reference: vscode.Uri,
): Promise<Renewal> {
  const { type } = await vscode.workspace.fs.stat(reference);
  const isFolder = (type & vscode.FileType.Directory) !== 0;
  const file = isFolder ? vscode.Uri.joinPath(reference, 'checkpoint.json') : reference;
  if (!(await exists(file))) {
    throw new HumanError(
      vscode.l10n.t(
        '{0} has no checkpoint.json, which a report needs. Choose another reference, or compare with this folder by Verify Logs.',
        baseName(reference),
      ),
    );
  }
  const [name, now] = [vscode.workspace.asRelativePath(file), context.clock()];
  const [renewal, notes] = await compareStored(context, logs, {
    open: (disk) => readCheckpoint(file.fsPath, disk),
    compare: (files, own, { against, run }) =>
      renewalOf(files, own, { name, saved: against, now, run }),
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
  const stem = report.path.replace(/(?:-report)?\.html?$/i, '');
  for (let number = 1; ; number++) {
    const file = report.with({ path: `${stem}-checkpoint${number > 1 ? `-${number}` : ''}.json` });
    if (await exists(file)) continue;
    await writeFileAtomically(file, new TextEncoder().encode(checkpointText(checkpoint)));
    return file;
  }
}
