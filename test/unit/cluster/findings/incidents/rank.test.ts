import assert from 'node:assert/strict';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import { idFromTime } from '../../../../../src/cluster/findings/incidents/incidentIds';
import {
  byRankKeys,
  chooseGroup,
  buildRankKeys,
} from '../../../../../src/cluster/findings/incidents/rank';
import {
  decideGate,
  summariseChanges,
  withoutReported,
  listPassedRules,
  narrowVerdict,
} from '../../../../../src/cluster/findings/verdict';
import { atHour, finding, hoursOf, row } from '../madeUpFindings';
import { times } from '../scenarios/scenario';
import { describedFinding, verdictOfFindings } from '../madeUpStages';

const review = { incident: idFromTime(atHour(1)), reason: 'Drill', findings: 1 };
const exception = { rule: 'burst', where: {}, reason: 'Job', until: Infinity };

describe('the rank of an incident', () => {
  const keys = (...findings: Finding[]) => buildRankKeys(findings, undefined);
  const ongoing = { isOngoing: true };

  for (const [what, higher, lower] of [
    [
      'an open incident above a reviewed change to the log',
      keys(finding('flood', [1])),
      buildRankKeys([finding('log-changed', [2])], review),
    ],
    [
      'a changed log above what is failing now',
      keys(finding('log-changed', [1])),
      keys(finding('burst', [2], ongoing)),
    ],
    [
      'what is failing now above a higher level',
      keys(finding('flood', [1], ongoing)),
      keys(finding('burst', [2])),
    ],
    [
      'a newer incident above one with a low finding that is ongoing',
      keys(finding('flood', [2])),
      keys(finding('flood', [1]), finding('key-created', [1], ongoing)),
    ],
    [
      'what needs attention above a newer change',
      keys(finding('surge', [1])),
      keys(finding('admin-changed', [2])),
    ],
    [
      'refusals above a newer flood',
      keys(finding('refused-logins', [1])),
      keys(finding('flood', [2])),
    ],
    [
      'a flood above a newer surge with an unusual login',
      keys(finding('flood', [1])),
      keys(finding('surge', [2]), finding('unusual-login', [2])),
    ],
    [
      'a newer gap above an export',
      keys(finding('events-missing', [2])),
      keys(finding('key-exported', [1])),
    ],
    [
      'a burst above a newer burst that is marked as harmless',
      keys(finding('burst', [1])),
      keys(finding('burst', [2], { lowered: ['harmless'] })),
    ],
    [
      'findings of two rules above three findings of one rule',
      keys(finding('flood', [1]), finding('surge', [1])),
      keys(...times(3, () => finding('flood', [2]))),
    ],
    [
      'the incident that began later above one that ended later',
      keys(finding('flood', [2])),
      keys(finding('flood', [3]), finding('flood', [1])),
    ],
  ] as const)
    it(`puts ${what}`, () => {
      assert.deepEqual(
        [byRankKeys(higher, lower), byRankKeys(lower, higher)].map(Math.sign),
        [-1, 1],
      );
    });
});

describe('the group of an incident', () => {
  const change = finding('admin-changed', [1]);
  for (const [group, what, ...findings] of [
    ['now', 'a failure that goes on', change, finding('flood', [1], { isOngoing: true })],
    ['now', 'a changed log', finding('log-changed', [1])],
    [
      'confirm',
      'changes of one kind with a minor finding',
      change,
      change,
      finding('key-created', [1]),
    ],
    ['attention', 'changes of two kinds', change, finding('key-deleted', [1])],
    ['attention', 'a change at an unusual hour', change, finding('unusual-login', [1])],
    ['attention', 'a change whose level is high', finding('admin-changed', [1], { level: 'high' })],
    ['attention', 'refused logins', finding('refused-logins', [1])],
  ] as const)
    it(`is “${group}” for ${what}`, () => assert.equal(chooseGroup(findings), group));
});

describe('the lists of a verdict', () => {
  it('have open findings first, then reviewed ones, then known exceptions', () => {
    const all = [
      finding('log-changed', [0], { exception }),
      finding('burst', [1]),
      finding('key-created', [2]),
      finding('key-created', [3]),
      finding('flood', [4]),
    ];
    const { findings, changes } = verdictOfFindings(all, [review]);
    assert.deepEqual(hoursOf(findings.flatMap(({ plain }) => plain.rows)), [4, 3, 2, 1, 0]);
    assert.deepEqual(hoursOf(changes.flatMap(({ plain }) => plain.rows)), [3, 2]);
  });

  it('give an incident the time span, the highest level and the ongoing state of its findings', () => {
    const on = (hours: number) => row(hours, { users: ['alice'] });
    const [incident] = verdictOfFindings([
      finding('flood', [on(1), on(5)], { isOngoing: true }),
      finding('burst', [on(2)]),
    ]).incidents;
    assert.deepEqual(
      [incident?.timeUsecs, incident?.lastUsecs, incident?.level, incident?.isOngoing],
      [atHour(1), atHour(5), 'high', true],
    );
  });

  it('show up to eight changes one by one, and only the latest of each rule from nine on', () => {
    const summaryOf = (count: number) =>
      summariseChanges(times(count, (index) => describedFinding('key-created', [9 - index])));
    assert.equal(summaryOf(8).length, 8);
    assert.deepEqual(
      summaryOf(9).map(({ latest, count }) => [latest.timeUsecs, count]),
      [[atHour(9), 9]],
    );
  });

  it('keep an incident until the baseline has reported all of its findings', () => {
    const verdict = verdictOfFindings([
      ...[1, 2].map((hours) => finding('burst', [row(hours, { users: ['alice'] })])),
      finding('key-created', [9]),
    ]);
    const left = [0, 1, 2, 3].map((count) => {
      const { incidents, changes, findings, notes } = withoutReported(
        verdict,
        new Set(verdict.findings.slice(0, count)),
      );
      return [incidents, changes, findings, notes].map(({ length }) => length).join();
    });
    assert.deepEqual(left, ['1,1,3,0', '1,1,2,1', '0,1,1,1', '0,0,0,1']);
  });

  it('show the whole incident if a search matches only its low finding, but list only that finding', () => {
    const verdict = verdictOfFindings([
      finding('key-created', [row(1, { keys: ['7'] })]),
      finding('burst', [row(2, { keys: ['7'] })]),
    ]);
    const { incidents, changes, findings } = narrowVerdict(
      verdict,
      (event) => event === row(1).event,
    );
    assert.deepEqual([incidents[0]?.findings.length, changes.length, findings.length], [2, 0, 1]);
  });

  it('keep a finding without events despite a search that matches nothing, unless it names a user or key', () => {
    const kept = [{}, { users: ['alice'] }, { keys: ['7'] }].map((involved) => {
      const observation = finding(
        'log-changed',
        [{ ...row(1, involved), event: undefined, events: [] }],
        {
          anchor: { subject: 'a', isDated: true },
        },
      );
      return narrowVerdict(verdictOfFindings([observation]), () => false).findings.length;
    });
    assert.deepEqual(kept, [1, 0, 0]);
  });

  it('list a rule as passed only if it was tested and found nothing', () => {
    const notTested = [{ rule: finding('flood', [1]).rule, cause: 'log', reason: '' }] as const;
    const ids = listPassedRules({ ...verdictOfFindings([finding('burst', [1])]), notTested }).map(
      ({ id }) => id,
    );
    assert.deepEqual(
      ['burst', 'flood', 'spree'].map((id) => ids.includes(id)),
      [false, false, true],
    );
  });
});

describe('the gate', () => {
  it('fails at or above the given level, but not for a known exception', () => {
    const verdict = verdictOfFindings([
      finding('flood', [1]),
      finding('burst', [2], { exception }),
    ]);
    assert.deepEqual(
      (['low', 'medium', 'high'] as const).map((level) => decideGate(verdict, level)),
      ['fail', 'fail', 'pass'],
    );
  });
});
