import assert from 'node:assert/strict';
import { truncateSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { openSavedText } from '../../../../src/sources/files/savedText';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';

describe("a saved file that is read instead of the editor's text", () => {
  let folder: TemporaryFolder;

  before(async () => {
    folder = await temporaryFolder('cloudhsm-saved');
  });

  after(() => folder.remove());

  function writeLog(content: string): string {
    const file = path.join(folder.path, 'log.txt');
    writeFileSync(file, content);
    return file;
  }

  it('reads its bytes from any offset', () => {
    const saved = openSavedText(writeLog('Time: 1\nTime: 2\n'), false);
    const target = new Uint8Array(8);
    assert.equal(saved?.size, 16);
    assert.equal(saved.fill(target, 8), 8);
    assert.equal(Buffer.from(target).toString(), 'Time: 2\n');
    assert.equal(saved.text(0, 4).text, 'Time');
    assert.ok(saved.isGood);
    saved.close();
  });

  it('is not opened if it does not exist', () => {
    assert.equal(openSavedText(path.join(folder.path, 'none'), false), undefined);
  });

  it('is rejected if its bytes do not map one to one to the text’s characters', () => {
    for (const [content, allowsCr, isGood] of [
      ['a\rb\n', true, true],
      ['a\rb\n', false, false],
      ['\u00fc\n', true, false],
    ] as const) {
      const saved = openSavedText(writeLog(content), allowsCr);
      saved?.text(0, saved.size);
      assert.equal(saved?.isGood, isGood);
      saved.close();
    }
  });

  it('is rejected if it shrinks while it is read, or cannot be read', () => {
    const file = writeLog('Time: 1\n');
    const saved = openSavedText(file, false);
    truncateSync(file, 4);
    const target = new Uint8Array(8).fill(1);
    assert.equal(saved?.fill(target, 0), 8);
    assert.equal(Buffer.from(target).toString(), 'Time\0\0\0\0');
    assert.ok(!saved.isGood);
    saved.close();
    const noFile = openSavedText(folder.path, false);
    noFile?.text(0, 4);
    assert.notEqual(noFile?.isGood, true);
    noFile?.close();
  });
});
