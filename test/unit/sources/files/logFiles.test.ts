import assert from 'node:assert/strict';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { listLogFiles } from '../../../../src/sources/files/logFiles';
import { skipOnWindows } from '../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';

describe('the files that paths name', () => {
  let folder: TemporaryFolder;
  before(async () => (folder = await temporaryFolder('cloudhsm-files')));
  after(() => folder.remove());

  it('include only the logs of an evidence folder, even if the shell lists all its files', async () => {
    const evidence = path.join(folder.path, 'evidence');
    await mkdir(evidence);
    const names = [
      'events.ndjson',
      'log.txt',
      'manifest.json',
      'README.txt',
      'report.html',
      'SHA256SUMS',
    ];
    for (const name of names) {
      await writeFile(path.join(evidence, name), '{ "format": "cloudhsm-evidence/1" }');
    }
    const all = names.map((name) => path.join(evidence, name));
    const [events = '', log = ''] = all;
    assert.deepEqual(await listFiles(evidence), [log]);
    assert.deepEqual(await listFiles(...all), [log]);
    // The file is read if it is named on its own.
    assert.deepEqual(await listFiles(events), [events]);
  });
});

describe('a folder with a link to its parent', () => {
  it('yields each file once', async () => {
    const scratch = await temporaryFolder('links');
    const log = path.join(scratch.path, '.hsm.log');
    await writeFile(log, '');
    await symlink(scratch.path, path.join(scratch.path, 'again'), 'junction');
    assert.deepEqual(await listFiles(scratch.path), [log]);
    await scratch.remove();
  });
});

describe('a folder with broken links', () => {
  it('yields them, so that they are reported, except Emacs lock files', async function () {
    skipOnWindows(this, 'links');
    const scratch = await temporaryFolder('links');
    const [lock = '', link = ''] = ['.#a.log', 'a.log'].map((name) =>
      path.join(scratch.path, name),
    );
    for (const file of [lock, link]) await symlink('me@host.7', file);
    assert.deepEqual(await listFiles(scratch.path), [link]);
    await scratch.remove();
  });
});

async function listFiles(...paths: string[]): Promise<string[]> {
  const files: string[] = [];
  for (const given of paths) {
    for await (const file of listLogFiles(given, paths)) files.push(file);
  }
  return files;
}
