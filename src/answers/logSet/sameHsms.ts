/** A file that names no HSM counts as one HSM, unless its events show whose they are. */
import { addTo } from '../../log/collections/maps';
import type { RecordLog } from '../../cluster/record/recordLog';
import { UnnamedHsms } from '../../cluster/record/replay/unnamedHsms';
import { inBatches } from '../../log/collections/batches';
import { partitionOf } from '../../log/event/sessionHandle';
import {
  DistinctEvents,
  isUnnumberedRow,
  type LogIdentity,
  logIdentityOf,
} from '../../log/ordering/distinctEvents';
import { findUnnumberedRepeats } from '../../log/ordering/unnumberedRepeats';
import type { Steps } from '../../log/collections/slices';
import { EventTable } from '../../log/table/eventTable';
import { streamsOf } from '../../log/table/pieceTally';
import { toRecordLog, type NamedLog } from '../input/namedLog';

/** Groups the names of logs that one HSM wrote. Two streams are never one HSM. */
class SameHsms {
  private readonly links = new Map<string, string>();

  constructor(private readonly streams: ReadonlySet<string>) {}

  /** The stream in a name's group, or else the name that came first. */
  nameOf(name: string): string {
    let root = name;
    for (let next = this.links.get(root); next !== undefined; next = this.links.get(root))
      root = next;
    if (root !== name) this.links.set(name, root);
    return root;
  }

  link(later: string, earlier: string): void {
    const [own, other] = [this.nameOf(later), this.nameOf(earlier)];
    if (own === other) return;
    if (!this.streams.has(own)) this.links.set(own, other);
    else if (!this.streams.has(other)) this.links.set(other, own);
  }
}

/** Two writers that have events in common, and the partition of these events. */
interface SharedEvents {
  readonly later: LogIdentity;
  readonly earlier: LogIdentity;
  readonly partition: number;
}

export interface Overlap {
  /** The number of events that occur again. */
  readonly repeats: number;
  readonly shared: readonly SharedEvents[];
}

export function* findOverlap(logs: readonly NamedLog[]): Steps<Overlap> {
  const shared = new Map<string, SharedEvents>();
  /** The writers of each repeated row of a batch. */
  const pairs: (readonly [later: LogIdentity, earlier: LogIdentity])[] = [];
  const distinct = new DistinctEvents({ onRepeat: (...pair) => pairs.push(pair) });
  const unnumbered = yield* findUnnumberedRepeats(logs.map(toRecordLog));
  let repeats = unnumbered.reduce((sum, rows) => sum + (rows?.size ?? 0), 0);
  for (const [number, named] of logs.entries()) {
    const { log } = named;
    const { name, isFetched } = toRecordLog(named, number);
    const writer = logIdentityOf(name, isFetched);
    yield* inBatches(0, log.length, (from, to) => {
      const rows = distinct.add(log, writer, from, to);
      for (const [at, [later, earlier]] of pairs.splice(0).entries()) {
        if (!isUnnumberedRow(log.table, rows[at] ?? 0)) repeats++;
        if (later === earlier) continue;
        const partition = partitionAt(log.table, rows[at] ?? 0);
        shared.set(`${partition} ${later.name}\0${earlier.name}`, { later, earlier, partition });
      }
    });
  }
  return { repeats, shared: [...shared.values()] };
}

export function isUnnamed({ table, name, isFetched }: RecordLog): boolean {
  return !logIdentityOf(name, isFetched).isStream && streamsOf(table).has(undefined);
}

/**
 * Finds the logs that name no HSM and add no event. Of two copies, the one that tells more about
 * its HSMs is the original: it names them, or has just one, or is longer.
 * @returns their numbers
 */
export function* findCopiedLogs(logs: readonly NamedLog[]): Steps<ReadonlySet<number>> {
  const ranked = logs.map((named, number) => {
    const own = toRecordLog(named, number);
    const hasNames = !isUnnamed(own) || streamsOf(own.table).size > 1;
    return { ...own, number, log: named.log, hasNames, isMixed: mixesPartitions(own.table) };
  });
  const copies = new Set<number>();
  // A log of one HSM may in turn be an excerpt of a mixed one, which the second pass finds.
  for (const prefersUnmixed of [true, false]) {
    const distinct = new DistinctEvents();
    ranked.sort(
      (one, other) =>
        Number(other.hasNames) - Number(one.hasNames) ||
        (prefersUnmixed ? Number(one.isMixed) - Number(other.isMixed) : 0) ||
        other.log.length - one.log.length,
    );
    for (const { number, log, name, isFetched, hasNames } of ranked) {
      if (copies.has(number) || log.length === 0) continue;
      const before = distinct.repeats;
      const writer = logIdentityOf(name, isFetched);
      yield* inBatches(0, log.length, (from, to) => void distinct.add(log, writer, from, to));
      if (!hasNames && distinct.repeats - before === log.length) copies.add(number);
    }
  }
  return copies;
}

function mixesPartitions(table: EventTable): boolean {
  const partitions = new Set([0]);
  for (let row = 0; row < table.length && partitions.size <= 2; row++)
    partitions.add(partitionAt(table, row));
  return partitions.size > 2;
}

/** Gives one name to the exports, rotated files or archived objects of one HSM. */
export function* withHsmNames(
  logs: readonly RecordLog[],
  { shared }: Overlap,
): Steps<readonly RecordLog[]> {
  const unnamed = logs
    .filter((log) => isUnnamed(log) && streamsOf(log.table).size === 1)
    .sort((one, other) => one.table.timeUsecs(0) - other.table.timeUsecs(0) || 0);
  const writers = shared.flatMap(({ later, earlier }) => [later, earlier]);
  const streams = new Set(writers.flatMap(({ name, isStream }) => (isStream ? name : [])));

  const files = new SameHsms(streams);
  for (const { later, earlier } of shared) files.link(later.name, earlier.name);
  linkContinued(unnamed, files);
  const split = unnamed.length > 1 || shared.length > 0 ? yield* splitTogether(unnamed) : undefined;
  const groups = new Set(unnamed.map(({ name }) => files.nameOf(name)));
  if (split === undefined || (!split.isMixed && groups.size <= split.bootCount)) {
    linkInterrupted(unnamed, files);
    return logs.map((log) => ({ ...log, name: files.nameOf(log.name) }));
  }

  const parts = new SameHsms(streams);
  const splitNames = new Set(unnamed.map(({ name }) => name));
  for (const { later, earlier, partition } of shared) {
    const [one, other] = [later, earlier].map(({ name }) =>
      splitNames.has(name) ? split.hsms.get(partition) : name,
    );
    if (one !== undefined && other !== undefined) parts.link(one, other);
  }
  return logs.map((log) => {
    const hsmOf = split.logs.get(log);
    return hsmOf === undefined
      ? { ...log, name: parts.nameOf(log.name) }
      : { ...log, streamOf: (row) => parts.nameOf(hsmOf(row) ?? log.name) };
  });
}

function partitionAt(table: EventTable, row: number): number {
  return partitionOf(table.exactSession(row) ?? 0);
}

/** The first or last event of a log. */
interface LogEdge {
  readonly name: string;
  readonly isEnd: boolean;
  /** Its reboot counter, and the partition of the nearest event that has one. */
  readonly bootKey: string;
  readonly sequence: bigint;
  readonly time: number;
}

function edgeOf({ table, name }: RecordLog, isEnd: boolean): LogEdge | undefined {
  const [row, step] = isEnd ? [table.length - 1, -1] : [0, 1];
  const sequence = table.sequence(row);
  if (sequence === undefined) return undefined;
  let partition = 0;
  for (let near = row; partition === 0 && near >= 0 && near < table.length; near += step)
    partition = partitionAt(table, near);
  const bootKey = `${table.bootKey(row)} ${partition}`;
  return { name, isEnd, bootKey, sequence, time: table.timeUsecs(row) };
}

/** Links each log to the one whose last event its first event follows. */
function linkContinued(logs: readonly RecordLog[], same: SameHsms): void {
  const ends = new Map<string, LogEdge | undefined>();
  for (const log of logs) {
    const [first, last] = [edgeOf(log, false), edgeOf(log, true)];
    const before = first && ends.get(`${first.bootKey} ${first.sequence}`);
    if (first !== undefined && before !== undefined && before.time <= first.time)
      same.link(first.name, before.name);
    if (last === undefined) continue;
    const next = `${last.bootKey} ${last.sequence + 1n}`;
    // If two logs end alike, either could be continued.
    ends.set(next, ends.has(next) ? undefined : last);
  }
}

/**
 * If one log breaks off and another begins later with higher numbers, either events are missing
 * or HSMs cannot be told apart. All logs that could be involved get one name, and the replay
 * decides as it does within a file.
 */
function linkInterrupted(logs: readonly RecordLog[], same: SameHsms): void {
  const byBoot = new Map<string, LogEdge[]>();
  for (const edge of logs.flatMap((log) => [edgeOf(log, false), edgeOf(log, true)])) {
    if (edge === undefined || Number.isNaN(edge.time)) continue;
    addTo(byBoot, edge.bootKey, { ...edge, name: same.nameOf(edge.name) });
  }
  for (const edges of byBoot.values()) {
    const [first] = edges.sort((one, other) => one.time - other.time);
    if (first !== undefined && isInterrupted(edges))
      for (const { name } of edges) same.link(name, first.name);
  }
}

/** @param edges of one boot, by time */
function isInterrupted(edges: readonly LogEdge[]): boolean {
  const lasts = new Map(edges.map((edge) => [edge.name, edge]));
  const begun = new Set<string>();
  let lowestEnd: bigint | number = Infinity;
  for (const edge of edges) {
    const { name, isEnd, sequence } = edge;
    if (!isEnd && !begun.has(name) && sequence > lowestEnd) return true;
    begun.add(name);
    if (isEnd && lasts.get(name) === edge && sequence < lowestEnd) lowestEnd = sequence;
  }
  return false;
}

/** Logs whose events were assigned to HSMs by their partitions. */
interface Split {
  /** The HSM of each row. */
  readonly logs: ReadonlyMap<RecordLog, (row: number) => string | undefined>;
  /** By partition. */
  readonly hsms: ReadonlyMap<number, string | undefined>;
  /** The number of HSM boots. */
  readonly bootCount: number;
  /** Whether some log has several HSMs. */
  readonly isMixed: boolean;
}

/**
 * Assigns the events of all logs to HSMs as if they were one log. The files of an archive without
 * stream names may each mix HSMs, and are too short to tell them apart.
 * @returns undefined unless the HSMs can be told apart
 */
function* splitTogether(logs: readonly RecordLog[]): Steps<Split | undefined> {
  const [{ name } = { name: '' }] = logs;
  const table = new EventTable();
  const firsts = logs.map((log) => {
    table.addMoved(log.table, 0, 0);
    return table.length - log.table.length;
  });
  const { streamOf } = yield* new UnnamedHsms().assignNames({ table, name });
  if (streamOf === undefined) return undefined;
  const hsms = new Map<number, string | undefined>();
  const boots = new Set<string>();
  const boundaries = new Set(firsts);
  let isMixed = false;
  yield* inBatches(0, table.length, (from, to) => {
    for (let row = from; row < to; row++) {
      const hsm = streamOf(row);
      const partition = partitionAt(table, row);
      if (partition !== 0) hsms.set(partition, hsm);
      if (boundaries.has(row)) boots.add(`${hsm} ${table.bootKey(row)}`);
      else isMixed ||= hsm !== streamOf(row - 1);
    }
  });
  return {
    logs: new Map(logs.map((log, at) => [log, (row) => streamOf((firsts[at] ?? 0) + row)])),
    hsms,
    bootCount: boots.size,
    isMixed,
  };
}
