import * as vscode from 'vscode';
import { trailAddress } from '../../documents/trail/trailAddress';
import { activeTabUri } from '../activeFile';
import type { CommandFactory } from '../context';
import { fetchedTargets, targetName } from './fetchedTargets';
import { withCancellableProgress } from '../progress';

/**
 * Refetches the document's streams or CloudTrail events. Also revives a tab that failed to open.
 */
export const reloadStream: CommandFactory =
  ({ streams, trail }) =>
  async (target?: vscode.Uri) => {
    const unopened = vscode.window.activeTextEditor === undefined ? activeTabUri() : undefined;
    const shown = target ?? vscode.window.activeTextEditor?.document.uri ?? unopened;
    if (shown !== undefined && trailAddress(shown) !== undefined) {
      await withCancellableProgress(vscode.l10n.t('Fetching the CloudTrail events'), (signal) =>
        trail.reload(shown, signal),
      );
    } else {
      const targets = fetchedTargets(
        streams,
        shown,
        vscode.l10n.t('Open a log stream from the CloudHSM sidebar first: this reloads it.'),
      );
      for (const { uri } of targets) streams.forget(uri);
      await withCancellableProgress(
        vscode.l10n.t('Fetching the newest events of {0}', targetName(targets)),
        (signal) => Promise.all(targets.map(({ uri }) => streams.open(uri, signal))),
      );
      for (const { uri } of targets) streams.announce(uri);
    }
    if (unopened !== undefined) await openAgain(unopened);
  };

/** Shows the text in a tab that VS Code could not open. */
async function openAgain(uri: vscode.Uri): Promise<void> {
  const document = await vscode.workspace.openTextDocument(uri);
  const tab = vscode.window.tabGroups.all
    .flatMap(({ tabs }) => tabs)
    .find(({ input }) => input instanceof vscode.TabInputText && String(input.uri) === String(uri));
  const viewColumn = tab?.group.viewColumn;
  // If this is the window's first text tab, VS Code would keep showing the error.
  if (tab !== undefined) await vscode.window.tabGroups.close(tab);
  await vscode.window.showTextDocument(document, {
    ...(viewColumn !== undefined && { viewColumn }),
    preview: false,
  });
}
