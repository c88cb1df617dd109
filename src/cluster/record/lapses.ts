/** Places the times whose events expired before they were cached among the events of their HSMs. */
import { groupBy } from '../../log/collections/maps';
import { isHsmName } from '../../log/syntax/hsmId';
import { hourUsecs } from '../../log/time/units';
import type { BlindStretch } from './blindStretches';
import type { ExpiredTime, RecordLog } from './recordLog';
import type { Hsm, HsmGap } from './tables/hsms';

/** Whether a gap was left by events that are known not to have been read. */
export function isGapOf(
  { hsm, from, inGapUsecs = NaN, lastSequence }: ExpiredTime,
  gap: HsmGap,
): boolean {
  if (hsm !== gap.hsm) return false;
  // Sequence numbers recur after a restart, so the times must agree roughly too.
  const isNear = gap.from - hourUsecs <= from && from <= gap.to + hourUsecs;
  return (
    (gap.from <= inGapUsecs && inGapUsecs <= gap.to) || (isNear && lastSequence === gap.first - 1n)
  );
}

/** The lapses of the HSMs, by their own clocks. */
export function findLapseStretches(
  logs: readonly RecordLog[],
  hsms: readonly Hsm[],
  gaps: readonly HsmGap[],
): readonly BlindStretch[] {
  // Each log of a log group has the lapses of all its streams.
  const marked = [...new Set(logs.map(({ expired }) => expired))].flatMap((all = []) =>
    all.filter(({ isLapse }) => isLapse),
  );
  return [...groupBy(marked, ({ hsm, from }) => `${hsm} ${from}`).values()].flatMap(([lapse]) => {
    const hsm = hsms.find(({ name }) => name === lapse.hsm);
    if (hsm === undefined && !isHsmName(lapse.hsm)) return [];
    const gap = gaps.find((one) => isGapOf(lapse, one));
    // The middle of the gap is known by both the HSM's clock and CloudWatch's.
    const aheadUsecs =
      gap && lapse.inGapUsecs ? Math.round((gap.from + gap.to) / 2 - lapse.inGapUsecs) : 0;
    const from = lapse.from + (Number.isFinite(aheadUsecs) ? aheadUsecs : 0);
    const nextUsecs = gap?.to ?? hsm?.restartsUsecs.find((time) => time > from) ?? Infinity;
    const to = Math.max(from, Math.min(from + lapse.to - lapse.from, nextUsecs));
    return { cause: 'lapse', hsm: lapse.hsm, from, to, gap };
  });
}
