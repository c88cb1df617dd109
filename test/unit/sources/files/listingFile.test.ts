import assert from 'node:assert/strict';
import { constants, gzipSync } from 'node:zlib';
import { listingIn, savedText, tooLarge } from '../../../../src/sources/files/listingFile';
import { trailRecords } from '../../../fixtures/sample/trailStory';

describe('a packed file that is read whole', () => {
  it('is unpacked, unless it is damaged or would fill the memory', () => {
    const packed = gzipSync('a'.repeat(100_000));
    assert.equal(savedText(packed).length, 100_000);
    assert.throws(() => savedText(packed, 10_000), /cannot be fully decompressed.*unpack/);
    assert.throws(() => savedText(packed.fill(255, 10, 20)), /cannot be fully decompressed/);
  });

  it('is known to be cut off, even between two lines', () => {
    const line = `${JSON.stringify(trailRecords()[0])}\n`;
    assert.equal(listingIn(gzipSync(line))?.fault, undefined);
    const cut = gzipSync(line, { finishFlush: constants.Z_SYNC_FLUSH });
    assert.equal(listingIn(cut)?.fault, 'unread');
  });
});

describe('a file that is too large to read whole', () => {
  it('is a fault if it is from CloudTrail, but not if it only mentions an event source', () => {
    const trail = tooLarge(JSON.stringify({ Records: trailRecords() }).slice(0, 512));
    const log = tooLarge('INFO polling the event source sqs.eu-west-1.amazonaws.com\n');
    assert.deepEqual([trail.fault, trail.isClientLog], ['unread', false]);
    assert.deepEqual([log.fault, log.isClientLog], [undefined, true]);
  });
});
