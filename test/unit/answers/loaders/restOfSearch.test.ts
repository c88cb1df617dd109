import assert from 'node:assert/strict';
import { RestOfSearch } from '../../../../src/answers/loaders/restOfSearch';
import { clockOfNow } from '../../../../src/log/search/searchTimes';
import { msToUsecs } from '../../../../src/log/time/units';

describe('Read the rest for a search', () => {
  const clock = clockOfNow(msToUsecs(Date.parse('2026-03-20')));
  const streams = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb'];

  for (const [asked, next, isEnded] of [
    ['cleanup', 'cleanup_job is:failed', false],
    ['cleanup since:2d', 'since:48h backup', false],
    ['cleanup hsm:aaaa', 'hsm:hsm-aaaaaaaaaaa', false],
    ['cleanup', 'cleanup since:2d', true],
    ['cleanup until:2026-03-10', 'cleanup until:2026-03-09', true],
    ['cleanup', 'cleanup -hsm:aaaa', true],
    ['cleanup hsm:aaaa', 'cleanup hsm:bbbb', true],
  ] as const) {
    it(`${isEnded ? 'ends' : 'goes on'} when "${asked}" becomes "${next}"`, () => {
      const rest = new RestOfSearch();
      const outdated = rest.begin(asked);
      rest.update(next, clock, streams);
      assert.equal(outdated.aborted, isEnded);
    });
  }

  it('ends when its tab asks for the rest of another search', () => {
    const rest = new RestOfSearch();
    const signals = [rest.begin('cleanup'), rest.begin('backup')];
    assert.deepEqual(
      signals.map(({ aborted }) => aborted),
      [true, false],
    );
  });
});
