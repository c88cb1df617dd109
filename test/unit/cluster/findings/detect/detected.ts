/** Runs a detector alone, so that no other detector or later stage hides what it finds. */
import assert from 'node:assert/strict';
import type { AuditContext } from '../../../../../src/cluster/findings/activity/auditContext';
import { RecordFacts } from '../../../../../src/cluster/findings/activity/recordFacts';
import { readContext } from '../../../../../src/cluster/findings/activity/subjects';
import type { Detection, Detector } from '../../../../../src/cluster/findings/detect/detector';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/slices';
import { recordLogs } from '../../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { aDay, play, times, visit, type Scenario } from '../scenarios/scenario';

export const user = 'payments_app';

export interface Options {
  readonly rules?: object;
  readonly isPart?: boolean;
}

export function contextOf(
  happens: Scenario,
  { rules = {}, isPart = false }: Options = {},
): AuditContext {
  const record = new ClusterRecord(recordLogs(play(happens).events));
  const facts = atOnce(RecordFacts.read(record, -Infinity, Infinity, isPart));
  return atOnce(readContext(facts, readRules(JSON.stringify(rules)), undefined));
}

export function detections(
  detector: Detector,
  happens: Scenario,
  options?: Options,
): readonly Detection[] {
  return [...detector.find(contextOf(happens, options))].filter((one) => one !== undefined);
}

/** The rule of each detection, its reasons for a lower level, and `ongoing` if it is. */
export function detected(detector: Detector, happens: Scenario, options?: Options): string {
  return detections(detector, happens, options)
    .map(({ rule, lowered = [], isOngoing }) =>
      [rule, ...lowered, isOngoing && 'ongoing'].filter(Boolean).join(' '),
    )
    .join(', ');
}

/** Declares tests that play a scenario for each value of a table, and compare what one detector finds. */
export function casesOf(detector: Detector) {
  return <Value>(
    title: string,
    happens: (cluster: SimulatedCluster, value: Value) => unknown,
    table: readonly (readonly [value: Value, expected: string])[],
    options?: Options,
  ): void => {
    it(title, () => {
      const found = table.map(([value]) => [
        value,
        detected(detector, (cluster) => happens(cluster, value), options),
      ]);
      assert.deepEqual(found, table);
    });
  };
}

/** Does something at even intervals, and ends right after the last time. */
export function every(
  cluster: SimulatedCluster,
  seconds: number,
  count: number,
  work: (index: number) => unknown,
): void {
  const start = cluster.now;
  times(count, (index) => {
    cluster.now = start + BigInt(Math.round(index * seconds * 1e6));
    work(index);
  });
}

export function logInDaily(cluster: SimulatedCluster, days: number, name = user): void {
  every(cluster, aDay, days, () => visit(cluster, name));
}

/** Removes the events that the first HSM logs during some work. */
export function lose(cluster: SimulatedCluster, work: () => unknown): void {
  const { events } = cluster.hsms[0]!;
  const { length } = events;
  work();
  events.length = length;
}
