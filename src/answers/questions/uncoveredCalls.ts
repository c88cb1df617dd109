/** The times of a period for which CloudTrail was not read, the reason, and what would help. */
import * as l10n from '@vscode/l10n';
import {
  findUncoveredTimes,
  hasReadPeriod,
  isBlocked,
  reachesHistory,
} from '../../cluster/findings/detect/calls/callCoverage';
import type { UncoveredCalls, Verdict } from '../../cluster/findings/verdict';
import { joinSentences } from '../../cluster/phrases';
import { UnreadTimes } from '../../cluster/unreadTimes';
import type { LookUpCoverage } from '../../log/listings/listing';
import { formatList } from '../../log/text/lists';
import { printable } from '../../log/text/printable';
import { dayUsecs, msToUsecs, type UsecsRange } from '../../log/time/units';
import { callParts } from '../../sources/clusterHealth/callResult';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';
import { trailDays } from '../../sources/model/healthSource';
import { coverageOf } from './lookedUpCalls';
import { listTopics, listUntestedParts } from './trailFailure';

/** The times that the look-ups of one kind of call have left uncovered. */
interface Shortfall {
  readonly lookUp: LookUpCoverage;
  readonly times: readonly UsecsRange[];
}

/** What was not tested, if nothing is known of the period's calls. Undefined otherwise, and if no active rule needs them. */
export function describeUnreadPeriod(
  verdict: Verdict,
  safety: GroupSafety | undefined,
): string | undefined {
  const parts = listUntestedParts(verdict);
  const lookUps = callParts.flatMap((part) =>
    safety?.[part] ? coverageOf(safety[part], safety) : [],
  );
  if (parts.length === 0 || hasReadPeriod(verdict.facts, lookUps)) return undefined;
  return l10n.t('the rules on {0} were not tested.', formatList(listTopics(parts)));
}

/** Undefined for files, without a stated period, and if no active rule lacks calls of the period. */
export function findUncoveredCalls(
  verdict: Verdict,
  safety: GroupSafety | undefined,
): UncoveredCalls | undefined {
  const { facts, from, to } = verdict;
  if (safety === undefined || (from === -Infinity && to === Infinity)) return undefined;
  const shortfalls = listUntestedParts(verdict).flatMap((part): Shortfall | [] => {
    const lookUp = coverageOf(safety[part], safety);
    const own = findUncoveredTimes(facts, lookUp);
    return own.length === 0 ? [] : { lookUp, times: own };
  });
  if (shortfalls.length === 0) return undefined;
  const { ranges } = new UnreadTimes(shortfalls.flatMap((one) => one.times));
  const reason = joinSentences(
    describeCause(shortfalls, safety),
    describeWayOn(shortfalls, verdict, safety),
  );
  // The period may not have ended yet, so the days after the last reading are not named.
  const readAtUsecs = msToUsecs(safety.readAtMs);
  const times = ranges.map((one) => (one.to > readAtUsecs ? { ...one, to: Infinity } : one));
  return { times, reason };
}

function describeCause(
  shortfalls: readonly Shortfall[],
  { cache, historyFromMs }: GroupSafety,
): string {
  const isOld = shortfalls.some(({ times, lookUp: { historyFromUsecs = -Infinity } }) =>
    times.some(({ from }) => from < historyFromUsecs),
  );
  const unread = shortfalls.find(
    ({ times, lookUp }) =>
      lookUp.unread !== undefined && (isBlocked(lookUp) || reachesHistory(times, lookUp)),
  )?.lookUp.unread;
  const ofCache = cache?.problems.length
    ? l10n.t('Some of the cache’s calls could not be used.')
    : l10n.t('The cache has no look-up of that time.');
  return joinSentences(
    isOld && l10n.t('CloudTrail’s history has only the last 90 days.'),
    cache !== undefined && (isOld || historyFromMs === undefined) && ofCache,
    unread && printable(unread, 500),
  );
}

/** A failure has its own advice, and no file stands in for it. */
function describeWayOn(
  shortfalls: readonly Shortfall[],
  { facts }: Verdict,
  { cache, historyFromMs, readAtMs, isTrailSkipped }: GroupSafety,
): string | undefined {
  const recentUsecs = msToUsecs(readAtMs) - trailDays * dayUsecs;
  const isRecent = shortfalls.some(({ times }) => times.some(({ to }) => to > recentUsecs));
  if (isTrailSkipped === true)
    return isRecent
      ? l10n.t('Audit again with CloudTrail, and add a trail’s files for any older days.')
      : l10n.t('A trail’s files can cover that time, but only in an audit that asks CloudTrail.');
  if (shortfalls.some(({ lookUp }) => isBlocked(lookUp))) return undefined;
  const listings = facts.record.names.calls?.sources.map(({ calls }) => calls) ?? [];
  const files = listings.filter(({ lookUp }) => lookUp === undefined);
  const advice =
    files.length === 0
      ? l10n.t('Add a trail’s files for that time.')
      : l10n.t(
          'The trail’s files that were given lack it too: add those of that time, account and region.',
        );
  return joinSentences(
    files.find(({ unread }) => unread !== undefined)?.unread ?? advice,
    historyFromMs === undefined &&
      isRecent &&
      l10n.t('For the last 90 days, you can audit the log group itself.'),
    cache === undefined &&
      l10n.t('The nightly job keeps older calls, for audits that use its cache.'),
  );
}
