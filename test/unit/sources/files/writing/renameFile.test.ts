import assert from 'node:assert/strict';
import disk from 'node:fs/promises';
import * as path from 'node:path';
import { mock } from 'node:test';
import { renameFile } from '../../../../../src/sources/files/writing/renameFile';
import { nodeCacheFiles } from '../../../../../src/sources/cache/cacheFiles';
import { temporaryFolder, type TemporaryFolder } from '../../../../host/temporaryFolder';

describe('renaming a file that a virus scanner has locked', () => {
  let folder: TemporaryFolder;
  let file: string;
  beforeEach(async () => {
    folder = await temporaryFolder('rename');
    file = path.join(folder.path, 'a');
  });
  afterEach(() => {
    mock.reset();
    return folder.remove();
  });

  const noDelay = () => Promise.resolve();
  const refuse = (code: string, times: number) =>
    mock.method(disk, 'rename', () => Promise.reject(Object.assign(new Error(code), { code })), {
      times,
    }).mock;

  for (const code of ['EPERM', 'EACCES', 'EBUSY'])
    it(`stores fetched events after ${code}`, async () => {
      const refusals = refuse(code, 1);
      await nodeCacheFiles.write(file, Buffer.from('new'));
      assert.equal(refusals.callCount(), 1);
      assert.equal(await disk.readFile(file, 'utf8'), 'new');
      assert.deepEqual(await disk.readdir(folder.path), ['a']);
    });

  it('reports a lock that lasts', async () => {
    refuse('EPERM', 100);
    await assert.rejects(renameFile(file, `${file}2`, noDelay), { code: 'EPERM' });
  });

  it('reports any other error at once', async () => {
    const refusals = refuse('ENOSPC', 100);
    await assert.rejects(renameFile(file, `${file}2`, noDelay), { code: 'ENOSPC' });
    assert.equal(refusals.callCount(), 1);
  });
});
