import assert from 'node:assert/strict';
import { LogSet } from '../../../../../src/answers/logSet/logSet';
import { auditLogs } from '../../../../../src/answers/questions/audit';
import { buildStateAnswer } from '../../../../../src/answers/questions/state';
import { defaultRules } from '../../../../../src/cluster/findings/rules/rule';
import { userColumns } from '../../../../../src/cluster/findings/activity/inventory/inventoryColumns';
import { buildClusterState } from '../../../../../src/cluster/record/clusterState';
import { listStateChanges } from '../../../../../src/cluster/record/stateChanges';
import { formatStateHeader } from '../../../../../src/cluster/report/stateText';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import {
  scriptedLogs,
  scriptedRecord,
  scriptedTexts,
} from '../../../../fixtures/cluster/scriptedLog';
import { hsmA, hsmB, hsmC } from '../scriptedAudit';

const daySeconds = 86_400;
const start = ['0 a 0.1 INIT_TOKEN', '1 a 1.1 LOGIN admin'];

function verdictOn(...lines: readonly string[]) {
  return atOnce(auditLogs(new LogSet(scriptedLogs(...lines)), defaultRules.rules));
}

function sentences(rule: string, ...lines: readonly string[]): readonly string[] {
  return verdictOn(...lines).findings.flatMap((one) => (one.rule.id === rule ? one.sentence : []));
}

function usersAtEnd(...lines: readonly string[]): readonly string[] {
  const record = scriptedRecord(...lines);
  return buildClusterState(record, record.lastUsecs).users.map(
    ({ name, role }) => `${name}: ${role}`,
  );
}

/** The lines of newer firmware about the user that a command is on. */
function target(name: string, id: number, type = 'CN_CRYPTO_USER (1)'): string {
  return `| Target User Name : ${name} | Target User Type : ${type} | Target User id : ${id}`;
}

describe('a cluster whose HSMs are added and deleted', () => {
  const backup = (second: number, hsm: string) => [
    `${second} ${hsm} 0.1 BACKUP_BEGIN`,
    `${second + 1} ${hsm} 0.1 BACKUP_END`,
  ];
  /** ann is created while b joins, and so is only on a. */
  const join = [
    ...start,
    ...backup(10, 'a'),
    '20 a 1.1 CREATE_USER ann',
    '30 b 0.1 RESTORE_BEGIN',
    '60 a 2.1 LOGIN admin',
    '60 b 2.1 LOGIN admin',
  ];

  it('still lists its users after the last HSM is deleted, and says that no HSM is left', () => {
    const lines = [...start, '2 a 1.1 CREATE_USER ann', '9 a 0.1 END_MARKER_OPCODE'];
    const { state } = atOnce(buildStateAnswer(new LogSet(scriptedLogs(...lines))));
    assert.deepEqual(
      state.users.map(({ name, on }) => [name, on]),
      [
        ['admin', []],
        ['ann', []],
      ],
    );
    assert.match(formatStateHeader(state, undefined, String), /No HSM is left/);
    assert.equal(userColumns().on.word(state.users[0]!)?.text, 'No HSM left');
  });

  it('reports a user that was lost with the only HSM that had it', () => {
    const lost = [`ann was lost with ${hsmA}, because it was not on ${hsmB}.`];
    for (const last of ['110 b 0.1 END_MARKER_OPCODE', `${daySeconds} b 3.1 LOGIN admin`]) {
      const lines = [...join, '100 a 0.1 END_MARKER_OPCODE', last];
      assert.deepEqual(sentences('user-on-some-hsms', ...lines), lost);
      assert.deepEqual(usersAtEnd(...lines), ['admin: crypto officer']);
    }
  });

  it('reports a user that an HSM lacked if all HSMs were then deleted, but not if the other stayed', () => {
    const sentencesIfEndedAt = (second: number) =>
      sentences(
        'user-on-some-hsms',
        ...join,
        '100 b 0.1 END_MARKER_OPCODE',
        `${second} a 0.1 END_MARKER_OPCODE`,
      );
    assert.deepEqual(
      [sentencesIfEndedAt(110), sentencesIfEndedAt(daySeconds)],
      [[`ann existed on ${hsmA}, but not on ${hsmB}.`], []],
    );
  });

  it('shows a user on a restored HSM even if the HSM that created it logged no backup', () => {
    const record = scriptedRecord(
      ...start,
      ...backup(10, 'a'),
      '20 a 0.1 END_MARKER_OPCODE',
      '100 b 1.1 LOGIN admin',
      '101 b 1.1 CREATE_USER ann',
      '110 b 0.1 END_MARKER_OPCODE',
      '200 c 0.1 RESTORE_BEGIN',
    );
    assert.deepEqual(buildClusterState(record, record.lastUsecs).users.at(-1)?.on, [hsmC]);
  });

  it('keeps the users if INIT_TOKEN is part of a restore, but not if it comes hours later', () => {
    const lines = [
      ...start,
      '2 a 1.1 CREATE_USER ann',
      ...backup(10, 'a'),
      '20 a 0.1 END_MARKER_OPCODE',
      '30 b 0.1 RESTORE_BEGIN',
    ];
    const usersAfterInitAt = (second: number) => usersAtEnd(...lines, `${second} b 0.1 INIT_TOKEN`);
    assert.ok(usersAfterInitAt(31).includes('ann: crypto user'));
    assert.ok(!usersAfterInitAt(9000).includes('ann: crypto user'));
  });

  it('does not mark an HSM as replaced if it keeps logging after an end marker', () => {
    const { hsms } = scriptedRecord(
      ...start,
      '10 a 0.1 END_MARKER_OPCODE',
      '20 b 0.1 RESTORE_BEGIN',
      '30 a 1.1 LOGIN admin',
    );
    assert.deepEqual(
      hsms.map(({ replaces }) => replaces),
      [undefined, undefined],
    );
  });

  it('reports no missing start when a restored HSM continues its backup’s sequence numbers', () => {
    const gaps = (counter: string) => {
      const skipped = ['3 b 0.1 -', '3 b 0.1 -'];
      const texts = scriptedTexts([
        ...start,
        ...backup(10, 'a'),
        ...skipped,
        '30 b 0.1 RESTORE_BEGIN',
      ]);
      const logs = Array.from(texts, ([name, text]) => ({
        name,
        log: AuditLog.of(name === hsmB ? text.replace(': 0x10\n', `: ${counter}\n`) : text),
      }));
      return atOnce(new LogSet(logs).record()).gaps.length;
    };
    assert.deepEqual([gaps('0x10'), gaps('0x11')], [0, 1]);
  });
});

describe('users in the log format of newer firmware', () => {
  const first = 'CN_CRYPTO_PRE_OFFICER (6)';

  it('get the role that their creation event gives', () => {
    const lines = [
      '0 a 0.1 INIT_TOKEN',
      `1 a 0.1 CREATE_USER ${target('admin', 1, first)}`,
      `2 a 0.1 CREATE_USER ${target('app_user', 2, 'CN_APPLIANCE_USER (5)')}`,
      `${2 * daySeconds} a 1.1 CREATE_USER ${target('eve', 3, 'CN_CRYPTO_OFFICER (2)')}`,
    ];
    assert.deepEqual(usersAtEnd(...lines), [
      'admin: precrypto officer',
      'app_user: appliance user',
      'eve: crypto officer',
    ]);
    assert.match(sentences('admin-changed', ...lines).join(), /created eve with the admin role/);
  });

  it('activate the cluster by the first password change, which leaves one admin', () => {
    const lines = [
      '0 a 0.1 INIT_TOKEN',
      `1 a 1.1 LOGIN | User Name : admin | User Type : ${first}`,
      `2 a 1.1 CHANGE_PSWD ${target('admin', 1, first)}`,
    ];
    assert.deepEqual(sentences('user-changed', ...lines), ['admin activated the cluster.']);
    assert.deepEqual(sentences('few-officers', ...lines), ['The cluster has 1 admin.']);
    // Released versions named the incident after the initialisation.
    assert.match(verdictOn(...lines).incidents[0]?.id ?? '', /^20260302-080000-/);
  });

  describe('that a SHARE_OBJECT event lists', () => {
    const shareSentence = (operation: string, ids: string, ...before: readonly string[]) =>
      sentences(
        'key-shared',
        ...start,
        `2 a 1.1 CREATE_USER ${target('ann', 4)}`,
        ...before,
        `${2 * daySeconds} a 2.1 LOGIN bob`,
        `${2 * daySeconds + 1} a 2.1 SHARE_OBJECT 6 | Operation : ${operation} | UserIDs : ${ids}`,
      ).join();

    it('are shown by name, or by id if the name is unknown', () => {
      assert.deepEqual(
        [
          shareSentence('share (1)', '4'),
          shareSentence('UNSHARE (0)', '4,9'),
          shareSentence('other (2)', '4'),
        ],
        [
          'bob shared key 6 with ann.',
          'bob stopped sharing key 6 with ann and user id 9.',
          'bob shared or unshared key 6 with ann.',
        ],
      );
    });

    it('are resolved to the users who have those ids at that time', () => {
      const gone = `3 a 1.1 DELETE_USER ${target('ann', 4)}`;
      assert.deepEqual(
        [`4 a 1.1 CREATE_USER ${target('cy', 4)}`, `4 a 1.1 CREATE_USER ${target('ann', 5)}`].map(
          (next) => shareSentence('share (1)', '4', gone, next),
        ),
        ['bob shared key 6 with cy.', 'bob shared key 6 with user id 4.'],
      );
    });
  });
});

describe('the keys of a lab cluster', () => {
  const at = (second: number, command: string) => `${2 * daySeconds + second} a 2.1 ${command}`;
  const begin = [...start, at(0, 'LOGIN bob')];

  it('are counted separately even if they all reuse one handle', () => {
    const keyLifecycles = Array.from({ length: 12 }, (_, life) => [
      at(60 * life + 1, 'GENERATE_KEY 6'),
      at(60 * life + 30, 'TOMBSTONE_OBJECT 6'),
    ]);
    assert.deepEqual(sentences('burst', ...begin, ...keyLifecycles.flat()), [
      'bob deleted 12 keys (all with handle 6) in 11 minutes.',
    ]);
  });

  it('are shown as gone, not as deleted, when a new key gets their handle', () => {
    const record = scriptedRecord(...begin, at(1, 'GENERATE_KEY 6'), at(60, 'GENERATE_KEY 6'));
    const { keys } = listStateChanges(record, record.firstUsecs, record.lastUsecs);
    assert.deepEqual(
      keys.map(({ change }) => change),
      ['made', 'gone', 'made'],
    );
  });

  it('are both named if a deletion gives two handles, and the one that exists is removed', () => {
    for (const [older, newer] of [
      [9, 6],
      [6, 9],
    ]) {
      const lines = [
        ...begin,
        at(1, 'GENERATE_KEY 6'),
        at(30, `TOMBSTONE_OBJECT ${older} | Key Handle : ${newer}`),
      ];
      assert.deepEqual(sentences('key-deleted', ...lines), [
        `bob deleted key ${newer} or ${older}.`,
      ]);
      const record = scriptedRecord(...lines);
      assert.deepEqual(buildClusterState(record, record.lastUsecs).keys, []);
    }
  });

  it('are both named in the advice to replace them if an export gives two handles', () => {
    for (const [older, newer] of [
      [7, 6],
      [6, 7],
    ]) {
      const lines = [
        ...begin,
        at(1, 'GENERATE_KEY 6'),
        at(daySeconds, 'UNWRAP_KEY 7'),
        at(daySeconds + 1, `WRAP_KEY ${older} | Key Handle : ${newer}`),
        at(daySeconds + 2, 'DESTROY_OBJECT 7'),
      ];
      const incident = verdictOn(...lines).incidents.find(({ level }) => level === 'high');
      assert.match(incident?.headline ?? '', new RegExp(`exported key ${older} or ${newer}`));
      assert.match(incident?.advice ?? '', new RegExp(`replace keys ${older} and ${newer}`));
      const { state } = atOnce(buildStateAnswer(new LogSet(scriptedLogs(...lines))));
      assert.deepEqual(
        state.keys.map(({ handle, isExportUnsure }) => [handle, isExportUnsure]),
        [['6', true]],
      );
    }
  });

  it('are counted separately if each export gives the same handle and a different second one', () => {
    const exports = Array.from({ length: 12 }, (_, key) =>
      at(key + 1, `WRAP_KEY 7 | Key Handle : ${key + 20}`),
    );
    assert.match(
      sentences('burst', ...begin, ...exports).join(),
      /^bob exported 12 keys \(7 or 20, /,
    );
  });

  it('count as copied for any opcode that starts with EXTRACT_MASKED or INSERT_MASKED', () => {
    const copy = [
      ...start,
      '5 b 0.1 RESTORE_BEGIN',
      at(0, 'LOGIN bob'),
      at(1, 'GENERATE_KEY 6'),
      at(daySeconds, 'EXTRACT_MASKED_KEY 6'),
    ];
    const rules = (last: string) =>
      verdictOn(
        ...copy,
        last,
        `${4 * daySeconds} b 0.1 FIPS_RAND`,
        `${4 * daySeconds} a 0.1 FIPS_RAND`,
      ).findings.map(({ rule }) => rule.id);
    const isOdd = (id: string) => /unknown-command|masked-copy-out|key-inserted/.test(id);
    assert.deepEqual(
      [`${3 * daySeconds} b 2.1 INSERT_MASKED_KEY 6`, `${3 * daySeconds} b 0.1 FIPS_RAND`].map(
        (last) => rules(last).filter(isOdd),
      ),
      [[], ['masked-copy-out']],
    );
  });
});
