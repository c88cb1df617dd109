/** A cluster, made-up CloudTrail calls about it, and what an audit says about them. */
import assert from 'node:assert/strict';
import type { SimulatedCluster } from '../../fixtures/cluster/simulatedCluster';
import { schemaFaults } from '../../fixtures/reportSchema';
import { daySeconds, daily, play, asUser } from '../cluster/findings/scenarios/scenario';

export const ownCluster = 'cluster-callstestab2';
export const otherCluster = 'cluster-otherstore22';
const callRules = /^(backup-|cluster-cloned|last-hsm|hsm-changed|call-refused)/;
export const arnOf = (backup: string): string =>
  `arn:aws:cloudhsm:eu-west-3:111122223333:backup/${backup}`;
export const ram = { eventSource: 'ram.amazonaws.com' };

export const dailyLogins = (days: number) => (cluster: SimulatedCluster) =>
  daily(cluster, days, () => asUser(cluster, 'payments_app'));
export const steadyCluster = play(dailyLogins(20));
export const startMs = Number(steadyCluster.hsms[0]!.events[0]!.usecs / 1000n);

/** @param day counted from the first event of the logs */
export function trailCall(
  day: number,
  eventName: string,
  request: unknown,
  response?: object,
  more?: object,
) {
  const eventTime = new Date(startMs + day * daySeconds * 1000).toISOString();
  return {
    eventVersion: '1.11',
    userIdentity: { userName: 'mallory' } as object,
    eventSource: 'cloudhsm.amazonaws.com',
    sourceIPAddress: '192.0.2.1',
    ...{ eventTime, eventName, requestParameters: request, responseElements: response ?? null },
    eventID: `${eventName} ${eventTime} ${JSON.stringify([request, response])}`,
    ...more,
  };
}

export const deleteBackupCall = (
  day: number,
  backupId: string,
  clusterId = ownCluster,
  more?: object,
) => trailCall(day, 'DeleteBackup', { backupId }, { backup: { clusterId } }, more);

export function parseAudit(output: string) {
  assert.deepEqual(schemaFaults('audit', output), []);
  type Row = Record<'rule' | 'level' | 'sentence' | 'reason' | 'who' | 'what', string>;
  const report = JSON.parse(output) as Record<'findings' | 'notTested' | 'routine', Row[]>;
  const findingsOf = (rules: RegExp): readonly string[] =>
    report.findings
      .filter(({ rule }) => rules.test(rule))
      .map(({ level, sentence }) => `${level}: ${sentence}`)
      .sort();
  return {
    findingsOf,
    findings: findingsOf(callRules),
    serious: findingsOf(callRules).filter((line) => !line.startsWith('low')),
    routine: report.routine.map(({ who, what }) => `${who} ${what}`),
    untested: report.notTested.filter(({ rule }) => callRules.test(rule)),
  };
}
