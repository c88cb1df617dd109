import { addTo } from '../../../log/maps';
import { atOnce, type Steps } from '../../../log/slices';
import { idOf } from '../activity/keyWords';
import { actionsIn, type ActionRow } from '../activity/tables/actionTable';
import { actsOf, involvedIn, isState, timeOf, type Finding } from '../detect/finding';
import { isSerious, type Thresholds } from '../rules/rule';
import { distinct, endOf, visitInSteps } from '../series';

/**
 * How close a link must be. Each kind includes those before it.
 * - `named`, for a headline: a login or a cause in common, or a change to the account or key that the other uses.
 *   A new crypto user is the cause of nothing that it does, and a handle that comes back is another key.
 * - `related`, for an incident: a user or key of a serious finding, or an HSM and what went wrong on it.
 * - `near`, which reviews up to version 0.3.0 went by: any user or key, or an HSM and anything on it.
 */
type Closeness = 'named' | 'related' | 'near';

/**
 * Groups the findings that are linked. Only a login and a command that is a cause link over more than `pause`.
 * @param findings in time order
 */
export function* linkFindings(
  findings: readonly Finding[],
  { occasionPause: pause }: Thresholds,
  closeness: Closeness = 'related',
): Steps<[Finding, ...Finding[]][]> {
  const parents = findings.map((_, index) => index);
  const rootOf = (index: number): number => {
    let at = index;
    while (parents[at] !== at) at = parents[at] = parents[parents[at] ?? 0] ?? 0;
    return at;
  };
  /** By login, user, key, HSM or cause: the findings that a later one would join, and until when. */
  const waiting = new Map<string, { readonly index: number; readonly until: number }[]>();
  const firstObserved = new Map<string, number>();
  const causes = new Set(distinct(findings.map(({ causedBy }) => causedBy)));
  const [isNamed, isNear] = [closeness === 'named', closeness === 'near'];
  const link = (finding: Finding, index: number): void => {
    const { anchor, joins, cause, causedBy, began, rows, activity, question } = finding;
    const time = timeOf(finding);
    if (anchor !== undefined) {
      const subject = `${finding.rule.id} ${anchor.subject}`;
      parents[index] = firstObserved.get(subject) ?? index;
      if (!firstObserved.has(subject)) firstObserved.set(subject, index);
    }
    if (joins === 'none' || (isState(finding) && began === undefined)) return;
    const last = isState(finding) || joins === 'start' ? time : endOf(rows);
    const join = (subject: string): void => {
      const near = waiting.get(subject)?.filter(({ until }) => until >= time) ?? [];
      for (const other of near) parents[rootOf(other.index)] = rootOf(index);
      // They are one group now, so only the one that can be joined longest is kept.
      if (near.length > 0)
        waiting.set(subject, [
          near.reduce((one, other) => (other.until > one.until ? other : one)),
        ]);
      else waiting.delete(subject);
    };
    const share = (subject: string, until = last + pause, partner = subject): void => {
      join(partner);
      addTo(waiting, subject, { index, until });
    };
    /** Two findings meet on a subject only if it is the main one of either. */
    const meet = (subject: string, isMain: boolean): void => {
      if (isMain) join(`on ${subject}`);
      share(`${isMain ? 'about' : 'on'} ${subject}`, last + pause, `about ${subject}`);
    };
    const { logins, users, keys, hsms } = involvedIn(finding);
    for (const { event } of logins) share(`login ${event}`, Infinity);
    const hasFailed = activity?.verb === 'fail';
    const acts = actsOf(finding);
    const changes = isNear || hasFailed ? [] : actionsIn(rows).filter(({ verb }) => verb);
    if (cause !== undefined) share(`cause ${cause.key}`, cause.until + pause);
    for (const event of [causedBy, ...[...acts, ...changes].map((act) => act.event)])
      if (event !== undefined && causes.has(event)) share(`command ${event}`, Infinity);
    const accounts = distinct(changes.map(({ user }) => user));
    const edits = changes.filter(({ verb }) => verb !== 'export');
    const changed = isNamed ? livesOf(edits) : edits.flatMap(({ handles }) => handles);
    const senders = accounts.length > 0 ? changes.map(({ by }) => by) : users;
    const opened = changes.flatMap((one) => (isNamed && one.isOnUserOfLogin ? [] : one.user));
    for (const one of subjectsOf(accounts, changed)) join(`used ${one}`);
    for (const one of subjectsOf(opened, changed))
      addTo(waiting, `changed ${one}`, { index, until: last + pause });
    // A change while refusals go on explains the login that ends them. One amid commands explains none.
    for (const one of isNear ? [] : subjectsOf(senders, isNamed ? livesOf(actionsIn(rows)) : keys))
      share(`used ${one}`, acts.length > 0 ? time : last, `changed ${one}`);

    // What lasts for hours would collect whatever else its sender happens to do meanwhile.
    const [isMain, isLong] = [isNear || isSerious(finding.level), last - time > pause];
    if (isNamed || (isLong && !isMain)) return;
    const own = isLong && accounts.length > 0 ? accounts : users;
    for (const one of subjectsOf(own, keys)) meet(one, isMain);
    if (typeof activity?.subject === 'symbol') meet(activity.subject.toString(), isMain);
    const isTrouble = hasFailed || question === 'differing' || question === 'stopped';
    if (isNear || isTrouble || joins === 'hsm')
      for (const hsm of hsms) meet(`hsm ${hsm}`, joins === 'hsm');
  };
  yield* visitInSteps(findings, link, 64);
  const groups = new Map<number, [Finding, ...Finding[]]>();
  yield* visitInSteps(findings, (finding, index) => addTo(groups, rootOf(index), finding));
  return [...groups.values()];
}

/** Whether two findings have a link that a headline may claim. */
export function areLinked(pair: readonly Finding[], thresholds: Thresholds): boolean {
  // A shared login is the usual link, and finding it here spares reading every row.
  const [one, other] = pair.map(({ joins, rows }) =>
    joins === 'none' ? undefined : rows[0]?.involved.login?.event,
  );
  if (one !== undefined && one === other) return true;
  return atOnce(linkFindings(pair.toSorted(byStart), thresholds, 'named')).length === 1;
}

export function byStart(one: Finding, other: Finding): number {
  return timeOf(one) - timeOf(other);
}

function livesOf(rows: readonly ActionRow[]): string[] {
  return distinct(rows.flatMap((one) => [...one.labelledKeys, one.labelledWrappingKey])).map(idOf);
}

function subjectsOf(users: readonly (string | undefined)[], keys: readonly string[]): string[] {
  const names = distinct(users).map((user) => `user ${user.toLowerCase()}`);
  return [...names, ...distinct(keys).map((key) => `key ${key}`)];
}
