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

  it('waits for another edit, and takes over the lock of one that was killed', () => {
    for (const age of [4.9, 3600, -3600]) {
      fs.writeFileSync(`${file}.lock`, 'half');
      const seconds = Date.now() / 1000 - age;
      fs.utimesSync(`${file}.lock`, seconds, seconds);
      editFile(file, (text) => `${text}!`);
    }
    assert.deepEqual(state(), ['old!!!', 'a.json']);
  });

  it('does not overwrite what somebody saved in the meantime', () => {
    const change = (): string => {
      fs.writeFileSync(file, 'saved');
      return 'new';
    };
    assert.throws(() => editFile(file, change), /changed it at the same time/);
    assert.deepEqual(state(), ['saved', 'a.json']);
  });

  it('says why it cannot write', () => {
    assert.throws(() => editFile(folder.path, String), /not a regular file/);
    assert.throws(() => editFile(path.join(folder.path, 'no', 'b'), String), /ENOENT.*its folder/);
  });
});
