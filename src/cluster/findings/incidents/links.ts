import { addTo, getOrAdd } from '../../../log/collections/maps';
import { atOnce, type Steps } from '../../../log/collections/slices';
import type { EventRef } from '../../record/recordLog';
import { mentionId } from '../activity/keyWording';
import { actionsIn, type ActionRow } from '../activity/tables/actionTable';
import {
  actsOf,
  listInvolved,
  isState,
  findingStartUsecs,
  type Finding,
  type InvolvedParties,
} from '../detect/finding';
import { isSerious, type Thresholds } from '../rules/rule';
import { distinct, endUsecsOf, visitInSteps } from '../../series';

/**
 * How close a link must be. Each kind includes those before it.
 * - `named`, for a headline: a login or a cause in common, or a change to the account or key that the other uses.
 *   Creating a crypto user does not explain what that user does, and a reused handle is another key.
 * - `related`, for an incident: a user or key of a serious finding, or an HSM and what went wrong on it.
 * - `near`, which reviews up to version 0.3.0 went by: any user or key, or an HSM and anything on it.
 */
type Closeness = 'named' | 'related' | 'near';

/**
 * Groups linked findings. Those more than `pause` apart need a shared login, or a command that caused them.
 * @param findings in time order
 */
export function* linkFindings(
  findings: readonly Finding[],
  { occasionPause: pause }: Thresholds,
  closeness: Closeness = 'related',
): Steps<[Finding, ...Finding[]][]> {
  const causes = new Set(distinct(findings.map(({ causedBy }) => causedBy)));
  const linker = new Linker(pause, closeness, causes);
  yield* visitInSteps(findings, (finding) => linker.add(finding), 64);
  const groups = new Map<number, [Finding, ...Finding[]]>();
  yield* visitInSteps(findings, (finding, index) => addTo(groups, linker.rootOf(index), finding));
  return [...groups.values()];
}

/** Links each finding to earlier ones, in a union-find structure over their indexes. */
class Linker {
  private readonly parents: number[] = [];
  /** By login, user, key, HSM or cause: the findings that a later one would join, and until when. */
  private readonly waiting = new Map<string, { index: number; until: number }[]>();
  private readonly firstByAnchor = new Map<string, number>();
  /** The finding that is being added: its index, and when it began and ended in Unix µs. */
  private current = { index: 0, time: 0, last: 0 };

  constructor(
    private readonly pause: number,
    private readonly closeness: Closeness,
    private readonly causes: ReadonlySet<EventRef>,
  ) {}

  rootOf(index: number): number {
    const { parents } = this;
    let at = index;
    while (parents[at] !== at) at = parents[at] = parents[parents[at] ?? 0] ?? 0;
    return at;
  }

  add(finding: Finding): void {
    const { anchor, joins, beganUsecs, rows, rule, activity } = finding;
    const index = this.parents.length;
    const anchorKey = anchor && `${rule.id} ${anchor.subject}`;
    this.parents.push(anchorKey ? getOrAdd(this.firstByAnchor, anchorKey, () => index) : index);
    if (joins === 'none' || (isState(finding) && beganUsecs === undefined)) return;
    const time = findingStartUsecs(finding);
    const last = isState(finding) || joins === 'start' ? time : endUsecsOf(rows);
    this.current = { index, time, last };
    const involved = listInvolved(finding);
    const isNear = this.closeness === 'near';
    const commands = isNear || activity?.verb === 'fail' ? [] : actionsIn(rows);
    const changes = commands.filter(({ verb }) => verb);
    for (const { event } of involved.logins) this.linkAndWait(`login ${event}`, Infinity);
    this.linkByCause(finding, changes);
    if (!isNear) this.linkChangeToUse(finding, involved, changes);
    if (this.closeness !== 'named') this.linkBySubject(finding, involved, changes);
  }

  private linkByCause(finding: Finding, changes: ActionRow[]): void {
    const { cause, causedBy } = finding;
    if (cause !== undefined) this.linkAndWait(`cause ${cause.key}`, cause.untilUsecs + this.pause);
    for (const event of [causedBy, ...[...actsOf(finding), ...changes].map((act) => act.event)])
      if (event !== undefined && this.causes.has(event))
        this.linkAndWait(`command ${event}`, Infinity);
  }

  /** Links a change to an account or key with the findings that use it. */
  private linkChangeToUse(
    finding: Finding,
    { users, keys }: InvolvedParties,
    changes: ActionRow[],
  ) {
    const { index, time, last } = this.current;
    const isNamed = this.closeness === 'named';
    const accounts = distinct(changes.map(({ user }) => user));
    const edits = changes.filter(({ verb }) => verb !== 'export');
    const changed = isNamed ? keyIdsOf(edits) : edits.flatMap(({ handles }) => handles);
    const senders = accounts.length > 0 ? changes.map(({ by }) => by) : users;
    const opened = changes.flatMap((one) => (isNamed && one.isOnOwnNewUser ? [] : one.user));
    for (const one of subjectsOf(accounts, changed)) this.linkToWaiting(`used ${one}`);
    for (const one of subjectsOf(opened, changed))
      addTo(this.waiting, `changed ${one}`, { index, until: last + this.pause });
    // A change during refusals explains the login that ends them, but a change during successful commands does not.
    const until = actsOf(finding).length > 0 ? time : last;
    for (const one of subjectsOf(senders, isNamed ? keyIdsOf(actionsIn(finding.rows)) : keys))
      this.linkAndWait(`used ${one}`, until, `changed ${one}`);
  }

  /** Links findings that involve the same user, key or HSM at about the same time. */
  private linkBySubject(finding: Finding, involved: InvolvedParties, changes: ActionRow[]): void {
    const { level, activity, question, joins } = finding;
    const isNear = this.closeness === 'near';
    const isMain = isNear || isSerious(level);
    // A finding that lasts for hours would collect whatever else its sender happens to do meanwhile.
    const isLong = this.current.last - this.current.time > this.pause;
    if (isLong && !isMain) return;
    const accounts = isLong ? distinct(changes.map(({ user }) => user)) : [];
    const users = accounts.length > 0 ? accounts : involved.users;
    for (const one of subjectsOf(users, involved.keys)) this.linkIfMain(one, isMain);
    if (typeof activity?.subject === 'symbol') this.linkIfMain(activity.subject.toString(), isMain);
    const isTrouble =
      activity?.verb === 'fail' || question === 'differing' || question === 'stopped';
    if (isNear || isTrouble || joins === 'hsm')
      for (const hsm of involved.hsms) this.linkIfMain(`hsm ${hsm}`, joins === 'hsm');
  }

  /** Joins the findings that are still waiting on a subject. */
  private linkToWaiting(subject: string): void {
    const { index, time } = this.current;
    const near = this.waiting.get(subject)?.filter(({ until }) => until >= time) ?? [];
    for (const other of near) this.parents[this.rootOf(other.index)] = this.rootOf(index);
    // They are one group now, so only the one that can be joined longest is kept.
    if (near.length > 0)
      this.waiting.set(subject, [
        near.reduce((one, other) => (other.until > one.until ? other : one)),
      ]);
    else this.waiting.delete(subject);
  }

  /** Joins the findings that wait on `partner`, then waits on `subject` for later ones. */
  private linkAndWait(subject: string, until: number, partner = subject): void {
    this.linkToWaiting(partner);
    addTo(this.waiting, subject, { index: this.current.index, until });
  }

  /** Like `linkAndWait`, but links two findings only if the subject is the main one of either. */
  private linkIfMain(subject: string, isMain: boolean): void {
    if (isMain) this.linkToWaiting(`on ${subject}`);
    const until = this.current.last + this.pause;
    this.linkAndWait(`${isMain ? 'about' : 'on'} ${subject}`, until, `about ${subject}`);
  }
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
  return findingStartUsecs(one) - findingStartUsecs(other);
}

function keyIdsOf(rows: readonly ActionRow[]): string[] {
  return distinct(rows.flatMap((one) => [...one.labelledKeys, one.labelledWrappingKey])).map(
    mentionId,
  );
}

function subjectsOf(users: readonly (string | undefined)[], keys: readonly string[]): string[] {
  const names = distinct(users).map((user) => `user ${user.toLowerCase()}`);
  return [...names, ...distinct(keys).map((key) => `key ${key}`)];
}
