/** Keeps files and caches from hiding what a log group has lost or changed. */
import type { ReferenceBoot } from '../../cluster/checkpoints/bootPairs';
import { bootNameKey, byBoot } from '../../cluster/checkpoints/checkpoint';
import { isChangedOrMissing } from '../../cluster/checkpoints/checkpointTest';
import { compareBoots, type ComparisonOptions } from '../../cluster/checkpoints/comparison';
import type { ComparedRange } from '../../cluster/checkpoints/ranges';
import type { Steps } from '../../log/collections/slices';
import type { CacheComparison } from '../input/retainedStreams';
import type { GroupedLogs } from './logGrouper';

/**
 * Compares a log group again without the files that were read with it. A day on which it differs gets that verdict.
 * @param ranges the comparison of all logs
 */
export function* addGroupDifferences(
  ranges: readonly ComparedRange[],
  references: readonly ReferenceBoot[],
  { groupBoots }: GroupedLogs,
  options: ComparisonOptions,
): Steps<readonly ComparedRange[]> {
  if (groupBoots === undefined) return ranges;
  const own = yield* compareBoots(references, groupBoots, options);
  const keyOf = ({ boot, day }: ComparedRange): string => `${day} ${bootNameKey(boot)}`;
  const differing = new Set(own.filter(isChangedOrMissing).map(keyOf));
  return [
    ...ranges.filter((range) => !differing.has(keyOf(range))),
    ...own.filter((range) => differing.has(keyOf(range))),
  ].sort((one, other) => byBoot(one.boot, other.boot) || one.day - other.day);
}

/** Adds the days on which a log group differs from its cache, unless the checkpoint has shown that already. */
export function addCacheDifferences(
  ranges: readonly ComparedRange[],
  cache: CacheComparison | undefined,
): readonly ComparedRange[] {
  if (cache === undefined) return ranges;
  const keyOf = ({ boot, day }: ComparedRange): string => `${day} ${boot.hsm}`;
  const differing = new Set(ranges.filter(isChangedOrMissing).map(keyOf));
  return [...ranges, ...cache.differences.filter((range) => !differing.has(keyOf(range)))];
}
