import assert from 'node:assert/strict';
import { estimateDelivery } from '../../../../../src/cluster/findings/activity/delivery';
import { RecordFacts } from '../../../../../src/cluster/findings/activity/recordFacts';
import { atOnce } from '../../../../../src/log/collections/slices';
import { hourUsecs } from '../../../../../src/log/time/units';
import { scriptedRecord } from '../../../../fixtures/cluster/scriptedLog';
import { atSecond, secondOf, type Scope } from '../detect/contexts';
import { daySeconds, hourSeconds, auditScenario, asUser } from '../scenarios/scenario';
import { heartbeat, gap, hsmA, hsmB, contextOfLines } from '../scriptedAudit';

function factsOf(lines: readonly string[], scope?: Scope): RecordFacts {
  return contextOfLines(lines, scope).facts;
}

describe('the estimated delivery of a log group’s events', () => {
  /** The second up to which each HSM has delivered, if the group is read five hours in. */
  const deliveredUntil = (...lines: string[]) =>
    Array.from(
      estimateDelivery(scriptedRecord(...lines), atSecond(5 * hourSeconds), hourUsecs),
      ([hsm, time]) => [hsm.name, secondOf(time)],
    );

  it('is complete up to an HSM’s last event, or up to the delay before the group was read', () => {
    assert.deepEqual(deliveredUntil(...heartbeat(0, 'ab'), ...heartbeat(4.5 * hourSeconds)), [
      [hsmA, 4.5 * hourSeconds],
      [hsmB, 4 * hourSeconds],
    ]);
  });

  it('does not wait for an HSM that has ended', () => {
    assert.deepEqual(
      deliveredUntil(...heartbeat(0, 'ab'), '7 b 0.0 END_MARKER_OPCODE').map(([name]) => name),
      [hsmA],
    );
  });

  const waitsForB = (...logins: number[]) =>
    deliveredUntil(
      ...heartbeat(0, 'ab'),
      ...logins.map((at, index) => `${at} a ${index + 1}.1 LOGIN bob`),
    ).length === 2;

  it('does not wait for an HSM that has missed logins for longer than the delay', () => {
    assert.deepEqual(
      [waitsForB(100, 100 + hourSeconds), waitsForB(100, 101 + hourSeconds)],
      [true, false],
    );
  });

  it('does not count a login as missed within ten seconds of an HSM’s last event', () => {
    assert.deepEqual([waitsForB(10, 9000), waitsForB(11, 9000)], [true, false]);
  });

  it('counts as complete only up to an hour ago if one HSM lags, and assumes nothing later for that HSM', () => {
    const record = scriptedRecord(...heartbeat(0, 'ab'), ...heartbeat(4.5 * hourSeconds));
    const delivery = estimateDelivery(record, atSecond(5 * hourSeconds), hourUsecs);
    const facts = atOnce(RecordFacts.read(record, -Infinity, Infinity, delivery));
    assert.equal(facts.caughtUpUsecs, atSecond(4 * hourSeconds));
    assert.deepEqual(
      [3, 4].map((hours) => facts.wroteAfter(record.hsms[1]!, atSecond(hours * hourSeconds))),
      [true, false],
    );
  });
});

describe('a range of time', () => {
  const isComplete = (lines: readonly string[], scope?: Scope) =>
    factsOf([...heartbeat(0), ...heartbeat(900), ...lines], scope).isComplete(
      atSecond(100),
      atSecond(200),
    );

  it('is complete only if every HSM wrote more than ten seconds after it', () => {
    assert.deepEqual(
      [210, 211].map((at) => isComplete([...heartbeat(0, 'b'), ...heartbeat(at, 'b')])),
      [false, true],
    );
  });

  it('is not complete if it has a gap', () => {
    assert.deepEqual(
      [gap(150, 160), gap(250, 260)].map((lines) => isComplete(lines)),
      [false, true],
    );
  });

  it('can be complete without events from an HSM that ended before it', () => {
    const endedAt = (at: number) =>
      isComplete([...heartbeat(0, 'b'), `${at} b 0.0 END_MARKER_OPCODE`]);
    assert.deepEqual([100, 101].map(endedAt), [true, false]);
  });

  it('is not complete if only part of the logs was loaded, and that part has only one HSM', () => {
    const others = [[], [...heartbeat(0, 'b'), ...heartbeat(900, 'b')]];
    assert.deepEqual(
      others.map((lines) => isComplete(lines, { isPart: true })),
      [false, true],
    );
  });

  it('is not complete if the only HSM received a key from another', () => {
    assert.equal(isComplete(['5 a 1.1 INSERT_MASKED_OBJECT_USER 7']), false);
  });

  it('is complete if the only HSM received a key, but the logs have an earlier HSM too', () => {
    assert.equal(
      isComplete(['5 a 1.1 INSERT_MASKED_OBJECT_USER 7', '7 b 0.0 END_MARKER_OPCODE']),
      true,
    );
  });

  it('is not complete if the only HSM copied out a key within ten seconds of its creation', () => {
    const copiedAt = (at: number) =>
      isComplete([
        '5 a 1.1 GENERATE_KEY 7',
        `${at} a 1.1 EXTRACT_MASKED_OBJECT_USER 7`,
        '50 a 1.1 EXTRACT_MASKED_OBJECT_USER 8',
      ]);
    assert.deepEqual([14, 15].map(copiedAt), [false, true]);
  });

  it('includes a long gap that began in it, but not a short gap that came after it', () => {
    const facts = factsOf([...gap(150, 900), ...gap(300, 400, 'b')]);
    assert.deepEqual(
      facts.gapsBetween(atSecond(100), atSecond(200)).map(({ hsm }) => hsm),
      [hsmA],
    );
  });

  it('includes a long gap that began before it, even if a short one on another HSM ended earlier', () => {
    const facts = factsOf([...gap(10, 900, 'b'), ...gap(20, 30), ...gap(40, 50), ...gap(950, 960)]);
    assert.deepEqual(
      facts.gapsBetween(atSecond(100), atSecond(200)).map(({ hsm }) => hsm),
      [hsmB],
    );
  });

  it('is not complete just before a restart, where lost events leave no gap', () => {
    const { facts } = auditScenario((cluster) => {
      cluster.pass(hourSeconds);
      cluster.restart(cluster.hsms[0]!);
    });
    const [restart = NaN] = facts.record.hsms.flatMap(({ restartsUsecs }) => restartsUsecs);
    assert.deepEqual(
      [restart - hourUsecs, restart].map((time) => facts.isComplete(time, time)),
      [false, true],
    );
  });
});

describe('the time since which all logins are in the log', () => {
  const completeSince = (lines: readonly string[], scope?: Scope) =>
    secondOf(
      factsOf([...heartbeat(0), ...gap(100, 200), ...heartbeat(900), ...lines], scope)
        .completeSinceUsecs,
    );
  const logOfB = (first: number, last: number) => [
    ...heartbeat(first, 'b'),
    ...heartbeat(last, 'b'),
  ];

  it('is the end of the last gap', () => {
    assert.equal(completeSince(gap(300, 400)), 400);
  });

  it('ignores a gap that another HSM’s log covers from its start to ten seconds before its end', () => {
    assert.deepEqual(
      [logOfB(100, 190), logOfB(101, 190), logOfB(100, 189)].map((lines) => completeSince(lines)),
      [-Infinity, 200, 200],
    );
  });

  it('does not ignore a gap if the other HSM has one then too', () => {
    assert.equal(completeSince([...logOfB(0, 900), ...gap(150, 160, 'b')]), 200);
  });

  it('ignores a gap after the period, and is at most the end of the period', () => {
    assert.deepEqual(
      [99, 150].map((to) => completeSince([], { to: atSecond(to) + 1 })),
      [-Infinity, 150],
    );
  });

  it('lets the audit claim to know all users if one HSM has a gap, but not if all HSMs do', () => {
    const showsAllUsers = (hsmsWithGap: number) =>
      auditScenario((cluster) => {
        asUser(cluster, 'signing_app');
        for (const { events } of cluster.hsms.slice(0, hsmsWithGap)) events.pop();
      }).facts.showsAllUsers;
    assert.deepEqual([1, 3].map(showsAllUsers), [true, false]);
  });
});

describe('the beginning of a log', () => {
  const factsWithLateB = (at: number) =>
    factsOf([...heartbeat(0), `${at - 1} b 0.1 -`, ...heartbeat(at, 'b')]);

  it('counts as expired up to an HSM’s first event if earlier ones are missing and it is in the first three days', () => {
    assert.deepEqual(
      [3 * daySeconds - 1, 3 * daySeconds].map((at) =>
        secondOf(factsWithLateB(at).expiredUntilUsecs),
      ),
      [3 * daySeconds - 1, 0],
    );
  });

  it('does not count as expired just because of a later gap', () => {
    const facts = factsOf([...heartbeat(0), ...gap(100, 200)]);
    assert.deepEqual(
      [facts.expiredUntilUsecs, facts.lacksBeginning(facts.record.hsms[0]!)],
      [atSecond(0), false],
    );
  });

  it('is missing only for the HSM that lacks it', () => {
    const facts = factsWithLateB(100);
    assert.deepEqual(
      facts.record.hsms.map((hsm) => facts.lacksBeginning(hsm)),
      [false, true],
    );
  });

  it('is not taken for a new HSM joining, unless the HSM’s first event comes over an hour later', () => {
    const joins = (at: number) =>
      factsOf([...heartbeat(0), ...heartbeat(at, 'b')]).isJoinTime(atSecond(at + 5), hourUsecs);
    assert.deepEqual([hourSeconds, hourSeconds + 1].map(joins), [false, true]);
  });
});
