import * as vscode from 'vscode';

/** The active tab's URI, even if VS Code failed to open it and there is no editor. */
export function activeTabUri(): vscode.Uri | undefined {
  const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
  return input instanceof vscode.TabInputText ? input.uri : undefined;
}

/** The active tab's file. Extensions see no editor for a file that is too large for them. */
export function activeFile(): vscode.Uri | undefined {
  const uri = activeTabUri();
  return uri?.scheme === 'file' ? uri : undefined;
}
