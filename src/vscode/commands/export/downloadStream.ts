import * as vscode from 'vscode';
import { hsmIdIn } from '../../../log/syntax/hsmId';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { formatFetchProgress } from '../../../sources/fetch/fetchMessages';
import { downloadToFile } from '../../../sources/fetch/streamDownload';
import { HumanError } from '../../../sources/humanError';
import { baseName } from '../../addresses/tabName';
import { connectionNodeOf, type StreamNode } from '../../tree/nodes';
import { withCancellableProgress } from '../../ui/progress';
import type { CommandFactory } from '../context';
import { pickStreamRow } from '../pickers/rowPick';
import { askForTarget, offerToOpenEvents, proposeFolder, withLeftoverNote } from './exportTarget';

/** Saves a whole stream as the text that the HSM wrote. */
export const downloadStream: CommandFactory = (context) => async (chosen?: StreamNode) => {
  const node =
    chosen ?? (await pickStreamRow(context, vscode.l10n.t('Download which log stream?')));
  if (node === undefined) return;
  const { stream } = node;
  const source = context.sourceOf(connectionNodeOf(node).name);
  // Events do not name their HSM, so the file must.
  const name = `${hsmIdIn(stream.name) ?? stream.name}.log`;
  const target = await askForTarget(
    vscode.l10n.t('Download stream'),
    proposeFolder(undefined),
    name,
  );
  if (target === undefined) return;
  if (target.scheme !== 'file') {
    const refusal = vscode.l10n.t(
      'A stream can be downloaded only to a disk of the computer that runs this extension. Choose another folder.',
    );
    throw new HumanError(withLeftoverNote(refusal, target), 'retry');
  }
  const count = await withCancellableProgress(
    vscode.l10n.t('Downloading {0}', stream.name),
    async (signal, progress) => {
      try {
        return await downloadToFile(stream, target.fsPath, {
          source,
          signal,
          onProgress: ({ events, pages, pagesLeft = Infinity }) =>
            progress(
              pages / (pages + pagesLeft + 1),
              formatFetchProgress(events, source.pace?.isThrottled),
            ),
        });
      } catch (error) {
        if (signal.aborted) return undefined;
        throw error;
      }
    },
  );
  if (count === undefined) {
    const message = vscode.l10n.t(
      '{0} was not saved: the download was cancelled.',
      baseName(target),
    );
    void vscode.window.showInformationMessage(withoutLinks(message));
  } else await offerToOpenEvents(target, count);
};
