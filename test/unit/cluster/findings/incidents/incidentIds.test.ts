import assert from 'node:assert/strict';
import type {
  FactRow,
  Involved,
} from '../../../../../src/cluster/findings/activity/tables/factRow';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import { listPossibleIds } from '../../../../../src/cluster/findings/incidents/formerIds';
import {
  idFromTime,
  buildIncidentId,
} from '../../../../../src/cluster/findings/incidents/incidentIds';
import { incidentIdUsecs, type RuleId } from '../../../../../src/cluster/findings/rules/rule';
import { toEventRef } from '../../../../../src/cluster/record/recordLog';
import { atHour, finding, quietContext, row } from '../madeUpFindings';
import { actsAt, verdictOfFindings } from '../madeUpStages';

const alice = { users: ['alice'] };

function idFor(...members: Finding[]): string {
  return buildIncidentId(members, quietContext());
}

function stateAt(hours: number, involved: Involved = alice): FactRow {
  return { ...row(hours, involved), event: undefined, events: [] };
}

describe('the id of an incident', () => {
  it('contains the second in which the incident began', () => {
    const id = idFor(finding('burst', [1.5]));
    assert.match(id, /^20300101-013000-[\da-f]{4}$/);
    assert.deepEqual(
      [incidentIdUsecs(id), incidentIdUsecs('log-changed-5d41402a')],
      [atHour(1.5), NaN],
    );
  });

  it('is taken from a login at most an hour earlier', () => {
    const login = { user: 'alice', timeUsecs: atHour(0), event: toEventRef(0, 0) };
    assert.deepEqual(
      [1, 1.5].map((hours) => idFor(finding('burst', [row(hours, { login })]))),
      [idFromTime(atHour(0)), idFromTime(atHour(1.5))],
    );
  });

  it('is not taken from a low finding, unless that is a change to a user', () => {
    assert.equal(idFor(finding('key-created', [1]), finding('burst', [2])), idFromTime(atHour(2)));
    assert.equal(idFor(finding('user-changed', [1]), finding('burst', [2])), idFromTime(atHour(1)));
  });

  it('is taken from a finding about an event rather than one about a state', () => {
    assert.equal(
      idFor(finding('few-officers', [stateAt(1)]), finding('burst', [2])),
      idFromTime(atHour(2)),
    );
  });

  it('differs for the states of two users, and stays the same as the log grows', () => {
    const idOf = (hours: number, user: string) =>
      idFor(finding('user-on-some-hsms', [stateAt(hours, { users: [user] })]));
    assert.equal(idOf(1, 'alice'), idOf(2, 'alice'));
    assert.notEqual(idOf(1, 'alice'), idOf(1, 'bob'));
  });

  it('names the rule and the subject of an observation, whatever its time', () => {
    const idOf = (hours: number, subject: string) =>
      idFor(finding('backup-shared', [hours], { anchor: { subject, isDated: true } }));
    assert.match(idOf(1, 'a'), /^backup-shared-[\da-f]{8}$/);
    assert.equal(idOf(1, 'a'), idOf(2, 'a'));
    assert.notEqual(idOf(1, 'a'), idOf(1, 'b'));
  });

  it('has the time of the last evidence for a finding about a state', () => {
    const { event, timeUsecs } = quietContext()
      .activities.findLast(({ verb }) => verb === 'createUser')!
      .rowAt(0);
    const id = idFor(
      finding('few-officers', [{ ...stateAt(1), events: [toEventRef(0, 0), event] }]),
    );
    assert.equal(incidentIdUsecs(id), timeUsecs - (timeUsecs % 1e6));
  });

  it('has the time of the last command before a silence', () => {
    assert.equal(
      incidentIdUsecs(
        idFor(finding('routine-stopped', [1], { joins: 'start', beganUsecs: atHour(3) })),
      ),
      atHour(1),
    );
  });

  it('differs for an HSM, a silence and a command at the same moment', () => {
    const ids = ([undefined, 'hsm', 'start'] as const).map((joins) =>
      idFor(finding('burst', [1], { joins })),
    );
    assert.equal(new Set(ids).size, 3);
  });

  it('gets a numeric suffix if another incident has the same id', () => {
    const { incidents } = verdictOfFindings([finding('burst', [1]), finding('flood', [1])]);
    assert.deepEqual(
      incidents.map(({ id }) => id),
      [idFromTime(atHour(1)), `${idFromTime(atHour(1))}-2`],
    );
  });

  it('stays as it was when reviewed, unless another incident now has that id', () => {
    const [id, login] = [
      idFromTime(atHour(2)),
      { user: 'alice', timeUsecs: atHour(2), event: toEventRef(0, 1) },
    ];
    const idsOf = (...findings: Finding[]) =>
      verdictOfFindings(findings, [
        { incident: id, reason: 'Drill', findings: 9 },
        { incident: 'gone', reason: 'Drill', findings: 1 },
      ]).incidents.map((one) => one.id);
    assert.deepEqual(idsOf(finding('burst', [row(1, alice)]), finding('burst', [row(2, alice)])), [
      id,
    ]);
    assert.deepEqual(
      idsOf(finding('burst', [2]), finding('burst', [row(5, { ...alice, login })])),
      [idFromTime(atHour(5)), id],
    );
  });

  it('may, if an earlier version wrote it, come from a command within an hour of a burst’s start, or three days of a spree’s', () => {
    const hours = [27, 28, 98.5, 99, 100, 101, 101.5];
    const possibleHours = (more: Partial<Finding>) => {
      const ids = listPossibleIds(
        [finding('burst', [100], { activity: actsAt(hours), ...more })],
        quietContext(),
      );
      return hours.filter((one) => ids.includes(idFromTime(atHour(one))));
    };
    assert.deepEqual(possibleHours({ question: 'new' }), [100]);
    assert.deepEqual(possibleHours({ question: 'more' }), [99, 100, 101]);
    assert.deepEqual(
      possibleHours({ question: 'more', measure: { unit: 'occasions', measured: 10 } }),
      hours.slice(1),
    );
  });
});

describe('the findings of one incident', () => {
  const sizes = (...findings: Finding[]) =>
    verdictOfFindings(findings).incidents.map((one) => one.findings.length);

  it('must include one above low, or there is no incident', () => {
    const low = finding('key-created', [row(1, alice)]);
    assert.deepEqual([sizes(low), sizes(low, finding('flood', [row(2, alice)]))], [[], [2]]);
    assert.equal(verdictOfFindings([low]).findings[0]?.incident, undefined);
  });

  it('are not linked through a finding that an exception covers', () => {
    const exception = { rule: 'flood', where: {}, reason: 'Job', until: Infinity };
    const sizesWithMiddle = (more: Partial<Finding>) =>
      sizes(
        finding('burst', [row(2, alice)]),
        finding('spree', [row(0, alice)]),
        finding('flood', [row(1, alice)], more),
      );
    assert.deepEqual([sizesWithMiddle({}), sizesWithMiddle({ exception })], [[3], [1, 1]]);
  });

  it('are linked by a long finding, even after short ones in between', () => {
    const long = finding('burst', [row(0, alice), row(9, alice)]);
    assert.deepEqual(
      sizes(long, ...[1, 1.5, 8].map((hours) => finding('flood', [row(hours, alice)]))),
      [4],
    );
  });

  it('are linked by a long finding that began after a short one', () => {
    const long = finding('burst', [row(0.5, alice), row(9, alice)]);
    assert.deepEqual(
      sizes(long, ...[0, 1, 8].map((hours) => finding('flood', [row(hours, alice)]))),
      [4],
    );
  });

  it('include a finding about a state only if its start is known', () => {
    const sizesWithState = (beganUsecs?: number) =>
      sizes(
        finding('burst', [row(1, alice)]),
        finding('few-officers', [stateAt(1.5)], { beganUsecs }),
      );
    assert.deepEqual([sizesWithState(atHour(1.5)), sizesWithState()], [[2], [1, 1]]);
  });

  it('are linked by a shared cause, such as a silence, until an hour after that cause ends', () => {
    const silence = (start: number) =>
      finding(
        'routine-stopped',
        [{ ...row(start, { users: [`app${start}`] }), lastUsecs: atHour(99) }],
        {
          joins: 'start',
          cause: { key: 'silence', untilUsecs: atHour(start + 12) },
        },
      );
    assert.deepEqual(
      [sizes(silence(0), silence(13)), sizes(silence(0), silence(13.01))],
      [[2], [1, 1]],
    );
  });

  it('include the observations of one rule about one subject, however far apart', () => {
    const observation = (id: RuleId, hours: number, subject: string) =>
      finding(id, [hours], { anchor: { subject, isDated: true } });
    const first = observation('backup-shared', 0, 'a');
    assert.deepEqual(
      [
        observation('backup-shared', 99, 'a'),
        observation('backup-shared', 99, 'b'),
        observation('backup-copied', 99, 'a'),
      ].map((second) => sizes(first, second)),
      [[2], [1, 1], [1, 1]],
    );
  });
});
