/** Compares a checkpoint with the cached events that CloudWatch has lost. They are audited, so forged ones must show. */
import type { BootName, Checkpoint } from '../../cluster/checkpoints/checkpoint';
import { compareBoots, type ComparisonOptions } from '../../cluster/checkpoints/comparison';
import type { ComparedRange } from '../../cluster/checkpoints/ranges';
import { sumEvents } from '../../cluster/checkpoints/verifiedShare';
import { groupBy } from '../../log/collections/maps';
import type { Steps } from '../../log/collections/slices';
import { hsmIdIn } from '../../log/syntax/hsmId';
import type { GroupedLogs } from './logGrouper';

interface LostEventComparison {
  /** The given ranges. Those that are missing say how many of their events the cache has. */
  readonly ranges: readonly ComparedRange[];
  /** Where the lost events differ from the checkpoint, at most one for each HSM and day. */
  readonly cacheDifferences: readonly ComparedRange[];
}

/** @param ranges the comparison of the logs without the lost events */
export function* compareLostEvents(
  ranges: readonly ComparedRange[],
  checkpoint: Checkpoint | undefined,
  { boots, groupBoots = boots, lostBoots = [] }: GroupedLogs,
  options: ComparisonOptions,
): Steps<LostEventComparison> {
  if (checkpoint === undefined || lostBoots.length === 0) return { ranges, cacheDifferences: [] };
  const all = yield* compareBoots(checkpoint.boots, [...groupBoots, ...lostBoots], options);
  const withLost = groupBy(all, identifyDay);
  const lostDays = lostBoots.flatMap((boot) => [...boot.days.keys()].map((day) => ({ boot, day })));
  const lostKeys = new Set(lostDays.map(identifyDay));
  const uncomparable = new Set(ranges.filter((one) => one.isOfLocalCopy).map(identifyDay));
  const hashesWithoutLost = new Set(ranges.flatMap(({ foundSha256 }) => foundSha256 ?? []));
  const hashedDays = checkpoint.boots.flatMap((boot) =>
    boot.blocks.map(({ day }) => ({ boot, day })),
  );
  const lastLostDays = findLastDays(lostDays);
  const lastHashedDays = findLastDays(hashedDays);
  const differs = (range: ComparedRange): boolean => {
    if (hashesWithoutLost.has(range.foundSha256 ?? '')) return false;
    const key = identifyDay(range);
    // The cache may have been filled before the checkpoint was made, and then ends within a day.
    if (range.reason === 'partial-block') return !lastLostDays.has(key);
    // Events may have arrived after the checkpoint. On a day that it lacks, their loss is reported with their number.
    if (range.earlier !== undefined) return !lastHashedDays.has(key) && !uncomparable.has(key);
    return range.verdict === 'changed';
  };
  return {
    ranges: ranges.map((range) =>
      range.verdict === 'missing' && !range.isOfLocalCopy && lostKeys.has(identifyDay(range))
        ? { ...range, cached: countCached(range, withLost.get(identifyDay(range)) ?? []) }
        : range,
    ),
    cacheDifferences: [...withLost].flatMap(([key, ofDay]) =>
      lostKeys.has(key) ? (ofDay.find(differs) ?? []) : [],
    ),
  };
}

interface BootDay {
  readonly boot: BootName;
  /** UTC days since 1970. */
  readonly day: number;
}

/** A checkpoint of files may have a longer name for an HSM than the log group. */
function identifyHsm({ boot: { hsm = '' } }: BootDay): string {
  return hsmIdIn(hsm) ?? hsm;
}

function identifyDay(one: BootDay): string {
  return `${one.day} ${identifyHsm(one)}`;
}

/** Each HSM's last day, as `identifyDay` gives it. */
function findLastDays(days: readonly BootDay[]): ReadonlySet<string> {
  const sorted = days.toSorted((one, other) => one.day - other.day);
  return new Set(new Map(sorted.map((one) => [identifyHsm(one), identifyDay(one)])).values());
}

/** @param withLost the verdicts on the same HSM and day, with the lost events */
function countCached(missing: ComparedRange, withLost: readonly ComparedRange[]): number {
  const [first = -Infinity, last = Infinity] = missing.sequences ?? [];
  const absent = withLost.filter(
    ({ verdict, boot, sequences: [from = first, to = last] = [] }) =>
      (verdict === 'missing' || verdict === 'expired') &&
      boot.kind === missing.boot.kind &&
      boot.rebootCounter === missing.boot.rebootCounter &&
      from >= first &&
      to <= last,
  );
  return Math.max(0, missing.events - sumEvents(absent));
}
