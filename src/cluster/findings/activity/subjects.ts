/** Builds the context of an audit, merging activities by subject: an account, a family or an unnamed sender. */
import { groupBy } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import { dayUsecs, hourUsecs, secondUsecs } from '../../../log/time/units';
import { resolveThresholds, type RuleSet } from '../rules/rule';
import { longestPause } from '../../series';
import { Activity } from './activity';
import { AuditContext } from './auditContext';
import { findFamilies } from './families';
import { readActivityHistory, readOtherActivities } from './history';
import type { RecordFacts } from './recordFacts';
import { isOnOwnNewKeys } from './actRules';
import type { ActionRow } from './tables/actionTable';

/** A key that is destroyed this soon after a gap may be a session key from within it. */
const sessionKeyLifeUsecs = hourUsecs;

/** @param readAtUsecs when a log group was read, Unix µs */
export function* readContext(
  facts: RecordFacts,
  rules: RuleSet,
  readAtUsecs?: number,
): Steps<AuditContext> {
  const history = yield* readActivityHistory(facts);
  const families = yield* findFamilies(facts, history, resolveThresholds(rules));
  const input = { facts, history, rules, families, readAtUsecs };
  const context = new AuditContext(input);
  const work = yield* mergeBySubject(history.activities, context);
  const logins = yield* mergeBySubject([...history.logins.values()], context);
  const others = yield* mergeBySubject(yield* readOtherActivities(facts), context);
  const listed = [...work, ...logins, history.backups];
  const routines = listed.filter((activity) => context.isRoutine(activity));
  const all = yield* correctForGaps([...listed, ...others], context);
  return new AuditContext(input, all.map(dropCopies), routines);
}

/** Drops the copies of an unknown command, which the replay does not pair: the same on another HSM within a second. */
function dropCopies(activity: Activity): Activity {
  if (!activity.isOfUnknownCommand) return activity;
  let first = { time: -Infinity, hsms: new Set<string>() };
  return activity.filter((at) => {
    const { timeUsecs, hsm } = activity.rowAt(at);
    const isCopy = timeUsecs - first.time <= secondUsecs && !first.hsms.has(hsm);
    if (isCopy) first.hsms.add(hsm);
    else first = { time: timeUsecs, hsms: new Set([hsm]) };
    return !isCopy;
  });
}

/** Joins the activities of each family's accounts. */
function* mergeBySubject(
  activities: readonly Activity[],
  context: AuditContext,
): Steps<readonly Activity[]> {
  const joined: Activity[] = [];
  for (const [subject, own] of groupBy(activities, (one) => context.subjectOf(one.subject))) {
    for (const alike of groupBy(own, ({ kind }) => kind).values())
      joined.push(yield* Activity.merge(alike, subject));
  }
  return joined.sort((one, other) => one.firstUsecs - other.firstUsecs);
}

/**
 * Corrects for what the start of a log or a gap hides, so that missing events do not look like a change
 * in behaviour.
 */
function* correctForGaps(
  activities: readonly Activity[],
  context: AuditContext,
): Steps<readonly Activity[]> {
  const ofSessions = activities.filter(({ object }) => object === 'session keys');
  const sessionUsers = new Set(ofSessions.map(({ subject }) => subject));
  const kept = activities.flatMap((activity) => {
    const { object, subject, verb } = activity;
    const hasSessions = activity.isUnnamed ? sessionUsers.size > 0 : sessionUsers.has(subject);
    if (object !== 'persistent keys' || verb === 'create' || !hasSessions) return activity;
    // One account of a family creates too few keys for the record to infer their kind.
    const isOfFamily =
      typeof subject === 'object' &&
      subject.isShortLived &&
      ofSessions.some((one) => one.subject === subject && one.verb === verb);
    const own = activity.filter((at) => {
      const row = activity.rowAt(at);
      const isOwn = isOfFamily && row.keyKind === undefined && isOnOwnNewKeys([row], context);
      return !isOwn && !isStraySessionKey(row, context);
    });
    return own.count === 0 ? [] : own;
  });
  const all: Activity[] = [];
  for (const alike of groupBy(kept, ({ kind }) => kind).values()) {
    const named = alike
      .filter((one) => !one.isUnnamed)
      .sort((one, other) => other.count - one.count);
    const hosts = new Map(alike.map((one) => [one, findContinuedRoutine(one, named, context)]));
    const pools = findPools(
      alike.filter((one) => !hosts.get(one)),
      context,
    );
    const hostOf = (one: Activity): Activity => hosts.get(one) ?? pools.get(one) ?? one;
    for (const [host, parts] of groupBy(alike, hostOf))
      all.push(yield* Activity.merge(parts, pools.has(host) ? undefined : host.subject));
  }
  return all;
}

/**
 * Connections that briefly do the same at the same time may be one client's pool, so their acts are
 * counted together. Maps each member of a pool to its first.
 */
function findPools(
  alike: readonly Activity[],
  context: AuditContext,
): ReadonlyMap<Activity, Activity | undefined> {
  const brief = alike
    .filter(
      ({ knownBy, firstUsecs, lastUsecs }) =>
        knownBy === 'connection' && lastUsecs - firstUsecs < dayUsecs,
    )
    .map((activity) => ({
      activity,
      timeUsecs: activity.firstUsecs,
      lastUsecs: activity.lastUsecs,
    }));
  const pools = context.splitOccasions(brief).filter(({ length }) => length > 1);
  return new Map(
    pools.flatMap((pool) => pool.map(({ activity }) => [activity, pool[0]?.activity])),
  );
}

/**
 * Whether a key of unknown kind is plainly a session key whose creation is just outside the log: it
 * is destroyed as one, soon after a gap or the log's start.
 */
function isStraySessionKey(row: ActionRow, { facts }: AuditContext): boolean {
  const { key } = row;
  if (key?.ended === undefined || row.keyKind !== undefined || key.created !== undefined)
    return false;
  const { timeUsecs } = key.ended;
  const since = timeUsecs - sessionKeyLifeUsecs;
  if (timeUsecs >= facts.toUsecs || (key.marks[0]?.timeUsecs ?? timeUsecs) < since) return false;
  return facts.firstUsecs >= since || facts.lacksEvents(since, timeUsecs, row.hsm);
}

/**
 * If an application's login is older than the log or lost in a gap, its commands have no sender for a
 * while. They are counted with the named routine that they continue, so that neither half looks new. No
 * finding attributes them to that user.
 * @param named the activities of the same kind whose senders have names, the largest first
 */
function findContinuedRoutine(
  unknown: Activity,
  named: readonly Activity[],
  context: AuditContext,
): Activity | undefined {
  const { facts, thresholds } = context;
  const { firstUsecs, lastUsecs, refs } = unknown;
  if (!unknown.isUnnamed || unknown.verb === 'fail') return undefined;
  // A sender with a user id is none of the named users, or the replay would have named it.
  if (unknown.knownBy === 'id') return undefined;
  const pause = Math.max(dayUsecs, thresholds.alikeFactor * longestPause(unknown.times));
  const isRoutine = context.isRegular(unknown.times);
  // The log may have this login, although a gap has made its user uncertain.
  const hsmLogin = unknown.count > 0 ? facts.record.hsmLoginOf(refs.at(0)) : undefined;
  const mayBeNamed = unknown.subject === undefined || hsmLogin !== undefined;
  // Between one user's login and its end, gaps must not hide a command in another user's routine.
  const likely = hsmLogin?.hasLeft ? context.subjectOf(hsmLogin.login.user) : undefined;
  return named.find((host) => {
    if (likely !== undefined && host.subject !== likely) return false;
    // An unnamed connection can continue a routine only just after the log's start or a gap.
    const since = firstUsecs - Math.max(pause, (host.lastUsecs - host.firstUsecs) / host.count);
    const wasAtWork = mayBeNamed || facts.lacksEvents(since, firstUsecs);
    if (host.firstUsecs <= firstUsecs) return wasAtWork && context.isRegular(host.times);
    const takesOver = Math.abs(host.firstUsecs - lastUsecs) <= pause;
    return (
      takesOver && (isRoutine || (context.isEarly(firstUsecs) && context.isRegular(host.times)))
    );
  });
}
