import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as path from 'node:path';
import { decideGate, type Verdict } from '../../../../../src/cluster/findings/verdict';
import type { DescribedFinding } from '../../../../../src/cluster/findings/wording/describedFinding';
import { projectRoot } from '../../../../host/projectPaths';
import {
  alarms,
  daily,
  exportKeys,
  guessPassword,
  auditScenario,
  makeKeys,
  play,
  times,
  auditEvents,
  asUser,
  type Scenario,
} from './scenario';

describe('a rules file of the released version', () => {
  const text = readFileSync(
    path.join(projectRoot, 'test/fixtures/released/cloudhsm-rules.json'),
    'utf8',
  );
  let verdict: Verdict;
  const findingsOf = (id: string): readonly DescribedFinding[] =>
    verdict.findings.filter(({ rule }) => rule.id === id);
  const commands = (findings: readonly DescribedFinding[]): number =>
    findings.reduce((sum, { count }) => sum + count, 0);

  before(() => {
    const { events } = play((cluster) => {
      daily(cluster, 9, (day) => {
        if (day === 8) guessPassword(cluster, 'payments_app', 3);
        exportKeys(cluster, [7, 8], 77);
        asUser(cluster, 'backup_officer');
      });
      asUser(cluster, 'archive_app', (client) => {
        const key = client.makeSessionKey();
        client.exportKey(key, 77);
        client.deleteKey(key);
      });
      asUser(cluster, 'signing_app', (client) =>
        times(12, () => client.deleteKey(client.makeTokenKey())),
      );
      asUser(cluster, 'admin', (client) => {
        client.setQuorum();
        client.askApproval(['security_officer']);
        client.createUser('approved');
        client.createUser('alone');
      });
    });
    verdict = auditEvents(events, text);
  });

  it('reports each row that its own rules match, routine or not', () => {
    const levels = findingsOf('payments-exports').map(({ level }) => level);
    assert.deepEqual(levels, [
      ...Array<string>(2).fill('critical'),
      ...Array<string>(16).fill('low'),
    ]);
    assert.deepEqual(
      findingsOf('unapproved').map(({ sentence }) => sentence),
      ['admin created alone.'],
    );
  });

  it('replaces a built-in rule, and turns one off', () => {
    assert.deepEqual(
      findingsOf('shared-account').map(({ users }) => users.join()),
      Array<string>(9).fill('backup_officer'),
    );
    assert.deepEqual(findingsOf('user-without-quorum'), []);
  });

  it('reports every export at the level that it sets, one finding for each occasion', () => {
    const exports = findingsOf('key-exported');
    assert.ok(exports.every(({ level }) => level === 'critical'));
    assert.equal(commands(exports), 19);
    assert.equal(exports.filter(({ exception }) => exception === undefined).length, 10);
  });

  it('excuses only the commands that its exceptions name, until their end', () => {
    const excused = findingsOf('key-exported').filter(({ exception }) => exception !== undefined);
    assert.deepEqual(
      excused.map(({ keys }) => keys.join()),
      Array<string>(3).fill('8,77'),
    );
  });

  it('does not count stolen keys as routine exports, even if the file sets the level of key-exported', () => {
    const scenario: Scenario = (cluster) => {
      daily(cluster, 12, () => exportKeys(cluster, [7], 77));
      exportKeys(cluster, [8, 9, 10], 77);
    };
    const { routine } = auditScenario(scenario, { levels: { 'key-exported': 'high' } });
    assert.equal(routine.find(({ verb }) => verb === 'export')?.count, 12);
  });

  it('still names the cause of the first occasion that its exceptions do not cover', () => {
    const scenario: Scenario = (cluster) =>
      daily(cluster, 30, (day) => {
        asUser(cluster, 'security_officer', (client) => client.changePassword('payments_app'));
        if (day >= 20) exportKeys(cluster, [80 + day], 77);
      });
    const where = { key: ['100', '101', '102', '103', '104'] };
    const exceptions = [{ rule: 'key-exported', where, reason: 'Known', until: '2099-01-01' }];
    assert.match(
      auditScenario(scenario, { exceptions }).incidents[0]!.headline,
      /^payments_app exported key 105, after security_officer reset the password of payments_app/,
    );
  });

  it('covers a burst if its exceptions cover each of the commands', () => {
    assert.deepEqual(
      [...findingsOf('key-deleted'), ...findingsOf('burst')].map(({ count, exception }) => [
        count,
        exception?.reason,
      ]),
      [
        [12, 'Cleanup'],
        [12, 'Cleanup'],
      ],
    );
  });
});

describe('the values of a rule', () => {
  const { events } = play((cluster) => {
    makeKeys(cluster, 1);
    exportKeys(cluster, [26], 77);
  });
  const auditWithRule = (table: string, where: object): Verdict =>
    auditEvents(events, { rules: [{ id: 'own', level: 'critical', title: 'Ours', table, where }] });

  const spellings: readonly (readonly [string, object])[] = [
    ['actions', { opcode: 'cn_wrap_key' }],
    ['actions', { opcode: ['wrap key'] }],
    ['actions', { opcode: '0x1a' }],
    ['actions', { opcode: 26 }],
    ['actions', { opcode: 'cn_wrap_*' }],
    ['actions', { key: '0x000000000000001A' }],
    ['actions', { wrappingKey: 77, by: 'PAYMENTS_APP', hsm: 'aaaa' }],
    ['keys', { kind: 'Token', origin: 'GENERATED' }],
    ['users', { role: 'crypto-user', user: { not: ['Signing_App', 'ARCHIVE*'] } }],
    ['users', { role: 'admin', user: 'admin' }],
  ];
  for (const [table, where] of spellings) {
    it(`accept the same spellings as a search: ${JSON.stringify(where)}`, () => {
      assert.equal(
        alarms(auditWithRule(table, where)).filter((one) => one === 'critical own').length,
        1,
      );
    });
  }

  const mistakes: readonly (readonly [string, object, RegExp])[] = [
    ['actions', { opcode: 'CN_WRAPKEY' }, /^opcode: "CN_WRAPKEY" .* closest is "CN_WRAP_KEY"\.$/],
    ['actions', { opcode: { not: 'CN_LOGN' } }, /closest is "CN_LOGIN"/],
    ['actions', { key: 'payments-root' }, /is not a key handle/],
    ['logins', { role: 'crypto usr' }, /closest is "crypto user"/],
    ['keys', { kind: 'tokn' }, /closest is "token"/],
  ];
  for (const [table, where, reason] of mistakes) {
    it(`leave the rule untested if one cannot occur: ${JSON.stringify(where)}`, () => {
      const verdict = auditWithRule(table, where);
      assert.match(verdict.notTested.find(({ rule }) => rule.id === 'own')?.reason ?? '', reason);
      assert.equal(decideGate(verdict, 'critical'), 'untested');
    });
  }
});
