import assert from 'node:assert/strict';
import { readClusterRows } from '../../../../../src/cluster/findings/activity/tables/clusterTable';
import { readKeyRows } from '../../../../../src/cluster/findings/activity/tables/keyTable';
import { readUserRows } from '../../../../../src/cluster/findings/activity/tables/userTable';
import { keyList, namedListings, verboseKey } from '../../../../fixtures/listings';
import { atSecond, type Scope } from '../detect/contexts';
import { daySeconds, times } from './scenario';
import {
  heartbeat,
  gap,
  hsmA,
  hsmB,
  rowsOf,
  contextOfLines,
  secondsOf,
  withUnclearHsms,
} from '../scriptedAudit';

/** A command that reaches HSMs a and b. */
function onBoth(at: number, command: string): readonly string[] {
  return [`${at} a ${command}`, `${at + 0.03} b ${command}`];
}

function restore(at: number): readonly string[] {
  return [`${at} b 0.1 RESTORE_BEGIN`, `${at + 1} b 0.1 RESTORE_END`];
}

function backup(at: number): readonly string[] {
  return [`${at} a 0.1 BACKUP_BEGIN`, `${at + 1} a 0.1 BACKUP_END`];
}

describe('a user’s row in the users table', () => {
  const rowOfAnn = (lines: readonly string[], scope?: Scope) => {
    const { facts } = contextOfLines(['0 a 1.1 LOGIN admin', ...lines], scope);
    const row = rowsOf(readUserRows(facts)).find((one) => one.value('user') === 'ann')!;
    return { row, facts };
  };
  const missingOn = (lines: readonly string[], scope?: Scope) =>
    rowOfAnn(lines, scope).row.value('missingOn');
  const creation = '100 a 1.1 CREATE_USER ann';
  const createdOnlyOnA = [...heartbeat(0, 'b'), creation, ...heartbeat(900, 'ab')];

  it('names the HSM that missed its creation, and cites that creation', () => {
    const { row, facts } = rowOfAnn([...createdOnlyOnA, '200 a 2.1 LOGIN ann']);
    assert.equal(row.sentence, `ann exists on ${hsmA}, but not on ${hsmB}.`);
    assert.deepEqual(
      [row.sinceUsecs, row.timeUsecs, row.sure, row.involved, secondsOf(facts, row.events)],
      [atSecond(100), atSecond(900), 'inferred', { users: ['ann'], hsms: [hsmB] }, [100]],
    );
  });

  it('describes its silence for a rule that does not ask about HSMs', () => {
    const { row, facts } = rowOfAnn([
      ...createdOnlyOnA,
      '200 a 2.1 LOGIN ann',
      '300 a 2.1 LOGOUT ann',
    ]);
    const adapted = row.adaptTo!({ silence: { atLeast: '1m' } });
    assert.match(adapted.sentence!, /^ann has not logged in for 10 ?m/);
    assert.deepEqual(
      [
        adapted.sinceUsecs,
        adapted.value('silence'),
        adapted.value('role'),
        secondsOf(facts, adapted.events),
      ],
      [undefined, 600e6, 'crypto user', [100, 200]],
    );
    assert.equal(row.adaptTo!({ missingOn: 1 }).sentence, row.sentence);
  });

  it('does not count the login of an earlier user with the same name', () => {
    const { row } = rowOfAnn([
      '10 a 2.1 LOGIN ann',
      '20 a 2.1 LOGOUT ann',
      '30 a 1.1 DELETE_USER ann',
      creation,
      ...heartbeat(900),
    ]);
    assert.equal(row.value('silence'), 800e6);
  });

  it('cites the last password change in the period', () => {
    const changes = [200, 300, 800].map((at) => `${at} a 1.1 CHANGE_PSWD ann`);
    const { row, facts } = rowOfAnn([...createdOnlyOnA, ...changes], { to: atSecond(500) });
    assert.deepEqual(secondsOf(facts, row.events), [100, 300]);
  });

  it('does not show it as missing on an HSM in the first ten seconds after its creation', () => {
    assert.deepEqual(
      [110, 111].map((end) => missingOn(createdOnlyOnA, { to: atSecond(end) + 1 })),
      [0, 1],
    );
  });

  it('does not show it as missing on an HSM that has a gap, joined later or has stopped logging', () => {
    const others = [
      [...createdOnlyOnA, ...gap(500, 600, 'b')],
      [creation, ...heartbeat(101, 'b'), ...heartbeat(900, 'ab')],
      [...heartbeat(0, 'b'), creation, ...heartbeat(900)],
    ];
    assert.deepEqual(
      others.map((lines) => missingOn(lines)),
      [0, 0, 0],
    );
  });

  it('does not show it as missing on an HSM if the user is older than the log', () => {
    assert.equal(
      missingOn(['100 a 2.1 LOGIN ann', ...heartbeat(0, 'b'), ...heartbeat(900, 'ab')]),
      0,
    );
  });

  it('shows it as missing on an HSM that was restored from a backup made before its creation', () => {
    const missingIfBackedUpAt = (at: number) =>
      missingOn([creation, ...backup(at), ...restore(300), ...heartbeat(900, 'ab')]);
    assert.deepEqual([50, 150].map(missingIfBackedUpAt), [1, 0]);
  });

  it('does not show it as missing on a restored HSM if a gap could hide a newer backup', () => {
    assert.equal(
      missingOn([
        creation,
        ...backup(50),
        ...gap(150, 160),
        ...restore(300),
        ...heartbeat(900, 'ab'),
      ]),
      0,
    );
  });

  it('does not show it as missing on an HSM whose backup is not in the log', () => {
    assert.equal(missingOn([creation, ...restore(300), ...heartbeat(900, 'ab')]), 0);
  });

  it('shows it as missing on an HSM that was restored earlier and then missed its creation', () => {
    assert.equal(missingOn([...restore(50), creation, ...heartbeat(900, 'ab')]), 1);
  });

  const halfDeleted = [
    ...onBoth(100, '1.1 CREATE_USER ann'),
    '0.03 b 1.1 LOGIN admin',
    '500 a 1.1 DELETE_USER ann',
    ...heartbeat(900, 'ab'),
  ];

  it('says where it still exists after its deletion, and is dated from the deletion', () => {
    const { row, facts } = rowOfAnn(halfDeleted);
    assert.deepEqual(
      [row.sentence, row.sinceUsecs, secondsOf(facts, row.events)],
      [`ann was deleted, but still exists on ${hsmB}.`, atSecond(500), [100, 500]],
    );
  });

  it('ignores a deletion after the period', () => {
    const { row, facts } = rowOfAnn(halfDeleted, { to: atSecond(400) });
    assert.deepEqual(
      [row.value('missingOn'), secondsOf(facts, row.events).includes(500)],
      [0, false],
    );
  });

  it('shows it as missing on the HSM that deleted it, even if that HSM has a gap later', () => {
    assert.equal(missingOn([...halfDeleted, ...gap(600, 700)]), 1);
  });

  it('shows it as brought back by a restore only if no gap could hide a newer backup', () => {
    const lines = [
      creation,
      ...backup(150),
      '200 a 1.1 DELETE_USER ann',
      ...restore(300),
      ...heartbeat(900, 'ab'),
    ];
    assert.deepEqual([missingOn(lines), missingOn([...lines, ...gap(250, 260)])], [1, 0]);
  });

  it('lists the gaps since its creation if an HSM lacks it, or else since its last login', () => {
    const { row } = rowOfAnn([
      ...createdOnlyOnA,
      ...gap(20, 30),
      ...gap(120, 130),
      '200 a 2.1 LOGIN ann',
      '300 a 2.1 LOGOUT ann',
      ...gap(400, 500),
    ]);
    assert.deepEqual([row.gaps?.length, row.adaptTo!({}).gaps?.length], [2, 1]);
  });

  it('cites a password change at the last moment of the log', () => {
    const { row, facts } = rowOfAnn([...createdOnlyOnA, '900 a 1.1 CHANGE_PSWD ann']);
    assert.deepEqual(secondsOf(facts, row.events), [100, 900]);
  });

  it('does not show it as missing on an HSM in the first ten seconds after its deletion', () => {
    assert.deepEqual(
      [510, 511].map((end) => missingOn(halfDeleted, { to: atSecond(end) + 1 })),
      [0, 1],
    );
  });

  it('shows it as missing on an HSM that was erased after its creation', () => {
    assert.equal(
      missingOn([
        ...onBoth(100, '1.1 CREATE_USER ann'),
        '300 b 0.1 ZEROIZE',
        ...heartbeat(900, 'ab'),
      ]),
      1,
    );
  });

  it('shows it as missing on an HSM that was restored from the backup of one that lacked it', () => {
    const lines = [
      '200 b 0.1 BACKUP_BEGIN',
      '201 b 0.1 BACKUP_END',
      '300 c 0.1 RESTORE_BEGIN',
      '301 c 0.1 RESTORE_END',
    ];
    assert.equal(missingOn([...createdOnlyOnA, ...lines, ...heartbeat(900, 'c')]), 2);
  });

  it('does not show it as missing on an HSM that joined after its creation and kept logging', () => {
    assert.equal(
      missingOn([creation, ...heartbeat(200, 'b'), ...heartbeat(900, 'ab'), ...heartbeat(950)]),
      0,
    );
  });

  it('does not show it as missing anywhere if it is unclear which HSM wrote each event', () => {
    const rows = rowsOf(readUserRows(withUnclearHsms(rowOfAnn(createdOnlyOnA).facts)));
    assert.equal(rows.find((row) => row.value('user') === 'ann')?.value('missingOn'), 0);
  });
});

describe('a new key’s row in the keys table', () => {
  const creationLines = (at: number, key: number) => [
    `${at} a 1.1 GENERATE_KEY ${key}`,
    `${at + 0.01} a 1.1 EXTRACT_MASKED_OBJECT_USER ${key}`,
  ];
  const copyLines = (at: number, key: number) => [
    ...creationLines(at, key),
    `${at + 0.1} b 1.1 INSERT_MASKED_OBJECT_USER ${key}`,
  ];
  /** Key 7 is not copied to HSM b, unlike some later keys. */
  const rowOfKey7 = (lines: readonly string[], others = 2, scope?: Scope) => {
    const later = times(others, (index) => copyLines(5000 + 60 * index, 20 + index)).flat();
    const { facts } = contextOfLines(
      [
        '0 a 1.1 LOGIN bob',
        ...creationLines(1000, 7),
        ...later,
        ...lines,
        ...heartbeat(daySeconds, 'ab'),
      ],
      scope,
    );
    return { row: rowsOf(readKeyRows(facts, {})).find((one) => one.value('key') === '7')!, facts };
  };
  const missingOn = (lines: readonly string[], others?: number) =>
    rowOfKey7(lines, others).row.value('missingOn');
  const loginOnB = ['0.03 b 1.1 LOGIN bob'];

  it('says who created it and which HSM lacks it', () => {
    const { row, facts } = rowOfKey7(loginOnB);
    assert.equal(row.sentence, `bob created key 7. It was not seen on ${hsmB}.`);
    assert.deepEqual(
      ['kind', 'origin', 'by', 'missingOn'].map((column) => row.value(column)),
      ['token', 'generated', 'bob', 1],
    );
    assert.deepEqual(
      [row.involved, row.timeUsecs, row.sure, secondsOf(facts, [...row.events, row.event!])],
      [
        { users: ['bob'], keys: ['7'], hsms: [hsmA, hsmB] },
        atSecond(1000),
        'inferred',
        [0, 1000, 1000],
      ],
    );
  });

  it('names no HSM once every HSM has used it', () => {
    const { row } = rowOfKey7([...loginOnB, '2000 b 1.1 WRAP_KEY 7']);
    assert.deepEqual([row.sentence, row.value('missingOn')], ['bob created key 7.', 0]);
  });

  it('is omitted if the key is created at or after the end of the period', () => {
    assert.equal(rowOfKey7(loginOnB, 2, { to: atSecond(1000) }).row, undefined);
  });

  it('shows it as missing only if most persistent keys reached every HSM', () => {
    assert.equal(missingOn(loginOnB, 1), undefined);
  });

  it('ignores session keys, which are never copied, in judging what reaches every HSM', () => {
    const sessions = [100, 200, 300].flatMap((at) => [
      `${at} a 1.1 GENERATE_KEY ${at}`,
      `${at + 50} a 1.1 DESTROY_OBJECT ${at}`,
    ]);
    assert.equal(missingOn([...loginOnB, ...sessions]), 1);
  });

  it('leaves missingOn unknown if the key was deleted within ten seconds', () => {
    assert.deepEqual(
      [1009, 1010].map((at) => missingOn([...loginOnB, `${at} a 1.1 TOMBSTONE_OBJECT 7`])),
      [undefined, 1],
    );
  });

  it('leaves missingOn unknown if the other HSM has a gap within ten seconds', () => {
    assert.deepEqual(
      [1010, 1011].map((at) => missingOn([...loginOnB, ...gap(at, 2000, 'b')])),
      [undefined, 1],
    );
  });

  it('leaves missingOn unknown if the cluster had only one HSM', () => {
    assert.equal(missingOn([]), undefined);
  });

  it('does not show it as missing on an HSM that was restored later', () => {
    assert.deepEqual(
      [100, 2000].map((at) => missingOn([...loginOnB, ...restore(at)])),
      [1, 0],
    );
  });

  it('does not show it as missing on an HSM under ten minutes old, which the client may not know', () => {
    assert.deepEqual(
      [400, 401].map((at) => missingOn(heartbeat(at, 'b'))),
      [1, 0],
    );
  });

  it('is included for a session key only if the rule could match one', () => {
    const { facts } = rowOfKey7(['100 a 1.1 GENERATE_KEY 9', '101 a 1.1 DESTROY_OBJECT 9'], 0);
    assert.deepEqual(
      [{}, { kind: 'token' }].map((where) => rowsOf(readKeyRows(facts, where)).length),
      [2, 1],
    );
  });

  it('shows it as missing on an HSM that the client had logged in to, however new that HSM is', () => {
    const missingIfLoggedInAt = (at: number) =>
      missingOn([
        ...heartbeat(500, 'b'),
        '900 a 1.1 LOGOUT bob',
        '901 a 1.1 LOGIN bob',
        `${at} b 2.1 LOGIN ann`,
      ]);
    assert.deepEqual([911, 912].map(missingIfLoggedInAt), [1, 0]);
  });

  it('leaves missingOn unknown if another HSM’s log ends before its creation', () => {
    const later = [100, 200, 300].flatMap((at) => copyLines(at, at));
    const { facts } = contextOfLines([
      '0 a 1.1 LOGIN bob',
      ...loginOnB,
      ...later,
      ...creationLines(1000, 7),
    ]);
    assert.equal(rowsOf(readKeyRows(facts, {})).at(-1)?.value('missingOn'), undefined);
  });

  it('assumes that a key known as persistent only from a list is on every HSM, unless the list disagrees', () => {
    const missingIfListedAs = (coverage: string) => {
      const key = verboseKey(8, 'root', 'bob');
      const list = keyList([
        { ...key, 'key-info': { ...key['key-info'], 'cluster-coverage': coverage } },
      ]);
      const { facts } = rowOfKey7([...loginOnB, '2000 a 1.1 GENERATE_KEY 8'], 3, {
        listings: namedListings({ list }),
      });
      return rowsOf(readKeyRows(facts, {}))
        .find((row) => row.value('key') === '8')
        ?.value('missingOn');
    };
    assert.deepEqual(['full', 'inconsistent'].map(missingIfListedAs), [0, 1]);
  });

  it('names no HSM if it is unclear which HSM wrote each event', () => {
    const [row] = rowsOf(readKeyRows(withUnclearHsms(rowOfKey7(loginOnB).facts), {}));
    assert.equal(row?.sentence, 'bob created key 7.');
  });

  it('names an HSM as lacking it if that HSM’s log begins within ten seconds of the others', () => {
    const hsmsIfLogBeginsAt = (at: number) => {
      const { facts } = contextOfLines([
        '0 a 1.1 LOGIN bob',
        ...heartbeat(at, 'b'),
        ...creationLines(100, 7),
        ...heartbeat(900, 'ab'),
      ]);
      return rowsOf(readKeyRows(facts, {}))[0]?.involved.hsms;
    };
    assert.deepEqual([10, 11].map(hsmsIfLogBeginsAt), [[hsmA, hsmB], [hsmA]]);
  });
});

describe('the row in the cluster table', () => {
  const admins = (count: number) => [
    '0 a 1.1 LOGIN admin',
    ...times(count, (at) => `${100 * (at + 1)} a 1.1 CREATE_CO admin${at}`),
  ];
  const rowFor = (lines: readonly string[], scope?: Scope) => {
    const { facts } = contextOfLines(lines, scope);
    return { row: rowsOf(readClusterRows(facts))[0], facts };
  };

  it('counts the admins in its sentence', () => {
    assert.deepEqual(
      [0, 1].map((count) => rowFor(admins(count)).row?.sentence),
      ['The cluster has 1 admin.', 'The cluster has 2 admins.'],
    );
  });

  it('counts the HSMs instead for a rule that is only about them', () => {
    const { row } = rowFor(admins(1));
    assert.deepEqual(
      [{ hsms: 1 }, { hsms: 1, officers: 2 }].map((where) => row?.adaptTo?.(where).sentence),
      ['The cluster has 1 HSM.', 'The cluster has 2 admins.'],
    );
  });

  it('cites the last five changes to admins in the period', () => {
    const lines = [...admins(7), '250 a 1.1 DELETE_USER admin0', '550 a 1.1 CREATE_USER ann'];
    const { row, facts } = rowFor(lines, { to: atSecond(600) + 1 });
    assert.deepEqual(secondsOf(facts, row!.events), [250, 300, 400, 500, 600]);
  });

  it('has the gaps up to the end of the period', () => {
    assert.equal(
      rowFor([...admins(0), ...gap(10, 20), ...gap(70, 80)], { to: atSecond(50) }).row?.gaps
        ?.length,
      1,
    );
  });

  it('is omitted for a period that ends before the log', () => {
    assert.deepEqual(
      [0, 1].map((more) => rowFor(admins(0), { to: atSecond(0) + more }).row !== undefined),
      [false, true],
    );
  });

  it('counts the HSMs that have not ended', () => {
    assert.equal(
      rowFor([...admins(0), ...heartbeat(0, 'bc'), '5 c 0.0 END_MARKER_OPCODE']).row?.value('hsms'),
      2,
    );
  });
});
