/** Scenarios and hand-written work for the detectors that compare an account with its past. */
import assert from 'node:assert/strict';
import {
  Activity,
  type Act,
  type ActivitySubject,
} from '../../../../../../src/cluster/findings/activity/activity';
import { AuditContext } from '../../../../../../src/cluster/findings/activity/auditContext';
import { RecordFacts } from '../../../../../../src/cluster/findings/activity/recordFacts';
import { readContext } from '../../../../../../src/cluster/findings/activity/subjects';
import type { FactRow } from '../../../../../../src/cluster/findings/activity/tables/factRow';
import type { Detector } from '../../../../../../src/cluster/findings/detect/detector';
import { readRules } from '../../../../../../src/cluster/findings/rules/readRules';
import { ClusterRecord } from '../../../../../../src/cluster/record/clusterRecord';
import { toEventRef } from '../../../../../../src/cluster/record/recordLog';
import { atOnce } from '../../../../../../src/log/collections/slices';
import { hourUsecs } from '../../../../../../src/log/time/units';
import { recordLogs } from '../../../../../fixtures/cluster/clusterStory';
import { atHour, quietContext } from '../../madeUpFindings';
import { play, times, type Scenario } from '../../scenarios/scenario';
import { contextOfScenario } from '../detections';

/** Declares a test that compares the outcome for each value of a table. */
export function tableTest<const Value>(
  title: string,
  outcomeOf: (value: Value) => unknown,
  table: readonly (readonly [value: NoInfer<Value>, expected: unknown])[],
): void {
  it(title, () => {
    assert.deepEqual(
      table.map(([value]) => [value, outcomeOf(value)]),
      table,
    );
  });
}

/** Runs one detector, and returns its findings with their text. */
export function detectorFindings<Row extends FactRow>(
  detector: Detector<Row>,
  source: Scenario | AuditContext,
) {
  const context = source instanceof AuditContext ? source : contextOfScenario(source);
  return [...detector.find(context)]
    .filter((one) => one !== undefined)
    .map((one) => {
      const wording = one.describe(one.rows);
      const why = [one.why?.(one.rows)].flat().filter(Boolean).join(' ');
      return { ...one, ...wording, ...wording.guidance, why };
    });
}

/** Like `detectorFindings`, for a scenario with exactly one detection. */
export function onlyFinding<Row extends FactRow>(
  detector: Detector<Row>,
  source: Scenario | AuditContext,
) {
  const all = detectorFindings(detector, source);
  assert.equal(all.length, 1, `Found ${all.length}: ${all.map((one) => one.headline).join('; ')}`);
  return all[0]!;
}

/** Audits only the time before `scenario` ends, in a log that also has what happens `later`. */
export function contextBefore(scenario: Scenario, later: Scenario): AuditContext {
  let end = Infinity;
  const { events } = play((cluster) => {
    scenario(cluster);
    end = Number(cluster.now);
    cluster.pass(60);
    later(cluster);
  });
  const facts = atOnce(RecordFacts.read(new ClusterRecord(recordLogs(events)), -Infinity, end));
  return atOnce(readContext(facts, readRules('{}')));
}

/** The time `hours` after the start of a Monday that is long after the quiet cluster's log. Unix µs. */
export function onHour(hours: number): number {
  return atHour(6 * 24) + Math.round(hours * hourUsecs);
}

/** The hours in [from, to), at intervals of `minutes`. */
export function hoursBetween(from: number, to: number, minutes = 60): number[] {
  return times(Math.ceil(((to - from) * 60) / minutes), (index) => from + (index * minutes) / 60);
}

/** Work on session keys at some hours, counted as by `onHour`. */
export function workAt(
  subject: ActivitySubject,
  hours: readonly number[],
  verb: Act['verb'] = 'create',
): Activity {
  const work = new Activity(quietContext().facts, subject, { verb, object: 'session keys' });
  for (const one of hours.toSorted((a, b) => a - b)) work.add(toEventRef(0, 0), onHour(one));
  return work;
}

/** A quiet cluster with only this work, whose log is known up to an hour. */
export function contextWithWork(work: readonly Activity[], end = 0): AuditContext {
  const { facts, history, thresholds } = contextOfScenario(() => undefined);
  const readAtUsecs = onHour(end) + thresholds.deliveryDelay;
  const input = { facts, history, rules: readRules('{}'), families: new Map(), readAtUsecs };
  return new AuditContext(input, work, work);
}
