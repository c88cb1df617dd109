import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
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
    await startDesktop({ folder: folder.path, extensions: [], settings: { a: 1 } }, command);
    const args = await readFile(`${command}.args`, 'utf8');
    const [, userData = ''] = /^--user-data-dir=(.*)/m.exec(args) ?? [];
    assert.equal(path.dirname(userData), tmpdir());
    const socket = `/${path.basename(userData)}/1.13-main.sock`;
    assert.ok(macOs.temporary + socket.length <= macOs.socket, socket);
    assert.match(await readFile(path.join(userData, 'User/settings.json'), 'utf8'), /"a": 1/);
  });
});
