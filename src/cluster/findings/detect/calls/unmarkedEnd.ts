import { placeOf } from '../../../record/recordLog';
import { hsmOf } from '../../../record/replay/startEvents';
import type { Hsm, Turn } from '../../../record/tables/hsms';
import type { RecordFacts } from '../../activity/recordFacts';

/** The end of an HSM that CloudTrail shows and its log does not, at its last event. */
export function unmarkedEnd(facts: RecordFacts, hsm: Hsm): Turn | undefined {
  const time = facts.endOf(hsm);
  if (time > facts.end) return undefined;
  for (const [number, log] of facts.record.logs.entries())
    for (let row = log.table.length - 1; row >= 0; row--)
      if (log.table.time(row) === hsm.last && hsmOf(log, row) === hsm.name)
        return { what: 'end', time, place: placeOf(number, row) };
  return undefined;
}
