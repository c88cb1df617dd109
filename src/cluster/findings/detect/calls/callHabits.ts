/** Decides which calls in CloudTrail are a habit. A cache or a year of files makes no more of them routine than a look-up. */
import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../../log/collections/maps';
import { dayUsecs } from '../../../../log/time/units';
import type { AuditContext } from '../../activity/auditContext';
import { isMajority, itemTimesUsecs, longestPause, splitRuns, startUsecsOf } from '../../../series';
import { historyUsecs, type ClassifiedCall } from './callRules';

/** An occasion of more than this many times an identity's usual calls is not routine. */
const manyCallsFactor = 3;

type Occasion = readonly ClassifiedCall[];

/** An occasion to report. Its level and reason replace those of its calls. */
export interface ReportedCalls extends Pick<ClassifiedCall, 'level' | 'why'> {
  readonly calls: Occasion;
  /**
   * Whether it stands for a habit that may have begun before the known calls. CloudTrail's history slides, so the oldest
   * call differs every night. The incident is therefore named after the habit, and belongs to every period.
   */
  readonly isStanding?: boolean;
  /** The same for 0.18.0 and earlier, which judged all known calls together. Their reviews and baselines have that id. */
  readonly wasStanding?: boolean;
}

/** Similar calls of one identity: the occasions to report, and the calls that are routine. */
export interface Habit {
  readonly reported: readonly ReportedCalls[];
  readonly usual: readonly ClassifiedCall[];
}

/** How an occasion compares with the others of a span of time. */
interface Comparison {
  readonly occasion: Occasion;
  /** When the calls of that span were made. */
  readonly timesUsecs: Float64Array;
  readonly isRegular: boolean;
  readonly isFarMore: boolean;
}

/**
 * @param calls in time order
 * @param knownFromUsecs the start of the time for which calls are known
 */
export function findHabits(
  calls: readonly ClassifiedCall[],
  knownFromUsecs: number,
  context: AuditContext,
): readonly Habit[] {
  const similar = groupBy(calls, habitKey).values();
  return Array.from(similar, (own) => judgeHabit(own, knownFromUsecs, context));
}

/** Names the caller. All sessions of an assumed role count as one identity. */
export function callerOf({ event: { identity, who } }: ClassifiedCall): string | undefined {
  return /:assumed-role\/([^/]+)/.exec(identity.arn ?? '')?.[1] ?? who;
}

function habitKey(call: ClassifiedCall): string {
  const { rule, name, level, why, recipients, retentionDays, event } = call;
  const action = rule === 'backup-shared' ? rule : name;
  const caller = [event.identity.account, event.identity.type, callerOf(call)];
  return JSON.stringify([rule, action, level, why, caller, recipients, retentionDays]);
}

function judgeHabit(own: Occasion, knownFromUsecs: number, context: AuditContext): Habit {
  const { firstUsecs, fromUsecs } = context.facts;
  const rule = own[0]?.rule;
  const isUpkeep = rule === 'backup-copied' || rule === 'backup-deleted';
  const mayStand = !isUpkeep && rule !== 'hsm-changed' && knownFromUsecs > firstUsecs;
  const wasRunning = ({ isRegular, isFarMore, timesUsecs }: Comparison): boolean =>
    isRegular &&
    !isFarMore &&
    (timesUsecs[0] ?? NaN) - Math.max(knownFromUsecs, firstUsecs) <= 2 * longestPause(timesUsecs);
  const dated = own.filter(({ timeUsecs }) => timeUsecs > 0);
  const overall = compareOccasions(dated, Infinity, context);
  const runs = splitRuns(dated, historyUsecs).map((run) =>
    compareOccasions(run, historyUsecs, context),
  );
  const lastRegular = runs[0]?.findLast(({ isRegular }) => isRegular)?.occasion ?? [];
  const reachesPeriod = startUsecsOf(lastRegular) + historyUsecs >= fromUsecs;
  const beginnings = new Set(runs.map(([first]) => first));

  const reported: ReportedCalls[] = own.flatMap((one) =>
    one.timeUsecs > 0 ? [] : { calls: [one] },
  );
  const usual: Occasion[] = [];
  for (const [at, near] of runs.flat().entries()) {
    const calls = near.occasion;
    const amongAll = overall[at] ?? near;
    const isRepeat = near.isRegular && !beginnings.has(near);
    const isOngoing = at === 0 && wasRunning(near);
    const wasStanding = at === 0 && mayStand && wasRunning(amongAll);
    // A job that has missed a run is no longer routine, but its usual size is still known.
    if ((near.isRegular ? near : amongAll).isFarMore) {
      const why = l10n.t('That is far more than this identity usually does at once.');
      reported.push({ calls, why, wasStanding });
    } else if (isUpkeep && (isOngoing || isRepeat)) usual.push(calls);
    else if (calls[0]?.isKnownRegion === true) {
      const why = l10n.t('Backups have been copied to this region before.');
      reported.push({ calls, level: 'low', why });
    } else if (isRepeat)
      reported.push({ calls, level: 'low', why: l10n.t('This identity does that regularly.') });
    else reported.push({ calls, isStanding: isOngoing && mayStand && reachesPeriod, wasStanding });
  }
  return { reported, usual: usual.flat() };
}

/** Compares each occasion with those in the span that ends with it. The earliest ones share the first span. */
function compareOccasions(
  calls: readonly ClassifiedCall[],
  spanUsecs: number,
  context: AuditContext,
): readonly Comparison[] {
  const occasions = splitRuns(calls, context.thresholds.occasionPause, dayUsecs);
  const allTimesUsecs = Float64Array.from(itemTimesUsecs(calls));
  const span = new OccasionSpan(occasions);
  return occasions.map((occasion) => {
    const endUsecs = Math.max(startUsecsOf(occasion), startUsecsOf(calls) + spanUsecs);
    span.moveTo(startUsecsOf(occasion) - spanUsecs, endUsecs);
    const timesUsecs = allTimesUsecs.subarray(span.firstCall, span.endCall);
    const isRegular = context.isRegular(timesUsecs);
    const isFarMore = isRegular && span.areMostSmaller(occasion.length / manyCallsFactor);
    return { occasion, timesUsecs, isRegular, isFarMore };
  });
}

/** The occasions that begin in a span of time, which only moves forward. Each occasion enters and leaves once. */
class OccasionSpan {
  /** The positions of its calls among those of all occasions. The end is exclusive. */
  firstCall = 0;
  endCall = 0;
  private first = 0;
  private end = 0;
  private readonly countBySize = new Map<number, number>();

  constructor(private readonly occasions: readonly Occasion[]) {}

  moveTo(fromUsecs: number, throughUsecs: number): void {
    const { occasions } = this;
    while (startUsecsOf(occasions[this.end] ?? []) <= throughUsecs)
      this.endCall += this.count(this.end++, 1);
    while (startUsecsOf(occasions[this.first] ?? []) < fromUsecs)
      this.firstCall += this.count(this.first++, -1);
  }

  /** Whether most of its occasions have fewer calls than this. */
  areMostSmaller(calls: number): boolean {
    let smaller = 0;
    for (let size = 1; size < calls; size++) smaller += this.countBySize.get(size) ?? 0;
    return isMajority(smaller, this.end - this.first);
  }

  /** Adds or removes an occasion, and returns its size. */
  private count(index: number, change: 1 | -1): number {
    const size = this.occasions[index]?.length ?? 0;
    this.countBySize.set(size, (this.countBySize.get(size) ?? 0) + change);
    return size;
  }
}
