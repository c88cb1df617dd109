// @ts-check
'use strict';

const vscode = require('vscode');

/** @param {vscode.Uri} tutorial opens beside the tabs that it talks about */
async function openTutorial(tutorial) {
  const isSplit = vscode.window.tabGroups.all.length > 1;
  await vscode.commands.executeCommand(
    'vscode.openWith',
    tutorial,
    'vscode.markdown.preview.editor',
    {
      viewColumn: vscode.ViewColumn.Two,
      preview: false,
    },
  );
  if (isSplit) return;
  // Half of a laptop's window would cut off links in the explorer's rows.
  const groups = [{ size: 0.6 }, { size: 0.4 }];
  await vscode.commands.executeCommand('vscode.setEditorLayout', { orientation: 0, groups });
}

function tutorialButton() {
  const button = vscode.window.createStatusBarItem(vscode.StatusBarAlignment.Left);
  button.text = '$(mortar-board) Open the CloudHSM Tutorial';
  button.tooltip = 'Follow a stolen key through the sample cluster';
  button.command = 'opener.openTutorial';
  button.show();
  return button;
}

/**
 * Does nothing after a reload of the window, which restores the user's own tabs.
 * @param {vscode.ExtensionContext} context
 */
async function showSampleOnce({ globalStorageUri, workspaceState }) {
  const sampleLog = vscode.workspace.getConfiguration('opener').get('sampleLog');
  // Each `npm start` has a new profile folder, while a browser may keep the state of an earlier one.
  const profile = globalStorageUri.path;
  if (!sampleLog || workspaceState.get('shownIn') === profile) return;
  await workspaceState.update('shownIn', profile);
  await vscode.commands.executeCommand('cloudhsm.showSample');
  const behind = { background: true, preview: false, preserveFocus: true };
  await vscode.commands.executeCommand('vscode.open', vscode.Uri.file(sampleLog), behind);
}

/** @param {vscode.ExtensionContext} context */
module.exports.activate = async (context) => {
  const tutorial = vscode.Uri.joinPath(context.extensionUri, '../../../docs/tutorial.md');
  await showSampleOnce(context);
  context.subscriptions.push(
    vscode.commands.registerCommand('opener.openTutorial', () => openTutorial(tutorial)),
    tutorialButton(),
  );
};
