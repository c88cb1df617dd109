import assert from 'node:assert/strict';
import { renameSync, truncateSync, writeFileSync } from 'node:fs';
import * as path from 'node:path';
import type { Io } from '../../../../src/cli/io';
import { openClientFile as openClient } from '../../../../src/sources/files/clientPieces';
import { openRawFile } from '../../../../src/sources/files/indexedFile';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runCommand } from '../fakeIo';

describe('decode in two passes', () => {
  const text = auditLogText(600, 5);
  let folder: TemporaryFolder;
  let file: string;
  let openedFiles: string[];
  const openRaw: Io['openRaw'] = (name) => {
    openedFiles.push(name);
    return openRawFile(name, { workers: 0, partSize: 50_000 });
  };
  const rotate = (): void => {
    renameSync(file, `${file}.1`);
    writeFileSync(file, '');
  };

  beforeEach(async () => {
    folder = await temporaryFolder('cloudhsm-passes');
    file = path.join(folder.path, 'a.log');
    writeFileSync(file, text);
    openedFiles = [];
  });
  afterEach(() => folder.remove());

  it('indexes a file once, and prints it whole although it is rotated meanwhile @slow', async () => {
    const expected = await runCommand(['decode', file], {}, { openClient, openRaw });
    assert.deepEqual(openedFiles, [file]);
    assert.equal(expected.stdout.trimEnd().split('\n').length, 601);
    assert.deepEqual(
      await runCommand(['decode', file], {}, { openClient, openRaw, onWrite: rotate }),
      expected,
    );
  });

  for (const [what, change] of [
    ['rotated', rotate],
    ['truncated', () => truncateSync(file, 1000)],
  ] as const) {
    it(`merges the other files if one is ${what} between the passes`, async () => {
      const other = path.join(folder.path, 'b.log');
      writeFileSync(other, text);
      const { stdout, stderr, code } = await runCommand(
        ['decode', '--format', 'ndjson', file, other],
        {},
        {
          openClient,
          openRaw(name) {
            if (name === other) change();
            return openRaw(name);
          },
        },
      );
      assert.match(stderr, /a\.log: the file was deleted or replaced/);
      assert.deepEqual([code, stdout.trimEnd().split('\n').length], [2, 600]);
    });
  }
});
