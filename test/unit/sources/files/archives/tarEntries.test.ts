import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { detectArchiveForm } from '../../../../../src/sources/files/archives/archiveForm';
import { readTarEntries } from '../../../../../src/sources/files/archives/tarEntries';
import { UnpackBudget } from '../../../../../src/sources/files/unpackBudget';
import { packArchive } from '../../../../fixtures/archives';

const createMeter = () => new UnpackBudget(() => Infinity).createMeter('logs.tar');

describe('a tar file of many members @slow', () => {
  async function list(members: number, names: string[]): Promise<void> {
    const header = (await packArchive('tar', { 'a.log': '' })).subarray(0, 512);
    const tar = Buffer.alloc(512 * (members + 2)).fill(header, 0, 512 * members);
    const fill = (target: Uint8Array, offset: number) => tar.copy(target, 0, offset);
    for await (const { name } of readTarEntries({ size: tar.length, fill }, createMeter))
      names.push(name);
  }

  it('is read completely if it is within the member limit', async () => {
    const names: string[] = [];
    await list(5100, names);
    assert.equal(names.length, 5100);
  });

  it('is refused beyond the limit before most of it is unpacked', async () => {
    const names: string[] = [];
    await assert.rejects(list(250_001, names), /more than 250,000 members/);
    assert.ok(names.length < 10_000);
  });
});

describe('bytes after the end of a small tar file', () => {
  async function list(...parts: Buffer[]): Promise<readonly string[]> {
    const all = Buffer.concat(parts);
    const bytes = {
      size: all.length,
      fill: (into: Uint8Array, at: number) => all.copy(into, 0, at),
    };
    assert.equal(detectArchiveForm('logs', bytes), 'tar');
    const names = [];
    for await (const { name } of readTarEntries(bytes, createMeter)) names.push(name);
    return names;
  }

  it('may follow its compressed data', async () => {
    const text = Array.from({ length: 100 }, (_, at) => at * at).join();
    const tgz = gzipSync(await packArchive('tar', { 'a.log': text }));
    assert.deepEqual(await list(tgz, Buffer.from('done\n')), ['a.log']);
  });

  it('cause an error if they contain encoded events', async () => {
    const [tar, text] = [await packArchive('tar', { 'a.log': '' }), 'Opcode : CN_LOGIN (0xd)'];
    await assert.rejects(list(tar, Buffer.from(gzipSync(text).toString('base64'))), /incomplete/);
    await assert.rejects(list(tar, Buffer.from(text, 'utf16le')), /incomplete/);
  });
});
