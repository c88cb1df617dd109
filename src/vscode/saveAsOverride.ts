import * as vscode from 'vscode';
import { scratchPrefix } from './documents/schemes';
import { activeTabUri, sameUri } from './openTexts';

const command = 'workbench.action.files.saveAs';

/**
 * Replaces VS Code's Save As, for its menu, palette and keys alike, while one of our virtual tabs is
 * active. That command would propose the tab's own address, where nothing can be kept, and no API
 * changes this. VS Code runs the latest handler of a command, and restores its own after ours.
 */
export function overrideSaveAs(
  save: (uri: vscode.Uri) => Promise<unknown>,
  report: (error: unknown) => void,
): vscode.Disposable {
  let override: vscode.Disposable | undefined;
  const release = (): void => {
    override?.dispose();
    override = undefined;
  };
  const run = async (...args: unknown[]): Promise<unknown> => {
    const uri = activeVirtualUri();
    // The Open Editors view can ask for another tab.
    const [asked] = args;
    if (uri && (!(asked instanceof vscode.Uri) || sameUri(asked, uri))) return save(uri);
    release();
    return Promise.resolve(vscode.commands.executeCommand(command, ...args)).finally(update);
  };
  const update = (): void => {
    try {
      if (activeVirtualUri() === undefined) release();
      else override ??= vscode.commands.registerCommand(command, run);
    } catch (error) {
      report(error); // another extension has replaced it
    }
  };
  update();
  return vscode.Disposable.from(
    vscode.window.tabGroups.onDidChangeTabs(update),
    vscode.window.tabGroups.onDidChangeTabGroups(update),
    { dispose: release },
  );
}

function activeVirtualUri(): vscode.Uri | undefined {
  const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  const uri = input instanceof vscode.TabInputCustom ? input.uri : activeTabUri();
  if (uri === undefined) return undefined;
  const isVirtual = uri.scheme.startsWith('cloudhsm') || uri.path.includes(`/${scratchPrefix}`);
  return isVirtual ? uri : undefined;
}
