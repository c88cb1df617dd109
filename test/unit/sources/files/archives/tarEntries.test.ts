import assert from 'node:assert/strict';
import { readTarEntries } from '../../../../../src/sources/files/archives/tarEntries';
import { packed } from '../../../../fixtures/archives';

describe('a tar file of many members @slow', () => {
  async function list(members: number, names: string[]): Promise<void> {
    const header = (await packed('tar', { 'a.log': '' })).subarray(0, 512);
    const tar = Buffer.alloc(512 * (members + 2)).fill(header, 0, 512 * members);
    const fill = (target: Uint8Array, offset: number) => tar.copy(target, 0, offset);
    for await (const { name } of readTarEntries({ size: tar.length, fill })) names.push(name);
  }

  it('is read whole within the limit', async () => {
    const names: string[] = [];
    await list(5100, names);
    assert.equal(names.length, 5100);
  });

  it('is refused beyond the limit before most of it is unpacked', async () => {
    const names: string[] = [];
    await assert.rejects(list(120_001, names), /more than 120,000 members/);
    assert.ok(names.length < 10_000);
  });
});
