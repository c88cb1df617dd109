import assert from 'node:assert/strict';
import type { DescribedFinding } from '../../../../../src/cluster/findings/wording/describedFinding';
import { groupTopics } from '../../../../../src/cluster/findings/wording/topics';
import { hoursOf, row } from '../madeUpFindings';
import { describedFinding } from '../madeUpStages';

/** The hours of each topic's rows, the most important topic first. */
function order(...findings: DescribedFinding[]): readonly string[] {
  return groupTopics(findings).map(({ merged }) => hoursOf(merged.plain.rows).join());
}

describe('the topics of an incident', () => {
  it('merge findings with the same mergeKey, in time order and with each event once', () => {
    const same = { mergeKey: 'exports' };
    assert.deepEqual(
      order(
        describedFinding('burst', [2, 3], same),
        describedFinding('key-exported', [1, 2], same),
      ),
      ['1,2,3'],
    );
    assert.deepEqual(
      order(describedFinding('burst', [2, 3]), describedFinding('key-exported', [1, 2])),
      ['1,2', '2,3'],
    );
  });

  it('are ongoing if any of their findings is', () => {
    const isOngoing = (second: boolean) =>
      groupTopics([
        describedFinding('burst', [1], { mergeKey: 'a' }),
        describedFinding('spree', [2], { mergeKey: 'a', isOngoing: second }),
      ])[0]?.merged.isOngoing;
    assert.deepEqual([isOngoing(true), isOngoing(false)], [true, false]);
  });

  it('are ordered so that every rule appears once before any appears twice', () => {
    assert.deepEqual(
      order(
        describedFinding('burst', [1]),
        describedFinding('burst', [2]),
        describedFinding('key-created', [3]),
      ),
      ['1', '3', '2'],
    );
  });

  const onKey = [row(1, { keys: ['7'] })];
  for (const [what, first, second] of [
    [
      'a higher level before an ongoing finding',
      describedFinding('burst', [1]),
      describedFinding('flood', [2], { isOngoing: true }),
    ],
    [
      'an ongoing finding before a finding about keys',
      describedFinding('flood', [0], { isOngoing: true }),
      describedFinding('spree', onKey),
    ],
    [
      'a finding about keys before a newer finding',
      describedFinding('spree', onKey),
      describedFinding('flood', [2]),
    ],
    [
      'HSMs that differ before a newer finding',
      describedFinding('hsms-differ', [1], { question: 'differing' }),
      describedFinding('flood', [2]),
    ],
    [
      'an older finding before an unusual hour',
      describedFinding('flood', [1]),
      describedFinding('unusual-login', [2], { question: 'off-hours' }),
    ],
    [
      'an older finding before a surge',
      describedFinding('spree', [1]),
      describedFinding('surge', [2], { question: 'more' }),
    ],
    [
      'a long login before an earlier unusual hour',
      describedFinding('long-login', [2]),
      describedFinding('unusual-login', [1], { question: 'off-hours' }),
    ],
    [
      'a deletion before an earlier import',
      describedFinding('key-deleted', [2]),
      describedFinding('key-imported', [1]),
    ],
  ] as const)
    it(`put ${what}`, () => {
      for (const findings of [
        [first, second],
        [second, first],
      ])
        assert.equal(groupTopics(findings)[0]?.merged.rule.id, first.rule.id);
    });
});
