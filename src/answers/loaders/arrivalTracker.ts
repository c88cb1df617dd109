import { partitionPoint } from '../../log/collections/binarySearch';
import { msToUsecs } from '../../log/time/units';
import { settleMs } from '../../sources/cache/streamCache';
import type { Arrivals } from '../explorerModel/table/arrivals';
import type { LoadedLogs } from './logLoader';

/** The events or client lines of a stream, oldest first. */
interface TimedRows {
  readonly stream: string;
  readonly length: number;
  /** NaN for a row without a time. */
  readonly usecsAt: (row: number) => number;
}

/** Tells what Live adds from what had been read before. Streams are compared one by one, because each is delivered with its own delay. */
export class ArrivalTracker {
  arrivals: Arrivals;
  /** By stream, the time of the last row that is not new. Undefined until the logs have been read. */
  private lastOld: ReadonlyMap<string, number> | undefined;
  /** Whether Live began before the logs were read. Its first events may then be among them. */
  private hasWaited = false;

  /**
   * @param startUsecs when Live was switched on
   * @param streams those that the tab shows; undefined for all
   */
  constructor(
    private readonly startUsecs: number,
    private readonly streams: readonly string[] | undefined,
  ) {
    this.arrivals = { sinceUsecs: startUsecs, fromUsecs: startUsecs };
  }

  /** Call at the start, and whenever the logs have changed. */
  update(loaded: LoadedLogs, isReading: boolean): void {
    const shown = listTimedRows(loaded, this.streams);
    if (this.lastOld !== undefined) this.includeLateArrivals(shown, this.lastOld);
    else if (isReading || loaded.logs.length === 0) this.hasWaited = true;
    else this.begin(shown, msToUsecs(loaded.logs[0]?.readAtMs ?? Infinity));
  }

  private begin(shown: readonly TimedRows[], readAtUsecs: number): void {
    const latest = this.hasWaited ? this.startUsecs : Infinity;
    const lastTimes = shown.map(
      ({ stream, length, usecsAt }) =>
        [stream, Math.min(latest, usecsAt(length - 1) || 0)] as const,
    );
    this.lastOld = new Map(lastTimes);
    const newest = Math.max(0, ...this.lastOld.values());
    const sinceUsecs = Math.min(this.startUsecs, Math.max(readAtUsecs, newest));
    this.arrivals = {
      sinceUsecs,
      fromUsecs: Math.max(newest + 1, findEarliestArrival(sinceUsecs)),
    };
  }

  /** A stream that lags brings events that are older than another's last. The arrivals then begin with those. */
  private includeLateArrivals(
    shown: readonly TimedRows[],
    lastOld: ReadonlyMap<string, number>,
  ): void {
    const { sinceUsecs } = this.arrivals;
    for (const { stream, length, usecsAt } of shown) {
      // A stream that was not known may only have been read later, so its older rows are not new.
      const last = Math.max(lastOld.get(stream) ?? sinceUsecs, findEarliestArrival(sinceUsecs));
      const first = partitionPoint(length, (row) => !(usecsAt(row) > last));
      if (first < length && usecsAt(first) < this.arrivals.fromUsecs)
        this.arrivals = { sinceUsecs, fromUsecs: usecsAt(first) };
    }
  }
}

/** A tail goes back no further than this before the last reading. Unix µs. */
function findEarliestArrival(sinceUsecs: number): number {
  return sinceUsecs - msToUsecs(settleMs);
}

/** @param streams those to list; undefined for all */
export function listTimedRows(
  { logs, clients = [] }: LoadedLogs,
  streams: readonly string[] | undefined,
): readonly TimedRows[] {
  return [
    ...logs.map(({ origin, log }) => ({
      stream: origin,
      length: log.length,
      usecsAt: (row: number) => log.table.timeUsecs(row),
    })),
    ...clients.map(({ name, log }) => ({
      stream: name,
      length: log.length,
      usecsAt: (row: number) => msToUsecs(log.timeMs(row) ?? NaN),
    })),
  ].filter(({ stream, length }) => length > 0 && streams?.includes(stream) !== false);
}
