import assert from 'node:assert/strict';
import { listLockedAtEnd } from '../../../../../src/cluster/findings/activity/shutOutUsers';
import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import { defaultRules } from '../../../../../src/cluster/findings/rules/rule';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { opcodes } from '../../../../../generators/sample/codes';
import { hsmNames, recordLogs } from '../../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import {
  alarms,
  asUser,
  daily,
  guessPassword,
  hourSeconds,
  makeKeys,
  play,
  type Scenario,
  times,
  writeCommand,
} from './scenario';

/** A month of daily exports, in whose last week the second of three HSMs was not fetched. */
function auditWithoutSecondHsm(scenario: Scenario): Verdict {
  let from = 0;
  const { events } = play((cluster) => {
    const [wrapping = 0] = makeKeys(cluster, 1);
    const work = (): void =>
      asUser(cluster, 'signing_app', (client) => client.exportKey(client.makeTokenKey(), wrapping));
    daily(cluster, 24, work);
    from = Number(cluster.now) - 1;
    daily(cluster, 3, work);
    daily(cluster, 1, () => scenario(cluster));
    daily(cluster, 3, work);
  });
  return auditWithout(events, hsmNames.second, from);
}

function auditWithout(events: SimulatedCluster['events'], hsm: string, from: number): Verdict {
  const fetched = events.map((own) => own.filter((one) => one.hsm !== hsm || one.usecs < from));
  const leftOut = [{ cause: 'unfetched', hsm, from, to: Infinity }] as const;
  const record = new ClusterRecord(recordLogs(fetched).map((log) => ({ ...log, leftOut })));
  return atOnce(buildVerdict(record, defaultRules.rules));
}

describe('while one HSM is not fetched, the logs of the others', () => {
  it('show that refused logins have ended in a login', () => {
    const verdict = auditWithoutSecondHsm((cluster) => {
      guessPassword(cluster, 'signing_app', 5);
      asUser(cluster, 'signing_app');
    });
    assert.deepEqual(alarms(verdict), ['high login-after-failures']);
  });

  it('show that a client has taken up its new password', () => {
    const verdict = auditWithoutSecondHsm((cluster) => {
      asUser(cluster, 'security_officer', (client) => client.changePassword('signing_app'));
      guessPassword(cluster, 'signing_app', 4);
      asUser(cluster, 'signing_app');
    });
    assert.deepEqual(alarms(verdict), []);
  });

  it('do not show that commands which failed days ago are still failing', () => {
    const verdict = auditWithoutSecondHsm((cluster) =>
      times(12, () => writeCommand(cluster, opcodes.wrapKey, 7, 0x85)),
    );
    assert.deepEqual(alarms(verdict), ['medium failed-commands']);
  });

  it('do not show that failures have ended, if only that HSM logged them', () => {
    let from = 0;
    const { events } = play((cluster) => {
      times(12, () => writeCommand(cluster, opcodes.generateKey, 7, 0x85));
      guessPassword(cluster, 'nobody', 12);
      from = Number(cluster.now);
      daily(cluster, 3, () => asUser(cluster, 'signing_app'));
    });
    const { findings } = auditWithout(events, hsmNames.first, from);
    assert.deepEqual(findings.flatMap(({ rule, isOngoing }) => (isOngoing ? rule.id : [])).sort(), [
      'failed-commands',
      'refused-logins',
    ]);
  });

  it('show that a user is locked', () => {
    const { facts } = auditWithoutSecondHsm((cluster) => guessPassword(cluster, 'archive_app', 8));
    assert.deepEqual(
      listLockedAtEnd(facts).map(({ name }) => name),
      ['archive_app'],
    );
  });

  it('show a long login', () => {
    const verdict = auditWithoutSecondHsm((cluster) =>
      asUser(cluster, 'signing_app', () => cluster.pass(6 * hourSeconds)),
    );
    assert.deepEqual(alarms(verdict), ['medium long-login']);
  });

  it('show an export that lacks the wrapping key of its routine', () => {
    const verdict = auditWithoutSecondHsm((cluster) =>
      asUser(cluster, 'signing_app', (client) =>
        client.exportKey(client.makeTokenKey(), undefined),
      ),
    );
    assert.deepEqual(alarms(verdict), ['high key-exported']);
  });
});
