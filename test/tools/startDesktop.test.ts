import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { mock } from 'node:test';
import { skipOnWindows } from '../host/skips';
import { startDesktop } from '../host/startDesktop';
import { temporaryFolder } from '../host/temporaryFolder';

/** The length of the temporary folder's path on macOS, and the most that it allows for a socket. */
const macOs = { temporary: 48, socket: 103 };

describe('npm start with a desktop VS Code', () => {
  it('keeps the path of its socket short enough for macOS, wherever the clone is', async function () {
    skipOnWindows(this, 'shell');
    const folder = await temporaryFolder('cloudhsm-desktop');
    const command = path.join(folder.path, 'code');
    await writeFile(command, '#!/bin/sh\nprintf "%s\\n" "$@" > "$0.args"\n', { mode: 0o755 });
    const scene = { folder: folder.path, extensions: [], settings: { a: 1 } };
    mock.method(console, 'log', () => undefined);
    await startDesktop(scene, command).finally(() => mock.reset());
    const args = await readFile(`${command}.args`, 'utf8');
    const [, userData = ''] = /^--user-data-dir=(.*)/m.exec(args) ?? [];
    assert.equal(path.dirname(userData), tmpdir());
    const socket = `/${path.basename(userData)}/1.13-main.sock`;
    assert.ok(macOs.temporary + socket.length <= macOs.socket, socket);
    assert.match(await readFile(path.join(userData, 'User/settings.json'), 'utf8'), /"a": 1/);
  });

  it('starts despite ELECTRON_RUN_AS_NODE, and says to close the window to stop', async function () {
    skipOnWindows(this, 'shell');
    const folder = await temporaryFolder('cloudhsm-desktop');
    const command = path.join(folder.path, 'code');
    await writeFile(command, '#!/bin/sh\ntest -z "$ELECTRON_RUN_AS_NODE"\n', { mode: 0o755 });
    const program = `require(process.argv[1]).startDesktop({ folder: '.', extensions: [], settings: {} }, process.argv[2])`;
    const output = execFileSync(
      process.execPath,
      ['--eval', program, require.resolve('../host/startDesktop'), command],
      { encoding: 'utf8', env: { ELECTRON_RUN_AS_NODE: '1' } },
    );
    assert.match(output, /Close its window to end\.\n$/);
  });
});
