import { lastNotAbove, partitionPoint } from '../../../log/collections/binarySearch';
import type { EventFolds } from './eventFolds';

/** Folds in order of time. */
export interface TimedFolds {
  readonly length: number;
  usecsOf(fold: number): number;
}

/** Audit folds by the time of their last event, which is the one they show when the newest is first. */
export function byLastEvent(folds: EventFolds): TimedFolds {
  const { length, events, positions } = folds;
  return {
    length,
    usecsOf: (fold) => {
      const last = events.columns.times[positions[folds.rangeOf(fold)[1] - 1] ?? 0] ?? NaN;
      // Copies of an action may overlap the next one, and these times have to ascend.
      const next = fold + 1 < length ? folds.usecsOf(fold + 1) : Infinity;
      return Math.max(folds.usecsOf(fold), Math.min(last, next));
    },
  };
}

/** A fold, by its index among the audit folds or among the client folds. */
export interface SideFold {
  readonly side: 'audit' | 'client';
  readonly fold: number;
}

/**
 * The folds of audit events and of client rows as one sequence; at equal times the audit event comes first. Positions
 * are found by bisection, so a search pays nothing for the merge.
 */
export class MergedFolds implements TimedFolds {
  readonly length: number;

  constructor(
    private readonly audit: TimedFolds,
    private readonly client: TimedFolds,
  ) {
    this.length = audit.length + client.length;
  }

  at(position: number): SideFold {
    const positionOf = (fold: number): number => this.positionOf({ side: 'client', fold });
    const fold = lastNotAbove(this.client.length, positionOf, position);
    return fold >= 0 && positionOf(fold) === position
      ? { side: 'client', fold }
      : { side: 'audit', fold: position - fold - 1 };
  }

  positionOf({ side, fold }: SideFold): number {
    const time = this[side].usecsOf(fold);
    const other = side === 'audit' ? this.client : this.audit;
    const comesFirst = (one: number): boolean =>
      side === 'audit' ? other.usecsOf(one) < time : other.usecsOf(one) <= time;
    return fold + partitionPoint(other.length, comesFirst);
  }

  usecsOf(position: number): number {
    const { side, fold } = this.at(position);
    return this[side].usecsOf(fold);
  }
}
