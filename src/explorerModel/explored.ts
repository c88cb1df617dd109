import type { EventColumn } from '../audit/decoded/decodedColumns';
import type { ClusterRecord } from '../audit/record/clusterRecord';
import { lastNotAbove } from '../audit/record/numberList';
import type { ExploredClients } from './client/clientSelection';
import type { Clock } from './clock';
import type { Reading } from './coverage';
import type { EventColumns } from './eventColumns';
import type { ExploredLog } from './exploredLog';
import type { MissingEvents } from './missingEvents';
import type { SeriousFinding } from './seriousFindings';
import type { Overview } from './shown';
import type { KindCounts } from './valueCounts';

/** What only those know who read the logs. */
export interface ExplorerState extends Reading {
  readonly live: Overview['live'];
  /** Columns behind the explorer's own. */
  readonly columns?: readonly EventColumn[];
}

/** All that is known of the logs, whatever is searched for. */
export interface Explored {
  readonly logs: readonly ExploredLog[];
  readonly events: EventColumns;
  readonly clients: ExploredClients;
  /** How many events there are of each kind. */
  readonly counts: KindCounts;
  /** Undefined until the logs are explained. */
  readonly record: ClusterRecord | undefined;
  readonly missing: readonly MissingEvents[];
  readonly ruleFindings: readonly SeriousFinding[];
  /** Whether the rules have been checked on these logs, if only when they were shorter. */
  readonly isJudged: boolean;
  readonly state: ExplorerState;
  readonly clock: Clock;
}

/** The first and the last time of all events and client rows, Unix µs; undefined if none has a time. */
export function timeEnds({ events, clients }: Explored): readonly [number, number] | undefined {
  const ends = [events.columns.times.subarray(0, events.length), clients.rows.times]
    .flatMap((times) => {
      const untimed = lastNotAbove(times.length, (place) => times[place] ?? 0, -Infinity);
      return [times[untimed + 1] ?? NaN, times.at(-1) ?? NaN];
    })
    .filter(Number.isFinite);
  return ends.length === 0 ? undefined : [Math.min(...ends), Math.max(...ends)];
}
