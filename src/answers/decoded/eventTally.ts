import { OutcomeCode } from '../../log/event/outcome';
import type { NamedLog, LogRow } from '../input/namedLog';

export interface EventTally {
  readonly events: number;
  readonly failures: number;
  /** The earliest and the latest time, Unix µs; infinite if no event has one. */
  readonly first: number;
  readonly last: number;
}

export function tallyEvents(
  logs: readonly Pick<NamedLog, 'log'>[],
  events: Iterable<LogRow>,
): EventTally {
  const tally = { events: 0, failures: 0, first: Infinity, last: -Infinity };
  for (const { log, row } of events) {
    const table = logs[log]?.log.table;
    if (table === undefined) continue;
    tally.events++;
    if (table.outcome(row) === OutcomeCode.failure) tally.failures++;
    const time = table.time(row);
    if (time < tally.first) tally.first = time;
    if (time > tally.last) tally.last = time;
  }
  return tally;
}
