/** What both forms of the report say about the audited period. */
import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../log/collections/maps';
import type { Steps } from '../../log/collections/slices';
import type { RecordFacts } from '../findings/activity/recordFacts';
import { visitInSteps } from '../series';
import type { Activity } from '../findings/activity/activity';
import type { Verdict } from '../findings/verdict';
import { roleOfUserType } from '../record/clusterState';
import { type EventRef, rowOf } from '../record/recordLog';
import { type Hsm, countMissingEvents } from '../record/tables/hsms';

/** The first moment of the period that the logs cover, Unix µs. */
export function coveredStartUsecs({ fromUsecs, firstUsecs }: RecordFacts): number {
  return Math.max(fromUsecs, firstUsecs);
}

/** The HSMs that were in the cluster at some time of the period. */
export function hsmsInPeriod({ record, fromUsecs, endUsecs }: RecordFacts): readonly Hsm[] {
  return record.hsms.filter(
    ({ firstUsecs, endedUsecs = Infinity }) => firstUsecs <= endUsecs && endedUsecs >= fromUsecs,
  );
}

/** How many events of the audited period are missing, as a sentence. */
export function formatMissingTotal(facts: RecordFacts): string {
  if (facts.record.isMixed)
    return l10n.t(
      'Missing events: unknown. They cannot be counted, because the HSMs cannot be told apart.',
    );
  const gaps = facts.readGapsBetween(facts.fromUsecs, facts.endUsecs);
  const count = facts.blind.unloaded.limit(String(countMissingEvents(gaps)));
  return facts.record.hasGuessedHsms && (gaps.length === 0 || gaps.some((gap) => gap.isGuessed))
    ? l10n.t('Skipped sequence numbers: {0}.', count)
    : l10n.t('Missing events: {0}.', count);
}

/**
 * The one role of the user who has a name at a time. The first admin logs in with another type
 * until it has a password, and a refused login has whatever type the client claimed.
 */
export function userRole(facts: RecordFacts, name: string, timeUsecs: number): string | null {
  return roleOfUserType(facts.userAt(name, timeUsecs)?.type);
}

export interface LoginCounts {
  readonly user: string;
  /** For a name that no known user has, the role that the client claimed. */
  readonly role: string | null;
  logins: number;
  refused: number;
  /** The last login, Unix µs. */
  last: number | null;
}

/** How often each name logged in or was refused, ordered by name. */
export function* countLogins({ facts, history }: Verdict): Steps<readonly LoginCounts[]> {
  const names = new Map<string, LoginCounts>();
  const countsOf = (user: string, time: number, event: EventRef): LoginCounts =>
    getOrAdd(names, user, () => {
      const claimed = facts.record.tableOf(event).userType(rowOf(event));
      const role = userRole(facts, user, time) ?? roleOfUserType(claimed);
      return { user: facts.record.hiddenNames.show(user), role, logins: 0, refused: 0, last: null };
    });
  for (const [user, own] of history.logins) {
    const logins = own.countBetween(facts.fromUsecs, Infinity);
    const { lastUsecs, refs, count } = own;
    if (logins > 0)
      Object.assign(countsOf(user, lastUsecs, refs.at(count - 1)), { logins, last: lastUsecs });
  }
  for (const [user, all] of facts.refusedLogins.mixedLogins) {
    const own = all.filter(({ timeUsecs }) => facts.isInPeriod(timeUsecs));
    const last = own.at(-1);
    if (last)
      Object.assign(countsOf(user, last.timeUsecs, last.ref), {
        logins: own.length,
        last: last.timeUsecs,
      });
  }
  for (const [user, own] of facts.refusedLogins.byUser)
    yield* visitInSteps(own, ({ ref, timeUsecs }) => {
      if (facts.isInPeriod(timeUsecs)) countsOf(user, timeUsecs, ref).refused++;
    });
  return [...names.values()].sort((one, other) => (one.user < other.user ? -1 : 1));
}

export interface BackupEvent {
  readonly change: 'backup' | 'restore';
  /** Unix µs. */
  readonly time: number;
  readonly hsm: string;
  readonly event: EventRef;
}

/** The completed backups and restores, in time order. */
export function listBackupEvents({ facts, history }: Verdict): readonly BackupEvent[] {
  const listed = (change: BackupEvent['change'], activity: Activity): BackupEvent[] =>
    Array.from(activity.refs.values(), (event, at) => ({
      change,
      time: activity.usecsAt(at),
      hsm: facts.hsmOf(event),
      event,
    }));
  return [...listed('backup', history.backups), ...listed('restore', history.restores)]
    .filter(({ time }) => facts.isInPeriod(time))
    .sort((one, other) => one.time - other.time);
}
