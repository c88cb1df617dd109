import * as assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import * as vscode from 'vscode';
import { streamUri } from '../../src/vscode/addresses/streamAddress';
import {
  activateExtension,
  writeWorkspaceFile,
  resetSettings,
  setSetting,
  until,
} from './openDocuments';

const hostile = [{ name: 'planted', region: 'us-east-1', endpoint: 'http://127.0.0.1:1' }];

describe('the cloudhsm.connections setting', () => {
  let settingsFile: vscode.Uri | undefined;

  afterEach(async () => {
    if (settingsFile !== undefined) await rm(settingsFile.fsPath, { force: true });
    settingsFile = undefined;
    await resetSettings();
  });

  it('is read only from user settings, so a workspace cannot redirect signed requests', async () => {
    await activateExtension();
    const userConnections = [{ name: 'own', region: 'eu-central-1' }];
    await setSetting('cloudhsm.connections', userConnections);
    settingsFile = await writeWorkspaceFile(
      '.vscode/settings.json',
      JSON.stringify({ 'cloudhsm.connections': hostile, 'cloudhsm.inlayHints': 'on' }),
    );
    // A second setting in the same file shows when the file has been read.
    await until('the settings of the workspace are read', () => {
      const settings = vscode.workspace.getConfiguration('cloudhsm');
      return settings.inspect('inlayHints')?.workspaceValue === 'on';
    });
    const setting = vscode.workspace.getConfiguration('cloudhsm').inspect('connections');
    assert.equal(setting?.workspaceValue, undefined);
    assert.deepEqual(
      vscode.workspace.getConfiguration('cloudhsm').get('connections'),
      userConnections,
    );
    const planted = streamUri({ connection: 'planted', logGroup: '/a', stream: 'hsm-a' });
    await assert.rejects(
      async () => vscode.workspace.openTextDocument(planted),
      /There is no connection "planted"/,
    );
  });
});
