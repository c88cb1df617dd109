/** A silence that is too recent for a finding, because late events may yet end it. */
import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../../log/slices';
import type { Activity } from '../../activity/activity';
import { formatSubject } from '../../activity/activityWords';
import type { AuditContext } from '../../activity/auditContext';
import { formatLength, formatSome } from '../../phrases';
import { distinct, isMost, longestPause } from '../../series';
import type { Finding } from '../finding';
import { stopped } from './stopped';

/** Puts it into words, with a clock that formats Unix µs. */
export type Quiet = (clock: (usecs: number) => string) => string;

/** For a log group that is audited up to the present. Silences among `found` are left out. */
export function* quietOf(
  context: AuditContext,
  found: readonly Finding[],
): Steps<Quiet | undefined> {
  const { now, facts, activities } = context;
  const { stopLength, stopCount, pauseFactor, graceTime, deliveryDelay } = context.thresholds;
  if (!context.rule('routine-stopped') || facts.membersAt(now).length === 0) return undefined;
  const work = activities.filter(({ verb }) => !['fail', 'copy', 'backup'].includes(verb));
  const latest = work.reduce((most, { last }) => Math.max(most, last), 0);
  // The detector knows nights and weekends, but needs days of log. Steady work shows its pace sooner.
  const isOverdue = ({ times, first, last }: Activity): boolean =>
    last > latest - deliveryDelay &&
    times.length >= stopCount &&
    isMost(last - first, context.length) &&
    now - last >= Math.max(stopLength, pauseFactor * longestPause(times));
  const overdue = work.filter(isOverdue);
  for (const one of stopped.find(context.withoutDelay()))
    if (one?.isOngoing === true && one.activity) overdue.push(one.activity);
    else yield;
  const reported = found.filter((one) => one.question === 'stopped' && one.isOngoing === true);
  const subjects = new Set(reported.map(({ activity }) => activity?.subject));
  const waiting = overdue.filter(({ subject }) => !subjects.has(subject));
  if (waiting.length === 0) return undefined;
  const since = waiting.reduce((most, { last }) => Math.max(most, last), 0);
  const [length, who] = [formatLength(now - since), distinct(waiting.map(formatSubject))];
  const fact =
    latest < since + graceTime
      ? l10n.t('The cluster has been quiet for {0}', length)
      : l10n.t('Regular work of {0} has been missing for {1}', formatSome(who, String), length);
  const rest = '{0}, since {1}, which is much longer than usual. Late delivery could explain it.';
  return (clock) => l10n.t(rest, fact, clock(since));
}
