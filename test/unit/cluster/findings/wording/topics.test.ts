import assert from 'node:assert/strict';
import type { DescribedFinding } from '../../../../../src/cluster/findings/wording/describedFinding';
import { groupTopics } from '../../../../../src/cluster/findings/wording/topics';
import { hoursOf, row } from '../madeUpFindings';
import { described } from '../madeUpStages';

/** The hours of each topic's rows, the most important topic first. */
function order(...findings: DescribedFinding[]): readonly string[] {
  return groupTopics(findings).map(({ merged }) => hoursOf(merged.plain.rows).join());
}

describe('the topics of an incident', () => {
  it('merge findings with the same key, in time order and with each event once', () => {
    const same = { mergeKey: 'exports' };
    assert.deepEqual(
      order(described('burst', [2, 3], same), described('key-exported', [1, 2], same)),
      ['1,2,3'],
    );
    assert.deepEqual(order(described('burst', [2, 3]), described('key-exported', [1, 2])), [
      '1,2',
      '2,3',
    ]);
  });

  it('are ongoing if any of their findings is', () => {
    const isOngoing = (second: boolean) =>
      groupTopics([
        described('burst', [1], { mergeKey: 'a' }),
        described('spree', [2], { mergeKey: 'a', isOngoing: second }),
      ])[0]?.merged.isOngoing;
    assert.deepEqual([isOngoing(true), isOngoing(false)], [true, false]);
  });

  it('list one topic of every rule before a second of any', () => {
    assert.deepEqual(
      order(described('burst', [1]), described('burst', [2]), described('key-created', [3])),
      ['1', '3', '2'],
    );
  });

  const onKey = [row(1, { keys: ['7'] })];
  for (const [what, first, second] of [
    [
      'a higher level before an ongoing finding',
      described('burst', [1]),
      described('flood', [2], { isOngoing: true }),
    ],
    [
      'an ongoing finding before a finding about keys',
      described('flood', [0], { isOngoing: true }),
      described('spree', onKey),
    ],
    [
      'a finding about keys before a newer finding',
      described('spree', onKey),
      described('flood', [2]),
    ],
    [
      'HSMs that differ before a newer finding',
      described('hsms-differ', [1], { question: 'differing' }),
      described('flood', [2]),
    ],
    [
      'an older finding before an unusual hour',
      described('flood', [1]),
      described('unusual-login', [2], { question: 'off-hours' }),
    ],
    [
      'an older finding before a surge',
      described('spree', [1]),
      described('surge', [2], { question: 'more' }),
    ],
    [
      'a long login before an earlier unusual hour',
      described('long-login', [2]),
      described('unusual-login', [1], { question: 'off-hours' }),
    ],
    [
      'a deletion before an earlier import',
      described('key-deleted', [2]),
      described('key-imported', [1]),
    ],
  ] as const)
    it(`put ${what}`, () => {
      for (const given of [
        [first, second],
        [second, first],
      ])
        assert.equal(groupTopics(given)[0]?.merged.rule.id, first.rule.id);
    });
});
