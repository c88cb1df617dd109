import * as vscode from 'vscode';
import { waitFor } from '../platform/openTexts';

/** The longest wait for a page's reply. */
const maxEchoMs = 1000;
const panels = new Set<vscode.WebviewPanel>();

/** Registers a panel whose page sends the message `echo` back. */
export function expectEchoes(panel: vscode.WebviewPanel): vscode.Disposable {
  panels.add(panel);
  return new vscode.Disposable(() => panels.delete(panel));
}

/** Waits until the window, and the active page if it echoes, have handled all earlier messages. */
export function waitForEcho(): Thenable<unknown> {
  const webview = [...panels].find(({ active }) => active)?.webview;
  if (webview === undefined) return vscode.commands.executeCommand('noop');
  const echoed = waitFor(webview.onDidReceiveMessage, maxEchoMs, ({ type }) => type === 'echo');
  void webview.postMessage({ type: 'echo' });
  return echoed;
}
