import { groupBy } from '../../log/collections/maps';
import type { Steps } from '../../log/collections/slices';
import { dayUsecs } from '../../log/time/units';
import { compareWithBlocks } from './blockComparison';
import { compareWithCopy } from './copyComparison';
import { type BootPair, pairBoots, type ReferenceBoot } from './bootPairs';
import { BlockHasher, type HashFactory } from './canonicalForm';
import {
  type HashedBlock,
  type CheckpointBoot,
  type BootName,
  isInRuns,
  joinSequenceRuns,
  type SequenceRun,
} from './checkpoint';
import { DayEvents, type DayRows } from './dayEvents';
import type { BootDays } from './eventsByBoot';
import {
  type ComparedDay,
  splitAtGaps,
  type DayContext,
  type DayRange,
  type ComparedRange,
  toDayRange,
  rangeWithEvents,
  type ReceiptTimes,
} from './ranges';

export interface ComparisonOptions {
  readonly newHash: HashFactory;
  /** Days that end before this time are not compared. Unix µs. */
  readonly sinceUsecs?: number | undefined;
  /** Days that begin at or after this time are not compared. Unix µs. */
  readonly untilUsecs?: number | undefined;
  /** Events before this time may have expired. Unix µs. */
  readonly expiryUsecs?: number | undefined;
  /** Replaces `expiryUsecs` where it gives a time for a boot's stream. Unix µs. */
  readonly streamExpiryUsecs?: ((boot: BootName) => number | undefined) | undefined;
  /** Whether a cache should have all of a day, so that its expiry excuses nothing. */
  readonly isCached?: ((boot: BootName, day: number) => boolean) | undefined;
  /** Until when the reference should have the events of a boot. Unix µs. */
  readonly coveredUntilUsecs?: ((boot: BootName) => number) | undefined;
  /** Whether some of the logs could not be read. */
  readonly hasUnread?: boolean;
  /** Undefined unless a log group has certificate events that may have arrived late. */
  readonly receivedSince?: ReceiptTimes | undefined;
}

/** Gives a verdict on every event of either side. Ranges are by boot, day and sequence number. */
export function* compareBoots(
  references: readonly ReferenceBoot[],
  found: readonly BootDays[],
  options: ComparisonOptions,
): Steps<readonly ComparedRange[]> {
  const hasher = new BlockHasher(options.newHash);
  const all: ComparedRange[] = [];
  for (const pair of pairBoots(references, found)) {
    for (const { ranges } of compareDays(pair, hasher, options)) {
      for (const range of ranges) all.push({ ...range, boot: pair.name });
      yield;
    }
  }
  return all;
}

export interface HashedBoots {
  readonly boots: readonly CheckpointBoot[];
  /** The comparison with the previous boots. */
  readonly ranges: readonly ComparedRange[];
  /** How many events of the new blocks have the sequence number of a different one. */
  readonly conflicts: number;
}

/**
 * Adds blocks for the events that `previous` does not cover. Its own blocks stay as they are, so a
 * rewritten event is never hashed. Only the last day of a boot, which may have continued, and a day
 * with late events become one block again, and only if they are proved unchanged.
 * Events from `untilUsecs` on are not added, but still compared.
 */
export function* hashNewEvents(
  previous: readonly CheckpointBoot[],
  found: readonly BootDays[],
  { untilUsecs = Infinity, ...options }: Omit<ComparisonOptions, 'coveredUntilUsecs' | 'hasUnread'>,
): Steps<HashedBoots> {
  const hasher = new BlockHasher(options.newHash);
  const boots: CheckpointBoot[] = [];
  const all: ComparedRange[] = [];
  let conflicts = 0;
  for (const pair of pairBoots(previous, found)) {
    const lastDay = blocksOf(pair.reference).at(-1)?.day;
    const blocks: HashedBlock[] = [];
    for (const { events, ranges, rest: added, known } of compareDays(pair, hasher, options)) {
      const rest = added.filter((row) => events.timeUsecs(row) < untilUsecs);
      const hasGrown =
        (events.day === lastDay && rest.length > 0 && rest.length === added.length) ||
        ranges.some(({ isLate }) => isLate);
      if (hasGrown && ranges.every(({ verdict }) => verdict === 'same' || verdict === 'added')) {
        const later = new Set(added.filter((row) => events.timeUsecs(row) >= untilUsecs));
        const rows = events.rows.filter((row) => !later.has(row));
        blocks.push(events.block(rows, hasher));
      } else blocks.push(...known, ...(rest.length > 0 ? [events.block(rest, hasher)] : []));
      if (pair.name.kind === 'numbered' && events.conflicts > 0)
        conflicts += rest.length - new Set(rest.map((row) => events.key(row))).size;
      for (const range of ranges)
        if (range.reason !== 'before-since') all.push({ ...range, boot: pair.name });
      yield;
    }
    for (const [hsm, own] of groupBy(blocks, ({ formerHsm }) => formerHsm ?? pair.name.hsm))
      boots.push({ ...pair.name, hsm, blocks: own });
  }
  return { boots, ranges: all, conflicts };
}

function blocksOf(reference: ReferenceBoot | undefined): readonly HashedBlock[] {
  return reference !== undefined && 'blocks' in reference ? reference.blocks : [];
}

/** In each result, `rest` has the added events, and `known` the checkpoint's blocks of the day. */
function* compareDays(
  { name, reference, found, isUnsure }: BootPair,
  hasher: BlockHasher,
  options: ComparisonOptions,
): Iterable<ComparedDay & { readonly events: DayEvents; readonly known: readonly HashedBlock[] }> {
  const { hasUnread = false, coveredUntilUsecs, receivedSince } = options;
  // Only the side that was found may name the stream.
  const expiryUsecs =
    options.streamExpiryUsecs?.(found[0] ?? name) ?? options.expiryUsecs ?? -Infinity;
  const absent = judgeAbsence(hasUnread, isUnsure);
  const context: DayContext = { hasher, expiryUsecs, absent, receivedSince };
  const copies = reference !== undefined && 'days' in reference ? [reference] : [];
  const blocks = groupBy(blocksOf(reference), ({ day }) => day);
  const days = new Set([...blocks.keys(), ...[...copies, ...found].flatMap(daysOf)]);
  const old = blocksOf(reference).filter(({ from }) => from < expiryUsecs && name.rebootCounter);
  const end = blocksOf(reference).reduce((most, { to }) => Math.max(most, to), 0);
  let numbers: readonly SequenceRun[] | undefined;
  for (const day of [...days].sort((one, other) => one - other)) {
    const known = blocks.get(day) ?? [];
    const copy = new DayEvents(name.kind, day, copies);
    const why = whySkipped(day, options);
    if (why !== undefined) {
      const extents = copy.rows.length > 0 ? [copy.extent(copy.rows)] : known;
      const ranges = extents.map((extent) => toDayRange(extent, 'not-compared', why));
      yield { events: new DayEvents(name.kind, day, []), known, ranges, rest: [] };
      continue;
    }
    const events = new DayEvents(name.kind, day, found);
    const isAhead = known.every((block) => isDatedAhead(block, old));
    const own = options.isCached?.(name, day) ? { ...context, expiryUsecs: -Infinity } : context;
    const compared =
      copy.rows.length > 0
        ? compareWithCopy(copy, events, name.kind === 'numbered', context)
        : compareWithBlocks(known, events, isAhead ? { ...context, expiryUsecs: Infinity } : own);
    // Without a reboot counter, sequence numbers repeat after every restart.
    if (compared.rest.length > 0 && name.kind === 'numbered' && name.rebootCounter !== undefined)
      numbers ??= listSequenceRuns(reference);
    const { ranges, rest } = judgeExtraEvents(
      events,
      compared.rest,
      numbers ?? [],
      copies.length > 0,
      coveredUntilUsecs?.(name) ?? -Infinity,
    );
    const all = [...compared.ranges, ...ranges];
    all.sort((one, other) => (one.sequences?.[0] ?? 0) - (other.sequences?.[0] ?? 0));
    // Events that follow the whole reference are recorded even if their numbers have restarted.
    const isNewer = compared.rest.every((row) => events.timeUsecs(row) > end);
    yield { events, known, ranges: all, rest: isNewer ? compared.rest : rest };
  }
}

/** Absent events are missing, unless they may be in unread input or in a log that names no HSM. */
function judgeAbsence(hasUnread: boolean, isUnsure: boolean): DayContext['absent'] {
  if (hasUnread) return { verdict: 'not-compared', reason: 'unread' };
  return isUnsure ? { verdict: 'not-compared', reason: 'unnamed' } : { verdict: 'missing' };
}

function whySkipped(
  day: number,
  { sinceUsecs = -Infinity, untilUsecs = Infinity }: ComparisonOptions,
) {
  if (day * dayUsecs >= untilUsecs) return 'after-until';
  return (day + 1) * dayUsecs <= sinceUsecs ? 'before-since' : undefined;
}

/** Whether a block is dated after expired ones with higher sequence numbers. It expires with them. */
function isDatedAhead(block: HashedBlock, expired: readonly HashedBlock[]): boolean {
  const lastOf = ({ runs }: HashedBlock): number => runs.at(-1)?.[1] ?? NaN;
  return expired.some((one) => one.day < block.day - 1 && lastOf(one) > lastOf(block));
}

function daysOf({ days }: BootDays): readonly number[] {
  return [...days.keys()];
}

/** The sequence numbers of a reference boot; none if they repeat, because then they identify no event. */
function listSequenceRuns(reference: ReferenceBoot | undefined): readonly SequenceRun[] {
  if (reference === undefined) return [];
  const extentOf = (events: DayEvents) => events.extent(events.rows);
  const extents =
    'blocks' in reference
      ? reference.blocks
      : daysOf(reference).map((day) => extentOf(new DayEvents(reference.kind, day, [reference])));
  const runs = extents.flatMap((one) => one.runs).sort(([one], [other]) => one - other);
  return runs.some(([first], at) => first <= (runs[at - 1]?.[1] ?? -1))
    ? []
    : joinSequenceRuns(runs);
}

/**
 * Judges events that the reference lacks on their day. One whose number it has on another day is
 * changed, and any other is added.
 * @param showsEvents whether to give the text of those that are not simply newer
 */
function judgeExtraEvents(
  events: DayEvents,
  rows: DayRows,
  numbers: readonly SequenceRun[],
  showsEvents: boolean,
  coveredUntil: number,
): ComparedDay {
  const [, last = -1] = numbers.at(-1) ?? [];
  const isKnown = (row: number): boolean =>
    events.key(row) <= last && isInRuns(numbers, events.key(row));
  const moved = last < 0 ? [] : rows.filter(isKnown);
  const rest = moved.length === 0 ? rows : rows.filter((row) => !isKnown(row));
  const range = (run: DayRows, verdict: 'changed' | 'added'): DayRange =>
    showsEvents && events.key(run[0] ?? 0) <= last
      ? rangeWithEvents(events, run, verdict, 'found')
      : toDayRange(events.extent(run), verdict);
  return {
    ranges: [
      ...splitAtGaps(events, moved).map((run) => range(run, 'changed')),
      ...splitAtGaps(events, rest).map((run) => {
        const earlier = run.filter((row) => events.timeUsecs(row) < coveredUntil).length;
        return { ...range(run, 'added'), ...(earlier > 0 && { earlier }) };
      }),
    ],
    rest,
  };
}
