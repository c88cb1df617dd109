import assert from 'node:assert/strict';
import { daySeconds as day, hourSeconds as hour } from '../../../../../src/log/time/units';
import { partlyReadExplorer, type Reading } from '../../../../fixtures/partlyRead';

/** Where the time that was read first ends. */
const edge = 10 * day;
const refusal = '3.1 LOGIN settlement !163';
const resetAt = (second: number): string => `${second} a 4.1 CHANGE_PSWD settlement`;

/** An event every ten minutes for an hour. */
function repeat(event: string, until: number): readonly string[] {
  return [6, 5, 4, 3, 2, 1].map((step) => `${until - (hour / 6) * step + 1} a ${event}`);
}

/** The findings on failures, if a search has found all of a script's events in the unread time. */
function listFailures(
  lines: readonly string[],
  unread: Reading['unread'] = [[edge, 30 * day]],
  { question = 'failing', isCached = false } = {},
): readonly string[] {
  const script = ['0 a 3.1 LOGIN settlement', '1 a 3.1 LOGOUT settlement', ...lines];
  script.sort((one, other) => parseFloat(one) - parseFloat(other));
  const { verdict } = partlyReadExplorer(script, { unread, found: /./, isCached }).facts;
  return verdict!.findings
    .filter(({ plain }) => plain.question === question)
    .map(({ rule, level, isOngoing }) => `${rule.id} ${level} ${isOngoing ? 'ongoing' : 'over'}`)
    .sort();
}

describe('a failure that lasts until the end of the time that was read', () => {
  const otherWork = `${15 * day} a 1.1 LOGIN pay_api`;
  const outages = {
    'old-password': [resetAt(edge - hour), ...repeat(refusal, edge)],
    'refused-logins': repeat(refusal, edge),
    'password-spray': ['ann', 'bob', 'cy', 'dan', 'eve'].map(
      (name, at) => `${edge - 10 + at} a 3.1 LOGIN ${name} !163`,
    ),
    'failed-commands': repeat('3.1 GENERATE_KEY 7 !198', edge),
  };

  for (const [rule, outage] of Object.entries(outages)) {
    const ongoing = [`${rule} high ongoing`];

    it(`stays ongoing as ${rule} whatever a search finds later`, () => {
      assert.deepEqual(listFailures(outage), ongoing);
      for (const hit of [
        otherWork,
        `${15 * day} a 2.1 LOGIN settlement`,
        `${15 * day} a ${refusal}`,
      ])
        assert.deepEqual(listFailures([...outage, hit]), ongoing, hit);
    });

    it(`is over as ${rule} only once enough of the later time was read`, () => {
      const reading = (seconds: number) =>
        listFailures([...outage, otherWork], [[edge, 15 * day - seconds]]);
      assert.deepEqual(reading(1), ongoing);
      assert.match(reading(2 * hour).join(), /^\S+ \w+ over$/);
    });
  }

  it('stays ongoing as slow refusals if a search finds a later login', () => {
    const slow = Array.from({ length: 12 }, (_, at) => `${edge - 1 - at * 3 * hour} a ${refusal}`);
    const without = listFailures(slow, undefined, { question: 'more', isCached: true });
    assert.match(without.join(), /^refused-logins \w+ ongoing$/);
    const login = (second: number): string => `${second} a 2.1 LOGIN settlement`;
    assert.deepEqual(
      listFailures([...slow, login(15 * day)], undefined, { question: 'more', isCached: true }),
      without,
    );
    assert.match(
      listFailures([...slow, login(edge - hour)], undefined, {
        question: 'more',
        isCached: true,
      }).join(),
      /over$/,
    );
  });

  it('stays ongoing as hsms-differ if a search finds a later login', () => {
    const partial = [330, 320, 310, 300].flatMap((ago) => [
      `${edge - ago} a 5.1 LOGIN settlement`,
      `${edge - ago}.1 b ${refusal}`,
    ]);
    const listWith = (...lines: readonly string[]): string =>
      listFailures(['0 b 1.1 LOGIN pay_api', ...partial, ...lines], undefined, {
        question: 'differing',
        isCached: true,
      }).join();
    const login = (second: number): readonly string[] => [
      `${second} a 2.1 LOGIN settlement`,
      `${second}.1 b 2.1 LOGIN settlement`,
    ];
    assert.match(listWith(...login(15 * day)), /^hsms-differ \w+ ongoing$/);
    assert.match(listWith(...login(edge - 100)), /^hsms-differ \w+ over$/);
  });

  it('is over if it had stopped in the time that was read', () => {
    const outage = [resetAt(edge - 2 * hour), ...repeat(refusal, edge - hour)];
    assert.deepEqual(listFailures([...outage, otherWork]), ['old-password medium over']);
  });

  it('stays ongoing beside a guessed password if a search finds a login right after it', () => {
    assert.deepEqual(
      listFailures([...repeat(refusal, edge), `${edge + 1} a 2.1 LOGIN settlement`]),
      ['login-after-failures high over', 'refused-logins high ongoing'],
    );
  });

  it('stays ongoing if its client was resting for the night', () => {
    const days = [4, 3, 2, 1, 0].flatMap((ago) => repeat(refusal, edge - ago * day - 5 * hour));
    const hits = [`${14 * day} a 2.1 LOGIN settlement`, `${15 * day} a ${refusal}`];
    assert.ok(listFailures([...days, ...hits]).includes('refused-logins high ongoing'));
  });

  it('is ongoing only in its last series if a search has found several', () => {
    for (const event of [refusal, '3.1 GENERATE_KEY 7 !198']) {
      const series = [12, 15, 18].flatMap((at) => repeat(event, at * day));
      const found = listFailures([...series, `${20 * day} a 1.1 LOGIN pay_api`]);
      assert.equal(found.filter((one) => one.endsWith('ongoing')).length, 1, found.join());
    }
  });
});
