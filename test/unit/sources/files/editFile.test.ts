import assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { editFile } from '../../../../src/sources/files/editFile';
import { skipOnWindows } from '../../../host/skips';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';

describe('editing a file', () => {
  let folder: TemporaryFolder;
  let file: string;
  beforeEach(async () => {
    folder = await temporaryFolder('edit');
    file = path.join(folder.path, 'a.json');
    fs.writeFileSync(file, 'old');
  });
  afterEach(() => folder.remove());

  const state = () => [fs.readFileSync(file, 'utf8'), ...fs.readdirSync(folder.path)];

  it('keeps its permissions, and a link to it', function () {
    skipOnWindows(this, 'links');
    const link = path.join(folder.path, 'link');
    fs.symlinkSync(file, link);
    fs.chmodSync(file, 0o640);
    editFile(link, (text) => `${text} new`);
    assert.deepEqual(state(), ['old new', 'a.json', 'link']);
    assert.equal(fs.statSync(file).mode & 0o777, 0o640);
  });

  it('leaves it whole, and nothing beside it, if the change fails', () => {
    assert.throws(() => editFile(file, () => assert.fail('no')), /no/);
    assert.deepEqual(state(), ['old', 'a.json']);
  });

  it('refuses a second edit at the same time, and finishes the first', () => {
    editFile(file, () => {
      assert.throws(() => editFile(file, () => 'second'), /another command is writing it/);
      return 'first';
    });
    assert.deepEqual(state(), ['first', 'a.json']);
  });

  it('says why it cannot write', () => {
    assert.throws(() => editFile(folder.path, String), /not a regular file/);
    assert.throws(() => editFile(path.join(folder.path, 'no', 'b'), String), /ENOENT.*its folder/);
  });
});
