/** Where a lapse of a cache leaves a log blind: only in the time that no other log has. */
import { getOrAdd } from '../../log/collections/maps';
import { hourUsecs, type UsecsRange } from '../../log/time/units';
import { UnreadTimes } from '../unreadTimes';
import type { BlindStretch } from './blindStretches';
import type { LeftOutTime, RecordLog } from './recordLog';
import { hsmOfRow } from './replay/bootEvents';
import type { Hsm, HsmGap } from './tables/hsms';

/** For each HSM of a log: the times of its first and last event. */
type Spans = ReadonlyMap<string, UsecsRange>;

export class LapsePlacer {
  private readonly spans = new Map<RecordLog, Spans>();

  constructor(
    private readonly logs: readonly RecordLog[],
    private readonly gaps: readonly HsmGap[],
  ) {}

  place(lapse: LeftOutTime, hsm: Hsm | undefined): readonly BlindStretch[] {
    const others = this.logs.filter(({ leftOut }) => leftOut?.includes(lapse) !== true);
    const held = new UnreadTimes(hsm && others.flatMap((log) => this.listHeldTimes(log, hsm)));
    if (hsm === undefined || !held.overlaps(lapse.from, lapse.to))
      return [placeWholeLapse(lapse, hsm, this.gaps)];
    const gaps = this.gaps.filter((gap) => gap.hsm === hsm.name && overlaps(gap, lapse));
    return held.readParts(lapse.from, lapse.to).flatMap((part) => {
      const gap = gaps.find((one) => overlaps(one, part));
      return gap || mayHideEvents(part, hsm) ? { cause: 'lapse', hsm: hsm.name, ...part, gap } : [];
    });
  }

  /**
   * A log has all the time from its first to its last event, and after an end marker. What it lacks there is missing, and
   * has not lapsed.
   */
  private listHeldTimes(
    log: RecordLog,
    { name, endedUsecs = Infinity }: Hsm,
  ): readonly UsecsRange[] {
    const span = getOrAdd(this.spans, log, () => findSpans(log)).get(name);
    const leftOut = log.leftOut?.filter(({ hsm = name }) => hsm === name);
    if (span === undefined) return [];
    return new UnreadTimes(leftOut).readParts(span.from, span.to > endedUsecs ? Infinity : span.to);
  }
}

function findSpans(log: RecordLog): Spans {
  const spans = new Map<string, { from: number; to: number }>();
  for (let row = 0; row < log.table.length; row++) {
    const timeUsecs = log.table.timeUsecs(row);
    const span = getOrAdd(spans, hsmOfRow(log, row), () => ({ from: Infinity, to: -Infinity }));
    if (timeUsecs < span.from) span.from = timeUsecs;
    if (timeUsecs >= span.to) span.to = timeUsecs + 1;
  }
  return spans;
}

/** Whether events can be lacking in a time although the sequence numbers show no gap. */
function mayHideEvents(time: UsecsRange, hsm: Hsm): boolean {
  // A stream is created shortly before its first event.
  const isBeforeLog = time.from + hourUsecs < hsm.firstUsecs;
  const isAfterLog = time.to > hsm.lastUsecs && hsm.endedUsecs === undefined;
  const restarts = hsm.transitions.flatMap(({ what, before, timeUsecs }) =>
    what === 'restart' && before ? { from: before.timeUsecs, to: timeUsecs } : [],
  );
  const isUncounted = [...restarts, ...hsm.unnumbered.uncounted].some((one) => overlaps(one, time));
  return isBeforeLog || isAfterLog || isUncounted || hsm.numbers === 'none';
}

function overlaps(one: UsecsRange | HsmGap, other: UsecsRange): boolean {
  return one.from < other.to && other.from < one.to;
}

function placeWholeLapse(
  lapse: LeftOutTime,
  hsm: Hsm | undefined,
  gaps: readonly HsmGap[],
): BlindStretch {
  const gap = gaps.find((one) => isGapOf(lapse, one));
  // The middle of the gap is known by both the HSM's clock and CloudWatch's.
  const aheadUsecs =
    gap && lapse.inGapUsecs ? Math.round((gap.from + gap.to) / 2 - lapse.inGapUsecs) : 0;
  const from = lapse.from + (Number.isFinite(aheadUsecs) ? aheadUsecs : 0);
  const nextUsecs = gap?.to ?? hsm?.restartsUsecs.find((time) => time > from) ?? Infinity;
  const to = Math.max(from, Math.min(from + lapse.to - lapse.from, nextUsecs));
  return { cause: 'lapse', hsm: lapse.hsm, from, to, gap };
}

function isGapOf({ hsm, from, inGapUsecs = NaN, lastSequence }: LeftOutTime, gap: HsmGap): boolean {
  if (hsm !== gap.hsm) return false;
  // Sequence numbers recur after a restart, so the times must agree roughly too.
  const isNear = gap.from - hourUsecs <= from && from <= gap.to + hourUsecs;
  return (
    (gap.from <= inGapUsecs && inGapUsecs <= gap.to) || (isNear && lastSequence === gap.first - 1n)
  );
}
