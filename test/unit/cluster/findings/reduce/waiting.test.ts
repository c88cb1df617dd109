import assert from 'node:assert/strict';
import type { Act } from '../../../../../src/cluster/findings/activity/activity';
import type { AuditContext } from '../../../../../src/cluster/findings/activity/auditContext';
import type { Finding } from '../../../../../src/cluster/findings/detect/finding';
import { dropWaiting } from '../../../../../src/cluster/findings/reduce/waiting';
import { opcodes } from '../../../../../generators/sample/codes';
import { activity, atHour, finding, summaries } from '../madeUpFindings';
import {
  writeCommand,
  daily,
  exportKeys,
  auditScenario,
  makeKeys,
  asUser,
} from '../scenarios/scenario';
import { contextWithLimits } from '../madeUpContext';

describe('while the events of an HSM are late', () => {
  const reportedFindings = (...findings: Finding[]) =>
    summaries(dropWaiting(findings, contextWithLimits({ caughtUpUsecs: atHour(10) })));

  it('a silence is held back, unless it began before that HSM’s events stopped', () => {
    const silence = (hours: number) =>
      finding('routine-stopped', [1], { question: 'stopped', beganUsecs: atHour(hours) });
    assert.deepEqual(
      [reportedFindings(silence(9.99)), reportedFindings(silence(10))],
      [['medium routine-stopped 1'], []],
    );
  });

  it('an insertion or a missing approval is reported only up to that HSM’s last event', () => {
    assert.deepEqual(
      reportedFindings(
        finding('key-inserted', [10, 10.01]),
        finding('user-without-quorum', [9, 11]),
        finding('key-inserted', [11]),
      ),
      ['medium key-inserted 10', 'high user-without-quorum 9'],
    );
  });

  it('a finding that needs only one HSM’s log is reported at once', () => {
    const logins = { activity: activity('app', 'login', 'session keys') };
    assert.deepEqual(
      reportedFindings(finding('hsm-restarted', [11]), finding('flood', [11], logins)),
      ['medium hsm-restarted 11', 'medium flood 11'],
    );
  });

  /** Whether the last act of a kind waits, if the events stopped so many seconds before it. */
  const isHeldBack = (context: AuditContext, verb: Act['verb'], seconds: number) => {
    const acts = context.activitiesOf('payments_app').find((one) => one.verb === verb)!;
    const last = finding('surge', [acts.rowAt(acts.count - 1)], { activity: acts });
    return (
      dropWaiting(
        [last],
        contextWithLimits({ caughtUpUsecs: acts.lastUsecs - seconds * 1e6 }, context),
      ).length === 0
    );
  };

  /** Each day's export comes an hour after its key or its wrapping key was copied in. */
  const exportContext = (days: number, fresh: 'key' | 'wrapping key') =>
    auditScenario((cluster) => {
      const [old] = makeKeys(cluster, 1);
      daily(cluster, days, (day) => {
        const copy = 9000 + day;
        writeCommand(cluster, opcodes.insertMaskedObject, copy);
        cluster.pass(3600);
        if (fresh === 'key') exportKeys(cluster, [copy], old!);
        else exportKeys(cluster, [old!], copy);
      });
    }).context;

  for (const fresh of ['key', 'wrapping key'] as const)
    it(`a routine export is held back only if its ${fresh} appeared after that HSM’s last event`, () => {
      const context = exportContext(8, fresh);
      assert.deepEqual(
        [isHeldBack(context, 'export', 7200), isHeldBack(context, 'export', 60)],
        [true, false],
      );
    });

  it('an export that is not routine is reported at once, however new its key', () =>
    assert.equal(isHeldBack(exportContext(1, 'key'), 'export', 7200), false));

  it('a new session key is held back unless its own connection has deleted it', () => {
    const { context } = auditScenario((cluster) => {
      asUser(cluster, 'payments_app', (client) => client.deleteKey(client.makeSessionKey()));
      asUser(cluster, 'signing_app', (client) => client.makeSessionKey());
    });
    const isCreationHeldBack = (user: string) => {
      const acts = context.activitiesOf(user).find(({ verb }) => verb === 'create')!;
      const created = finding('session-keys', acts.rows(), {
        activity: activity(user, 'create', 'session keys'),
      });
      return (
        dropWaiting([created], contextWithLimits({ caughtUpUsecs: acts.firstUsecs - 1 }, context))
          .length === 0
      );
    };
    assert.deepEqual(['payments_app', 'signing_app'].map(isCreationHeldBack), [false, true]);
  });
});
