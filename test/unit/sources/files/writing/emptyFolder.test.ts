import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { fillEmptyFolder } from '../../../../../src/sources/files/writing/emptyFolder';
import { temporaryFolder, type TemporaryFolder } from '../../../../host/temporaryFolder';

const filesNamed = (...names: readonly string[]) =>
  new Map(names.map((name) => [name, new Uint8Array(1)]));

describe('filling an empty folder', () => {
  let folder: TemporaryFolder;
  beforeEach(async () => void (folder = await temporaryFolder('empty')));
  afterEach(() => folder.remove());

  it('leaves no file if a later one cannot be written', () => {
    assert.throws(() => fillEmptyFolder(folder.path, filesNamed('a', 'b/c')), /cannot be written/);
    assert.deepEqual(readdirSync(folder.path), []);
  });

  it('adds nothing once the folder has a file', () => {
    fillEmptyFolder(folder.path, filesNamed('a'));
    assert.throws(() => fillEmptyFolder(folder.path, filesNamed('b')), /is not empty/);
    assert.deepEqual(readdirSync(folder.path), ['a']);
  });
});
