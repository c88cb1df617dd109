/** A silence that is too recent for a finding, because late events may yet end it. */
import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../../log/collections/slices';
import { dayUsecs } from '../../../../log/time/units';
import type { Activity } from '../../activity/activity';
import { formatSubject } from '../../activity/activityWording';
import type { AuditContext } from '../../activity/auditContext';
import { formatLength, formatSome } from '../../../phrases';
import { distinct } from '../../../series';
import type { Finding } from '../finding';
import { sameStopUsecs, stoppedWork } from './stoppedWork';

/** Formats the notice of a silence, given a function that formats Unix µs. */
export type SilenceNotice = (formatTime: (usecs: number) => string) => string;

/** Finds overdue work in a log group that is audited up to the present. Silences among `found` are left out. */
export function* findRecentSilence(
  context: AuditContext,
  found: readonly Finding[],
): Steps<SilenceNotice | undefined> {
  const { nowUsecs, facts, activities } = context;
  if (!context.rule('routine-stopped') || facts.hsmsAt(nowUsecs).length === 0) return undefined;
  const work = activities.filter(({ verb }) => !['fail', 'copy', 'backup'].includes(verb));
  const latest = work.reduce((most, { lastUsecs }) => Math.max(most, lastUsecs), 0);
  const overdue = findPausedWork(work, context);
  // The detector also sees one account that stops while others go on.
  for (const one of stoppedWork.find(context.withoutDelay()))
    if (one?.isOngoing === true && one.activity) overdue.push(one.activity);
    else yield;
  const reported = found.filter((one) => one.question === 'stopped' && one.isOngoing === true);
  const subjects = new Set(reported.map(({ activity }) => activity?.subject));
  const waiting = overdue.filter(
    ({ subject, lastUsecs }) =>
      !subjects.has(subject) && !facts.unread.overlaps(lastUsecs, nowUsecs - 1),
  );
  if (waiting.length === 0) return undefined;
  const since = waiting.reduce((most, { lastUsecs }) => Math.max(most, lastUsecs), 0);
  const length = formatLength(nowUsecs - since);
  const who = distinct(waiting.map(formatSubject));
  const fact =
    latest < since + sameStopUsecs
      ? l10n.t('The cluster has been quiet for {0}', length)
      : l10n.t('Regular work of {0} has been missing for {1}', formatSome(who, String), length);
  const rest = '{0}, since {1}, which is much longer than usual. Late delivery could explain it.';
  return (formatTime) => l10n.t(rest, fact, formatTime(since));
}

/**
 * The last frequent work, if all of it has paused for far longer than at this time on nine days in ten.
 * A short log is compared with its other hours.
 */
function findPausedWork(work: readonly Activity[], context: AuditContext): Activity[] {
  const { nowUsecs, facts, thresholds, length } = context;
  const { stopLength, stopCount, pauseFactor, pastDays } = thresholds;
  const frequent = work.filter(({ times }) => times.length >= stopCount);
  const pauseAt = (time: number): number =>
    time -
    frequent.reduce(
      (most, one) => Math.max(most, one.times[one.indexAt(time) - 1] ?? 0),
      facts.firstUsecs,
    );
  const pause = pauseAt(nowUsecs);
  const step = length < pastDays * dayUsecs ? length / 24 : dayUsecs;
  const earlier = Array.from(
    { length: 28 },
    (_, at) => nowUsecs - (Math.ceil(pause / step) + at) * step,
  )
    .filter((time) => time > facts.firstUsecs)
    .map(pauseAt);
  const alike = earlier.filter((one) => pauseFactor * one > pause);
  if (pause < stopLength || 10 * alike.length >= earlier.length) return [];
  return frequent.filter(({ lastUsecs }) => lastUsecs > nowUsecs - pause - stopLength);
}
