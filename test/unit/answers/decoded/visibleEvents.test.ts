import * as assert from 'node:assert/strict';
import { defaultColumns } from '../../../../src/log/export/decodedColumns';
import { buildDecodedView } from '../../../../src/answers/decoded/viewBuilder';
import { hasFailed, VisibleEvents } from '../../../../src/answers/decoded/visibleEvents';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { filterToSearch, type StoredFilter } from '../../../fixtures/filters';

/** Unix µs of the first event. */
const startUsecs = 1_773_285_127_000_000;

interface Login {
  readonly at: number;
  readonly user: string;
  readonly sequence: number;
  readonly reboot?: number;
  readonly fails?: true;
}

/** Logins, `at` seconds after the first event. */
function log(...logins: readonly Login[]): AuditLog {
  const texts = logins.map(
    ({ at, user, sequence, reboot = 1, fails }) =>
      `Time: 03/12/26 03:12:07.000000, usecs:${startUsecs + at * 1e6}\nSequence No : 0x${sequence.toString(16)}\nReboot counter : 0x${reboot.toString(16)}\nOpcode : CN_LOGIN (0xd)\nSession Handle : 0x7014006\nResponse : ${fails ? '163:HSM Error: RET_USER_LOGIN_FAILURE' : '0:HSM Return: SUCCESS'}\nUser Name : ${user}\n\n`,
  );
  return AuditLog.of(texts.join(''));
}

function view(logs: readonly AuditLog[], filter: StoredFilter = {}): VisibleEvents {
  return VisibleEvents.fromView(
    atOnce(
      buildDecodedView({
        logs: logs.map((one, index) => ({ log: one, name: `hsm-${index}` })),
        search: filterToSearch(filter),
        columns: defaultColumns,
        maxCharacters: 1e6,
      }),
    ),
  );
}

const one = log(
  { at: 0, user: 'bob', sequence: 0 },
  { at: 1, user: 'alice', sequence: 1, fails: true },
  { at: 4, user: 'bob', sequence: 2, fails: true },
);
const other = log(
  { at: 2, user: 'bob', sequence: 1, fails: true },
  { at: 3, user: 'eve', sequence: 1, reboot: 2 },
);

describe('the events that an editor shows', () => {
  it('are a log’s events in file order', () => {
    const events = new VisibleEvents([one]);
    assert.equal(events.findNeighbour(-1, 'next', hasFailed), 1);
    assert.equal(events.findNeighbour(1, 'next', hasFailed), 2);
    assert.equal(events.findNeighbour(2, 'next', hasFailed), undefined);
    assert.equal(events.findNeighbour(2, 'previous', hasFailed), 1);
    assert.equal(events.at(-1), undefined);
    assert.equal(events.at(3), undefined);
  });

  it('exclude those that a filter hides', () => {
    const events = view([one], { users: ['bob'] });
    assert.equal(events.findNeighbour(0, 'next', hasFailed), 1);
    assert.deepEqual(events.at(1), { log: 0, row: 2, auditLog: one });
    assert.equal(events.findByTime(startUsecs + 1), 1, 'the hidden event is nearer');
    assert.equal(events.findBySequence({ sequence: 1n, reboot: undefined }, 0), undefined);
  });

  it('come from all logs of a merged view, in time order', () => {
    const events = view([one, other]);
    const failures = [];
    for (let at: number | undefined = -1; at !== undefined;) {
      at = events.findNeighbour(at, 'next', hasFailed);
      if (at !== undefined) failures.push(at);
    }
    assert.deepEqual(failures, [1, 2, 4]);
    assert.equal(events.findByTime(startUsecs + 1.5e6), 2, 'of the other log');
    assert.equal(events.findByTime(startUsecs + 5e6), undefined);
    assert.deepEqual(events.findTimeEnds(), [0, 4]);
    const matchesBob = events.matchSubject({ kind: 'user', name: 'bob' }, 0);
    assert.equal(events.findNeighbour(0, 'next', matchesBob), 2);
  });

  it('belong to a session only within its own log', () => {
    const events = view([one, other]);
    const session = events.matchSubject({ kind: 'session', handle: 0x7014006n, row: 0 }, 0);
    assert.equal(events.findNeighbour(1, 'next', session), 4);
  });

  it('are found by sequence number, preferring the HSM and the boot at the cursor', () => {
    const events = view([one, other]);
    const target = { sequence: 1n, reboot: undefined };
    assert.equal(events.findBySequence(target, 0), 1);
    assert.equal(events.findBySequence(target, 2), 2);
    assert.equal(events.findBySequence(target, 3), 3, 'the later start of the other HSM');
    assert.equal(events.findBySequence(target, -1), 1);
    assert.equal(events.findBySequence({ sequence: 1n, reboot: 2n }, 0), 3);
    assert.equal(events.findBySequence({ sequence: 9n, reboot: undefined }, 0), undefined);
  });
});
