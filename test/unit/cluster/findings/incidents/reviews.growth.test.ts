import assert from 'node:assert/strict';
import type { FactRow } from '../../../../../src/cluster/findings/activity/tables/factRow';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import { listNews, type SeenExtent } from '../../../../../src/cluster/findings/incidents/news';
import { idFromTime } from '../../../../../src/cluster/findings/incidents/incidentIds';
import {
  judgeNovelty,
  isCovered,
  type BaselineEntry,
  regradeEntry,
} from '../../../../../src/cluster/findings/incidents/baselineEntries';
import { applyReviews, measureExtent } from '../../../../../src/cluster/findings/incidents/reviews';
import type { Review } from '../../../../../src/cluster/findings/rules/rule';
import { atHour, finding, quietContext, row } from '../madeUpFindings';

const [alice, bob] = [{ users: ['alice'] }, { users: ['bob'] }];

function rowWithAmounts(hours: number, amounts: FactRow['amounts']): FactRow {
  return { ...row(hours), amounts };
}

describe('what is new since a review', () => {
  const news = (
    rows: readonly FactRow[],
    extent: Partial<SeenExtent> = {},
    more: Partial<Finding> = {},
  ) =>
    listNews(
      { throughUsecs: atHour(10), ...extent },
      [finding('burst', rows, more)],
      quietContext(),
    );

  it('includes an event at exactly the end of the reviewed time', () => {
    assert.deepEqual(
      [9.99, 10].map((hours) => news([row(1, alice), row(hours, bob)])),
      [[], ['user bob']],
    );
  });

  it('leaves out a user whom the review saw, and the users of a circumstantial finding', () => {
    assert.deepEqual(news([row(1, alice), row(11, alice)]), []);
    assert.deepEqual(news([row(1, alice), row(11, bob)], {}, { isCircumstantial: true }), []);
  });

  it('counts the users whose events arrived late', () => {
    assert.deepEqual(
      [2, 1].map((users) => news([row(1, alice), row(2, bob)], { covers: { users } })),
      [[], ['further users (1)']],
    );
  });

  it('includes refusals once they have doubled', () => {
    const after = (refusals: number) =>
      news([rowWithAmounts(1, { refusals: 5 }), rowWithAmounts(11, { refusals })]);
    assert.deepEqual([after(4), after(5)], [[], ['5 more refusals']]);
  });

  it('compares refusals with the number in the review, if it has one', () => {
    assert.deepEqual(
      [6, 5].map((refusals) =>
        news([rowWithAmounts(1, { refusals: 10 })], { covers: { refusals } }),
      ),
      [[], ['5 more refusals']],
    );
  });

  it('includes every further missing event', () => {
    assert.deepEqual(
      [5, 4, 3].map((missing) =>
        news([rowWithAmounts(1, { missing: 5 })], { covers: { missing } }),
      ),
      [[], ['1 more missing event'], ['2 more missing events']],
    );
  });

  it('includes a new gap although a larger one has expired', () => {
    assert.deepEqual(
      news([rowWithAmounts(1, { missing: 1 }), rowWithAmounts(11, { missing: 2 })], {
        covers: { missing: 9 },
      }),
      ['2 more missing events'],
    );
  });

  it('includes a shorter retention, but not the same or a longer one', () => {
    assert.deepEqual(
      [7, 30, 60].map((retentionDays) =>
        news([rowWithAmounts(1, { retentionDays })], { covers: { retentionDays: 30 } }),
      ),
      [['a retention of 7 days instead of 30'], [], []],
    );
  });

  it('includes a gap that ends after a review without counts, or three days after one of version 0.1.0', () => {
    const isNew = (last: number, isStart: boolean) =>
      news([{ ...rowWithAmounts(9, { missing: 2 }), lastUsecs: atHour(last) }], { isStart })
        .length > 0;
    assert.deepEqual(
      [isNew(9.99, false), isNew(10, false), isNew(81.99, true), isNew(82, true)],
      [false, true, false, true],
    );
  });

  it('leaves out what followed a review of version 0.1.0 without a pause of ten minutes', () => {
    const after = (minutes: number) =>
      news([row(9.9999, alice), row(10 + minutes / 60, bob)], { isStart: true });
    assert.deepEqual([after(9), after(11)], [[], ['user bob']]);
  });

  it('excludes, for a review of version 0.1.0, what follows after at most three times the longest earlier pause', () => {
    const after = (minutes: number) =>
      news([row(9.5, alice), row(9.9999, alice), row(10 + minutes / 60, bob)], { isStart: true });
    assert.deepEqual([after(89), after(91)], [[], ['user bob']]);
  });

  it('includes the same finding on another HSM, unless it was already routine when reviewed', () => {
    const on = (hours: number, hsm: string) => ({ ...row(hours), value: () => hsm });
    const after = (...earlier: number[]) =>
      news(
        [on(-200, 'hsm-a')],
        {},
        {
          joins: 'hsm',
          laterRows: () => [...earlier.map((hours) => on(hours, 'hsm-a')), on(11, 'hsm-b')],
        },
      );
    assert.deepEqual([after(1), after(-100, 1)], [['hsm-b'], []]);
  });
});

describe('the reviews of an incident', () => {
  const review = (more: Partial<Review>): Review => ({ incident: 'a', reason: 'Drill', ...more });
  const holds = (members: readonly Finding[], ...reviews: Partial<Review>[]): boolean =>
    applyReviews(
      members,
      reviews.map((one) => [review(one)]),
      quietContext(),
    ).review !== undefined;
  const two = [finding('burst', [1]), finding('flood', [2])];

  it('record its last event, its latest occasion and its size, with the repeats of a habit', () => {
    const habit = finding('burst', [row(1, alice), row(5, bob), row(5.5, bob)], {
      laterRows: () => [rowWithAmounts(30, { refusals: 2 })],
    });
    assert.deepEqual(measureExtent([habit], quietContext()), {
      findings: 1,
      through: atHour(30),
      latest: atHour(5),
      covers: { users: 2, refusals: 2 },
    });
  });

  it('cover only findings that began before their “through” time', () => {
    assert.deepEqual(
      [atHour(2), atHour(2) + 1].map((through) => holds(two, { through, covers: {} })),
      [false, true],
    );
  });

  it('together cover an incident into which their incidents have merged', () => {
    assert.deepEqual(
      [holds(two, { findings: 1 }), holds(two, { findings: 1 }, { findings: 1 })],
      [false, true],
    );
    assert.ok(holds(two, { through: atHour(1.5) }, { through: atHour(2.5) }));
  });

  describe('that has merged with others', () => {
    const reviewAt = (hours: number) => ({
      incident: idFromTime(atHour(hours)),
      through: atHour(hours) + 1e6,
      findings: 9,
      covers: {},
    });

    for (const isCircumstantial of [false, true])
      it(`must cover each of its ${isCircumstantial ? 'circumstantial findings of one rule' : 'parts'}`, () => {
        const parts = [1, 2, 3].map((hours) => finding('burst', [hours], { isCircumstantial }));
        assert.deepEqual(
          [[3], [2, 3], [1, 3], [1, 2], [1, 2, 3]].map((some) =>
            holds(parts, ...some.map(reviewAt)),
          ),
          [false, false, false, false, true],
        );
      });

    it('do not cover an event that was added to the first incident after its review', () => {
      assert.ok(
        !holds([finding('burst', [1, 1.5]), finding('flood', [2])], reviewAt(1), reviewAt(2)),
      );
    });
  });

  it('still apply if a low finding is added within the reviewed time, but not if a medium one is', () => {
    const news = (level: Finding['level']) =>
      applyReviews(
        [finding('burst', [1]), finding('flood', [2], { level })],
        [[review({ findings: 1, through: atHour(3) })]],
        quietContext(),
      ).news;
    assert.deepEqual(
      [news('low'), news('medium')],
      [[], ['more findings than were reviewed, among these: burst; flood']],
    );
  });

  it('do not cover a further occasion, unless it consists of refusals', () => {
    const holdsAfterRepeat = (amounts: FactRow['amounts']) =>
      holds(
        [
          finding('burst', [
            rowWithAmounts(1, amounts),
            rowWithAmounts(1.1, amounts),
            rowWithAmounts(9, amounts),
          ]),
        ],
        {
          through: atHour(2),
        },
      );
    assert.deepEqual(
      [holdsAfterRepeat(undefined), holdsAfterRepeat({ refusals: 5 })],
      [false, true],
    );
  });

  it('cover a circumstantial finding that began during the reviewed findings, but not after them', () => {
    const holdsWithLoginAt = (hours: number) =>
      holds(
        [finding('burst', [1, 1.5]), finding('long-login', [hours], { isCircumstantial: true })],
        { findings: 1 },
      );
    assert.deepEqual([holdsWithLoginAt(1.5), holdsWithLoginAt(1.6)], [true, false]);
  });

  it('give the last review that still applies, or else the last one that has lapsed', () => {
    const stateOf = (...counts: number[]) => {
      const state = applyReviews(
        two,
        [counts.map((findings) => review({ findings }))],
        quietContext(),
      );
      return [state.review?.findings, state.lapsedReview?.findings];
    };
    assert.deepEqual(
      [stateOf(2, 3, 1), stateOf(0, 1)],
      [
        [3, undefined],
        [undefined, 1],
      ],
    );
  });

  it('list at most three findings as new', () => {
    const members = (['burst', 'flood', 'spree', 'surge', 'key-shared'] as const).map((id, index) =>
      finding(id, [index]),
    );
    assert.deepEqual(
      applyReviews(members, [[review({ through: atHour(0.5) })]], quietContext()).news,
      ['flood', 'spree', 'surge'],
    );
  });
});

describe('a finding that a baseline has reported', () => {
  const before: BaselineEntry = {
    rule: 'burst',
    level: 'medium',
    lastUsecs: atHour(2),
    throughUsecs: atHour(1),
    incident: 'a',
    covers: {},
  };
  const [plain, old] = [finding('burst', [1]), { ...before, isOfFirstVersion: true }];
  const recurred = { lastUsecs: atHour(9), throughUsecs: atHour(9) };
  const raised = { ...plain, rule: { ...plain.rule, isLevelSet: true } };

  for (const [expected, when, one, now, then] of [
    ['unchanged', 'the same occasion goes on', plain, { lastUsecs: atHour(3) }, before],
    ['updated', 'it has a further occasion', plain, recurred, before],
    [
      'unchanged',
      'only another finding of its incident has a further occasion',
      plain,
      { throughUsecs: atHour(9) },
      before,
    ],
    [
      'unchanged',
      'the further occasion consists of refusals',
      finding('burst', [rowWithAmounts(1, { refusals: 1 })]),
      recurred,
      before,
    ],
    [
      'unchanged',
      'it grows and had no incident',
      plain,
      recurred,
      { ...before, throughUsecs: undefined },
    ],
    ['updated', 'its level has risen', plain, { level: 'high' }, before],
    ['unchanged', 'its level has fallen', plain, { level: 'low' }, before],
    ['unchanged', 'version 0.1.0 merely gave it a lower level', plain, { level: 'high' }, old],
    [
      'updated',
      'it has grown and risen since version 0.1.0',
      plain,
      { level: 'high', lastUsecs: atHour(3) },
      old,
    ],
    [
      'unchanged',
      'it has risen since version 0.1.0 only because it is ongoing',
      { ...plain, isOngoing: true, lowered: ['harmless'] },
      { level: 'high', lastUsecs: atHour(3) },
      old,
    ],
    [
      'updated',
      'the rules file has raised its level since version 0.1.0',
      raised,
      { level: 'high' },
      old,
    ],
  ] as const)
    it(`is ${expected} if ${when}`, () => {
      const entry = { ...before, ...now };
      assert.equal(judgeNovelty(one, entry, regradeEntry(one, entry, then)), expected);
    });

  it('covers a circumstantial finding that began before it ended, and a surge that was over by then', () => {
    const covers = (hours: number[], more: Partial<Finding>) =>
      isCovered(finding('burst', hours, more), [before, { ...before, lastUsecs: atHour(0) }]);
    assert.deepEqual(
      [[2, 9], [2.1]].map((hours) => covers(hours, { isCircumstantial: true })),
      [true, false],
    );
    assert.deepEqual(
      [
        [1, 2],
        [1, 2.1],
      ].map((hours) => covers(hours, { question: 'more' })),
      [true, false],
    );
    assert.equal(covers([1], {}), false);
  });
});
