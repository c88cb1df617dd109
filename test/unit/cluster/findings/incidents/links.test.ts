import assert from 'node:assert/strict';
import { toEventRef } from '../../../../../src/cluster/record/recordLog';
import { atOnce } from '../../../../../src/log/collections/slices';
import { atHour, finding, quietContext, row } from '../madeUpFindings';
import { Activity } from '../../../../../src/cluster/findings/activity/activity';
import type { Involved } from '../../../../../src/cluster/findings/activity/tables/factRow';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import { linkFindings } from '../../../../../src/cluster/findings/incidents/links';

/** Whether two findings, so many hours apart, end up in one group. */
function areLinked(
  hours: number,
  [first, second = first]: readonly Involved[],
  more: Partial<Finding> = {},
  ofSecond: Partial<Finding> = {},
): boolean {
  const findings = [
    finding('key-shared', [row(0, first)], more),
    finding('key-deleted', [row(hours, second)], ofSecond),
  ];
  return atOnce(linkFindings(findings, quietContext().thresholds)).length === 1;
}

describe('two findings', () => {
  it('are linked by a key within an hour, whoever used it', () => {
    const sameKey = [
      { users: ['alice'], keys: ['7'] },
      { users: ['bob'], keys: ['7'] },
    ];
    assert.deepEqual([areLinked(1, sameKey), areLinked(1.01, sameKey)], [true, false]);
    assert.equal(areLinked(1, [{ keys: ['7'] }, { keys: ['8'] }]), false);
  });

  it('are linked by a user within an hour, in any letter case', () => {
    const sameUser = [{ users: ['alice'] }, { users: ['Alice'] }];
    assert.deepEqual([areLinked(1, sameUser), areLinked(1.01, sameUser)], [true, false]);
  });

  it('are linked by a login however far apart they are', () => {
    assert.ok(
      areLinked(500, [{ login: { user: 'alice', timeUsecs: atHour(0), event: toEventRef(0, 1) } }]),
    );
  });

  it('are linked by an HSM only if one is about that HSM, and the other went wrong on it', () => {
    const [onHsm, aboutHsm] = [[{ hsms: ['hsm-a'] }], { joins: 'hsm' } as const];
    const differing = { question: 'differing' } as const;
    assert.deepEqual(
      [
        areLinked(1, onHsm, differing, differing),
        areLinked(1, onHsm, aboutHsm, differing),
        areLinked(1, onHsm, differing, aboutHsm),
        areLinked(1, onHsm, {}, aboutHsm),
      ],
      [false, true, true, false],
    );
  });

  it('are not linked by a user if both are minor, or if the minor one lasts for hours', () => {
    const [alice, low] = [{ users: ['alice'] }, { level: 'low' } as const];
    const long = { ...low, rows: [row(0, alice), row(2, alice)] };
    assert.deepEqual(
      [areLinked(1, [alice], low), areLinked(1, [alice], low, low), areLinked(2, [alice], long)],
      [true, false, false],
    );
  });

  it('are linked by a shared cause within an hour', () => {
    const cause = { cause: { key: 'silence', untilUsecs: atHour(0) } };
    assert.deepEqual(
      [areLinked(1, [{}], cause, cause), areLinked(2, [{}], cause, cause)],
      [true, false],
    );
  });

  it('are linked by an HSM only within an hour, in either order', () => {
    const [onHsm, aboutHsm] = [[{ hsms: ['hsm-a'] }], { joins: 'hsm' } as const];
    assert.deepEqual(
      [
        areLinked(1.01, onHsm, aboutHsm),
        areLinked(1.01, onHsm, {}, aboutHsm),
        areLinked(1, onHsm, aboutHsm, aboutHsm),
      ],
      [false, false, true],
    );
  });

  it('are linked by an unnamed sender, if it is known to be the same one', () => {
    const by = (sender: symbol | undefined) => ({
      activity: new Activity(quietContext().facts, sender, {
        verb: 'delete',
        object: 'persistent keys',
      }),
    });
    const [one, other] = [Symbol('connection 1'), Symbol('connection 2')];
    assert.deepEqual(
      [
        areLinked(1, [{}], by(one), by(one)),
        areLinked(1, [{}], by(one), by(other)),
        areLinked(1, [{}], by(undefined), by(undefined)),
      ],
      [true, false, false],
    );
  });

  it('are linked however far apart if a command of the first explains the second', () => {
    const acts = new Activity(quietContext().facts, 'alice', {
      verb: 'delete',
      object: 'persistent keys',
    });
    acts.add(toEventRef(0, 1), atHour(0));
    assert.deepEqual(
      [toEventRef(0, 1), toEventRef(0, 2)].map((causedBy) =>
        areLinked(500, [{}], { rows: acts.rows() }, { causedBy }),
      ),
      [true, false],
    );
  });

  it('are linked only within an hour of its start if one is about a state', () => {
    const alice = { users: ['alice'] };
    const state = { rows: [{ ...row(99, alice), event: undefined }], beganUsecs: atHour(0) };
    assert.deepEqual(
      [areLinked(1, [alice], state), areLinked(1.01, [alice], state)],
      [true, false],
    );
  });

  it('are linked only near its start if one is a silence, and never if one summarises a long period', () => {
    const alice = { users: ['alice'] };
    const rows = [{ ...row(0, alice), lastUsecs: atHour(9) }];
    assert.deepEqual(
      [
        areLinked(5, [alice], { rows }),
        areLinked(5, [alice], { rows, joins: 'start' }),
        areLinked(1, [alice], { joins: 'none' }),
      ],
      [true, false, false],
    );
  });
});
