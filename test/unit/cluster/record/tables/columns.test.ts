import assert from 'node:assert/strict';
import { HandleNumbers } from '../../../../../src/cluster/record/tables/handleNumbers';
import { none, StepFunction } from '../../../../../src/cluster/record/tables/columns';
import { toExactNumber } from '../../../../../src/log/text/exactNumber';

describe('the numbers of key handles', () => {
  it('are distinct for handles of up to 64 bits, and map back to the exact handle', () => {
    const handles = [12n, 31n, 32n, 53n, 63n].flatMap((bits) =>
      Array.from({ length: 600 }, (_, at) => toExactNumber((1n << bits) + BigInt(at - 300))),
    );
    const numbers = new HandleNumbers();
    for (const [at, handle] of handles.entries()) {
      assert.equal(numbers.find(handle), none);
      assert.equal(numbers.numberOf(handle), at);
    }
    for (const [at, handle] of handles.entries()) {
      assert.equal(numbers.numberOf(handle), at);
      assert.equal(numbers.handle(at), handle);
    }
  });
});

describe('a step function', () => {
  it('finds the right index whatever the previous lookup was', () => {
    const beginnings = [2, 4, 4, 5, 9, 12];
    const timeline = new StepFunction<number>();
    for (const beginning of beginnings) timeline.add(beginning, beginning);
    for (let before = 0; before < 14; before++) {
      for (let point = 0; point < 14; point++) {
        timeline.indexAt(before);
        assert.equal(
          timeline.indexAt(point),
          beginnings.findLastIndex((one) => one <= point),
        );
      }
    }
  });
});
