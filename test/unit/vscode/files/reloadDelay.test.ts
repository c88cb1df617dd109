import * as assert from 'node:assert/strict';
import { reloadDelayMs } from '../../../../src/vscode/files/reloadDelay';

const nowMs = 1_700_000_000_000;

describe('the delay before a growing file is reloaded', () => {
  it('is short for a small file, and for one that was read long ago', () => {
    assert.equal(reloadDelayMs([{ sinceMs: nowMs - 20, untilMs: nowMs }], undefined, nowMs), 300);
    const longAgo = { sinceMs: nowMs - 62_000, untilMs: nowMs - 60_000 };
    assert.equal(reloadDelayMs([longAgo], undefined, nowMs), 300);
    assert.equal(reloadDelayMs([], undefined, nowMs), 300);
  });

  it('is four times as long as the last read took', () => {
    assert.equal(
      reloadDelayMs([{ sinceMs: nowMs - 2000, untilMs: nowMs }], undefined, nowMs),
      8000,
    );
    const before = { sinceMs: nowMs - 3500, untilMs: nowMs - 1500 };
    assert.equal(reloadDelayMs([before], undefined, nowMs), 6500);
  });

  it('is measured from the start of a later read that may still be running', () => {
    const longAgo = { sinceMs: nowMs - 62_000, untilMs: nowMs - 60_000 };
    assert.equal(reloadDelayMs([longAgo], nowMs - 500, nowMs), 9500);
  });

  it('is based on the view that takes longest to read', () => {
    const quick = { sinceMs: nowMs - 50, untilMs: nowMs };
    const slow = { sinceMs: nowMs - 1000, untilMs: nowMs };
    assert.equal(reloadDelayMs([quick, slow], undefined, nowMs), 4000);
  });

  it('is at most 30 seconds, even after the machine slept or its clock was put back', () => {
    const slept = { sinceMs: nowMs - 8 * 3_600_000, untilMs: nowMs };
    assert.equal(reloadDelayMs([slept], nowMs, nowMs), 30_000);
    assert.equal(
      reloadDelayMs([{ sinceMs: nowMs, untilMs: nowMs }], nowMs + 3_600_000, nowMs),
      30_000,
    );
  });
});
