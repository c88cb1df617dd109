import type { CheckpointTest } from '../../cluster/checkpoints/checkpointTest';
import type { UnprovedEvents } from '../../cluster/findings/activity/recordFacts';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { noEvent, toEventRef } from '../../cluster/record/recordLog';
import { msToUsecs, type UsecsRange } from '../../log/time/units';
import type { LogSet } from '../logSet/logSet';

/** The commands and logins that only a cache shows, in lost events that the checkpoint cannot confirm. Undefined if there are none. */
export function findUnprovedEvents(
  { logs }: LogSet,
  record: ClusterRecord,
  { unprovedRows = [], oldestFetchedMs = Infinity }: CheckpointTest,
  period: UsecsRange,
): UnprovedEvents | undefined {
  const group = logs.findIndex(({ input }) => input?.safety !== undefined);
  const lost = new Set(unprovedRows.map((row) => toEventRef(group, row)));
  if (lost.size === 0) return undefined;
  const unproved = new Set(lost);
  // Another HSM may have recorded the same command or login.
  for (const [number, { log }] of logs.entries()) {
    for (let row = 0; row < log.length; row++) {
      const event = toEventRef(number, row);
      if (lost.has(event)) continue;
      unproved.delete(record.originalOf(number, row) ?? noEvent);
      unproved.delete(record.hsmLoginOf(event)?.login.event ?? noEvent);
    }
  }
  // From CloudWatch's oldest event on, the other HSMs still show who was at work.
  const limitUsecs = Math.min(msToUsecs(oldestFetchedMs), period.to);
  const untilUsecs = [...unproved]
    .map((event) => record.usecsOf(event))
    .reduce((latest, time) => (time < limitUsecs ? Math.max(latest, time) : latest), -Infinity);
  return { events: unproved, untilUsecs };
}
