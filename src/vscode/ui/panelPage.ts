import { randomBytes } from 'node:crypto';
import * as vscode from 'vscode';
import { pageHtml } from '../../webview/pageHtml';

/** Where the time zone that the user last chose is stored. */
export const zoneKey = 'explorer zone';

/**
 * Loads a script of `dist/` into the panel, and gives its tab the extension's icon.
 * @param silentHost what the page says while the extension host does not answer its pings
 */
export function showPage(
  panel: vscode.WebviewPanel,
  extension: vscode.Uri,
  script: string,
  silentHost?: string,
): void {
  const { webview } = panel;
  const file = (path: string): vscode.Uri => vscode.Uri.joinPath(extension, path);
  // Two variants, because VS Code does not theme the icon.
  panel.iconPath = { light: file('media/tab-light.svg'), dark: file('media/tab-dark.svg') };
  webview.options = { enableScripts: true, localResourceRoots: [file('dist')] };
  const source = webview.asWebviewUri(file(`dist/${script}`)).toString();
  webview.html = pageHtml(source, randomBytes(16).toString('hex'), vscode.env.language, silentHost);
  // The listener ends with the panel.
  webview.onDidReceiveMessage((message: { readonly type: string }) => {
    if (message.type === 'ping') void webview.postMessage(message);
  });
}
