import assert from 'node:assert/strict';
import { ClusterRecord } from '../../../../src/cluster/record/clusterRecord';
import { toEventRef } from '../../../../src/cluster/record/recordLog';
import { atOnce } from '../../../../src/log/collections/slices';
import { AuditLog } from '../../../../src/log/table/auditLog';
import { scriptedLogs, scriptedRecord } from '../../../fixtures/cluster/scriptedLog';
import { contextOfLines } from '../findings/scriptedAudit';

const exportKey = 'WRAP_KEY 7';

function afterLogin(...commands: string[]): string {
  return scriptedLogs(...['LOGIN bob', ...commands].map((one, at) => `${at} a 1.1 ${one}`))[0]!.log
    .text;
}

function exporters(text: string): readonly (string | undefined)[] {
  const { table } = AuditLog.of(text);
  const record = new ClusterRecord([{ table, name: 'hsm-aaaaaaaaaaa' }]);
  return Array.from({ length: table.length }, (_, row) => row)
    .filter((row) => table.opcode(row) === 'CN_WRAP_KEY')
    .map((row) => record.senderAt(0, row).name);
}

describe('the sender of a command after a gap', () => {
  it('is confirmed by a named logout only back to the last gap', () => {
    const text = afterLogin(exportKey, '-', exportKey, '-', exportKey, 'LOGOUT bob');
    assert.deepEqual(exporters(text), ['bob', undefined, 'bob']);
  });

  it('is not confirmed by a nameless logout, which still ends the login', () => {
    assert.deepEqual(exporters(afterLogin(exportKey, '-', exportKey, 'LOGOUT')), [
      'bob',
      undefined,
    ]);
    assert.deepEqual(exporters(afterLogin(exportKey, 'LOGOUT', exportKey)), ['bob', undefined]);
  });

  it('is not taken for another user who does the same every day', () => {
    const lines = Array.from({ length: 30 }, (_, day) => {
      const routine = ['LOGIN cleaner', `TOMBSTONE_OBJECT ${day + 1}`, 'LOGOUT cleaner'];
      const other = day === 25 ? ['LOGIN bob', '-', 'TOMBSTONE_OBJECT 99', '-', 'LOGOUT bob'] : [];
      return [...routine, ...other].map((one, at) => `${day * 86_400 + at} a 1.1 ${one}`);
    });
    const deletions = contextOfLines(lines.flat()).activities.filter(
      ({ verb }) => verb === 'delete',
    );
    assert.deepEqual(
      deletions.map(({ count }) => count),
      [30, 1],
    );
  });

  it('is never wrong, wherever the logout of another user is cut off @slow', () => {
    const text = afterLogin('-', exportKey, 'LOGOUT mallory');
    const names = new Set<string | undefined>();
    for (let end = text.lastIndexOf('Time'); end <= text.length; end++)
      names.add(exporters(text.slice(0, end))[0]);
    assert.deepEqual([...names], [undefined, 'mallory']);
  });
});

describe('a logout that two HSMs record', () => {
  /** Both HSMs have bob's login, a gap and an export. */
  const replay = (...ends: readonly string[]): ClusterRecord =>
    scriptedRecord(
      ...['a', 'b'].flatMap((hsm, at) => [
        `0.${at} ${hsm} 1.1 LOGIN bob`,
        `10 ${hsm} 1.1 -`,
        `${20 + 10 * at} ${hsm} 1.1 ${exportKey}`,
      ]),
      ...ends,
    );

  for (const [order, first, second] of [
    ['at the same time', '100 a', '100 b'],
    ['first on the HSM of the login', '100 a', '100.01 b'],
    ['first on the other HSM', '100 b', '100.01 a'],
  ]) {
    it(`confirms the login across a gap on both, ${order}`, () => {
      const record = replay(`${first} 1.1 LOGOUT bob`, `${second} 1.1 LOGOUT bob`);
      assert.deepEqual(
        [0, 1].map((log) => record.senderAt(log, 1)),
        [0, 1].map((log) => ({ name: 'bob', sure: 'inferred', login: toEventRef(log, 0) })),
      );
      assert.equal([...record.logins].length, 1);
    });
  }

  for (const [when, ends, name] of [
    ['names another user', ['100.01 b 1.1 LOGOUT eve'], 'eve'],
    ['names nobody', ['100.01 b 1.1 LOGOUT'], undefined],
    ['is too late for a copy', ['200 b 1.1 LOGOUT bob'], 'bob'],
  ] as const) {
    it(`does not confirm the login on an HSM whose logout ${when}`, () => {
      const sender = replay('100 a 1.1 LOGOUT bob', ...ends).senderAt(1, 1);
      assert.deepEqual(
        [sender.name, 'login' in sender ? sender.login : undefined],
        [name, undefined],
      );
    });
  }
});

describe('another HSM as the witness of a gap', () => {
  /** HSM a lacks an event between bob's login and an export. */
  const withGap = [
    '0 a 1.1 LOGIN bob',
    '-9 b 1.1 -',
    '-9 b 9.1 BACKUP_BEGIN',
    '0 b 1.1 LOGIN bob',
    '10 a 1.1 -',
    `20 a 1.1 ${exportKey}`,
  ];
  const backup = '9.1 BACKUP_BEGIN';
  const logsWith = (...lines: string[]) => scriptedLogs(...withGap, ...lines);
  const exporter = (record: ClusterRecord): string | undefined => record.senderAt(0, 1).name;

  for (const [situation, lines, name] of [
    ['is unbroken until after the gap', [`30 b ${backup}`], 'bob'],
    ['has not logged since the gap', [`15 b ${backup}`], undefined],
    ['lacks the same period', ['10 b 1.1 -', `30 b ${backup}`], undefined],
    ['has a gap only later', [`30 b ${backup}`, '40 b 1.1 -', `50 b ${backup}`], 'bob'],
    ['recorded a login during the gap', ['10 b 2.1 LOGIN eve', `30 b ${backup}`], undefined],
    [
      'recorded a login just after the gap',
      [`20.1 b ${backup}`, '20.2 b 2.1 LOGIN eve', `30 b ${backup}`],
      undefined,
    ],
    [
      'recorded a login during the gap, and then the end of an unseen one',
      ['10 b 2.1 LOGIN eve', '12 b 3.1 LOGOUT dave', `30 b ${backup}`],
      undefined,
    ],
    [
      'recorded a login during the gap, and then one that is dated far back',
      ['10 b 2.1 LOGIN eve', `11 b ${backup}`, '-500 b 3.1 LOGIN carol', `30 b ${backup}`],
      undefined,
    ],
    ['has recorded no login', [`-5 c ${backup}`, `30 c ${backup}`], undefined],
    ['began its log during the gap', [`15 c ${backup}`, `30 c ${backup}`], undefined],
  ] as const) {
    it(`${name ? 'keeps' : 'withholds'} the name if it ${situation}`, () => {
      assert.equal(exporter(new ClusterRecord(logsWith(...lines))), name);
    });
  }

  it('clears only the gaps that it spans', () => {
    const later = ['40 a 1.1 -', '40 b 1.1 -', `50 a 1.1 ${exportKey}`, `60 b ${backup}`];
    const last = ['70 a 1.1 -', `80 a 1.1 ${exportKey}`, `90 b ${backup}`];
    const record = new ClusterRecord(logsWith(`30 b ${backup}`, ...later, ...last));
    assert.deepEqual(
      [1, 2, 3].map((row) => record.senderAt(0, row).name),
      ['bob', undefined, undefined],
    );
  });

  it('withholds the name if its events arrive late, and have a login', () => {
    const early = ['25 a 3.1 LOGIN carol'];
    const logs = logsWith(...early, '10 b 2.1 LOGIN eve', '25 b 3.1 LOGIN carol');
    const record = atOnce(ClusterRecord.buildInSteps(logs, new ClusterRecord(logsWith(...early))));
    assert.equal(exporter(record), undefined);
  });

  it('withholds the name if its events arrive late, also in a log that looks filtered', () => {
    const skips = Array.from({ length: 8 }, (_, at) => at * 10 - 900).flatMap((second) => [
      `${second} a 9.1 -`,
      `${second + 1} a ${backup}`,
    ]);
    const early = [
      ...skips,
      '-800 b 1.1 -',
      `-800 b ${backup}`,
      ...withGap.filter((line) => !line.startsWith('-9 ')),
      '25 a 3.1 LOGIN carol',
    ];
    const before = new ClusterRecord(scriptedLogs(...early));
    const { hsms } = before;
    const logs = scriptedLogs(...early, '10 b 2.1 LOGIN eve', '25 b 3.1 LOGIN carol');
    const record = atOnce(ClusterRecord.buildInSteps(logs, before));
    assert.equal(record.hsms, hsms, 'the replay goes on');
    assert.equal(logs[0]!.table.opcode(9), 'CN_WRAP_KEY');
    assert.equal(record.senderAt(0, 9).name, undefined);
  });

  it('changes the senders of a growing log once it has logged', () => {
    const before = new ClusterRecord(logsWith());
    const { senderVersion, hsms } = before;
    assert.equal(exporter(before), undefined);
    const record = atOnce(ClusterRecord.buildInSteps(logsWith(`30 b ${backup}`), before));
    assert.equal(record.hsms, hsms, 'the replay goes on');
    assert.equal(exporter(record), 'bob');
    assert.notEqual(record.senderVersion, senderVersion);
  });
});

describe('the sender of a deletion that another HSM recorded too', () => {
  const deleter = (opcode: string): string | undefined =>
    scriptedRecord('0 a 1.1 LOGIN bob', `10 a 1.1 ${opcode} 7`, `11 b 2.1 ${opcode} 7`).senderAt(
      1,
      0,
    ).name;

  it('is taken from there for a persistent key', () => {
    assert.equal(deleter('TOMBSTONE_OBJECT'), 'bob');
  });

  it('is not taken from there for a session key, since each HSM may have its own', () => {
    assert.equal(deleter('DESTROY_OBJECT'), undefined);
  });

  /** Older logs delete every key as they do a session key. */
  function deleterOfCopy(...between: string[]): string | undefined {
    const record = scriptedRecord(
      '0 a 1.1 LOGIN bob',
      '1 a 1.1 GENERATE_KEY 7',
      '2 a 1.1 EXTRACT_MASKED_OBJECT_USER 7',
      '2.1 b 2.1 INSERT_MASKED_OBJECT_USER 7',
      ...between,
      '100 a 1.1 DESTROY_OBJECT 7',
      '101 b 2.1 DESTROY_OBJECT 7',
    );
    return record.senderAt(1, record.logs[1]!.table.length - 1).name;
  }

  it('is taken from there for a key that was copied, whatever the opcode', () => {
    assert.equal(deleterOfCopy(), 'bob');
  });

  it('is not taken from there if the key was not copied to this HSM', () => {
    const record = scriptedRecord(
      '0 a 1.1 LOGIN bob',
      '2 a 1.1 EXTRACT_MASKED_OBJECT_USER 7',
      '2.1 c 2.1 INSERT_MASKED_OBJECT_USER 7',
      '100 a 1.1 DESTROY_OBJECT 7',
      '101 b 2.1 DESTROY_OBJECT 7',
    );
    const log = record.logs.findIndex(({ name }) => name.startsWith('hsm-b'));
    assert.equal(record.senderAt(log, 0).name, undefined);
  });

  it('is not taken from there once the handle of a copied key is another key’s', () => {
    assert.equal(deleterOfCopy('50 a 1.1 GENERATE_KEY 7'), undefined);
    assert.equal(deleterOfCopy('50 a 1.1 DESTROY_OBJECT 7'), undefined);
  });
});

describe('a login that only another HSM recorded', () => {
  it('ends with its logout, also if an unseen login has ended meanwhile', () => {
    const { logins } = scriptedRecord(
      '0 b 1.1 -',
      '0 b 9.1 BACKUP_BEGIN',
      '5 a 9.1 BACKUP_BEGIN',
      '10 a 2.1 -',
      '10 b 2.1 LOGIN eve',
      '12 b 3.1 LOGOUT dave',
      '20 a 2.1 LOGOUT eve',
    );
    assert.equal([...logins].filter(({ user }) => user === 'eve').length, 1);
  });
});
