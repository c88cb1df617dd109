import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { buildClusterState } from '../../../../src/cluster/record/clusterState';
import { toEventRef, rowOf } from '../../../../src/cluster/record/recordLog';
import {
  listHistoryEvents,
  summariseLifetimes,
} from '../../../../src/cluster/record/subjectHistory';
import { countMissingEvents } from '../../../../src/cluster/record/tables/hsms';
import { findSubjectRows } from '../../../../src/cluster/subjects/subjectRows';
import { findMatchingRows } from '../../../../src/log/search/matchingRows';
import { parseSearch } from '../../../../src/log/search/parseSearch';
import { clockOfNow } from '../../../../src/log/search/searchTimes';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { scriptedLogs, scriptedRecord, scriptedTexts } from '../../../fixtures/cluster/scriptedLog';
import { LogSet } from '../../../../src/answers/logSet/logSet';

/** The events of one HSM, a second apart. */
const onOneHsm = (...lines: readonly string[]): string[] =>
  lines.map((line, second) => `${second} a ${line}`);

describe('a quorum token', () => {
  /** For each event that used a token, its row and the row of the approval. */
  const approvalRows = (lines: readonly string[]): readonly (readonly number[])[] => {
    const record = scriptedRecord(...lines);
    return lines.flatMap((_, row) =>
      record.approvalsOf(toEventRef(0, row)).map(({ event }) => [row, rowOf(event)]),
    );
  };
  const tokenApproval = ['1.2 LOGIN admin', '1.2 GET_TOKEN admin', '1.2 APPROVE_TOKEN admin'];

  it('approves the first command that succeeds, and no other', () => {
    const commands = ['1.2 CREATE_USER one !200', '1.2 CREATE_USER one', '1.2 DELETE_USER one'];
    assert.deepEqual(approvalRows(onOneHsm(...tokenApproval, ...commands)), [[4, 2]]);
  });

  for (const [title, ...between] of [
    ['of another login', '2.2 LOGIN admin', '2.2 CREATE_USER one'],
    ['after a logout', '1.2 LOGOUT admin', '1.2 LOGIN admin', '1.2 CREATE_USER one'],
    ['after it is deleted', '1.2 DELETE_TOKEN admin', '1.2 CREATE_USER one'],
    [
      'after its session is closed',
      '1.3 FIPS_RAND',
      '1.2 CLOSE_SESSION admin',
      '1.3 CREATE_USER one',
    ],
  ]) {
    it(`approves no command ${title}`, () => {
      assert.deepEqual(approvalRows(onOneHsm(...tokenApproval, ...between)), []);
    });
  }

  it('approves nothing if the HSM refused it', () => {
    const lines = onOneHsm(
      '1.2 LOGIN admin',
      '1.2 APPROVE_TOKEN admin !200',
      '1.2 CREATE_USER one',
    );
    assert.deepEqual(approvalRows(lines), []);
  });

  it('of a crypto user approves one export, although two HSMs record it', () => {
    const record = scriptedRecord(
      '0 a 1.2 LOGIN app',
      '0.03 b 1.2 LOGIN app',
      '5 a 1.2 APPROVE_TOKEN app',
      '5.03 b 1.2 APPROVE_TOKEN app',
      '6 a 1.2 WRAP_KEY 7',
      '9 b 1.2 WRAP_KEY 7',
    );
    assert.deepEqual(
      [0, 1].map((log) => record.approvalsOf(toEventRef(log, 2)).length),
      [1, 0],
    );
  });
});

describe('the kind of a key', () => {
  /** The kind of key 7, and whether it is in the inventory at the end. */
  const kindAndPresence = (...lines: readonly string[]): unknown => {
    const record = scriptedRecord(...onOneHsm('1.2 LOGIN app', ...lines));
    const isKept = buildClusterState(record, record.lastUsecs).keys.some(
      ({ handle }) => handle === '7',
    );
    return [summariseLifetimes(record, { key: 7 })[0]?.kind, isKept];
  };
  const createAndDestroy = (key: number): string[] => [
    `1.2 GENERATE_KEY ${key}`,
    `1.2 DESTROY_OBJECT ${key}`,
  ];
  const createAndLogOut = ['1.2 GENERATE_KEY 7', '1.2 LOGOUT app'];

  it('is session if its own connection destroys it', () => {
    assert.deepEqual(kindAndPresence(...createAndDestroy(7)), ['session', false]);
  });

  it('is session if its creator destroys most of its keys', () => {
    assert.deepEqual(
      kindAndPresence(...createAndDestroy(1), ...createAndDestroy(2), ...createAndLogOut),
      ['session', false],
    );
    assert.deepEqual(kindAndPresence(...createAndDestroy(1), ...createAndLogOut), [null, true]);
  });

  it('is unknown if it is not copied, whether or not other keys are', () => {
    const copied = ['1.2 GENERATE_KEY 1', '1.2 EXTRACT_MASKED_OBJECT_USER 1'];
    assert.deepEqual(kindAndPresence(...createAndLogOut), [null, true]);
    assert.deepEqual(kindAndPresence(...copied, ...createAndLogOut), [null, true]);
  });

  it('is unknown if it is older than the log, or another connection destroys it', () => {
    assert.deepEqual(kindAndPresence('1.2 DESTROY_OBJECT 7'), [null, false]);
    const other = ['2.2 LOGIN app', '2.2 DESTROY_OBJECT 7'];
    assert.deepEqual(kindAndPresence('1.2 GENERATE_KEY 7', ...other), [null, false]);
  });

  it('is token if it is seen after its connection or session has ended', () => {
    const later = ['2.2 LOGIN app', '2.2 WRAP_KEY 7'];
    assert.deepEqual(
      kindAndPresence(...createAndDestroy(1), ...createAndDestroy(2), ...createAndLogOut, ...later),
      ['token', true],
    );
    const closed = ['1.3 GENERATE_KEY 7', '1.4 CLOSE_SESSION app', '1.3 CLOSE_SESSION app'];
    assert.deepEqual(kindAndPresence(...closed, '1.2 WRAP_KEY 7'), ['token', true]);
  });
});

describe('the sender of a command', () => {
  const openLoginCount = (...lines: readonly string[]): number => {
    const record = scriptedRecord(...onOneHsm('1.2 LOGIN app', ...lines));
    return buildClusterState(record, record.lastUsecs).logins.length;
  };

  it('is never a user for a backup or a restore, even on a user’s connection', () => {
    const commands = ['BACKUP_BEGIN', 'BACKUP_END', 'RESTORE_BEGIN', 'RESTORE_END', 'WRAP_KEY 7'];
    const record = scriptedRecord(
      ...onOneHsm('1.2 LOGIN app', ...commands.map((one) => `1.2 ${one}`)),
    );
    assert.deepEqual(
      commands.map((_, index) => record.senderAt(0, index + 1).name),
      [undefined, undefined, undefined, undefined, 'app'],
    );
  });

  it('is still known after a growing log closes another session of its connection', () => {
    const lines = onOneHsm('1.2 LOGIN app', '1.3 CLOSE_SESSION app', '1.2 WRAP_KEY 7');
    const before = scriptedRecord(...lines.slice(0, 1));
    assert.equal(
      atOnce(ClusterRecord.buildInSteps(scriptedLogs(...lines), before)).senderAt(0, 2).name,
      'app',
    );
  });

  it('is logged out when its last session is closed', () => {
    assert.equal(openLoginCount('1.2 CLOSE_SESSION app'), 0);
    assert.equal(openLoginCount('1.3 CLOSE_SESSION app'), 1);
    assert.equal(openLoginCount('1.3 GENERATE_KEY 7', '1.2 CLOSE_SESSION app'), 1);
    assert.equal(
      openLoginCount('1.3 GENERATE_KEY 7', '1.2 CLOSE_SESSION app', '1.3 CLOSE_SESSION app'),
      0,
    );
  });
});

describe('a user name that appears in different letter cases', () => {
  const lines = onOneHsm(
    '1.2 LOGIN LEDGER !163',
    '1.2 LOGIN Ledger',
    '1.2 GENERATE_KEY 7',
    '1.2 LOGOUT ledger',
    '2.2 LOGIN admin',
    '2.2 DELETE_USER ledger',
  );

  it('is one user, spelled as in the first successful command', () => {
    const record = scriptedRecord(...lines);
    assert.deepEqual(
      [0, 1, 2, 3].map((row) => record.senderAt(0, row).name),
      ['Ledger', 'Ledger', 'Ledger', 'Ledger'],
    );
    assert.deepEqual(
      record.users.map(({ name, ended }) => [name, ended !== undefined]),
      [
        ['Ledger', true],
        ['admin', false],
      ],
    );
    assert.equal(buildClusterState(record, record.lastUsecs).logins.length, 1);
    assert.deepEqual(
      listHistoryEvents(record, { user: 'lEDGER' }).map(({ event }) => {
        const table = record.tableOf(event);
        return table.targetUser(rowOf(event)) ?? table.user(rowOf(event));
      }),
      ['LEDGER', 'Ledger', undefined, 'ledger', 'ledger'],
    );
  });

  it('is matched in any case by a search and by Find References', () => {
    const { log } = scriptedLogs(...lines)[0]!;
    assert.deepEqual(
      [...findMatchingRows(parseSearch('user:LEDGER', clockOfNow(0)), log)],
      [0, 1, 3, 5],
    );
    assert.deepEqual(findSubjectRows(log, { kind: 'user', name: 'ledger' }), [0, 1, 3, 5]);
    assert.deepEqual([...log.lookups.users()], ['LEDGER', 'admin']);
  });

  it('is a different user if it differs by a look-alike Unicode character', () => {
    assert.equal(
      scriptedRecord(...onOneHsm('1.2 LOGIN kms', '2.2 LOGIN \u212ams')).users.length,
      2,
    );
  });
});

describe('missing events', () => {
  const lines = onOneHsm('1.2 -', '1.2 -', '1.2 LOGIN app', '1.2 -', '1.2 LOGOUT app');

  it('do not include the beginning of a log that has expired', () => {
    const { gaps } = scriptedRecord(...lines);
    assert.deepEqual(
      [gaps.map(({ isBeginning }) => isBeginning), countMissingEvents(gaps)],
      [[true, false], 1n],
    );
  });

  it('do not include the late start of a file that continues another file without an HSM name', () => {
    const [text = ''] = scriptedTexts(onOneHsm('1.2 LOGIN app', '1.2 LOGOUT app')).values();
    const logs = text
      .split(/(?=Time)/)
      .map((event, day) => ({ name: `day ${day}`, log: AuditLog.of(event) }));
    assert.deepEqual(atOnce(new LogSet(logs).record()).gaps, []);
    assert.equal(atOnce(new LogSet(logs.slice(1)).record()).gaps.length, 1);
  });

  it('are reported only for HSMs that are known by name if another log mixes HSMs', () => {
    const [namedText = ''] = scriptedTexts(lines).values();
    const others = scriptedTexts(['0 b 0.1 FIPS_RAND', '9 c 0.1 FIPS_RAND']).values();
    const alike = [...others].join('').replace('Handle : 0xc', 'Handle : 0xb');
    const mixed = { name: 'monday', table: AuditLog.of(alike).table };
    const gapsOf = (name: string): number => {
      const record = new ClusterRecord([mixed, { name, table: AuditLog.of(namedText).table }]);
      assert.ok(record.isMixed);
      return record.gaps.length;
    };
    assert.deepEqual([gapsOf('tuesday'), gapsOf('hsm-aaaaaaaaaaa')], [0, 2]);
  });
});
