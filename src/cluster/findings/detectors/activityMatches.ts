import * as l10n from '@vscode/l10n';
import type { Activity, History } from '../activities';
import type { Baseline } from '../baseline';
import type { Matches } from '../match';
import { formatSender } from '../names';
import type { Routine } from '../routine';
import { byTime, day, groupedBy, longestPause } from '../series';
import type { ActionRow } from '../tables/actionTable';
import { ActivityJudge } from './activityJudge';
import type { RefusalsBefore } from './refusedLogins';

/** Finds what is new, out of pattern or out of scale in the work on keys, users and the quorum. */
export function* activityMatches(
  { activities }: History,
  routine: readonly Routine[],
  refusalsBefore: RefusalsBefore,
  baseline: Baseline,
): Matches {
  const named = routine
    .filter(({ user, object }) => user !== undefined && object.endsWith('keys'))
    .sort((one, other) => other.count - one.count);
  const usual = groupedBy(named, ({ user }) => user);
  const ofSessions = activities.filter(({ object }) => object === 'session keys');
  const sessionUsers = new Set(ofSessions.map(({ user }) => user));
  const lasting = activities.flatMap((activity) => {
    const { object, user } = activity;
    if (object === 'session keys') return [];
    if (!(user === undefined ? sessionUsers.size > 0 : sessionUsers.has(user))) return activity;
    const rows = activity.rows.filter((row) => !isStraySessionKey(row, baseline));
    return rows.length === 0 ? [] : { ...activity, rows };
  });
  for (const alike of groupedBy(lasting, ({ verb, object }) => `${verb} ${object}`).values()) {
    for (const activity of withUnknownSender(alike, baseline)) {
      yield* new ActivityJudge(
        activity,
        baseline,
        usual.get(activity.user) ?? [],
        refusalsBefore,
      ).matches();
      yield;
    }
  }
  const rule = baseline.rule('session-keys');
  if (rule === undefined || baseline.facts.isPart) return;
  for (const [user, [first]] of groupedBy(ofSessions, (one) => one.user)) {
    const headline = l10n.t('{0} began to work with session keys', formatSender(user));
    const tell = () => ({ headline, sentence: `${headline}.` });
    if (first !== undefined) yield { rule, level: rule.level, rows: first.rows, tell };
  }
}

/**
 * Whether a key of unknown kind is plainly a session key whose creation is just outside the log: it
 * is destroyed as one, soon after a gap or the log's start.
 */
function isStraySessionKey(
  { key, keyKind, hsm }: ActionRow,
  { facts, thresholds }: Baseline,
): boolean {
  if (key?.ended === undefined || keyKind !== undefined || key.made !== undefined) return false;
  const { time } = key.ended;
  const since = time - thresholds.occasionPause;
  if (time >= facts.to || (key.marks[0]?.time ?? time) < since) return false;
  return facts.first >= since || facts.gapsBetween(since, time, hsm).length > 0;
}

/**
 * A login that is older than the log, or hidden by a gap, leaves an application's commands without
 * a sender for a while. They are judged with the named routine that they continue, so that neither
 * half looks new. No finding names that user for them.
 * @param alike activities with the same verb and class of object
 */
function withUnknownSender(alike: readonly Activity[], baseline: Baseline): readonly Activity[] {
  const unknown = alike.find(({ user }) => user === undefined);
  if (unknown === undefined) return alike;
  const { first, last, marks } = unknown.tally;
  const pause = Math.max(day, 2 * longestPause(marks));
  const continues = ({ user, tally }: Activity): boolean => {
    if (user === undefined) return false;
    if (tally.first <= first) return baseline.isRoutine(tally.marks);
    const takesOver = Math.abs(tally.first - last) <= pause;
    return (
      takesOver &&
      (baseline.isRoutine(marks) || (baseline.isEarly(first) && baseline.isRoutine(tally.marks)))
    );
  };
  const [host] = alike.filter(continues).sort((one, other) => other.tally.count - one.tally.count);
  if (host === undefined) return alike;
  const rows = [...host.rows, ...unknown.rows].sort(byTime);
  return [{ ...host, rows }, ...alike.filter((one) => one !== host && one !== unknown)];
}
