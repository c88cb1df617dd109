import { OutcomeCode } from '../../log/event/outcome';
import type { NamedLog, LogRow } from '../input/namedLog';

export interface EventTally {
  readonly events: number;
  readonly failures: number;
  /** The earliest and the latest time, Unix µs; infinite if no event has one. */
  readonly firstUsecs: number;
  readonly lastUsecs: number;
}

export function tallyEvents(
  logs: readonly Pick<NamedLog, 'log'>[],
  events: Iterable<LogRow>,
): EventTally {
  const tally = { events: 0, failures: 0, firstUsecs: Infinity, lastUsecs: -Infinity };
  for (const { log, row } of events) {
    const table = logs[log]?.log.table;
    if (table === undefined) continue;
    tally.events++;
    if (table.outcome(row) === OutcomeCode.failure) tally.failures++;
    const time = table.timeUsecs(row);
    if (time < tally.firstUsecs) tally.firstUsecs = time;
    if (time > tally.lastUsecs) tally.lastUsecs = time;
  }
  return tally;
}
