import assert from 'node:assert/strict';
import { mkdtemp, writeFile } from 'node:fs/promises';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import { plainNote } from '../../../../src/answers/explorerModel/pageNotes';
import { FileReading } from '../../../../src/answers/loaders/fileReading';
import { compoundFile, finderFile, noiseOf } from '../../../fixtures/binaryFiles';
import { logFiles, smallCluster } from '../../../fixtures/cluster/clusterStory';
import { temporaryFolder, type TemporaryFolder } from '../../../host/temporaryFolder';
import { runOnDisk } from '../../cli/fakeIo';

describe('a binary file beside the logs', () => {
  const { hsms } = smallCluster(1, false);
  const logs = logFiles(hsms);
  const event = hsms[0]!.events[0]!.text;
  const toUtf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');
  const finder = finderFile([...Object.keys(logs), 'CN_WRAP_KEY-1772438400000.json']);
  const thumbnail = '256_5f3a9c0e7b21d648';
  let scratch: TemporaryFolder;
  before(async () => (scratch = await temporaryFolder('binary')));
  after(() => scratch.remove());

  async function folderWith(parts: readonly Buffer[]): Promise<string> {
    const folder = await mkdtemp(path.join(scratch.path, 'logs-'));
    for (const [name, content] of Object.entries({ ...logs, other: Buffer.concat(parts) }))
      await writeFile(path.join(folder, name), content);
    return folder;
  }

  const harmless = {
    'a .DS_Store': [finder],
    'a gzipped .DS_Store': [gzipSync(finder)],
    'a Thumbs.db': [compoundFile(thumbnail, noiseOf(9000))],
    'a Thumbs.db with short names': [compoundFile('1', noiseOf(9000))],
    'a picture in WebP': [Buffer.from('RIFF\x34\x23\0\0WEBPVP8 \x28\x23\0\0'), noiseOf(9000)],
    'a PDF with a title in UTF-16': [
      Buffer.from('%PDF-1.4\n1 0 obj\n<< /Title ('),
      toUtf16('\ufeffThe key ceremony').swap16(),
    ],
  };
  for (const [name, parts] of Object.entries(harmless)) {
    it(`is skipped if it is ${name} @slow`, async () => {
      const folder = await folderWith(parts);
      for (const command of ['checkpoint', 'decode']) {
        const { code, stderr } = await runOnDisk([command, folder]);
        assert.equal(code, 0, stderr);
      }
      const reading = new FileReading(new AbortController().signal);
      await reading.read([folder]);
      assert.deepEqual(reading.pageNotes, [
        plainNote('other: skipped: there is no complete audit event in it.'),
      ]);
    });
  }

  const suspect = {
    'an event after UTF-16 file names': [finder, Buffer.from(event)],
    'an event in UTF-16, far from its start': [finder, Buffer.alloc(200_000), toUtf16(event)],
    'events in UTF-16 after a note': [Buffer.from('A note. '.repeat(9)), toUtf16(event)],
    'a gzipped attachment': [compoundFile(thumbnail, gzipSync(event))],
    'an encrypted document': [compoundFile('EncryptedPackage', noiseOf(9000))],
    'the header of an archive': [Buffer.from('PK\x03\x04'), finder],
    'only noise and a name': [noiseOf(2000), toUtf16(thumbnail)],
  };
  for (const [name, parts] of Object.entries(suspect)) {
    it(`is reported, not skipped, if it has ${name}`, async () => {
      const { stderr } = await runOnDisk(['summary', await folderWith(parts)]);

      assert.match(stderr, /other: (?!skipped)/);
    });
  }
});
