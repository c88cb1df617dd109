import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import { ByteQueue } from '../../../../src/sources/files/byteQueue';
import { gunzipChunks } from '../../../../src/sources/files/gunzip';
import { UnpackBudget } from '../../../../src/sources/files/unpackBudget';

const texts = Array.from({ length: 5000 }, (_, index) => `record ${index}\n`);

async function gunzip(members: readonly Uint8Array[]) {
  const input = new ByteQueue(Readable.from([Buffer.concat(members)]));
  const damages: [string, number][] = [];
  const chunks: Uint8Array[] = [];
  const meter = new UnpackBudget(() => input.arrived).createMeter('-');
  const output = gunzipChunks(input, { meter }, (...damage) => damages.push(damage));
  for await (const chunk of output) chunks.push(chunk);
  return { text: Buffer.concat(chunks).toString('latin1'), chunkCount: chunks.length, damages };
}

describe('runs of short gzip members', () => {
  it('are inflated many at a time @slow', async () => {
    const { text, chunkCount, damages } = await gunzip(texts.map((one) => gzipSync(one)));
    assert.equal(text, texts.join(''));
    assert.deepEqual(damages, []);
    assert.ok(chunkCount < 20, `${chunkCount} chunks`);
  });

  it('lose nothing to a wrong checksum, which is reported where its member ends @slow', async () => {
    const members = texts.map((one) => gzipSync(one));
    const damaged = members[2500]!;
    damaged[damaged.length - 8]! ^= 1;
    const { text, damages } = await gunzip(members);
    assert.equal(text, texts.with(2500, `${texts[2500]}\n`).join(''));
    assert.deepEqual(damages, [['checksum', Buffer.concat(members.slice(0, 2501)).length]]);
  });

  it('are not cut at data that looks like the start of a member @slow', async () => {
    const misleading = texts.map((one) => `\x1f\x8b\x08\x00${one}`);
    const stored = misleading.map((one) => gzipSync(Buffer.from(one, 'latin1'), { level: 0 }));
    const { text, damages } = await gunzip(stored);
    assert.equal(text, misleading.join(''));
    assert.deepEqual(damages, []);
  });
});
