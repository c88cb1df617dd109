import * as vscode from 'vscode';
import type { LogRow } from '../../../answers/input/namedLog';
import { type DecodedAddress, decodedViewUri } from '../../addresses/decodedAddress';
import { explorerUri } from '../../addresses/explorerAddress';
import { HumanError } from '../../../sources/humanError';
import { findCursorEvent, refuseDeadExplorer } from '../activeLog';
import type { CommandContext, CommandFactory } from '../context';
import { activeLogTextUri, decodedAddressOf } from './explorerTarget';

/** Opens the explorer's events, or the active log, as decoded text with one line per event. */
export const openAsText: CommandFactory = (context) => async (chosen?: vscode.Uri) => {
  const tab = context.activeExplorer();
  if (tab?.hasClientLogs === true) {
    // The decoded view has the columns of audit events only.
    const document = await vscode.workspace.openTextDocument({ content: await tab.tableText() });
    await vscode.window.showTextDocument(document);
    return;
  }
  if (tab !== undefined) {
    const { events, at } = tab.events();
    const sources = [explorerUri(tab.document.address)];
    await openDecodedText(context, { sources, search: tab.fixedSearch }, events.at(at));
    return;
  }
  refuseDeadExplorer();
  const uri = chosen ?? activeLogTextUri();
  if (uri === undefined)
    throw new HumanError(vscode.l10n.t('Open an audit log or the explorer first.'));
  await openDecodedText(context, decodedAddressOf(uri), await findCursorEvent(context, uri));
};

/** Opens a decoded view, at `event` if the view shows it. */
export async function openDecodedText(
  { decoded }: Pick<CommandContext, 'decoded'>,
  address: DecodedAddress,
  event?: LogRow,
): Promise<void> {
  const uri = decodedViewUri(address);
  const view = await decoded.owners.during([uri], async () => {
    await decoded.releaseOutdated(uri);
    const synced = await vscode.window.withProgress(
      { location: vscode.ProgressLocation.Window, title: vscode.l10n.t('Decoding') },
      () => decoded.syncView(uri),
    );
    const line = event === undefined ? undefined : synced?.lineOf(event);
    await vscode.window.showTextDocument(uri, {
      preview: false,
      ...(line !== undefined && { selection: new vscode.Range(line, 0, line, 0) }),
    });
    return synced;
  });
  if (view === undefined || view.omittedCount === 0) return;
  void vscode.window.showWarningMessage(
    vscode.l10n.t(
      '{0} more events do not fit into one text. Narrow the search in the explorer.',
      view.omittedCount.toLocaleString(vscode.env.language),
    ),
  );
}
