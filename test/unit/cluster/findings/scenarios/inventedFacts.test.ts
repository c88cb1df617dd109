import assert from 'node:assert/strict';
import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import { defaultRules } from '../../../../../src/cluster/findings/rules/rule';
import { decideGate } from '../../../../../src/cluster/findings/verdict';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { AuditLog } from '../../../../../src/log/table/auditLog';
import { recordLogs } from '../../../../fixtures/cluster/clusterStory';
import { opcodes } from '../../../../../generators/sample/codes';
import { newerForm } from '../../../../../generators/sample/eventText';
import {
  daySeconds,
  alarms,
  hourSeconds,
  writeCommand,
  daily,
  auditScenario,
  makeKeys,
  play,
  auditEvents,
  asUser,
} from './scenario';

describe('the audit', () => {
  it('does not treat the user id on a new HSM’s own commands as a sender', () => {
    const cluster = play((simulated) => {
      asUser(simulated, 'admin');
      const hsm = simulated.join('hsm-ddddddddddd', newerForm, 0x09);
      const sessionHandle = hsm.handle(0, 1);
      hsm.write({ usecs: simulated.now, opcode: opcodes.generateKeyKey, sessionHandle, userId: 1 });
    });
    const row = cluster.hsms[3]!.events.findIndex(({ opcode }) => opcode === 'CN_GEN_KEY_ENC_KEY');
    assert.equal(new ClusterRecord(recordLogs(cluster.events)).senderAt(3, row).name, undefined);
  });

  it('does not treat an HSM’s clock records as commands', () => {
    const opcode = { name: 'CN_TIME_RECORD', code: 0xeee2 };
    const { events } = play((cluster) => writeCommand(cluster, opcode, 0));
    const rulesWith = (logType: string): readonly string[] => {
      const withLogType = (text: string): string =>
        text.includes(opcode.name) ? text.replace(/(Log type\s*: ).*/, `$1${logType}`) : text;
      return alarms(
        auditEvents(
          events.map((hsmEvents) =>
            hsmEvents.map((one) => ({ ...one, text: withLogType(one.text) })),
          ),
        ),
      );
    };
    assert.deepEqual(rulesWith('MINIMAL_LOG_ENTRY (0)'), ['medium unknown-command']);
    assert.deepEqual(rulesWith('TIME_INFO_LOG (16)'), []);
  });

  it('lists no routine of logins if nearly all of them belong to incidents', () => {
    const { routine } = auditScenario((cluster) => {
      const [wrapping = 0, exported = 0, deleted = 0] = makeKeys(cluster, 3);
      asUser(cluster, 'signing_app');
      cluster.pass(18 * daySeconds);
      asUser(cluster, 'signing_app', (client) => client.exportKey(exported, wrapping));
      cluster.pass(5 * daySeconds);
      asUser(cluster, 'signing_app', (client) => client.deleteKey(deleted));
    });
    const logins = routine.find(({ user, verb }) => user === 'signing_app' && verb === 'login');
    assert.equal(logins, undefined);
  });

  it('does not compare HSMs that it guesses from a mixed file, but fails the gate for their gaps', () => {
    const { events, now } = play((cluster) =>
      daily(cluster, 3, () => {
        for (let hour = 0; hour < 4; hour++) {
          asUser(cluster, 'signing_app');
          cluster.pass(hourSeconds);
        }
      }),
    );
    const end = now - BigInt(2 * daySeconds * 1e6);
    const left = events.map((log, at) =>
      log.filter(({ usecs, sequence }) => at !== 1 || (usecs < end && sequence !== 4)),
    );
    assert.deepEqual(alarms(auditEvents(left)).toSorted(), [
      'high events-missing',
      'high hsm-silent',
    ]);

    const pasted = left.flat().sort((one, other) => Number(one.usecs - other.usecs));
    const { table } = AuditLog.of(pasted.map(({ text }) => `${text}\n\n`).join(''));
    const record = new ClusterRecord([{ table, name: 'pasted.log' }]);
    const verdict = atOnce(buildVerdict(record, defaultRules.rules));
    assert.deepEqual([alarms(verdict), decideGate(verdict, 'high')], [[], 'fail']);
    assert.ok(verdict.notTested.some(({ rule }) => rule.id === 'hsm-silent'));
  });
});
