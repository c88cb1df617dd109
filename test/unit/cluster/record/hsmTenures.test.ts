import assert from 'node:assert/strict';
import { seededRandom } from '../../../../generators/sample/random';
import { HsmTenures } from '../../../../src/cluster/record/hsmTenures';
import type { Hsm } from '../../../../src/cluster/record/tables/hsms';

describe('the tenures of HSMs', () => {
  it('list the HSMs that have begun and not ended, in their given order', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const random = seededRandom(seed);
      const hsms = Array.from({ length: 30 }, () => {
        const firstUsecs = random.chance(0.1) ? NaN : random.integer(0, 50);
        const endedUsecs = random.chance(0.1) ? Infinity : firstUsecs + random.integer(-1, 15);
        return { firstUsecs, endedUsecs } as Hsm;
      });
      const tenures = new HsmTenures(hsms, ({ endedUsecs }) => endedUsecs!);
      for (let time = -1; time < 70; time++) {
        const expected = hsms.filter((hsm) => hsm.firstUsecs <= time && time < hsm.endedUsecs!);
        assert.deepEqual(tenures.at(time), expected);
      }
    }
  });
});
