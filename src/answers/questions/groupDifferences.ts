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
import { DayEvents } from '../../cluster/checkpoints/dayEvents';
import type { BootDays } from '../../cluster/checkpoints/eventsByBoot';
import type { ComparedRange } from '../../cluster/checkpoints/ranges';
import { groupBy } from '../../log/collections/maps';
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
  const lost = ranges.filter(
    ({ verdict, differences: [first] = [] }) =>
      verdict === 'missing' && first && first.timeUsecs < settledUsecs,
  );
  // A file may end in the middle of an event.
  const cut = [...groupBy(lost, ({ boot }) => bootNameKey(boot)).values()]
    .flatMap((own) => own.slice(-1))
    .filter((range) => isStartOfEvent(range, groupBoots));
  return lost
    .filter((range) => !cut.includes(range))
    .map((range) => ({ ...range, isOfLocalCopy: true }));
}

/** Whether a range is one event, with whose text an event of these boots begins. */
function isStartOfEvent(
  { day, events, differences }: ComparedRange,
  boots: readonly BootDays[],
): boolean {
  const start = differences?.[0]?.reference?.trimEnd();
  if (events > 1 || start === undefined) return false;
  return boots.some((boot) => {
    const own = new DayEvents(boot.kind, day, [boot]);
    return own.rows.some((row) => own.text(row).startsWith(start));
  });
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
