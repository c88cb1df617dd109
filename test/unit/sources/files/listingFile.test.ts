import assert from 'node:assert/strict';
import { constants, gzipSync } from 'node:zlib';
import {
  parseListingBytes,
  decodeSavedBytes,
  oversizedListing,
} from '../../../../src/sources/files/listingFile';
import { trailRecords } from '../../../../generators/sample/trailStory';
import { loginText } from '../../../fixtures/loginText';
import { runCommand } from '../../cli/fakeIo';
import { useLowUnpackFloor } from '../../../fixtures/lowUnpackFloor';

describe('a compressed file that is read whole', () => {
  it('is decompressed, unless it is damaged or exceeds the size limit', () => {
    const packed = gzipSync('a'.repeat(100_000));
    assert.equal(decodeSavedBytes(packed).text.length, 100_000);
    assert.throws(() => decodeSavedBytes(packed, 10_000), /cannot be fully decompressed.*unpack/);
    assert.throws(() => decodeSavedBytes(packed.fill(255, 10, 20)), /cannot be fully decompressed/);
  });

  it('is reported as damaged if it is truncated, even between two lines', () => {
    const line = `${JSON.stringify(trailRecords()[0])}\n`;
    assert.equal(parseListingBytes(gzipSync(line))?.fault, undefined);
    const cut = gzipSync(line, { finishFlush: constants.Z_SYNC_FLUSH });
    assert.equal(parseListingBytes(cut)?.fault, 'damaged');
  });
});

describe('compressed CloudTrail events in a pipe @slow', () => {
  useLowUnpackFloor();

  it('fail an audit if they are truncated or unpack to more than the limit', async () => {
    const line = `${JSON.stringify(trailRecords()[0])}\n`;
    const audit = (bytes: Buffer) =>
      runCommand(['audit', 'a.log', '-'], { 'a.log': loginText({ sequence: 1 }), '-': bytes });
    const whole = await audit(gzipSync(line));
    const cut = await audit(gzipSync(line, { finishFlush: constants.Z_SYNC_FLUSH }));
    const large = await audit(gzipSync(line.padEnd(17 << 20)));
    assert.deepEqual([whole.code, cut.code, large.code], [0, 2, 2]);
    assert.match(large.stderr, /unpacks to more than the limit/);
  });
});

describe('a compressed key or user list that is truncated between two lines', () => {
  it('is reported as cut off', () => {
    const users =
      '{"error_code":0,"data":{"users":[{"username":"a","role":"admin","locked":"false"}]}}\n';
    for (const text of ['handle,label\n262152,signing\n', users]) {
      assert.deepEqual(parseListingBytes(gzipSync(text))?.problems, []);
      const cut = parseListingBytes(gzipSync(text, { finishFlush: constants.Z_SYNC_FLUSH }));
      assert.match(cut?.problems.join() ?? '', /cut off/);
    }
  });
});

describe('CloudTrail in base64', () => {
  const messages = trailRecords().map((record) => JSON.stringify(record));
  const packed = messages.map((message) =>
    gzipSync(JSON.stringify({ messageType: 'DATA_MESSAGE', logEvents: [{ message }] })).toString(
      'base64',
    ),
  );
  const read = (text: string) => parseListingBytes(Buffer.from(text));

  for (const [form, text] of Object.entries({
    'Lambda events': packed.map((data) => JSON.stringify({ awslogs: { data } })).join('\n'),
    'uncompressed Kinesis records': JSON.stringify({
      Records: messages.map((one) => ({ Data: Buffer.from(one).toString('base64') })),
    }),
    'bare, wrapped lines': packed.join('\n').replace(/.{76}/g, '$&\r\n'),
  })) {
    it(`is read from ${form}`, () => {
      const { calls } = read(messages.join('\n')) ?? assert.fail();
      assert.ok(calls && calls.events.length > 0);
      assert.deepEqual(read(text)?.calls, calls);
    });
  }

  it('is reported as damaged if a record is corrupt or truncated', () => {
    assert.equal(read([`H4sI${'/'.repeat(40)}`, ...packed].join('\n'))?.fault, 'damaged');
    assert.equal(read(packed.join('\n').slice(0, -40))?.fault, 'damaged');
  });

  it('is read from a pipe', async () => {
    const { stderr } = await runCommand(['summary', '-'], { '-': packed.join('\n') });
    assert.match(stderr, /It has CloudTrail events/);
  });

  it('applies the size limit to all its records together', () => {
    const record = `${gzipSync('a'.repeat(600)).toString('base64')}\n`;
    assert.equal(decodeSavedBytes(Buffer.from(record), 1000).isCut, false);
    assert.throws(() => decodeSavedBytes(Buffer.from(record + record), 1000), /cannot be fully/);
  });
});

describe('a file that is too large to read whole', () => {
  it('is reported as damaged if it is from CloudTrail, but not if it only mentions an event source', () => {
    const trail = oversizedListing(JSON.stringify({ Records: trailRecords() }).slice(0, 512));
    const log = oversizedListing('INFO polling the event source sqs.eu-west-1.amazonaws.com\n');
    assert.deepEqual([trail.fault, trail.isClientLog], ['damaged', false]);
    assert.deepEqual([log.fault, log.isClientLog], [undefined, true]);
  });
});
