import * as assert from 'node:assert/strict';
import { formatBytes } from '../../../../src/log/text/quantities';

describe('the formatted size of a log group', () => {
  for (const [bytes, expected] of [
    [0, '0 B'],
    [999, '999 B'],
    [1_000, '1 KB'],
    [1_234_567, '1.2 MB'],
    [48_000_000_000, '48 GB'],
    [999_700_000, '1 GB'],
    [5e18, '5,000 PB'],
  ] as const) {
    it(`is ${expected} for ${bytes} bytes`, () => assert.equal(formatBytes(bytes), expected));
  }
});
