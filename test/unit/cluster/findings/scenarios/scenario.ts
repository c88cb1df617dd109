import { buildVerdict } from '../../../../../src/cluster/findings/findings';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import type { Verdict } from '../../../../../src/cluster/findings/verdict';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { recordLogs, smallCluster } from '../../../../fixtures/cluster/clusterStory';
import type { SimulatedClient } from '../../../../fixtures/cluster/simulatedClient';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import type { KnownEvent } from '../../../../fixtures/cluster/simulatedHsm';
import { namedListings } from '../../../../fixtures/listings';
import type { Coded } from '../../../../../generators/sample/eventText';
import { type AuditScope, markAsParts } from '../../../../fixtures/cluster/partialLogs';

/** In seconds, as the simulator counts. */
export const hourSeconds = 3600;
export const daySeconds = 24 * hourSeconds;

export type Scenario = (cluster: SimulatedCluster) => unknown;

/** Plays a scenario on the small cluster, two days after its set-up. */
export function play(scenario: Scenario): SimulatedCluster {
  const cluster = smallCluster(1, false);
  cluster.pass(2 * daySeconds);
  scenario(cluster);
  // Give every HSM later events.
  for (const hsm of cluster.members) cluster.backUp(hsm);
  return cluster;
}

export function auditEvents(
  events: readonly (readonly KnownEvent[])[],
  rules: object | string = {},
  scope?: AuditScope,
): Verdict {
  const text = typeof rules === 'string' ? rules : JSON.stringify(rules);
  const record = new ClusterRecord(markAsParts(recordLogs(events), scope?.isPart));
  return atOnce(buildVerdict(record, readRules(text), scope));
}

export function auditScenario(
  scenario: Scenario,
  rules?: object | string,
  scope?: AuditScope,
): Verdict {
  return auditEvents(play(scenario).events, rules, scope);
}

/** @param files the text of each listing, by the name of its file */
export function auditWithListings(
  { events }: Pick<SimulatedCluster, 'events'>,
  files: Readonly<Record<string, string>>,
  rules: object = {},
  scope?: AuditScope,
): Verdict {
  const listings = namedListings(files);
  const logs = markAsParts(recordLogs(events), scope?.isPart);
  const record = atOnce(ClusterRecord.buildInSteps(logs, undefined, 'all', listings));
  return atOnce(buildVerdict(record, readRules(JSON.stringify(rules)), scope));
}

/** The open findings of level medium or higher, in rank order: `high key-exported`. */
export function alarms({ findings }: Verdict): readonly string[] {
  return findings
    .filter(({ level, exception, review }) => level !== 'low' && !exception && !review)
    .map(({ level, rule }) => `${level} ${rule.id}`);
}

/** Logs in, works and logs out. */
export function asUser<Result>(
  cluster: SimulatedCluster,
  user: string,
  work?: (client: SimulatedClient) => Result,
): Result {
  const client = cluster.connect(cluster.hsms[0]).logIn(user);
  const result = work?.(client);
  client.leave();
  return result as Result;
}

export function times<Result>(count: number, work: (index: number) => Result): Result[] {
  return Array.from({ length: count }, (_, index) => work(index));
}

/** Does something at the same time on each of some days, and ends a day after the last. */
export function daily(
  cluster: SimulatedCluster,
  days: number,
  work: (day: number) => unknown,
): void {
  const start = cluster.now;
  times(days, (day) => {
    work(day);
    cluster.now = start + BigInt((day + 1) * daySeconds * 1e6);
  });
}

/** Like `daily`, from 09:00 UTC on the next Monday. */
export function onDays(
  cluster: SimulatedCluster,
  days: number,
  work: (day: number, isWeekend: boolean) => unknown,
): void {
  const [weekUsecs, mondayUsecs] = [
    BigInt(7 * daySeconds * 1e6),
    BigInt((4 * daySeconds + 9 * hourSeconds) * 1e6),
  ];
  cluster.now += weekUsecs - ((cluster.now - mondayUsecs) % weekUsecs);
  daily(cluster, days, (day) => work(day, day % 7 >= 5));
}

export function makeKeys(cluster: SimulatedCluster, count: number): readonly number[] {
  return asUser(cluster, 'payments_app', (client) => times(count, () => client.makeTokenKey()));
}

export function exportKeys(
  cluster: SimulatedCluster,
  keys: readonly number[],
  wrapping: number,
): void {
  asUser(cluster, 'payments_app', (client) => {
    for (const key of keys) client.exportKey(key, wrapping);
  });
}

export function guessPassword(cluster: SimulatedCluster, user: string, count: number): void {
  times(count, () => cluster.tryPassword(user, cluster.hsms[0]!));
}

/** Writes a command that the simulated client lacks, on a connection whose login is not in the log. */
export function writeCommand(
  cluster: SimulatedCluster,
  opcode: Coded,
  key: number,
  code?: number,
): void {
  const hsm = cluster.hsms[0]!;
  hsm.write({
    usecs: cluster.now,
    opcode,
    sessionHandle: hsm.handle(900, 3),
    details: { kind: 'keys', secret: key, public: 0 },
    ...(code !== undefined && { response: { code, verdict: 'error', text: 'Refused' } }),
  });
  cluster.pass(5);
}
