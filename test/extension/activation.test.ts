import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { commandHandlers } from '../../src/vscode/commands/commandTable';
import { projectRoot } from '../host/projectPaths';
import { testSettings } from '../host/quietSettings';
import { activateExtension, writeAndOpen } from './openDocuments';

interface Manifest {
  readonly contributes: { readonly commands: readonly { readonly command: string }[] };
}

const similarNames = '{ "CN_NORTH_1": "a CN_LOGIN is a CN_MGMT_CMD", "Time": 1 }';
const unrelatedFiles = {
  'settings.json': JSON.stringify({ ...testSettings, 'files.associations': { '*.out': 'log' } }),
  'package.json': '{ "dependencies": { "@aws-sdk/client-cloudhsm-v2": "^3", "pkcs11js": "^2" } }',
  'policy.json': '{ "Action": "cloudhsm:*", "Resource": "arn:aws:cloudhsm:*:111122223333:*" }',
  'a.json': similarNames,
  'a.csv': similarNames,
  'a.md': similarNames,
};

describe('the extension', () => {
  it('activates', async function () {
    this.slow(0); // the time is always printed
    assert.equal((await activateExtension()).isActive, true);
  });

  it('does not load the AWS SDK, the sample or the decoder on activation or for unrelated files', async () => {
    const dist = path.join((await activateExtension()).extensionPath, 'dist');
    for (const [name, text] of Object.entries(unrelatedFiles)) {
      const { uri } = await writeAndOpen(`others/${name}`, text);
      await vscode.commands.executeCommand(
        'vscode.executeHoverProvider',
        uri,
        new vscode.Position(0, 4),
      );
    }
    const loaded = Object.keys(require.cache)
      .filter((file) => path.dirname(file) === dist)
      .map((file) => path.basename(file));
    assert.ok(loaded.includes('extension.js'), loaded.join());
    for (const lazyBundle of ['aws-logs.js', 'sample.js', 'language.js', 'shared.js']) {
      assert.ok(!loaded.includes(lazyBundle), `${lazyBundle} is among ${loaded.join()}`);
    }
  });

  it('registers and handles every command that it contributes, and no other one', async () => {
    const { contributes } = (await activateExtension()).packageJSON as Manifest;
    const contributed = contributes.commands.map(({ command }) => command);
    const registered = await vscode.commands.getCommands(true);
    const ownCommands = registered.filter(
      // VS Code makes commands of its own for each view.
      (command) => command.startsWith('cloudhsm.') && !command.startsWith('cloudhsm.clusters.'),
    );
    assert.deepEqual(ownCommands.sort(), contributed.sort());
    const handled = Object.keys(commandHandlers).filter((id) => id.startsWith('cloudhsm.'));
    assert.deepEqual(handled.sort(), contributed);
  });

  it('still handles every command of a released version', () => {
    const file = path.join(projectRoot, 'test/fixtures/released/commands.json');
    const released = JSON.parse(readFileSync(file, 'utf8')) as readonly string[];
    assert.deepEqual(
      released.filter((id) => !(id in commandHandlers)),
      [],
    );
  });
});
