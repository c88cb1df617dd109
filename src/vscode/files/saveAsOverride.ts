import * as vscode from 'vscode';
import { scratchPrefix } from '../addresses/schemes';
import { activeTabUri, sameUri } from '../platform/openTexts';

const command = 'workbench.action.files.saveAs';

/**
 * Replaces VS Code's Save As, for its menu, palette and keys alike, while an explorer or one of our
 * virtual tabs is active. That command would copy an explored file whatever the search, or propose a
 * virtual address, where nothing can be kept. No API changes this.
 * VS Code runs the latest handler of a command, and restores its own after ours.
 */
export function overrideSaveAs(
  save: (uri: vscode.Uri) => Promise<unknown>,
  logError: (error: unknown) => void,
): vscode.Disposable {
  let override: vscode.Disposable | undefined;
  const release = (): void => {
    override?.dispose();
    override = undefined;
  };
  const run = async (...args: unknown[]): Promise<unknown> => {
    const uri = activeOwnUri();
    // The Open Editors view can ask for another tab.
    const [asked] = args;
    if (uri && (!(asked instanceof vscode.Uri) || sameUri(asked, uri))) return save(uri);
    release();
    return Promise.resolve(vscode.commands.executeCommand(command, ...args)).finally(update);
  };
  const update = (): void => {
    try {
      if (activeOwnUri() === undefined) release();
      else override ??= vscode.commands.registerCommand(command, run);
    } catch (error) {
      logError(error); // another extension has replaced it
    }
  };
  update();
  return vscode.Disposable.from(
    vscode.window.tabGroups.onDidChangeTabs(update),
    vscode.window.tabGroups.onDidChangeTabGroups(update),
    { dispose: release },
  );
}

function activeOwnUri(): vscode.Uri | undefined {
  const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  if (input instanceof vscode.TabInputCustom && input.viewType.startsWith('cloudhsm.explorer'))
    return input.uri;
  const uri = input instanceof vscode.TabInputCustom ? input.uri : activeTabUri();
  if (uri === undefined) return undefined;
  const isVirtual = uri.scheme.startsWith('cloudhsm') || uri.path.includes(`/${scratchPrefix}`);
  return isVirtual ? uri : undefined;
}
