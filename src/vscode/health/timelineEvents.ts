import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../log/collections/maps';
import { OutcomeCode } from '../../log/event/outcome';
import type { AuditLog } from '../../log/table/auditLog';
import { categoryOf } from '../../log/event/category';
import { printable } from '../../log/text/printable';
import type { OpcodeCategory } from '../../log/reference/opcode';
import type { TrailEvent } from '../../log/trail/trailEvent';
import { type MsRange, usecsToMs } from '../../log/time/units';
import type { HealthTimeline } from '../../webview/health/messages';

/** The lanes of the timeline, from top to bottom. */
const lanes = ['failures', 'users', 'keys', 'backups', 'initialisation', 'trail'] as const;
type Lane = (typeof lanes)[number];

const laneOfCategory: Readonly<Partial<Record<OpcodeCategory, Lane>>> = {
  user: 'users',
  quorum: 'users',
  key: 'keys',
  'key deletion': 'keys',
  'key export': 'keys',
  'key import': 'keys',
  backup: 'backups',
  restore: 'backups',
  initialisation: 'initialisation',
  hsm: 'initialisation',
  marker: 'initialisation',
};

/** A stream's events within the charted range. */
export interface StreamLog {
  readonly stream: string;
  readonly log: AuditLog;
  /** Events before this time (Unix ms) were not loaded; undefined if complete. */
  readonly cutAtMs?: number | undefined;
}

/** Locates a timeline event in a stream or in CloudTrail. */
export type TimelineEventLocation =
  | {
      readonly kind: 'audit';
      readonly stream: string;
      readonly timeUsecs: number;
      readonly sequence: bigint | undefined;
    }
  | {
      readonly kind: 'trail';
      readonly id: string | undefined;
      readonly timeMs: number;
    };

export interface TimelineEvents {
  readonly timeline: HealthTimeline;
  locate(row: number): TimelineEventLocation | undefined;
  /** The sources that have events in a range, on a lane or not, or may have unread ones. */
  sourcesWithin(range: MsRange): EventSources;
}

export interface EventSources {
  readonly streams: readonly string[];
  readonly hasTrail: boolean;
}

interface Entry {
  readonly time: number;
  readonly lane: number;
  readonly failed: boolean;
  readonly kind: string;
  readonly source: number;
  /** Row of the log, or index of the CloudTrail event. */
  readonly row: number;
  /** Whether this duplicates an entry on another lane. */
  readonly isDuplicate: boolean;
}

/**
 * Assigns stream and CloudTrail events to lanes, sorted by time.
 * @param trailCutAtMs CloudTrail is incomplete before this time (Unix ms); undefined if complete
 */
export function buildTimelineEvents(
  streams: readonly StreamLog[],
  trail: readonly TrailEvent[],
  trailCutAtMs?: number,
): TimelineEvents {
  const entries: Entry[] = [];
  for (const [source, { log }] of streams.entries()) addLog(entries, log, source);
  for (const [row, event] of trail.entries()) {
    if (Number.isNaN(event.timeMs)) continue;
    entries.push({
      time: event.timeMs,
      lane: lanes.indexOf('trail'),
      failed: event.rejection !== undefined,
      kind: event.name,
      source: streams.length,
      row,
      isDuplicate: false,
    });
  }
  entries.sort((one, other) => one.time - other.time);
  return {
    timeline: toColumns(entries, [...streams.map(({ stream }) => stream), 'CloudTrail']),
    locate: (row) => {
      const entry = entries[row];
      if (entry === undefined) return undefined;
      const own = streams[entry.source];
      if (own === undefined) return { kind: 'trail', id: trail[entry.row]?.id, timeMs: entry.time };
      const { table } = own.log;
      return {
        kind: 'audit',
        stream: own.stream,
        timeUsecs: table.timeUsecs(entry.row),
        sequence: table.sequence(entry.row),
      };
    },
    sourcesWithin: ({ from, to }) => ({
      streams: streams
        .filter(({ log, cutAtMs = from }) => cutAtMs > from || hasEvent(log, from, to))
        .map(({ stream }) => stream),
      hasTrail:
        (trailCutAtMs ?? from) > from || trail.some(({ timeMs }) => timeMs >= from && timeMs < to),
    }),
  };
}

/** The range is [from, to) in Unix ms. */
function hasEvent({ table }: AuditLog, from: number, to: number): boolean {
  for (let row = 0; row < table.length; row++) {
    const time = usecsToMs(table.timeUsecs(row));
    if (time >= from && time < to) return true;
  }
  return false;
}

/**
 * Failures also go on the failure lane. Events without a lane (reads, sessions, successful logins)
 * are skipped.
 */
function addLog(entries: Entry[], { table }: AuditLog, source: number): void {
  for (let row = 0; row < table.length; row++) {
    const opcode = table.opcode(row);
    const time = usecsToMs(table.timeUsecs(row));
    if (opcode === undefined || Number.isNaN(time)) continue;
    const category = categoryOf(opcode);
    const lane = category === undefined ? undefined : laneOfCategory[category];
    const failed = table.outcome(row) === OutcomeCode.failure;
    const entry = { time, failed, kind: opcode, source, row };
    if (failed) {
      entries.push({ ...entry, lane: lanes.indexOf('failures'), isDuplicate: lane !== undefined });
    }
    if (lane !== undefined)
      entries.push({ ...entry, lane: lanes.indexOf(lane), isDuplicate: false });
  }
}

function toColumns(entries: readonly Entry[], sources: readonly string[]): HealthTimeline {
  const kinds = new Map<string, number>();
  return {
    lanes: lanes.map((lane) => l10n.t(laneLabels[lane])),
    times: new Float64Array(entries.map(({ time }) => time)),
    lane: new Uint8Array(entries.map(({ lane }) => lane)),
    failed: new Uint8Array(entries.map(({ failed }) => Number(failed))),
    kind: new Uint32Array(entries.map(({ kind }) => getOrAdd(kinds, kind, () => kinds.size))),
    source: new Uint16Array(entries.map(({ source }) => source)),
    isDuplicate: new Uint8Array(entries.map(({ isDuplicate }) => Number(isDuplicate))),
    sources: sources.map((source) => printable(source)),
    kinds: [...kinds.keys()].map((kind) => printable(kind)),
  };
}

const laneLabels: Readonly<Record<Lane, string>> = {
  failures: 'Failures',
  users: 'Users',
  keys: 'Keys',
  backups: 'Backups',
  initialisation: 'Initialising',
  trail: 'CloudTrail',
};
