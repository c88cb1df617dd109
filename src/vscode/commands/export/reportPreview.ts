import * as vscode from 'vscode';
import { withoutLinks } from '../../../log/text/withoutLinks';
import { baseName } from '../../documents/files/tabName';

/** Says where a report was saved, and offers to show it rendered. */
export async function offerReport(target: vscode.Uri, html: Uint8Array): Promise<void> {
  const [open, print] = [vscode.l10n.t('Open'), vscode.l10n.t('Open in Browser')];
  // Only a browser prints, and it can only open local files.
  const isLocal =
    vscode.env.uiKind === vscode.UIKind.Desktop && vscode.env.remoteName === undefined;
  const chosen = await vscode.window.showInformationMessage(
    withoutLinks(
      vscode.l10n.t('The report is in {0}. To print it, open it in a browser.', baseName(target)),
    ),
    ...(isLocal ? [open, print] : [open]),
  );
  if (chosen === print) await vscode.env.openExternal(target);
  if (chosen !== open) return;
  const { webview } = vscode.window.createWebviewPanel(
    'cloudhsm.report',
    baseName(target),
    vscode.ViewColumn.Active,
    { enableScripts: false, enableFindWidget: true, localResourceRoots: [] },
  );
  webview.html = new TextDecoder().decode(html);
}
