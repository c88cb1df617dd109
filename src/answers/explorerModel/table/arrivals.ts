import * as l10n from '@vscode/l10n';
import { partitionPoint } from '../../../log/collections/binarySearch';
import type { TimeFormatter } from '../timeFormatter';
import type { TimedFolds } from './mergedFolds';
import type { InsertedLine } from './tableLines';

/** The events that Live has added. */
export interface Arrivals {
  /** Up to when the log had been read before. */
  readonly sinceUsecs: number;
  /** Events from this time on are new. It may be before `sinceUsecs`, because CloudWatch gets events late. */
  readonly fromUsecs: number;
}

/** The time at which every fold ends: the next midnight, or the start of the arrivals. Unix µs. */
export function findFoldLimit(
  usecs: number,
  format: TimeFormatter,
  arrivals: Arrivals | undefined,
): number {
  const midnight = format.nextDay(usecs);
  return arrivals !== undefined && usecs < arrivals.fromUsecs
    ? Math.min(midnight, arrivals.fromUsecs)
    : midnight;
}

/** The line between the arrivals and the earlier events; undefined if the table has no arrivals. */
export function buildArrivalsLine(
  folds: TimedFolds,
  { sinceUsecs, fromUsecs }: Arrivals,
  format: TimeFormatter,
): InsertedLine | undefined {
  const first = partitionPoint(folds.length, (fold) => folds.timeOf(fold) < fromUsecs);
  if (first === folds.length) return undefined;
  return {
    time: folds.timeOf(first),
    line: () => ({
      kind: 'divider',
      content: [{ text: l10n.t('New since {0}', format.moment(sinceUsecs)) }],
    }),
  };
}
