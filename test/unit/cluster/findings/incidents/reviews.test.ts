import assert from 'node:assert/strict';
import type { FactRow } from '../../../../../src/cluster/findings/activity/tables/factRow';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import {
  matchReviewsByEnd,
  listPossibleIds,
} from '../../../../../src/cluster/findings/incidents/formerIds';
import { groupFindings } from '../../../../../src/cluster/findings/incidents/grouping';
import { idFromTime } from '../../../../../src/cluster/findings/incidents/incidentIds';
import {
  findExpiredEntry,
  judgeNovelty,
  type BaselineEntry,
} from '../../../../../src/cluster/findings/incidents/baselineEntries';
import {
  measureExtent,
  applyReviews,
  buildReview,
} from '../../../../../src/cluster/findings/incidents/reviews';
import type { Review } from '../../../../../src/cluster/findings/rules/rule';
import { toEventRef } from '../../../../../src/cluster/record/recordLog';
import { atOnce } from '../../../../../src/log/collections/slices';
import { atHour, finding, quietContext, row } from '../madeUpFindings';
import { contextWithLimits } from '../madeUpContext';

const [alice, bob] = [{ users: ['alice'] }, { users: ['bob'] }];
const secondUsecs = 1e6;

/** The review of an incident from its first to its last event, in hours. */
function reviewOf(first: number, last: number, more: Partial<Review> = {}): Review {
  return {
    incident: idFromTime(atHour(first)),
    reason: 'Drill',
    through: atHour(last) + secondUsecs,
    covers: {},
    ...more,
  };
}

/** Events before hour 0 have expired. */
function newsOf(members: readonly Finding[], ...reviews: Review[]): string {
  const state = applyReviews(
    members,
    reviews.map((one) => [one]),
    contextWithLimits({ expiredUntilUsecs: atHour(0) }),
  );
  return state.review === undefined ? state.news.join('; ') : 'holds';
}

function refusal(hours: number): FactRow {
  return { ...row(hours), amounts: { refusals: 1 } };
}

describe('a review', () => {
  it('records the latest event and the latest occasion of any of its findings', () => {
    const { through, latest } = measureExtent(
      [finding('burst', [1, 5, 5.5]), finding('flood', [2])],
      quietContext(),
    );
    assert.deepEqual([through, latest], [atHour(5.5), atHour(5)]);
  });

  it('is written with at most six ids of its cluster, if there are any', () => {
    const extent = { findings: 1, through: atHour(1.5), latest: atHour(1), covers: { keys: 2 } };
    const reviewFor = (cluster: string[]) => buildReview({ id: 'a', cluster, extent }, 'Drill');
    const plain = {
      incident: 'a',
      findings: 1,
      through: '2030-01-01T01:30:00Z',
      covers: { keys: 2 },
      reason: 'Drill',
    };
    assert.deepEqual(reviewFor([]), plain);
    assert.deepEqual(reviewFor('abcdefg'.split('')), { ...plain, cluster: 'abcdef'.split('') });
  });

  it('lapses if its counts are exceeded, unless its incident has merged with another', () => {
    const members = [finding('burst', [row(1, alice)]), finding('flood', [row(2, bob)])];
    const one = { covers: { users: 1 } };
    assert.equal(newsOf(members, reviewOf(1, 2, one)), 'further users (1)');
    assert.equal(newsOf(members, reviewOf(1, 1, one), reviewOf(2, 2, one)), 'holds');
  });

  it('lapses if its counts are exceeded, unless its first event has expired and is gone from the log', () => {
    const newsFrom = (first: number) =>
      newsOf(
        [finding('burst', [row(first, alice), row(0, bob)])],
        reviewOf(-0.5, 0, { covers: { users: 1 } }),
      );
    assert.deepEqual([newsFrom(-0.5), newsFrom(-0.2)], ['further users (1)', 'holds']);
  });

  it('whose first event has expired still applies only if the incident contains the last reviewed event', () => {
    const [early, last] = [finding('burst', [1]), finding('flood', [2])];
    const habit = { ...early, laterRows: () => [row(2)] };
    assert.deepEqual(
      [[early, last], [early], [habit]].map((members) => newsOf(members, reviewOf(-5, 2))),
      ['holds', 'burst', 'holds'],
    );
  });

  it('does not lapse because of a minor change or a state from before its incident', () => {
    const newsWith = (other: Finding) =>
      newsOf([other, finding('burst', [row(2, alice)])], reviewOf(2, 2, { covers: { users: 1 } }));
    const change = (hours: number, level: Finding['level']) =>
      finding('user-changed', [row(hours, bob)], { level });
    assert.deepEqual([change(1, 'low'), change(2, 'low'), change(1, 'medium')].map(newsWith), [
      'holds',
      'further users (1)',
      'further users (1)',
    ]);
    assert.equal(
      newsWith(finding('few-officers', [{ ...row(1), event: undefined, events: [] }])),
      'holds',
    );
  });

  it('covers a finding that continues without a pause and adds nothing new', () =>
    assert.equal(newsOf([finding('burst', [1, 1.5])], reviewOf(1, 1)), 'holds'));

  it('covers later events of its finding after two incidents merge only if they are refusals, or it has no counts', () => {
    const newsAfterMerge = (rows: readonly (number | FactRow)[], more: Partial<Review> = {}) =>
      newsOf([finding('burst', rows), finding('flood', [2])], reviewOf(1, 1, more), reviewOf(2, 2));
    assert.deepEqual(
      [
        newsAfterMerge([1, 1.5]),
        newsAfterMerge([1, 1.5], { covers: undefined }),
        newsAfterMerge([1, 1.5].map(refusal)),
      ],
      ['burst', 'holds', 'holds'],
    );
  });

  it('does not cover refusals that began after it', () =>
    assert.equal(
      newsOf([finding('burst', [1]), finding('flood', [refusal(2)])], reviewOf(1, 1)),
      'flood',
    ));

  it('covers an observation without a time, however the log grows', () => {
    const newsOfObservation = (isDated: boolean) =>
      newsOf(
        [finding('backup-shared', [9], { anchor: { subject: 'a', isDated } })],
        reviewOf(1, 1),
      );
    assert.deepEqual(
      [newsOfObservation(false), newsOfObservation(true)],
      ['holds', 'backup-shared'],
    );
  });

  it('still covers a surge that now starts later in the same login, but not a further occasion', () => {
    const login = { user: 'alice', timeUsecs: atHour(1), event: toEventRef(0, 1) };
    const newsOfFlood = (rows: readonly (number | FactRow)[], question: Finding['question']) =>
      newsOf([finding('flood', rows, { question })], reviewOf(1, 1));
    const first = row(1.2, { login });
    assert.deepEqual(
      [
        newsOfFlood([first], 'more'),
        newsOfFlood([first], 'new'),
        newsOfFlood([1.2], 'more'),
        newsOfFlood([first, 5], 'more'),
      ],
      ['holds', 'flood', 'flood', 'flood'],
    );
  });

  it('without a time lapses if there are more findings than it recorded, counting low ones', () => {
    const members = [finding('burst', [1]), finding('key-created', [2])];
    const newsWithCount = (findings: number) =>
      newsOf(members, reviewOf(1, 1, { through: undefined, findings }));
    assert.equal(newsWithCount(2), 'holds');
    assert.match(newsWithCount(1), /^more findings than were reviewed/);
  });

  it('covers a circumstantial finding during continuing work, for an hour at most', () => {
    const newsWith = (hours: number) =>
      newsOf(
        [
          finding('burst', [1, 2, 3]),
          finding('flood', [1]),
          finding('long-login', [hours], { isCircumstantial: true }),
        ],
        reviewOf(1, 1),
      );
    assert.deepEqual([newsWith(2), newsWith(2.01)], ['holds', 'long-login']);
  });

  it('of a circumstantial finding covers another such finding only if that begins during it', () => {
    const circumstance = { isCircumstantial: true };
    const members = [
      finding('unusual-login', [0.5], circumstance),
      finding('long-login', [1, 2], circumstance),
    ];
    const newsWith = (hours: number) =>
      newsOf(
        [...members, finding('shared-account', [hours], circumstance)],
        reviewOf(1, 1, { through: undefined, findings: 1 }),
      );
    assert.equal(newsWith(2), 'holds');
    assert.match(newsWith(2.01), /^more findings than were reviewed/);
  });

  describe('without counts', () => {
    const work = [row(1, alice), row(1.1, bob)];
    const after = (through: number) =>
      newsOf(
        [finding('burst', work), finding('key-created', [0.9])],
        reviewOf(1, 1, { covers: undefined, through }),
      );

    it('covers a whole burst if the review’s time is within a second of the burst’s start', () => {
      assert.deepEqual(
        [after(atHour(1) + secondUsecs), after(atHour(1) + secondUsecs + 1)],
        ['holds', 'user bob'],
      );
      assert.equal(
        newsOf([finding('burst', work)], reviewOf(1, 1, { covers: { users: 2 } })),
        'user bob',
      );
    });

    it('covers a later occasion that began by its time, but none that began after it', () => {
      const newsThrough = (time: number) =>
        newsOf(
          [finding('burst', [row(1, alice), row(5, alice), row(5.1, bob)])],
          reviewOf(1, 1, { covers: undefined, through: time }),
        );
      assert.deepEqual([newsThrough(atHour(5) + 1), newsThrough(atHour(5))], ['holds', 'user bob']);
    });

    it('covers a surge if its time is within an hour of the surge’s start', () => {
      const newsWithEndAt = (hours: number) =>
        newsOf(
          [
            finding('burst', [row(1, alice), row(1.5, alice), row(hours + 0.1, bob)], {
              question: 'more',
            }),
          ],
          reviewOf(1, hours, { covers: undefined }),
        );
      assert.deepEqual([newsWithEndAt(1.99), newsWithEndAt(2)], ['holds', 'user bob']);
    });
  });
});

describe('the id under which an incident was reviewed', () => {
  const idsOf = (findings: readonly Finding[], reviews: readonly Review[]) =>
    atOnce(
      groupFindings(findings, reviews, contextWithLimits({ expiredUntilUsecs: atHour(0) })),
    ).incidents.map(({ id }) => id);

  it('is matched by the incident’s last event, if the first has expired', () => {
    assert.deepEqual(
      [-1, 0].flatMap((first) => idsOf([finding('burst', [1, 2])], [reviewOf(first, 2)])),
      [idFromTime(atHour(-1)), idFromTime(atHour(1))],
    );
  });

  it('is not given to an incident of another kind that has an event in the same second', () => {
    const refusals = [1, 2].map((hours) => ({ ...row(hours, bob), amounts: { refusals: 1 } }));
    const idFor = (covers: Review['covers']) =>
      idsOf([finding('refused-logins', refusals)], [reviewOf(-1, 2, { covers })]);
    assert.deepEqual([{}, { users: 1, refusals: 9 }].flatMap(idFor), [
      idFromTime(atHour(1)),
      idFromTime(atHour(-1)),
    ]);
  });

  it('is matched only by an event in the last second of the review', () => {
    const isFound = (through: number) =>
      matchReviewsByEnd(
        [finding('burst', [1, 2])],
        [reviewOf(-1, 0, { through })],
        contextWithLimits({ expiredUntilUsecs: atHour(0) }),
      ).length === 1;
    assert.deepEqual(
      [0, 1, secondUsecs, secondUsecs + 1].map((after) => isFound(atHour(2) + after)),
      [false, true, true, false],
    );
  });

  it('is kept while another incident has its own review', () => {
    const findings = [
      finding('burst', [row(1, alice)]),
      finding('flood', [row(2, alice)]),
      finding('burst', [9]),
    ];
    assert.deepEqual(idsOf(findings, [reviewOf(2, 2), reviewOf(9, 9)]), [
      idFromTime(atHour(2)),
      idFromTime(atHour(9)),
    ]);
  });

  it('goes to only one of two incidents that may have had it', () => {
    assert.deepEqual(
      idsOf([finding('burst', [1, 2]), finding('flood', [1.5, 2])], [reviewOf(-1, 2)]),
      [idFromTime(atHour(-1)), idFromTime(atHour(1.5))],
    );
  });

  it('may come from a later occasion only if the finding is about refusals', () => {
    const hasLaterId = (rows: readonly (number | FactRow)[]) =>
      listPossibleIds([finding('burst', rows)], quietContext()).includes(idFromTime(atHour(9)));
    assert.deepEqual([hasLaterId([1, 9].map(refusal)), hasLaterId([1, 9])], [true, false]);
  });
});

describe('the baseline’s entry for a finding whose first event has expired', () => {
  const before: BaselineEntry = {
    rule: 'flood',
    level: 'medium',
    lastUsecs: atHour(2),
    throughUsecs: atHour(1),
    incident: idFromTime(atHour(-1)),
    covers: { keys: 1 },
  };
  const [low, recent] = [
    { ...before, level: 'low' } as const,
    { ...before, incident: idFromTime(atHour(0)) },
  ];
  const expiredEntryOf = (
    ofRule: readonly BaselineEntry[],
    more: Partial<Finding> = {},
    same?: BaselineEntry,
  ) =>
    findExpiredEntry(
      finding('flood', [1, 2, 3], more),
      same,
      ofRule,
      contextWithLimits({ expiredUntilUsecs: atHour(0) }),
    );

  it('is the entry with the same last event, returned with the level of the expired entry and without counts', () => {
    assert.deepEqual(
      expiredEntryOf([
        { ...before, lastUsecs: atHour(0.5) },
        { ...low, incident: undefined },
      ]),
      {
        ...before,
        incident: undefined,
        covers: undefined,
      },
    );
    assert.equal(expiredEntryOf([{ ...before, lastUsecs: atHour(0.5) }]), undefined);
  });

  it('is found only if an expired entry has at least the finding’s level', () =>
    assert.deepEqual(
      [expiredEntryOf([low]), expiredEntryOf([recent]), expiredEntryOf([low, recent])],
      [undefined, undefined, undefined],
    ));

  it('needs no expired entry if the finding is a repeat that is rated low', () => {
    const isFound = (more: Partial<Finding>) => expiredEntryOf([recent], more) !== undefined;
    assert.deepEqual(
      [
        isFound({ repeatOf: 'habit', level: 'low' }),
        isFound({ repeatOf: 'habit' }),
        isFound({ level: 'low' }),
      ],
      [true, false, false],
    );
  });

  it('is used instead of the finding’s own entry only if that has a lower level and the finding is over', () => {
    assert.deepEqual(
      [
        expiredEntryOf([before], {}, low),
        expiredEntryOf([before], {}, before),
        expiredEntryOf([before], { isOngoing: true }, low),
      ].map((one) => one?.level),
      ['medium', undefined, undefined],
    );
  });
});

describe('a reported finding that has become ongoing', () => {
  it('counts as updated', () => {
    const before: BaselineEntry = {
      rule: 'flood',
      level: 'medium',
      lastUsecs: atHour(1),
      throughUsecs: atHour(1),
      incident: 'a',
      covers: {},
    };
    const ongoing = finding('flood', [1], { level: 'high', isOngoing: true });
    assert.equal(judgeNovelty(ongoing, { ...before, level: 'high' }, before), 'updated');
  });
});
