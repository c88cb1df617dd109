import assert from 'node:assert/strict';
import { mkdtempSync, openSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { ChangedFile, ReopenedBytes } from '../../../../src/sources/files/fileBytes';
import { FileText } from '../../../../src/sources/files/fileText';

describe('the text of a file', () => {
  let folder: string;

  before(() => (folder = mkdtempSync(path.join(tmpdir(), 'text-'))));
  after(() => rmSync(folder, { recursive: true }));

  it('stays correct after a read fails because the file was truncated', () => {
    const file = path.join(folder, 'a.log');
    writeFileSync(file, ['a', 'b', 'c'].map((letter) => letter.repeat(10_000)).join(''));
    const bytes = new ReopenedBytes(openSync(file, 'r'), file);
    bytes.close();
    const text = new FileText(bytes, bytes.size);
    assert.equal(text.slice(0, 3) + text.slice(10_000, 10_003), 'aaabbb');
    truncateSync(file, 20_010);
    assert.throws(() => text.slice(20_000, 20_020), ChangedFile);
    assert.equal(text.slice(0, 3), 'aaa');
  });
});
