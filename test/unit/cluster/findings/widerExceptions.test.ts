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
  aDay,
  alarms,
  daily,
  exportKeys,
  guess,
  makeKeys,
  play,
  verdictOn,
  visit,
  type Scenario,
} from './scenarios/scenario';

/** Audits a scenario, with or without some proposed exceptions. */
function audit(happens: Scenario): (...proposals: readonly ExceptionProposal[]) => Verdict {
  const { events } = play(happens);
  return (...proposals) =>
    verdictOn(events, {
      exceptions: proposals.map(({ rule, where, since }) => ({
        ...{ rule: rule.id, where, reason: 'Normal' },
        ...{ since: formatUtcDay(since), until: '2099-01-01' },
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
    visit(cluster, 'admin', (client) => client.createUser(`tenant_${day}`));
    keys.push(
      visit(cluster, `tenant_${day}`, (client) => [client.makeTokenKey(), client.makeTokenKey()]),
    );
  });
  cluster.pass(3 * aDay);
  daily(cluster, 2, (day) =>
    visit(cluster, `tenant_${day}`, (client) => client.deleteKey(keys[day]![0]!)),
  );
  return keys;
}

describe('an exception for a family of accounts', () => {
  it('covers the same command by any of its accounts, from the first such finding', () => {
    const under = audit(tenants);
    const verdict = under();
    const [first, last] = ['tenant_0', 'tenant_1'].map((user) =>
      findingOf(verdict, 'key-deleted', user),
    );
    const wide = proposeFamilyException(last!, verdict)!;
    assert.deepEqual(Object.keys(wide.where), ['by', 'opcode', 'keyKind']);
    assert.deepEqual([wide.where.by, wide.since], ['tenant_*', first!.time]);
    const open = openIncidents(verdict).length;
    assert.deepEqual(
      [proposeException(last!), wide].map((one) => formatEffect(verdict, under(one))),
      [
        `Closes 0 incidents, silences part of 1 more, and leaves ${open} open.`,
        `Closes 1 incident and leaves ${open - 1} open.`,
      ],
    );
  });

  it('names the other accounts that its pattern matches', () => {
    const verdict = audit((cluster) => {
      visit(cluster, 'admin', (client) => client.createUser('tenant_backup'));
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
      const [own = 0] = makeKeys(cluster, 1);
      const [key = 0, wrapping = 0] = tenants(cluster)[3]!;
      visit(cluster, 'tenant_3', (client) => client.exportKey(key, wrapping));
      guess(cluster, 'tenant_4', 7);
      visit(cluster, 'tenant_4');
      visit(cluster, 'admin', (client) => client.deleteUser('tenant_5'));
      visit(cluster, 'payments_app', (client) => client.deleteKey(own));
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
    const under = audit((cluster) => {
      const [key = 0, ...wrapping] = makeKeys(cluster, 3);
      cluster.pass(aDay);
      daily(cluster, 2, (day) => exportKeys(cluster, [key], wrapping[day]!));
    });
    const exports = under().findings.filter(({ rule }) => rule.id === 'key-exported');
    const after = under(
      proposeException(exports.toSorted((one, other) => one.time - other.time)[0]!),
    );
    assert.ok(alarms(after).includes('high key-exported'));
    assert.match(formatEffect(under(), after), /^Closes 1 incident \(1 urgent\) and/);
  });

  it('does not count an incident that only loses its first finding', () => {
    const under = audit((cluster) => {
      const [key = 0, wrapping = 0] = makeKeys(cluster, 2);
      cluster.pass(aDay);
      guess(cluster, 'payments_app', 7);
      exportKeys(cluster, [key], wrapping);
    });
    const login = proposeException(findingOf(under(), 'login-after-failures', 'payments_app'));
    assert.match(
      formatEffect(under(), under(login)),
      /^Closes 0 incidents, silences part of 1 more/,
    );
  });

  it('counts a habit as closed only if the exception covers all its occasions', () => {
    const under = audit((cluster) => {
      const keys = makeKeys(cluster, 25);
      cluster.pass(20 * aDay);
      daily(cluster, 25, (day) =>
        visit(cluster, 'payments_app', (client) => client.deleteKey(keys[day]!)),
      );
    });
    const habit = findingOf(under(), 'key-deleted', 'payments_app');
    const whole = proposeException(habit);
    assert.equal([whole.where.key].flat().length, 25);
    assert.match(formatEffect(under(), under(whole)), /^Closes 1 incident and/);
    assert.match(formatEffect(under(), under({ ...whole, where: habit.subject })), /^Closes 0/);
  });
});
