/** A deleted policy ends at once, but its successor takes effect only after 24 hours. Finds what applied in between. */
import {
  type AccountPolicies,
  isApplied,
  listVersionsSince,
  type PolicyVersion,
  policyDelayMs,
} from './accountPolicies';

/**
 * Undefined unless a call or a reading shows a period that was shorter than the one before, and than the successor's.
 * @param ownDays the log group's own period by the last call on it; NaN if that is unknown
 */
export function findInterimDays(
  ended: PolicyVersion,
  ownDays: number,
  policies: AccountPolicies,
): number | undefined {
  const { toMs: endMs } = ended;
  const fallbackDays = ownDays || findReadOwnDays(endMs, policies);
  const called = [endMs, ...policies.listEffectTimesMs(endMs)].map(
    (atMs) => policies.findDaysInEffect(atMs, endMs) ?? fallbackDays,
  );
  const read = policies.group.readings
    .filter(({ readAtMs }) => endMs < readAtMs && readAtMs < endMs + policyDelayMs)
    .map(({ days }) => days);
  const least = Math.min(...[...called, ...read].filter((days) => days > 0));
  const hasSuccessor = [endMs, endMs + policyDelayMs].some(
    (atMs) => least < policies.findLongestDays(atMs),
  );
  return hasSuccessor && !(findDaysAtEnd(ended, policies) <= least) ? least : undefined;
}

/** The period that was in effect until a policy ended; NaN if it is unknown. */
function findDaysAtEnd(ended: PolicyVersion, policies: AccountPolicies): number {
  const { toMs } = ended;
  const version = listVersionsSince(ended, toMs).at(-1) ?? ended;
  const { days, effectMs = -Infinity } = version;
  const inEffectDays = policies.findDaysInEffect(toMs - 1) ?? 0;
  const reading = policies.group.readings.findLast(({ readAtMs }) => readAtMs < toMs);
  // A version that never took effect may have updated one that no known call shows.
  if (effectMs > toMs) return Math.max(inEffectDays, reading?.days ?? NaN);
  if (isApplied(version) && days > 0) return inEffectDays;
  return Math.max(inEffectDays, reading && reading.readAtMs >= effectMs ? reading.days : days);
}

/** The log group's own period by a reading without a policy, if no call can have been missed since. Otherwise NaN. */
function findReadOwnDays(atMs: number, { group }: AccountPolicies): number {
  const reading = group.readings.findLast((one) => one.policy === null && one.readAtMs < atMs);
  if (reading === undefined) return NaN;
  const isCovered = group.covered?.some(({ from, to }) => from <= reading.readAtMs && atMs <= to);
  return isCovered === true ? reading.days : NaN;
}
