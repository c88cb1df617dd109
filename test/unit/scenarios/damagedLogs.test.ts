import assert from 'node:assert/strict';
import { seededRandom } from '../../../generators/sample/random';
import { fuzzRun } from '../../fuzz/fuzzRun';
import { eventPool, mutatedLog } from '../../fuzz/mutatedLog';

const events = 4000;

describe('damaged logs @slow', () => {
  it('give the same events from the index as from the decoder, and lose no text', () => {
    let seen = 0;
    for (const result of fuzzRun(20_260_312)) {
      assert.ok('events' in result, JSON.stringify(result));
      seen += result.events;
      if (seen >= events) break;
    }
  });

  it('are generated identically from the same seed', () => {
    const generate = (seed: number): string => mutatedLog(seededRandom(seed), eventPool(3));
    assert.equal(generate(5), generate(5));
    assert.notEqual(generate(5), generate(6));
  });
});
