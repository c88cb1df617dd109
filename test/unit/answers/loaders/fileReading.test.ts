import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import * as path from 'node:path';
import { readLogs } from '../../../../src/answers/loaders/fileReading';
import { auditLogText } from '../../../bench/fixtures/auditLog';
import { zipOf } from '../../../fixtures/archives';
import { useOpenFiles } from '../../../fixtures/openFiles';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';

describe('reading logs for a command of the window', () => {
  const listOpenFiles = useOpenFiles();
  let folder: TemporaryFolder;
  beforeEach(async () => (folder = await temporaryFolder('reading')));
  afterEach(() => folder.remove());

  it('frees what it has unpacked when it is cancelled', async () => {
    const archive = path.join(folder.path, 'logs.zip');
    writeFileSync(archive, zipOf({ 'a.log': auditLogText(20, 1) }));
    const cancel = new AbortController();
    const { signal } = cancel;
    signal.throwIfAborted = () => {
      if (listOpenFiles().some((file) => !file.startsWith(folder.path))) cancel.abort();
      AbortSignal.prototype.throwIfAborted.call(signal);
    };
    await assert.rejects(readLogs([archive], signal), { name: 'AbortError' });
    assert.deepEqual(listOpenFiles(), []);
  });
});
