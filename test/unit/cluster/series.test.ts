import assert from 'node:assert/strict';
import { Activity } from '../../../src/cluster/findings/activity/activity';
import { countDays, splitRuns, isMajority, longestPause } from '../../../src/cluster/series';
import { atOnce } from '../../../src/log/collections/slices';
import { dayUsecs, hourUsecs } from '../../../src/log/time/units';
import { atHour, quietContext, row } from './findings/madeUpFindings';
import {
  daily,
  auditScenario,
  makeKeys,
  play,
  times,
  auditEvents,
  asUser,
} from './findings/scenarios/scenario';
import { actsAt } from './findings/madeUpStages';

describe('a series of times', () => {
  for (const [what, hours, longest, sizes] of [
    ['at a pause of more than the given length', [0, 1, 2.01], Infinity, [2, 1]],
    ['once a run has reached its maximum length', [0, 1, 1.99, 2, 3], 2, [3, 2]],
  ] as const)
    it(`is split ${what}`, () => {
      assert.deepEqual(
        splitRuns(
          hours.map((one) => row(one)),
          hourUsecs,
          longest * hourUsecs,
        ).map(({ length }) => length),
        sizes,
      );
      assert.deepEqual(
        Array.from(
          actsAt(hours).runs(hourUsecs, undefined, longest * hourUsecs),
          ({ from, to }) => to - from,
        ),
        sizes,
      );
    });

  it('measures a pause from the end of an entry that has a duration', () => {
    assert.equal(
      splitRuns(
        [{ timeUsecs: atHour(0), lastUsecs: atHour(5) }, { timeUsecs: atHour(6) }],
        hourUsecs,
      ).length,
      1,
    );
  });

  it('counts work that continues past midnight as one day if it lasts under six hours', () => {
    assert.deepEqual(
      [
        [0, 23.9],
        [0, 24],
        [23, 28.9],
        [23, 29],
      ].map((hours) => countDays(hours.map(atHour))),
      [1, 2, 1, 2],
    );
    assert.equal(countDays([0, 24, 48].map(atHour), 2), 2);
  });

  it('finds its longest pause wherever that is', () => {
    assert.deepEqual([[5], [0, 3, 4], [0, 1, 4]].map(longestPause), [0, 3, 3]);
  });

  it('does not count exactly half as a majority', () => {
    assert.deepEqual([isMajority(2, 4), isMajority(3, 5)], [false, true]);
  });

  it('includes an entry at the start of a range or a day, and excludes one at its end', () => {
    const acts = actsAt([0, 23.9, 24, 72]);
    assert.equal(acts.countBetween(atHour(0), atHour(24)), 2);
    assert.deepEqual(
      acts.perDay.map((one) => [one.dayStartUsecs, one.count]),
      [
        [atHour(0), 2],
        [atHour(24), 1],
        [atHour(72), 1],
      ],
    );
  });

  it('stays in order when the activities of several accounts are merged', () => {
    const merged = atOnce(Activity.merge([actsAt([2, 5]), actsAt([1, 6]), actsAt([3, 4])], 'team'));
    assert.deepEqual(
      [merged.subject, ...merged.times],
      ['team', ...[1, 2, 3, 4, 5, 6].map(atHour)],
    );
    assert.equal(atOnce(Activity.merge([actsAt([1])], 'team')).subject, 'team');
  });
});

describe('routine work', () => {
  it('needs three days, the first and last of them a week apart', () => {
    const all = [[23, 48, 168], [0, 48, 167], [0, 168], []];
    assert.deepEqual(
      all.map((hours) => quietContext().isRegular(hours.map(atHour))),
      [true, false, false, false],
    );
  });

  it('needs only four occasions for a family of accounts', () => {
    const family = { label: 'ci_*', isShortLived: true };
    const isRoutine = (count: number, subject: Activity['subject']) =>
      quietContext().isRoutine(
        atOnce(Activity.merge([actsAt(times(count, (index) => 2 * index))], subject)),
      );
    assert.deepEqual(
      [isRoutine(4, family), isRoutine(3, family), isRoutine(4, 'alice')],
      [true, false, false],
    );
  });

  it('may predate the log if it begins in the log’s first fourteen days', () => {
    const end = quietContext().facts.firstUsecs + 14 * dayUsecs;
    assert.deepEqual(
      [end - 1, end].map((time) => quietContext().isEarly(time)),
      [true, false],
    );
  });

  it('is listed with the most sensitive work first', () => {
    const { routine } = auditScenario((cluster) =>
      daily(cluster, 8, () => {
        asUser(cluster, 'signing_app', (client) => client.changePassword('signing_app'));
        makeKeys(cluster, 1);
      }),
    );
    assert.deepEqual(
      [...new Set(routine.map(({ object }) => object))],
      ['persistent keys', 'own password', 'cluster'],
    );
  });
});

describe('the time up to which the absence of events is judged', () => {
  it('is the end of the log, an hour before a log group was read, or the end of the period', () => {
    const { events } = play(() => undefined);
    const { endUsecs } = auditEvents(events).facts;
    const scopes = [
      {},
      { readAtUsecs: endUsecs + hourUsecs / 2 },
      { readAtUsecs: endUsecs + 5 * hourUsecs },
      { readAtUsecs: endUsecs + 5 * hourUsecs, to: endUsecs + 2 * hourUsecs },
    ];
    assert.deepEqual(
      scopes.map((scope) => auditEvents(events, {}, scope).context.horizonUsecs - endUsecs),
      [0, 0, 4 * hourUsecs, 2 * hourUsecs - 1],
    );
  });
});
