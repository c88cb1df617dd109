// @ts-check
'use strict';

const vscode = require('vscode');

/** @param {vscode.Uri} tutorial opens beside the tabs that it talks about */
function tutorialButton(tutorial) {
  const button = vscode.window.createStatusBarItem(vscode.StatusBarAlignment.Left);
  button.text = '$(mortar-board) Open the CloudHSM Tutorial';
  button.tooltip = 'Follow a stolen key through the sample cluster';
  button.command = {
    title: 'Open the CloudHSM Tutorial',
    command: 'vscode.openWith',
    arguments: [
      tutorial,
      'vscode.markdown.preview.editor',
      { viewColumn: vscode.ViewColumn.Two, preview: false },
    ],
  };
  button.show();
  return button;
}

/** @param {vscode.ExtensionContext} context */
module.exports.activate = async ({ extensionUri, subscriptions }) => {
  const tutorial = vscode.Uri.joinPath(extensionUri, '../../../docs/tutorial.md');
  subscriptions.push(tutorialButton(tutorial));
  const sampleLog = vscode.workspace.getConfiguration('opener').get('sampleLog');
  if (!sampleLog) return;
  await vscode.commands.executeCommand('cloudhsm.showSample');
  const behind = { background: true, preview: false, preserveFocus: true };
  await vscode.commands.executeCommand('vscode.open', vscode.Uri.file(sampleLog), behind);
};
