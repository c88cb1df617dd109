import assert from 'node:assert/strict';
import { openIncidents, type Verdict } from '../../../../src/cluster/findings/verdict';
import {
  proposeFamilyException,
  formatEffect,
} from '../../../../src/cluster/findings/widerExceptions';
import {
  proposeException,
  type ExceptionProposal,
} from '../../../../src/cluster/findings/wording/proposedExceptions';
import { formatUtcDay } from '../../../../src/log/time/moments';
import type { SimulatedCluster } from '../../../fixtures/cluster/simulatedCluster';
import {
  daySeconds,
  alarms,
  daily,
  exportKeys,
  guessPassword,
  makeKeys,
  play,
  auditEvents,
  asUser,
  type Scenario,
} from './scenarios/scenario';

/** Audits a scenario, with or without some proposed exceptions. */
function audit(scenario: Scenario): (...proposals: readonly ExceptionProposal[]) => Verdict {
  const { events } = play(scenario);
  return (...proposals) =>
    auditEvents(events, {
      exceptions: proposals.map(({ rule, where, sinceUsecs }) => ({
        ...{ rule: rule.id, where, reason: 'Normal' },
        ...{ since: formatUtcDay(sinceUsecs), until: '2099-01-01' },
      })),
    });
}

function findingOf({ findings }: Verdict, id: string, user: string) {
  return findings.find(({ rule, users }) => rule.id === id && users.includes(user))!;
}

/** Six tenants get two keys each. Days later, the first two delete one. */
function tenants(cluster: SimulatedCluster): readonly (readonly number[])[] {
  const keys: number[][] = [];
  daily(cluster, 6, (day) => {
    asUser(cluster, 'admin', (client) => client.createUser(`tenant_${day}`));
    keys.push(
      asUser(cluster, `tenant_${day}`, (client) => [client.makeTokenKey(), client.makeTokenKey()]),
    );
  });
  cluster.pass(3 * daySeconds);
  daily(cluster, 2, (day) =>
    asUser(cluster, `tenant_${day}`, (client) => client.deleteKey(keys[day]![0]!)),
  );
  return keys;
}

describe('an exception for some keys', () => {
  it('is spent if all of them are gone, whatever the finding is about', () => {
    const isSpent = (id: string, deleted: number): boolean | undefined => {
      const verdict = audit((cluster) => {
        const keys = tenants(cluster)[5]!;
        asUser(cluster, 'tenant_5', (client) => {
          for (const key of keys) client.exportKey(key, keys[0]);
        });
        cluster.pass(daySeconds);
        asUser(cluster, 'tenant_5', (client) => {
          for (const key of keys.slice(0, deleted)) client.deleteKey(key);
        });
      })();
      return proposeException(findingOf(verdict, id, 'tenant_5')).isSpent;
    };
    assert.deepEqual(
      [isSpent('key-deleted', 1), isSpent('key-exported', 1), isSpent('key-exported', 2)],
      [true, false, true],
    );
  });
});

describe('an exception for a family of accounts', () => {
  it('covers the same command by any of its accounts, from the first such finding', () => {
    const auditWith = audit(tenants);
    const verdict = auditWith();
    const [first, last] = ['tenant_0', 'tenant_1'].map((user) =>
      findingOf(verdict, 'key-deleted', user),
    );
    const wide = proposeFamilyException(last!, verdict)!;
    assert.deepEqual(Object.keys(wide.where), ['by', 'opcode', 'keyKind']);
    assert.deepEqual([wide.where.by, wide.sinceUsecs], ['tenant_*', first!.timeUsecs]);
    const open = openIncidents(verdict).length;
    assert.deepEqual(
      [proposeException(last!), wide].map((one) => formatEffect(verdict, auditWith(one))),
      [
        `Closes 0 incidents, silences part of 1 more, and leaves ${open} open.`,
        `Closes 1 incident and leaves ${open - 1} open.`,
      ],
    );
  });

  it('names the other accounts that its pattern matches', () => {
    const verdict = audit((cluster) => {
      asUser(cluster, 'admin', (client) => client.createUser('tenant_backup'));
      tenants(cluster);
    })();
    const { family } = proposeFamilyException(
      findingOf(verdict, 'key-deleted', 'tenant_0'),
      verdict,
    )!;
    assert.deepEqual(family, { label: 'tenant_*', strangers: ['tenant_backup'] });
  });

  it('is not offered for an export, a guessed password, a minor finding or another account', () => {
    const verdict = audit((cluster) => {
      const [paymentsKey = 0] = makeKeys(cluster, 1);
      const [key = 0, wrapping = 0] = tenants(cluster)[3]!;
      asUser(cluster, 'tenant_3', (client) => client.exportKey(key, wrapping));
      guessPassword(cluster, 'tenant_4', 7);
      asUser(cluster, 'tenant_4');
      asUser(cluster, 'admin', (client) => client.deleteUser('tenant_5'));
      asUser(cluster, 'payments_app', (client) => client.deleteKey(paymentsKey));
    })();
    for (const [id, user] of [
      ['key-exported', 'tenant_3'],
      ['login-after-failures', 'tenant_4'],
      ['user-changed', 'tenant_5'],
      ['key-deleted', 'payments_app'],
    ] as const)
      assert.equal(proposeFamilyException(findingOf(verdict, id, user), verdict), undefined, id);
  });
});

describe('the effect of a proposed exception', () => {
  it('leaves open an export of the same key with another wrapping key', () => {
    const auditWith = audit((cluster) => {
      const [key = 0, ...wrapping] = makeKeys(cluster, 3);
      cluster.pass(daySeconds);
      daily(cluster, 2, (day) => exportKeys(cluster, [key], wrapping[day]!));
    });
    const exports = auditWith().findings.filter(({ rule }) => rule.id === 'key-exported');
    const after = auditWith(
      proposeException(exports.toSorted((one, other) => one.timeUsecs - other.timeUsecs)[0]!),
    );
    assert.ok(alarms(after).includes('high key-exported'));
    assert.match(formatEffect(auditWith(), after), /^Closes 1 incident \(1 high or critical\) and/);
  });

  it('does not count an incident that only loses its first finding', () => {
    const auditWith = audit((cluster) => {
      const [key = 0, wrapping = 0] = makeKeys(cluster, 2);
      cluster.pass(daySeconds);
      guessPassword(cluster, 'payments_app', 7);
      exportKeys(cluster, [key], wrapping);
    });
    const login = proposeException(findingOf(auditWith(), 'login-after-failures', 'payments_app'));
    assert.match(
      formatEffect(auditWith(), auditWith(login)),
      /^Closes 0 incidents, silences part of 1 more/,
    );
  });

  it('counts a habit as closed only if the exception covers all its occasions', () => {
    const auditWith = audit((cluster) => {
      const keys = makeKeys(cluster, 25);
      cluster.pass(20 * daySeconds);
      daily(cluster, 25, (day) =>
        asUser(cluster, 'payments_app', (client) => client.deleteKey(keys[day]!)),
      );
    });
    const habit = findingOf(auditWith(), 'key-deleted', 'payments_app');
    const whole = proposeException(habit);
    assert.equal([whole.where.key].flat().length, 25);
    assert.match(formatEffect(auditWith(), auditWith(whole)), /^Closes 1 incident and/);
    assert.match(
      formatEffect(auditWith(), auditWith({ ...whole, where: habit.subject })),
      /^Closes 0/,
    );
  });
});
