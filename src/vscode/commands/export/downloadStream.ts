import * as vscode from 'vscode';
import { hsmIdIn } from '../../../log/syntax/hsmId';
import { safeFileName } from '../../../log/text/printable';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { formatFetchProgress } from '../../../sources/fetch/fetchMessages';
import { downloadToFile } from '../../../sources/fetch/streamDownload';
import { HumanError } from '../../../sources/humanError';
import { baseName } from '../../addresses/tabName';
import { findUnusedFile } from '../../files/atomicFiles';
import { connectionNodeOf, menuRows, type StreamNode } from '../../tree/nodes';
import { withCancellableProgress } from '../../ui/progress';
import { pickFiles } from '../../ui/prompts';
import { showError } from '../../ui/remedies';
import type { CommandContext, CommandFactory } from '../context';
import { pickStreamRow } from '../pickers/rowPick';
import { askForTarget, offerToOpenEvents, proposeFolder, withLeftoverNote } from './exportTarget';

/** Saves whole streams as the text that the HSM wrote, each in a file of its own. */
export const downloadStream: CommandFactory =
  (context) => async (chosen?: StreamNode, selection?: unknown) => {
    const node =
      chosen ?? (await pickStreamRow(context, vscode.l10n.t('Download which log stream?')));
    if (node === undefined) return;
    const nodes = menuRows(node, selection);
    await (nodes.length > 1 ? downloadSeveral(context, nodes) : downloadOne(context, node));
  };

async function downloadOne(context: CommandContext, node: StreamNode): Promise<void> {
  const title = vscode.l10n.t('Download stream');
  const target = await askForTarget(title, proposeFolder(undefined), fileNameOf(node));
  if (target === undefined) return;
  if (target.scheme !== 'file')
    throw new HumanError(withLeftoverNote(otherDiskMessage(), target), 'retry');
  const count = await download(context, node, target);
  if (count !== undefined) await offerToOpenEvents(target, count);
}

/** Replaces no file. A stream that fails is reported, and the others go on. */
async function downloadSeveral(
  context: CommandContext,
  nodes: readonly StreamNode[],
): Promise<void> {
  const { t } = vscode.l10n;
  const [folder] = await pickFiles({
    title: t('Download {0} streams into', nodes.length),
    openLabel: t('Download Here'),
    canSelectFiles: false,
    canSelectFolders: true,
    defaultUri: proposeFolder(undefined),
  });
  if (folder === undefined) return;
  if (folder.scheme !== 'file') throw new HumanError(otherDiskMessage(), 'retry');
  const saved: string[] = [];
  for (const node of nodes) {
    const wanted = vscode.Uri.joinPath(folder, safeFileName(fileNameOf(node)));
    let target = await findUnusedFile(wanted);
    const choosePath = async (): Promise<string> => {
      target = await findUnusedFile(wanted);
      return target.fsPath;
    };
    try {
      if ((await download(context, node, target, choosePath)) === undefined) break;
      saved.push(baseName(target));
    } catch (error) {
      if (!(error instanceof HumanError)) throw error;
      context.log.warn(error.message);
      void showError(error);
    }
  }
  if (saved.length === 0) return;
  const message = t(
    'Saved {0} of {1} streams in {2}: {3}',
    saved.length,
    nodes.length,
    baseName(folder),
    saved.join(', '),
  );
  void vscode.window.showInformationMessage(withoutLinks(message));
}

/** Events do not name their HSM, so the file must. */
function fileNameOf({ stream }: StreamNode): string {
  return `${hsmIdIn(stream.name) ?? stream.name}.log`;
}

function otherDiskMessage(): string {
  return vscode.l10n.t(
    'A stream can be downloaded only to a disk of the computer that runs this extension. Choose another folder.',
  );
}

/** @returns the number of events; undefined if the user cancels */
async function download(
  context: CommandContext,
  node: StreamNode,
  target: vscode.Uri,
  choosePath?: () => Promise<string>,
): Promise<number | undefined> {
  const { stream } = node;
  const source = context.sourceOf(connectionNodeOf(node).name);
  return withCancellableProgress(
    vscode.l10n.t('Downloading {0}', stream.name),
    async (signal, progress) => {
      try {
        return await downloadToFile(stream, target.fsPath, {
          source,
          signal,
          choosePath,
          onProgress: ({ events, pages, pagesLeft = Infinity }) =>
            progress(
              pages / (pages + pagesLeft + 1),
              formatFetchProgress(events, source.pace?.isThrottled),
            ),
        });
      } catch (error) {
        if (!signal.aborted) throw error;
        const message = vscode.l10n.t(
          '{0} was not saved: the download was cancelled.',
          baseName(target),
        );
        void vscode.window.showInformationMessage(withoutLinks(message));
        return undefined;
      }
    },
  );
}
