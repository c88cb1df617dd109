import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { restorePrompts, stubPrompt } from '../answers';
import { activateExtension, closeEditors } from '../openDocuments';

describe('asking which logs to open', () => {
  before(() => activateExtension());
  afterEach(restorePrompts);

  it('shows all files first, because a rotated log has no known extension', async () => {
    await closeEditors();
    let offered: readonly string[][] = [];
    stubPrompt('showQuickPick', (items: readonly vscode.QuickPickItem[]) =>
      items.find(({ label }) => label === 'Files…'),
    );
    stubPrompt('showOpenDialog', ({ filters = {} }: vscode.OpenDialogOptions) => {
      offered = Object.values(filters);
    });
    await vscode.commands.executeCommand('cloudhsm.explore');
    assert.deepEqual(offered[0], ['*']);
    assert.ok(offered[1]?.includes('log'));
  });
});
