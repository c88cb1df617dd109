/** Keeps files and caches from hiding what a log group has lost or changed. */
import type { ReferenceBoot } from '../../cluster/checkpoints/bootPairs';
import {
  bootNameKey,
  byBoot,
  type Checkpoint,
  checkpointTimes,
} from '../../cluster/checkpoints/checkpoint';
import { isChangedOrMissing } from '../../cluster/checkpoints/checkpointTest';
import { compareBoots, type ComparisonOptions } from '../../cluster/checkpoints/comparison';
import type { ComparedRange } from '../../cluster/checkpoints/ranges';
import type { Steps } from '../../log/collections/slices';
import { hsmIdIn } from '../../log/syntax/hsmId';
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

/**
 * Finds the events after a checkpoint that files have, and that the log group beside them has lost before their time.
 * @param settledUsecs later events may have arrived after the log group was read
 */
export function* findLaterLosses(
  checkpoint: Checkpoint,
  settledUsecs: number,
  { boots, groupBoots }: GroupedLogs,
  options: ComparisonOptions,
): Steps<readonly ComparedRange[]> {
  if (groupBoots === undefined) return [];
  const named = boots.filter(({ hsm = '' }) => hsmIdIn(hsm) !== undefined);
  const sinceUsecs = Math.max(options.sinceUsecs ?? -Infinity, checkpointTimes(checkpoint).to);
  const ranges = yield* compareBoots(named, groupBoots, { ...options, sinceUsecs });
  return ranges
    .filter(({ verdict }) => verdict === 'missing')
    .filter(({ differences }) => differences?.some(({ timeUsecs }) => timeUsecs < settledUsecs))
    .map((range) => ({ ...range, isOfLocalCopy: true }));
}

/** Adds the days on which a log group differs from a cache or files, unless the checkpoint has shown that already. */
export function addLocalDifferences(
  ranges: readonly ComparedRange[],
  differences: readonly ComparedRange[],
): readonly ComparedRange[] {
  const keyOf = ({ boot, day }: ComparedRange): string => `${day} ${boot.hsm}`;
  const differing = new Set(ranges.filter(isChangedOrMissing).map(keyOf));
  return [...ranges, ...differences.filter((range) => !differing.has(keyOf(range)))];
}
