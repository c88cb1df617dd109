/** Runs a detector alone, so that no other detector or later stage hides what it finds. */
import assert from 'node:assert/strict';
import type { AuditContext } from '../../../../../src/cluster/findings/activity/auditContext';
import { RecordFacts } from '../../../../../src/cluster/findings/activity/recordFacts';
import { readContext } from '../../../../../src/cluster/findings/activity/subjects';
import type { Detection, Detector } from '../../../../../src/cluster/findings/detect/detector';
import { readRules } from '../../../../../src/cluster/findings/rules/readRules';
import { ClusterRecord } from '../../../../../src/cluster/record/clusterRecord';
import { atOnce } from '../../../../../src/log/collections/slices';
import { recordLogs } from '../../../../fixtures/cluster/clusterStory';
import type { SimulatedCluster } from '../../../../fixtures/cluster/simulatedCluster';
import { daySeconds, play, times, asUser, type Scenario } from '../scenarios/scenario';
import { unrelatedTunings } from './unrelatedThresholds';
import { markAsParts } from '../../../../fixtures/cluster/partialLogs';

export const user = 'payments_app';

export interface Options {
  readonly rules?: object;
  readonly isPart?: boolean;
}

function recordOf(scenario: Scenario): ClusterRecord {
  return new ClusterRecord(recordLogs(play(scenario).events));
}

export function contextOfScenario(
  source: Scenario | ClusterRecord,
  { rules = {}, isPart = false }: Options = {},
): AuditContext {
  const whole = source instanceof ClusterRecord ? source : recordOf(source);
  const record = isPart ? new ClusterRecord(markAsParts(whole.logs, isPart)) : whole;
  const facts = atOnce(RecordFacts.read(record, -Infinity, Infinity));
  return atOnce(readContext(facts, readRules(JSON.stringify(rules)), undefined));
}

export function detections(
  detector: Detector,
  source: Scenario | ClusterRecord,
  options?: Options,
): readonly Detection[] {
  return [...detector.find(contextOfScenario(source, options))].filter((one) => one !== undefined);
}

/** The rule of each detection, its reasons for a lower level, and `ongoing` if it is. */
export function detectionSummary(
  detector: Detector,
  source: Scenario | ClusterRecord,
  options?: Options,
): string {
  return detections(detector, source, options)
    .map(({ rule, lowered = [], isOngoing }) =>
      [rule, ...lowered, isOngoing && 'ongoing'].filter(Boolean).join(' '),
    )
    .join(', ');
}

/**
 * Declares tests that play a scenario for each value of a table, and compare what one detector finds.
 * It must find the same when the thresholds of other rules are tuned.
 */
export function casesOf(detector: Detector) {
  return <Value>(
    title: string,
    scenario: (cluster: SimulatedCluster, value: Value) => unknown,
    table: readonly (readonly [value: Value, expected: string])[],
    options?: Options,
  ): void => {
    it(title, () => {
      const records = table.map(([value]) => recordOf((cluster) => scenario(cluster, value)));
      const summariesWith = (tunedOptions?: Options) =>
        table.map(([value], at) => [value, detectionSummary(detector, records[at]!, tunedOptions)]);
      assert.deepEqual(summariesWith(options), table);
      for (const tuning of unrelatedTunings(detector)) {
        const rules: { thresholds?: object } = options?.rules ?? {};
        const thresholds = { ...rules.thresholds, ...tuning };
        const found = summariesWith({ ...options, rules: { ...rules, thresholds } });
        assert.deepEqual({ tuning, found }, { tuning, found: table });
      }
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
  every(cluster, daySeconds, days, () => asUser(cluster, name));
}

/** Removes the events that the first HSM logs during some work. */
export function loseEvents(cluster: SimulatedCluster, work: () => unknown): void {
  const { events } = cluster.hsms[0]!;
  const { length } = events;
  work();
  events.length = length;
}
