/**
 * Certificate events have no sequence numbers, so a block selects them by time. One that CloudWatch
 * receives after the checkpoint can thus fall among the hashed events, although none has changed.
 */
import * as l10n from '@vscode/l10n';
import { formatInteger } from '../../log/text/quantities';
import { dayUsecs, type InclusiveUsecsRange, msToUsecs } from '../../log/time/units';
import type { Checkpoint, HashedBlock } from './checkpoint';
import { DayEvents, type DayRows } from './dayEvents';
import type { BootDays } from './eventsByBoot';
import type { DayContext, DayRange } from './ranges';

/** Anyone who may write to the log can date an event 14 days back, so a longer delay is no excuse. */
export const maxLatenessUsecs = dayUsecs;

/** The times of the blocks that have gained certificate events, if those can have been merely late. */
export function findGrownTimes(
  { boots, made }: Checkpoint,
  found: readonly BootDays[],
): InclusiveUsecsRange | undefined {
  const certificates = found.filter(({ kind }) => kind === 'certificates');
  const grown = boots
    .flatMap(({ kind, blocks }) => (kind === 'certificates' ? blocks : []))
    .filter(({ to }) => to + maxLatenessUsecs > msToUsecs(made))
    .filter(
      ({ day, from, to, events }) =>
        new DayEvents('certificates', day, certificates).between(from, to).length > events,
    );
  if (grown.length === 0) return undefined;
  return {
    from: Math.min(...grown.map(({ from }) => from)),
    to: Math.max(...grown.map(({ to }) => to)),
  };
}

/** Picks the rows that arrived late. There are none unless the other rows have the block's hash. */
export function findLateRows(
  block: HashedBlock,
  found: DayEvents,
  rows: DayRows,
  { hasher, receivedSince }: DayContext,
): DayRows {
  if (rows.length <= block.events || receivedSince === undefined) return [];
  const receivedUsecs = (row: number): number => receivedSince.get(found.text(row)) ?? Infinity;
  // The checkpoint has those that arrived while it was being made, which are the first.
  const late = new Set(
    rows
      .filter((row) => Math.abs(receivedUsecs(row) - found.timeUsecs(row)) <= maxLatenessUsecs)
      .sort((one, other) => receivedUsecs(other) - receivedUsecs(one))
      .slice(0, rows.length - block.events),
  );
  const others = rows.filter((row) => !late.has(row));
  return found.hash(others, hasher) === block.sha256 ? [...late] : [];
}

export function countLateEvents(ranges: readonly DayRange[]): number {
  return ranges.reduce((sum, { isLate, events }) => sum + (isLate ? events : 0), 0);
}

/** A sentence, if there are late events. */
export function describeLateEvents(ranges: readonly DayRange[]): string | undefined {
  const count = countLateEvents(ranges);
  const sentence =
    'Certificate events that arrived late, after the checkpoint, are not verified: {0}.';
  return count === 0 ? undefined : l10n.t(sentence, formatInteger(count));
}
