import assert from 'node:assert/strict';
import { promises, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { FileTooShort, nodeCacheFiles } from '../../../../src/sources/cache/cacheFiles';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';

describe('reading a part of a cache file', () => {
  const { open } = promises;
  let folder: TemporaryFolder;
  let file: string;
  let handles: promises.FileHandle[];

  beforeEach(async () => {
    folder = await temporaryFolder('cache-files');
    file = path.join(folder.path, 'events.text');
    writeFileSync(file, 'abcdef');
    handles = [];
    promises.open = async (...args) => {
      const handle = await open(...args);
      handles.push(handle);
      return handle;
    };
  });
  afterEach(async () => {
    promises.open = open;
    await Promise.all(handles.map((handle) => handle.close()));
    await folder.remove();
  });

  const areClosed = (): readonly boolean[] => handles.map(({ fd }) => fd === -1);

  it('returns those bytes, and closes the file', async () => {
    assert.equal(String(await nodeCacheFiles.read(file, 2, 4)), 'cdef');
    assert.deepEqual(areClosed(), [true]);
  });

  it('fails if the file ends early, and closes it all the same', async () => {
    await assert.rejects(nodeCacheFiles.read(file, 2, 5), FileTooShort);
    assert.deepEqual(areClosed(), [true]);
  });
});
