import assert from 'node:assert/strict';
import {
  buildAlerts,
  describeAuditScope,
  reportedProperties,
  untestedResults,
} from '../../../../../src/cli/audit/alerts';
import { listUntestedReasons, type Verdict } from '../../../../../src/cluster/findings/verdict';
import { daySeconds } from '../../../../../src/log/time/units';
import type { Scope } from './contexts';
import { atDay, audit, type Days, logins, lost, withGap, withRestart } from './lapsedLogs';
import type { Script } from './scripts';

const lapse: Days = [10, 16];
const comparing = ['hsms-differ', 'key-not-copied', 'user-on-some-hsms'];

/** An admin logs in on both HSMs, but only these log the command. */
function change(day: number, hsms: string, command: string): string[] {
  const [second, session] = [Math.round(day * daySeconds), `${2000 + Math.round(day * 50)}.1`];
  return [
    ...Array.from('ab', (hsm) => `${second} ${hsm} ${session} LOGIN admin`),
    ...Array.from(hsms, (hsm) => `${second + 1} ${hsm} ${session} ${command}`),
  ];
}

function auditAfterLapse(changes: Script, scope?: Scope, ofB = withGap('b', lapse)): Verdict {
  return audit([...withGap('a', lapse), ...ofB, ...changes], 'ab', [lapse], scope);
}

function auditWhole(changes: Script): Verdict {
  return audit([logins('a', [0, 30]), logins('b', [0, 30]), ...changes], '', []);
}

/** The alerts of a rule that the SARIF of a later audit has, whether they were found again or are kept from its baseline. */
function listAlerts(rule: string, before: Verdict, after: Verdict): readonly string[] {
  const written = buildAlerts(before, undefined).map((alert) => ({
    ruleId: alert.finding.rule.id,
    partialFingerprints: { primaryLocationLineHash: alert.fingerprint },
    properties: { ...reportedProperties(alert), sentence: alert.finding.sentence },
  }));
  const baseline = {
    ...describeAuditScope(before, []),
    results: new Map(),
    converted: new Map(),
    written,
  };
  const kept = untestedResults(after, baseline, []).filter(({ ruleId }) => ruleId === rule);
  return [
    ...after.findings
      .filter((one) => one.rule.id === rule)
      .map(({ sentence }) => `found: ${sentence}`),
    ...kept.map(({ properties }) => `kept: ${String(properties.sentence)}`),
  ];
}

describe('the rules that compare HSMs, after a lapse @slow', () => {
  const untested = (...changes: Script) =>
    listUntestedReasons(auditAfterLapse(changes)).flatMap(({ rule, reason }) =>
      comparing.includes(rule.id) ? `${rule.id}: ${reason}` : [],
    );

  it('are tested if the HSMs agreed before it, or differ only since', () => {
    assert.deepEqual(
      untested(change(5, 'ab', 'CREATE_USER old'), change(20, 'a', 'CREATE_USER new')),
      [],
    );
  });

  it('are tested in part if it may hide the repair of a user, who is named', () => {
    assert.match(
      untested(change(5, 'a', 'CREATE_USER old')).join('\n'),
      /^user-on-some-hsms: Tested only in part\. Some events expired .* agree on old\. [^\n]*$/,
    );
  });
});

describe('the alert about a user on some HSMs, after a lapse @slow', () => {
  const created = change(5, 'a', 'CREATE_USER old');
  const deleted = [...change(3, 'ab', 'CREATE_USER old'), ...change(5, 'a', 'DELETE_USER old')];
  /** The other HSM logs nothing more before the lapse. */
  const createdLast = change(9.98, 'a', 'CREATE_USER old');
  const deletedLast = [
    ...change(3, 'ab', 'CREATE_USER old'),
    ...change(9.98, 'a', 'DELETE_USER old'),
  ];
  const alerts = (before: Script, after: Verdict) =>
    listAlerts('user-on-some-hsms', auditWhole(before), after).map((one) =>
      one.split(' ', 2).join(' '),
    );

  for (const [what, before, repair] of [
    ['created on one HSM', created, change(20, 'b', 'CREATE_USER old')],
    ['created on one HSM just before it', createdLast, change(20, 'b', 'CREATE_USER old')],
    ['deleted from one HSM', deleted, change(20, 'b', 'DELETE_USER old')],
    ['deleted from one HSM just before it', deletedLast, change(20, 'b', 'DELETE_USER old')],
  ] as const) {
    it(`stays for a user who was ${what}, until the log shows the repair`, () => {
      assert.deepEqual(alerts([before], auditAfterLapse([before])), ['kept: old']);
      assert.deepEqual(alerts([before], auditAfterLapse([before, repair])), []);
    });
  }

  it('leaves once it is repaired, while one that the lapse hides stays', () => {
    const before = [
      created,
      change(6, 'a', 'CREATE_USER older'),
      change(18, 'a', 'CREATE_USER new'),
    ];
    const repairs = [change(20, 'a', 'DELETE_USER older'), change(21, 'b', 'CREATE_USER new')];
    assert.deepEqual(alerts(before, auditAfterLapse([...before, ...repairs])), ['kept: old']);
  });

  it('stays if the period begins after the lapse, or the HSM has restarted in it', () => {
    assert.deepEqual(alerts([created], auditAfterLapse([created], { from: atDay(20) })), [
      'kept: old',
    ]);
    assert.deepEqual(alerts([created], auditAfterLapse([created], {}, withRestart('b', lapse))), [
      'kept: old',
    ]);
  });

  /** The second HSM ends after the lapse, in which a third has joined. */
  const auditReplaced = (changes: Script) => {
    const end = `${17 * daySeconds} b 0.1 END_MARKER_OPCODE`;
    const ofB = [logins('b', [0, 10]), lost('b', lapse), logins('b', [16, 17]), end];
    return auditAfterLapse(changes, {}, [...ofB, lost('c', [15, 16]), logins('c', [16, 30])]);
  };
  for (const [what, before] of Object.entries({
    'only the old HSM has': created,
    'only the old HSM has kept': [
      ...change(3, 'ab', 'CREATE_USER old'),
      ...change(5, 'b', 'DELETE_USER old'),
    ],
    'only the replaced HSM had kept': deleted,
  }))
    it(`stays if an HSM was replaced in it, for a user that ${what}`, () => {
      assert.deepEqual(alerts([before], auditReplaced([before])), ['kept: old']);
    });

  it('leaves if an HSM was replaced in it, for a user that no HSM had any more', () => {
    const repair = change(7, 'a', 'DELETE_USER old');
    assert.deepEqual(alerts([created], auditReplaced([created, repair])), []);
  });

  it('stays for a user whose creation has expired', () => {
    assert.deepEqual(alerts([change(12, 'a', 'CREATE_USER old')], auditAfterLapse([])), [
      'kept: old',
    ]);
  });
});

describe('the alert about a command that an HSM lacks, after a lapse @slow', () => {
  const alerts = (day: number, scope?: Scope) => {
    const changes = [change(day, 'a', 'CHANGE_PSWD signer')];
    const all = listAlerts('hsms-differ', auditWhole(changes), auditAfterLapse(changes, scope));
    return all.map((one) => one.split(':')[0]);
  };

  it('stays if that HSM logged nothing more before the lapse', () => {
    assert.deepEqual([alerts(5), alerts(9.98)], [['found'], ['kept']]);
  });

  it('leaves with the period', () => {
    assert.deepEqual(alerts(9.98, { from: atDay(20) }), []);
  });
});
