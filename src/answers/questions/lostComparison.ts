/** Compares a checkpoint with the cached events that CloudWatch has lost. They are audited, so forged ones must show. */
import type { BootName, Checkpoint } from '../../cluster/checkpoints/checkpoint';
import { compareBoots, type ComparisonOptions } from '../../cluster/checkpoints/comparison';
import type { ComparedRange } from '../../cluster/checkpoints/ranges';
import { sumEvents } from '../../cluster/checkpoints/verifiedShare';
import { groupBy } from '../../log/collections/maps';
import type { Steps } from '../../log/collections/slices';
import { hsmIdIn } from '../../log/syntax/hsmId';
import type { GroupedLogs } from './logGrouper';

export interface LostEventComparison {
  /** The given ranges. Those that are missing say how many of their events the cache has. */
  readonly ranges: readonly ComparedRange[];
  /** Where the lost events differ from the checkpoint, at most one for each HSM and day. */
  readonly cacheDifferences: readonly ComparedRange[];
  /** The days whose lost events the checkpoint confirms, as `identifyDay` names them. */
  readonly provedDays?: ReadonlySet<string>;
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
  const hashesWithoutLost = new Set(ranges.flatMap(({ foundSha256 }) => foundSha256 ?? []));
  const isProved = (one: BootDay): boolean =>
    withLost.get(identifyDay(one))?.every(({ verdict }) => verdict === 'same') === true;
  const differs = ({ boot, day, verdict, reason, foundSha256 = '' }: ComparedRange): boolean => {
    if (hashesWithoutLost.has(foundSha256)) return false;
    // A cache may begin, end or pause within a day, but not between two days that it has whole.
    if (reason === 'partial-block')
      return [day - 1, day + 1].every(
        (near) => lostKeys.has(identifyDay({ boot, day: near })) && isProved({ boot, day: near }),
      );
    return verdict === 'changed' || reason === 'masked';
  };
  return {
    ranges: ranges.map((range) =>
      range.verdict === 'missing' && !range.isOfLocalCopy && lostKeys.has(identifyDay(range))
        ? { ...range, cached: countCached(range, withLost.get(identifyDay(range)) ?? []) }
        : range,
    ),
    provedDays: new Set(lostDays.filter(isProved).map(identifyDay)),
    cacheDifferences: [...withLost].flatMap(([key, ofDay]) =>
      lostKeys.has(key) ? (ofDay.find(differs) ?? []) : [],
    ),
  };
}

interface BootDay {
  readonly boot: Pick<BootName, 'hsm'>;
  /** UTC days since 1970. */
  readonly day: number;
}

/** Names an HSM's day. A checkpoint of files may have a longer name for the HSM than the log group. */
export function identifyDay({ boot: { hsm = '' }, day }: BootDay): string {
  return `${day} ${hsmIdIn(hsm) ?? hsm}`;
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
