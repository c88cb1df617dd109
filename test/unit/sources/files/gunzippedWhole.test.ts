import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { isGzip } from '../../../../src/sources/files/gunzip';
import { gunzippedWhole } from '../../../../src/sources/files/gunzippedWhole';

describe('a packed file', () => {
  it('is unpacked, unless it is damaged or would fill the memory', async () => {
    const packed = gzipSync('a'.repeat(100_000));
    assert.ok(isGzip(packed));
    assert.equal((await gunzippedWhole(packed)).length, 100_000);
    await assert.rejects(gunzippedWhole(packed, 10_000), /cannot be fully decompressed.*unpack/);
    await assert.rejects(gunzippedWhole(packed.subarray(0, 40)), /cannot be fully decompressed/);
  });
});
