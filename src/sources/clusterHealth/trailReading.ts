import * as l10n from '@vscode/l10n';
import { changeNames } from '../../log/reference/trailEvents';
import { formatKeptRecord } from '../../log/trail/keptRecord';
import { isCloudHsmEvent, parseTrailEvent, type TrailEvent } from '../../log/trail/trailEvent';
import { findTrailRecords } from '../../log/trail/trailRecords';
import { isoTime } from '../../log/time/moments';
import type { MsRange } from '../../log/time/units';
import type { HealthSource, TrailOptions } from '../model/healthSource';
import type { LookedUpCall } from './callResult';

/** CloudTrail events, newest first. */
export interface TrailReading {
  readonly events: readonly LookedUpCall[];
  /**
   * Before this time (Unix ms), only the newest mutating events were read. Undefined if everything
   * was read.
   */
  readonly cutAtMs: number | undefined;
  /** Event names that were not fully searched before `cutAtMs`. All of them if none was requested. */
  readonly partNames: readonly string[];
  /** The error that interrupted the read, if any. */
  readonly cause: unknown;
}

/**
 * Reads CloudHSM's CloudTrail events. A monitor that lists clusters every minute fills every page,
 * so past the page limit only mutating events are requested, by name. Other services use the same
 * names, so each name can take several pages.
 * @param range defaults to the whole history
 * @param maxPages 50 events each, at two pages per second
 */
export async function lookUpTrailEvents(
  health: Pick<HealthSource, 'trail'>,
  { range, signal }: Pick<TrailOptions, 'range' | 'signal'>,
  maxPages: number,
): Promise<TrailReading> {
  const events: LookedUpCall[] = [];
  let cutAtMs: number | undefined;
  const part = { ...(range && { range }), ...(signal && { signal }) };
  try {
    let pages = 0;
    for await (const { records, hasMore } of health.trail(part)) {
      events.push(...records.flatMap(parseCalls));
      pages += 1;
      if (pages < maxPages || !hasMore) continue;
      cutAtMs = oldest(events);
      break;
    }
  } catch (cause) {
    signal?.throwIfAborted();
    return { events, cutAtMs: oldest(events), partNames: changeNames, cause };
  }
  if (cutAtMs === undefined) return { events, cutAtMs, partNames: [], cause: undefined };
  const before = { from: range?.from ?? 0, to: cutAtMs + 1 };
  const changes = await lookUpChanges(health, before, signal, new Set(events.map(({ id }) => id)));
  return { ...changes, events: [...events, ...changes.events], cutAtMs };
}

/** Returns a warning if not even one kind of mutating event was fully read before `cutAtMs`. */
export function unreadTrailWarning({
  cutAtMs,
  partNames,
}: Pick<TrailReading, 'cutAtMs' | 'partNames'>): string | undefined {
  return cutAtMs !== undefined && partNames.length === changeNames.length
    ? l10n.t('Not all that CloudTrail has before {0} was read.', isoTime(cutAtMs))
    : undefined;
}

/** Limits per event name: CloudHSM events found, and pages scanned across all services. */
const enoughOfName = 50;
const maxPagesOfName = 4;

/**
 * On failure, returns the events so far and the names still unread.
 * @param known IDs of events to skip
 */
async function lookUpChanges(
  health: Pick<HealthSource, 'trail'>,
  range: MsRange,
  signal: AbortSignal | undefined,
  known: ReadonlySet<string | undefined>,
): Promise<Pick<TrailReading, 'events' | 'partNames' | 'cause'>> {
  const events: LookedUpCall[] = [];
  const partNames = new Set<string>(changeNames);
  let cause: unknown;
  try {
    for (const name of changeNames) {
      let pages = 0;
      let found = 0;
      const asked = { range, name, ...(signal && { signal }) };
      let isWhole = true;
      for await (const { records, hasMore } of health.trail(asked)) {
        const own = records.flatMap(parseCalls).filter(isCloudHsmEvent);
        events.push(...own);
        found += own.length;
        pages += 1;
        isWhole = !hasMore;
        if (isWhole || found >= enoughOfName || pages >= maxPagesOfName) break;
      }
      if (isWhole) partNames.delete(name);
    }
  } catch (error) {
    signal?.throwIfAborted();
    cause = error;
  }
  return {
    events: events
      .filter(({ id }) => !known.has(id))
      .sort((one, other) => other.timeMs - one.timeMs),
    partNames: [...partNames],
    cause,
  };
}

/** A change may reach an audit, whose evidence stores its record. */
function parseCalls(text: string): readonly LookedUpCall[] {
  return findTrailRecords(text).records.map((record) => {
    const call = parseTrailEvent(record);
    return call.change === undefined ? call : { ...call, record: formatKeptRecord(record) };
  });
}

function oldest(events: readonly TrailEvent[]): number | undefined {
  return events.findLast(({ timeMs }) => !Number.isNaN(timeMs))?.timeMs;
}
