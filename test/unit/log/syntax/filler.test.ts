import assert from 'node:assert/strict';
import { isTimestampLine } from '../../../../src/log/syntax/filler';

describe('the detection of a timestamp-only line', () => {
  const times = [
    '2026-03-12T03:12:07.140Z',
    '2026-03-12 03:12:07,140 +0100',
    '[03/12/26 03:12:07 AM]',
    'Thu, 12 March 2026 03:12:07 GMT',
    '1773285127140',
    '03:12',
  ];
  for (const time of times) it(`accepts ${time}`, () => assert.ok(isTimestampLine(time)));

  const others = ['hello', '12', 'Opcode at 03:12', '03:12:07 mallory', `03:12 ${'1 '.repeat(50)}`];
  for (const other of others) it(`rejects ${other}`, () => assert.ok(!isTimestampLine(other)));
});
