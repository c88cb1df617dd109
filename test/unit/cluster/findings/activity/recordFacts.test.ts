import assert from 'node:assert/strict';
import type { RecordFacts } from '../../../../../src/cluster/findings/activity/recordFacts';
import { Unsuccessful } from '../../../../../src/cluster/record/tables/eventLists';
import { atOnce } from '../../../../../src/log/collections/slices';
import { dayUsecs } from '../../../../../src/log/time/units';
import { responses } from '../../../../../generators/sample/codes';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { scriptedTexts } from '../../../../fixtures/cluster/scriptedLog';
import { contextOfLogs, atSecond, secondOf, type Scope } from '../detect/contexts';
import { daySeconds } from '../scenarios/scenario';
import { heartbeat, gap, hsmA, hsmB, contextOfLines } from '../scriptedAudit';

function factsOf(lines: readonly string[], scope?: Scope): RecordFacts {
  return contextOfLines(lines, scope).facts;
}

const login = '0 a 1.1 LOGIN bob';

describe('a masked copy of a key', () => {
  const wasReceived = (lines: readonly string[], scope?: Scope) => {
    const facts = factsOf(
      [login, '100 a 1.1 EXTRACT_MASKED_OBJECT_USER 7', ...heartbeat(900), ...lines],
      scope,
    );
    return facts.wasReceived(facts.events.withCopies('CN_EXTRACT_MASKED_OBJECT_USER')[0]!);
  };
  const logOfB = [...heartbeat(0, 'b'), ...heartbeat(900, 'b')];

  it('counts as received if another HSM inserted it, but not if that HSM kept logging without it', () => {
    assert.deepEqual(
      [wasReceived([...logOfB, '100.1 b 1.1 INSERT_MASKED_OBJECT_USER 7']), wasReceived(logOfB)],
      [true, false],
    );
  });

  it('counts as not received if the only HSM’s log ends with it', () => {
    const facts = factsOf([login, '100 a 1.1 EXTRACT_MASKED_OBJECT_USER 7']);
    assert.equal(
      facts.wasReceived(facts.events.withCopies('CN_EXTRACT_MASKED_OBJECT_USER')[0]!),
      false,
    );
  });

  it('counts as received if the key was new and another HSM uses it later', () => {
    const receivedIfCreatedAt = (at: number, hsm = 'b') =>
      wasReceived([...logOfB, `${at} a 1.1 GENERATE_KEY 7`, `500 ${hsm} 1.1 WRAP_KEY 7`]);
    assert.deepEqual(
      [receivedIfCreatedAt(91), receivedIfCreatedAt(90), receivedIfCreatedAt(91, 'a')],
      [true, false, false],
    );
  });

  it('has an unknown outcome if another HSM’s log ends before it', () => {
    assert.equal(wasReceived([...logOfB, ...heartbeat(0, 'c')]), undefined);
  });

  it('has an unknown outcome if a gap begins within ten seconds', () => {
    assert.deepEqual(
      [110, 111].map((at) => wasReceived([...logOfB, ...gap(at, 200, 'b')])),
      [undefined, false],
    );
  });

  it('has an unknown outcome if another HSM’s log is evidently absent', () => {
    assert.equal(wasReceived(['5 a 1.1 INSERT_MASKED_OBJECT_USER 8']), undefined);
  });

  it('has an unknown outcome if only a part of the logs was loaded', () => {
    assert.equal(wasReceived(logOfB, { isPart: true }), undefined);
  });
});

describe('the facts of a record', () => {
  it('count the session keys that were created in the period, and keep the other keys', () => {
    const keys = [10, 100, 200].flatMap((at) => [
      `${at} a 1.1 GENERATE_KEY ${at}`,
      `${at + 1} a 1.1 DESTROY_OBJECT ${at}`,
    ]);
    const facts = factsOf([login, ...keys, '150 a 1.1 TOMBSTONE_OBJECT 7'], {
      from: atSecond(100),
      to: atSecond(200),
    });
    assert.deepEqual(
      [facts.sessionKeyCount, Array.from(facts.nonSessionKeys, ({ handle }) => handle)],
      [1, [7]],
    );
  });

  it('date the quorum from the first time that it was set', () => {
    assert.equal(
      factsOf([login, '100 a 1.1 SET_M_VALUE', '200 a 1.1 SET_M_VALUE']).firstQuorumUsecs,
      atSecond(100),
    );
  });

  it('name every HSM that refused a login or a command, once', () => {
    const facts = factsOf([
      '0 a 1.1 LOGIN bob !163',
      '0.03 b 1.1 LOGIN bob !163',
      '50 a 2.1 LOGIN ann',
      '50.03 b 2.1 LOGIN ann',
      '60 a 2.1 DELETE_USER eve !1',
      '60.03 b 2.1 DELETE_USER eve !1',
    ]);
    const refused = atOnce(facts.events.readOriginals(Unsuccessful.refusedLogin)).refs[0]!;
    const failed = atOnce(facts.events.readOriginals(Unsuccessful.failed)).refs[0]!;
    assert.deepEqual(
      [facts.refusingHsms(refused), facts.refusingHsms(failed)],
      [
        [hsmA, hsmB],
        [hsmA, hsmB],
      ],
    );
  });

  it('end a login that is still open at the end of the period', () => {
    const lines = [login, '100 a 1.1 LOGOUT bob', ...heartbeat(900)];
    assert.deepEqual(
      [50, 500].map((to) => factsOf(lines, { to: atSecond(to) + 1 }).lastLoginOf('bob')?.until),
      [atSecond(50), atSecond(100)],
    );
  });

  it('count an admin who is older than the log from its first event', () => {
    const facts = factsOf([login, '100 a 2.1 LOGIN admin']);
    assert.deepEqual(
      [99, 100].map((at) => facts.countOfficers(atSecond(at))),
      [0, 1],
    );
  });

  it('resolve a name that is not yet in use to its first user', () => {
    const facts = factsOf([
      login,
      '100 a 1.1 CREATE_USER ann',
      '200 a 1.1 DELETE_USER ann',
      '300 a 1.1 CREATE_USER ann',
    ]);
    assert.deepEqual(
      [50, 299, 300].map((at) => secondOf(facts.userAt('ann', atSecond(at))!.created!.timeUsecs)),
      [100, 100, 300],
    );
  });

  it('use the log’s age as the age of a key that is older than the log', () => {
    const facts = factsOf([login, '100 a 1.1 WRAP_KEY 7', '200 a 1.1 GENERATE_KEY 8']);
    assert.deepEqual(
      Array.from(facts.record.keys, (key) => facts.ageOf(key, atSecond(daySeconds))),
      [dayUsecs, dayUsecs - 200e6],
    );
  });

  it('do not compare HSMs whose events are in one file without their names', () => {
    const texts = scriptedTexts([login, '0.03 b 1.1 LOGIN bob', ...heartbeat(50, 'ab')]);
    const { table } = AuditLog.of([...texts.values()].join(''));
    assert.equal(contextOfLogs([{ name: 'all.log', table }]).facts.canCompareHsms, false);
  });
});

describe('the wrong passwords of a user', () => {
  it('do not include other refusals, another user’s attempts or the copies on other HSMs', () => {
    const facts = factsOf([
      '1 a 1.1 LOGIN bob !163',
      '1.03 b 1.1 LOGIN bob !163',
      `20 a 2.1 LOGIN bob !${responses.unknownUser.code}`,
      '40 a 3.1 LOGIN ann !163',
      '60 a 4.1 LOGIN bob',
    ]);
    assert.equal(facts.failuresBefore({ user: 'bob', timeUsecs: atSecond(60) }).count(), 1);
  });

  it('are attributed to a successful login with the same timestamp, not to the next login', () => {
    const facts = factsOf(['60 a 1.1 LOGIN bob !163', '60 a 2.1 LOGIN bob', '90 a 3.1 LOGIN bob']);
    assert.deepEqual(
      [60, 90].map(
        (at) => facts.failuresBefore({ user: 'bob', timeUsecs: atSecond(at) }).firstUsecs,
      ),
      [atSecond(60), undefined],
    );
    assert.deepEqual(facts.refusedLogins.sinceLastLogin('bob', atSecond(60)).attempts, []);
  });

  it('are counted from the timestamp of the attempt, and not before it', () => {
    const { refusedLogins } = factsOf(['60 a 1.1 LOGIN bob !163']);
    assert.deepEqual(
      [59, 60].map((at) => refusedLogins.sinceLastLogin('bob', atSecond(at)).attempts.length),
      [0, 1],
    );
  });
});
