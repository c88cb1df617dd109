import * as vscode from 'vscode';
import { nodeDisk } from '../../../answers/input/disk';
import { uncachedGroup } from '../../../answers/input/groupLog';
import { InputNotes } from '../../../answers/input/inputNotes';
import { namedLogs } from '../../../answers/input/logFile';
import { noteText } from '../../../answers/note';
import { assertApart, assertNotItself, referenceOf } from '../../../answers/questions/references';
import { resultSentence, verificationText } from '../../../answers/questions/verificationReports';
import { type Verification, verificationOf } from '../../../answers/questions/verify';
import { hostSlicing, inSlices } from '../../../log/slices';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { HumanError } from '../../../sources/humanError';
import { scratchText } from '../../documents/files/scratchTexts';
import { baseName } from '../../documents/files/tabName';
import type { ClusterNode } from '../../sidebar/nodes';
import type { CommandFactory, Context } from '../context';
import { folderOf } from '../export/exportTarget';
import { withCancellableProgress } from '../progress';
import { type VerifiedLogs, verifiedLogs } from './verifiedLogs';

/** Compares the open logs, or a cluster, with an evidence folder or a checkpoint. */
export const verify: CommandFactory = (context) => async (clicked?: ClusterNode | vscode.Uri) => {
  const logs = await verifiedLogs(context, clicked instanceof vscode.Uri ? undefined : clicked);
  const reference = logs && (await askForReference(logs));
  if (logs === undefined || reference === undefined) return;
  const notes: string[] = [];
  const verification = await withCancellableProgress(
    vscode.l10n.t('Verifying {0}', logs.name),
    (signal) => compared(context, logs, reference.fsPath, notes, signal),
  ).catch((error: unknown) => {
    // Only the notes say why nothing could be read.
    if (!(error instanceof HumanError) || notes.length === 0) throw error;
    throw new HumanError(`${error.message} ${notes[0]}`, error.remedy, { cause: error });
  });
  const name = baseName(reference);
  const text = [...notes.map((note) => `! ${note}\n`), ...verificationText(verification, name)];
  const uri = await scratchText(
    `${vscode.l10n.t('Verification of {0}', logs.name)}.txt`,
    text.join(''),
    (error) => context.log.error(error),
  );
  await vscode.window.showTextDocument(uri, { preview: false });
  // Anything typed into the scratch file would be deleted with it.
  await vscode.commands.executeCommand('workbench.action.files.setActiveEditorReadonlyInSession');
  // The conclusion may be below the visible lines.
  const sentence = withoutLinks(resultSentence(verification, name));
  if (verification.result === 'unchanged') void vscode.window.showInformationMessage(sentence);
  else void vscode.window.showWarningMessage(sentence);
};

/** One dialog cannot offer both files and folders on Windows and Linux. */
async function askForReference({ name, files }: VerifiedLogs): Promise<vscode.Uri | undefined> {
  const items = [
    {
      label: vscode.l10n.t('An evidence folder'),
      detail: vscode.l10n.t('Or any folder with a copy of the logs. Shows which events differ.'),
      isFolder: true,
    },
    {
      label: vscode.l10n.t('A checkpoint'),
      detail: vscode.l10n.t('Shows on which HSM and day the log differs.'),
      isFolder: false,
    },
  ];
  const title = vscode.l10n.t('Verify {0} against', withoutLinks(name));
  const kind = await vscode.window.showQuickPick(items, { title });
  if (kind === undefined) return undefined;
  const folder = folderOf(files[0]);
  const chosen = await vscode.window.showOpenDialog({
    title,
    openLabel: vscode.l10n.t('Verify'),
    canSelectFiles: !kind.isFolder,
    canSelectFolders: kind.isFolder,
    ...(folder && { defaultUri: folder }),
  });
  return chosen?.[0];
}

/** @param told receives what the command line prints on standard error */
async function compared(
  { sourceOf }: Context,
  { files, clusters }: VerifiedLogs,
  reference: string,
  told: string[],
  signal: AbortSignal,
): Promise<Verification> {
  const disk = nodeDisk({ signal });
  const tell = (sentence: string): void => void told.push(sentence);
  const newNotes = (): InputNotes => new InputNotes(disk, (note) => tell(noteText(note)));
  const [notes, ofCopy] = [newNotes(), newNotes()];
  const against = await referenceOf(reference, disk, ofCopy, () =>
    namedLogs([reference], disk, undefined, ofCopy),
  );
  const paths = files.map(({ fsPath }) => fsPath);
  const logs = [
    ...clusters.map(({ connection, logGroup }) => {
      const cluster = { logGroup, name: baseName({ path: logGroup }), arn: undefined };
      return uncachedGroup(sourceOf(connection), cluster, signal, tell);
    }),
    ...(await namedLogs(paths, disk, undefined, notes)),
  ];
  assertApart(against, paths, logs);
  assertNotItself(against, logs, disk);
  try {
    return await verificationOf(logs, notes, {
      against,
      run: (steps) => inSlices(steps, hostSlicing, signal),
    });
  } finally {
    ofCopy.end(false);
    notes.end(false);
    signal.throwIfAborted();
  }
}
