import type { CheckpointTest } from '../../cluster/checkpoints/checkpointTest';
import type { ClusterRecord } from '../../cluster/record/clusterRecord';
import { type EventRef, noEvent, toEventRef } from '../../cluster/record/recordLog';
import type { LogSet } from '../logSet/logSet';

/** The commands and logins that only a cache shows, in lost events that the checkpoint cannot confirm. */
export function findUnprovedEvents(
  { logs }: LogSet,
  record: ClusterRecord,
  { unprovedRows = [] }: Partial<CheckpointTest> = {},
): ReadonlySet<EventRef> {
  const group = logs.findIndex(({ input }) => input?.safety !== undefined);
  const lost = new Set(unprovedRows.map((row) => toEventRef(group, row)));
  if (lost.size === 0) return lost;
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
  return unproved;
}
