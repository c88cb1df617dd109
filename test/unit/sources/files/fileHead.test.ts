import * as assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { readFileHead } from '../../../../src/sources/files/fileHead';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { temporaryFolder } from '../../../host/temporaryFolder';

describe('the head of a file', () => {
  it('is the start of its text, limited in size and decoded from gzip or UTF-16', async () => {
    const log = auditLogText(2000, 7);
    const folder = await temporaryFolder('cloudhsm-head');
    try {
      for (const [bytes, isCompressed] of [
        [Buffer.from(log, 'utf16le'), false],
        [gzipSync(log), true],
        [gzipSync(gzipSync(log)), true],
      ] as const) {
        const file = path.join(folder.path, 'log');
        await writeFile(file, bytes);
        const { text, ...facts } = await readFileHead(file);
        assert.deepEqual(facts, { isCompressed, fileBytes: bytes.length });
        assert.ok(log.startsWith(text) && text.length > 4096 && text.length < log.length);
      }
    } finally {
      await folder.remove();
    }
  });
});
