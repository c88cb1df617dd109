/** Finds a silence at a time at which other days always had work. */
import * as l10n from '@vscode/l10n';
import { atOnce } from '../../../../log/collections/slices';
import { dayUsecs, hourUsecs, type UsecsRange } from '../../../../log/time/units';
import { copyDelayUsecs } from '../../../record/tables/copies';
import type { Activity } from '../../activity/activity';
import { commandPhrase, nameDoer, formatActivity } from '../../activity/activityWording';
import type { AuditContext } from '../../activity/auditContext';
import { formatUsualRate } from '../../activity/rates';
import { describeClause, type Wording } from '../../activity/wording';
import { formatLength, joinNames, formatTimes, joinSentences } from '../../../phrases';
import { countDays, distinct, eachInSteps, shortestSpan } from '../../../series';
import type { Detection, Detector, DetectorRun } from '../detector';
import { buildAbsenceRow } from '../events/missingEvents';
import { findRefusalSeries, type Refusal } from '../events/refusals';
import { listShownNames, refusalGuidance } from '../events/refusalWording';
import {
  deletionUsecs,
  isExplained,
  isFirstRest,
  isHandover,
  mayBeHoliday,
  findSilentHsmTimes,
} from './silenceCauses';
import { findOverdueLimit, measureUsualWork, type UsualWork } from './usualWork';

/** Connections or work that end this close together stopped at the same time, in µs. */
export const sameStopUsecs = 600e6;
/** An absence is unusual from this length, and this many times the longest before. */
const unusualAbsence = { length: hourUsecs, factor: 5 };
/** This soon after an HSM has joined, a login may only replace a connection whose end was not logged. */
const rejoinUsecs = hourUsecs;
/** Only this much of a silence is compared, since work repeats weekly. */
const comparedUsecs = 7 * dayUsecs;

/** A pause that may be a silence. */
interface Pause extends UsecsRange {
  /** The index of the last act before it. */
  readonly index: number;
}

/** Nothing is failing if another account does the work. */
const handedOver = { lowered: ['handover'], isOngoing: false } as const;

export const stoppedWork: Detector = {
  rules: ['routine-stopped'],
  needs: ['whole log', 'separate HSMs', ({ pastDays }) => pastDays * dayUsecs],
  isCircumstantial: true,
  *find(context) {
    const { pastDays } = context.thresholds;
    for (const activity of context.activities) {
      // Key copies stop whenever key creation stops or only one HSM is left, so they are skipped.
      const isWork = activity.verb !== 'fail' && activity.verb !== 'copy';
      if (isWork && countDays(activity.times, pastDays) >= pastDays)
        yield* findSilences(activity, context);
      if (activity.verb === 'login') yield* findAbsences(activity, context);
    }
  },
};

/** The length of a pause, in µs. One that reaches the horizon has not ended, and is measured up to now. */
function pauseLength({ from, to }: UsecsRange, { horizonUsecs, nowUsecs }: AuditContext): number {
  return (to >= horizonUsecs ? Math.max(to, nowUsecs) : to) - from;
}

/** The length of a pause. If some of it was not read, that of its longest other part. */
function formatPauseLength(pause: UsecsRange, context: AuditContext): string {
  const { unread } = context.facts;
  const to = pause.from + pauseLength(pause, context);
  return unread.atLeast(formatLength(unread.longestReadPart(pause.from, to)), pause.from, to - 1);
}

/** @param due when the next act was due, Unix µs */
function describeSilence(
  activity: Activity,
  pause: Pause,
  due: number,
  context: AuditContext,
): Wording {
  const { from } = pause;
  const isOpen = pause.to >= context.horizonUsecs;
  const length = formatPauseLength(pause, context);
  const what = formatActivity(activity, 'gerund', commandPhrase(activity));
  const wording = describeClause(
    nameDoer(activity),
    isOpen ? l10n.t('has stopped {0}', what) : l10n.t('stopped {0} for {1}', what, length),
  );
  const isLastKnown = !context.facts.unread.overlaps(from, due);
  const when =
    due === from
      ? l10n.t('This was the last time before the pause')
      : l10n.t(
          isLastKnown
            ? 'It was due at about this time, {0} after the last'
            : 'It was due at about this time',
          formatLength(due - from),
        );
  const refusals = findRefusals(pause, context).filter(({ user }) => user === activity.user);
  const refused = refusals.length;
  const sentence = joinSentences(
    wording.sentence,
    `${when}.`,
    isOpen && l10n.t('The pause has lasted {0}.', length),
    refused > 0 && l10n.t('Its login was refused {0} in that time.', formatTimes(refused)),
  );
  return { ...wording, sentence, guidance: adviseOnRefusals(refusals, context) };
}

function describeAbsence(logins: Activity, pause: Pause, context: AuditContext): Wording {
  const isOpen = pause.to >= context.horizonUsecs;
  const length = formatPauseLength(pause, context);
  const wording = describeClause(
    nameDoer(logins),
    isOpen
      ? l10n.t('has not been logged in for {0}', length)
      : l10n.t('was not logged in for {0}', length),
  );
  const sentence = l10n.t('{0}, after its last connection ended.', wording.headline);
  const isOfAll = areAllCutOff(pause, context);
  const refusals = findRefusals(pause, context).filter(
    (one) => one.user === logins.user || (isOfAll && one.value('role') === 'crypto user'),
  );
  if (!isOfAll || refusals.length > 0)
    return { ...wording, sentence, guidance: adviseOnRefusals(refusals, context) };
  const action = isOpen
    ? l10n.t('have lost their connections')
    : l10n.t('lost their connections for {0}', length);
  const advice = l10n.t(
    'Check CloudTrail for changes to the cluster’s security groups, network ACLs and routes at that time.',
  );
  return {
    ...describeClause({ phrase: l10n.t('all clients') }, action),
    sentence,
    isOfAll,
    guidance: { advice, isOutage: true },
  };
}

/** Whether several connections ended as a silence began, and no crypto user was logged in or at work during it. */
function areAllCutOff({ from, to }: UsecsRange, { facts, history }: AuditContext): boolean {
  const { logins } = facts.record;
  let ended = 0;
  for (let at = 0; at < logins.length; at++) {
    const { userType, knownUsecs, untilUsecs = Infinity } = logins.at(at);
    if (userType !== 'CN_CRYPTO_USER' || knownUsecs > to - sameStopUsecs) continue;
    if (untilUsecs > from + sameStopUsecs) return false;
    if (untilUsecs > from - sameStopUsecs) ended++;
  }
  const isAtWork = (activity: Activity): boolean =>
    activity.object.endsWith('keys') &&
    activity.countBetween(from + sameStopUsecs, to - sameStopUsecs) > 0;
  return ended > 1 && !history.activities.some(isAtWork);
}

/** The refusals during a silence. A slow job is refused too rarely for a finding of its own. */
function findRefusals({ from, to }: UsecsRange, context: AuditContext): readonly Refusal[] {
  const series = [...atOnce(context.shared(findRefusalSeries)).values()].flat();
  return series.flatMap(({ rows }) =>
    rows.filter(({ timeUsecs }) => timeUsecs > from && timeUsecs <= to),
  );
}

/** Advises on the refusals during a silence. They have reached an HSM, so the network is not at fault. */
function adviseOnRefusals(refusals: readonly Refusal[], { facts }: AuditContext) {
  if (refusals.length === 0) return undefined;
  const advice = l10n.t(
    'The logins of {0} reached the cluster and were refused. Check the client’s credentials and its log.',
    joinNames(listShownNames(refusals, facts)),
  );
  return { advice, ...refusalGuidance(refusals, facts), isOutage: true };
}

function reportSilence(
  activity: Activity,
  pause: Pause,
  due: number,
  context: AuditContext,
): Detection {
  const { from, to, index } = pause;
  const { facts, horizonUsecs, thresholds } = context;
  const { verb, user } = activity;
  const isOpen = to >= horizonUsecs;
  // The service backs up a cluster every day, whatever the team does.
  const limit = verb === 'backup' ? Infinity : due + thresholds.ongoingLimit;
  const lastUsecs = isOpen ? Math.min(context.nowUsecs, limit) : to;
  const next = isOpen ? undefined : activity.refs.at(activity.indexAt(to));
  const failure = context
    .activitiesOf(activity.subject)
    .find((one) => one.verb === 'fail' && one.countBetween(from, to) > 0);
  const hsms = facts.hsmsAt(from).map(({ name }) => name);
  const row = buildAbsenceRow(
    { timeUsecs: from, lastUsecs, by: user ?? activity.rowAt(index).by, hsms },
    [activity.refs.at(index), next],
  );
  return {
    rule: 'routine-stopped',
    activity,
    question: 'stopped',
    joins: 'start',
    cause: {
      key: failure?.kind ?? 'silence',
      untilUsecs: Math.min(lastUsecs, due + thresholds.startPeriod),
    },
    alsoExcusedBy: undefined,
    rows: [row],
    beganUsecs: due,
    repeatKey: activity,
    size: to - from,
    isOngoing:
      isOpen && horizonUsecs <= limit && deletionUsecs(activity, from, context) === Infinity,
    describe: () => describeSilence(activity, pause, due, context),
  };
}

function* findSilences(activity: Activity, context: AuditContext): DetectorRun<Detection> {
  const { thresholds } = context;
  const { stopLength, stopCount, overdueCount } = thresholds;
  const { times, verb } = activity;
  const overdue = findOverdueLimit(activity, thresholds);
  const { blind } = context.facts;
  const holes = verb === 'login' ? blind.holesOfAllHsms : blind.holes;
  const reported = [...holes.ranges];
  // Every HSM records a login, but any other command may be on an HSM whose log is silent.
  const unseen = verb === 'login' ? [] : yield* context.shared(findSilentHsmTimes);
  const dense = shortestSpan(times, stopCount);
  const least = Math.min(dense, overdue, verb === 'backup' ? dayUsecs : Infinity);
  const shortest = Math.max(stopLength, least);
  yield;
  for (const { to: next } of activity.runs(shortest - 1)) {
    const pause = {
      from: times[next - 1] ?? 0,
      to: context.pauseEndUsecs(times[next]),
      index: next - 1,
    };
    if (pause.to - pause.from < shortest) continue;
    // The silence of a deleted account is reported only if it was active until its deletion.
    const isDeleted = deletionUsecs(activity, pause.from, context) <= pause.to;
    if (isDeleted && activity.countBetween(pause.from - dayUsecs, pause.from) < overdueCount)
      continue;
    // Only a part of the pause that was read can lack work.
    for (const part of holes.readParts(pause.from, pause.to)) {
      if (part.to - part.from < shortest) continue;
      const usual = measureMissedWork(activity, part, { overdue, isDeleted, reported }, context);
      yield;
      const isSilence = usual !== undefined || areBackupsOverdue(activity, part, context);
      if (!isSilence || isExplained(activity, pause, unseen, context, part)) continue;
      if (usual !== undefined) reported.push(pause);
      yield usual
        ? reportMissedWork(activity, pause, usual, context)
        : reportOverdueBackups(activity, pause, context);
      break;
    }
  }
}

/** The work that a pause lacks, with the length that was compared, in µs, and the count that it had to reach. */
type MissedWork = UsualWork & { readonly length: number; readonly limit: number };

/** Measures the work that other days had during the hours of a pause; undefined if they had too little. */
function measureMissedWork(
  activity: Activity,
  pause: UsecsRange,
  { overdue, isDeleted, reported }: { overdue: number; isDeleted: boolean; reported: UsecsRange[] },
  context: AuditContext,
): MissedWork | undefined {
  const { stopLength, stopCount, stopMargin, stopRuns } = context.thresholds;
  const length = pause.to - pause.from;
  const slack = overdue / (2 * stopRuns + 1);
  // Trim both ends of the pause, because runs may start a little early or late.
  const margin = Math.min(Math.min(length, dayUsecs) / stopCount, slack);
  const compared = Math.min(length, Math.max(comparedUsecs, overdue === Infinity ? 0 : overdue));
  const isMissed = length >= overdue && !isFirstRest(activity, pause, slack);
  const limit = isMissed && !isDeleted ? stopRuns : stopCount;
  const comparison = {
    grain: Math.min(stopLength, length / stopRuns / stopCount),
    least: Math.ceil(limit / stopMargin),
    needed: limit,
    isEarly: context.isEarly(pause.from),
    excluded: reported,
  };
  // If the silence is too long to compare as a whole, its first day is compared.
  for (const part of distinct([compared, Math.min(compared, dayUsecs)])) {
    const from = pause.from + margin;
    const to = Math.min(pause.to - margin, pause.from + part);
    const usual = measureUsualWork(activity.times, { from, to }, comparison, context.thresholds);
    if (usual === undefined) continue;
    // Work that goes on all the time is not due at any one moment.
    const isSteady = overdue === Infinity && usual.dueUsecs - pause.from < 2 * margin;
    return { ...usual, dueUsecs: isSteady ? pause.from : usual.dueUsecs, length: to - from, limit };
  }
  return undefined;
}

function reportMissedWork(
  activity: Activity,
  pause: Pause,
  { count, dueUsecs, days, length, limit }: MissedWork,
  context: AuditContext,
): Detection {
  const isHoliday = pause.to < context.horizonUsecs && mayBeHoliday(activity, pause, context);
  return {
    ...reportSilence(activity, pause, dueUsecs, context),
    measure: { unit: 'commands', measured: 0, usual: count, limit, days },
    why: () =>
      l10n.t(
        'In a comparable period of {0}, it usually {1} {2}.',
        formatLength(length),
        formatActivity(activity, 'past'),
        formatTimes(count),
      ),
    lowered: [isHoliday && 'holiday'],
    ...(isHandover(activity, pause, context) && handedOver),
  };
}

function reportOverdueBackups(backups: Activity, pause: Pause, context: AuditContext): Detection {
  const usual = context.facts.unread.longestReadPause(backups.times);
  return {
    ...reportSilence(backups, pause, pause.from, context),
    measure: { unit: 'µs', measured: pauseLength(pause, context), usual },
    why: () =>
      l10n.t('Its rate until then was {0}.', formatUsualRate(backups, context, pause.from + 1)),
  };
}

/**
 * AWS backs up a cluster at least every 24 hours, but not on a steady schedule, so a long pause at the
 * end of the log is enough. Source: AWS CloudHSM User Guide, manage-backups.
 */
function areBackupsOverdue(
  { times, verb }: Activity,
  { from, to }: UsecsRange,
  { facts, horizonUsecs, thresholds }: AuditContext,
): boolean {
  const { pauseFactor, rhythmDays } = thresholds;
  return (
    verb === 'backup' &&
    to >= horizonUsecs &&
    to - from > pauseFactor * Math.max(facts.unread.longestReadPause(times), dayUsecs) &&
    countDays(times, rhythmDays) >= rhythmDays
  );
}

/** The times in which an account that is always logged in somewhere was not. */
function* findAbsences(logins: Activity, context: AuditContext): DetectorRun<Detection> {
  const { facts, thresholds } = context;
  const { times } = logins;
  const holes = facts.blind.holesOfAllHsms;
  const pauses: (Pause & { readonly longest: number })[] = [];
  // It was certainly logged in up to `leftUsecs`, and may have been up to `untilUsecs`.
  let left = -Infinity;
  let until = -Infinity;
  let longest = 0;
  yield* eachInSteps(times.length, (index) => {
    if (longest >= thresholds.stopLength) return;
    const login = logins.loginOf(index);
    left = Math.max(left, login.leftUsecs ?? login.knownUsecs);
    until = Math.max(until, login.leftUsecs ?? login.untilUsecs ?? Infinity);
    const to = context.pauseEndUsecs(times[index + 1]);
    const isLong =
      holes.longestReadPart(until, to) >=
      Math.max(unusualAbsence.length, unusualAbsence.factor * longest);
    if (isLong && left === until && left - logins.firstUsecs >= thresholds.pastDays * dayUsecs)
      pauses.push({ from: left, to, index, longest });
    else if (!context.isInSetUp(to))
      longest = Math.max(
        longest,
        holes.longestReadPart(facts.isJoinTime(to, rejoinUsecs) ? until : left, to),
      );
  });
  for (const pause of pauses) {
    const { from, to } = pause;
    if (
      context.workOf(logins.subject).some((one) => one.countBetween(from + copyDelayUsecs, to) > 0)
    )
      continue;
    if (deletionUsecs(logins, from, context) <= to || isExplained(logins, pause, [], context))
      continue;
    const days = Math.floor((from - logins.firstUsecs) / dayUsecs);
    yield {
      ...reportSilence(logins, pause, from, context),
      measure: { unit: 'µs', measured: pauseLength(pause, context), usual: pause.longest, days },
      describe: () => describeAbsence(logins, pause, context),
      why: () =>
        pause.longest === 0
          ? l10n.t('In the {0} days before, it was normally logged in all the time.', days)
          : l10n.t(
              'In the {0} days before, it was normally away for at most {1}.',
              days,
              formatLength(pause.longest, 'up'),
            ),
      ...(isHandover(logins, pause, context) && handedOver),
    };
  }
}
