import * as vscode from 'vscode';

/** A page that has not answered by then is not waited for. */
const maxEchoMs = 1000;
const panels = new Set<vscode.WebviewPanel>();

/** Registers a panel whose page sends the message `echo` back. */
export function expectEchoes(panel: vscode.WebviewPanel): vscode.Disposable {
  panels.add(panel);
  return new vscode.Disposable(() => panels.delete(panel));
}

/** Waits until the window, and the active page if it echoes, have handled all earlier messages. */
export function echo(): Thenable<unknown> {
  const webview = [...panels].find(({ active }) => active)?.webview;
  if (webview === undefined) return vscode.commands.executeCommand('noop');
  let listener: vscode.Disposable;
  return new Promise<void>((resolve) => {
    listener = webview.onDidReceiveMessage(({ type }) => type === 'echo' && resolve());
    void webview.postMessage({ type: 'echo' });
    setTimeout(resolve, maxEchoMs);
  }).finally(() => void listener.dispose());
}
