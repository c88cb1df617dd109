import * as assert from 'node:assert/strict';
import { reloadDelayMs } from '../../../../src/vscode/files/reloadDelay';

const now = 1_700_000_000_000;

describe('the delay before a growing file is reloaded', () => {
  it('is short for a small file, and for one that was read long ago', () => {
    assert.equal(reloadDelayMs([{ since: now - 20, until: now }], undefined, now), 300);
    const longAgo = { since: now - 62_000, until: now - 60_000 };
    assert.equal(reloadDelayMs([longAgo], undefined, now), 300);
    assert.equal(reloadDelayMs([], undefined, now), 300);
  });

  it('is four times as long as the last read took', () => {
    assert.equal(reloadDelayMs([{ since: now - 2000, until: now }], undefined, now), 8000);
    const before = { since: now - 3500, until: now - 1500 };
    assert.equal(reloadDelayMs([before], undefined, now), 6500);
  });

  it('is measured from the start of a later read that may still be running', () => {
    const longAgo = { since: now - 62_000, until: now - 60_000 };
    assert.equal(reloadDelayMs([longAgo], now - 500, now), 9500);
  });

  it('is based on the view that takes longest to read', () => {
    const quick = { since: now - 50, until: now };
    const slow = { since: now - 1000, until: now };
    assert.equal(reloadDelayMs([quick, slow], undefined, now), 4000);
  });

  it('is at most 30 seconds, even after the machine slept or its clock was put back', () => {
    const slept = { since: now - 8 * 3_600_000, until: now };
    assert.equal(reloadDelayMs([slept], now, now), 30_000);
    assert.equal(reloadDelayMs([{ since: now, until: now }], now + 3_600_000, now), 30_000);
  });
});
