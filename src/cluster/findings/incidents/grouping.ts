import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/slices';
import type { AuditContext } from '../activity/auditContext';
import { isSerious, type IncidentStep } from '../detect/finding';
import type { MatchFinding } from '../detect/match';
import { formatName } from '../phrases';
import type { Review, Thresholds } from '../rules/rule';
import { addTo, byTime, groupedBy, visitInSteps } from '../series';
import type { Extent, IncidentFacts } from '../words/incident';
import { coversOf, lastOf } from './coverage';
import { idOf, latestOf, namesOf, standingOf } from './reviews';

/**
 * Groups findings into incidents and marks each finding with its incident and review. The findings
 * must go back to the start of the log, so that ids do not depend on the audited period.
 */
export function* groupFindings(
  findings: readonly MatchFinding[],
  reviews: readonly Review[],
  context: AuditContext,
): Steps<readonly IncidentFacts[]> {
  const reviewsOf = groupedBy(reviews, ({ incident }) => incident);
  const ids = new Map<string, number>();
  const groups: IncidentFacts[] = [];
  const open = findings.filter(({ exception }) => exception === undefined).sort(byTime);
  const all = (yield* linked(open, context.thresholds)).filter((members) =>
    members.some(({ level }) => isSerious(level)),
  );
  const ownIds: string[] = [];
  yield* visitInSteps(
    all,
    (members) => {
      const base = idOf(members, context);
      const earlier = ids.get(base) ?? 0;
      ids.set(base, earlier + 1);
      ownIds.push(earlier === 0 ? base : `${base}-${earlier + 1}`);
    },
    64,
  );
  const taken = new Set(ownIds);
  const hasOthers = reviews.some(({ incident }) => !taken.has(incident));
  const group = (members: readonly MatchFinding[], index: number): void => {
    const own = ownIds[index] ?? '';
    const names = (): readonly string[] => namesOf(members, context);
    // An incident keeps the id under which it was reviewed, whatever has been found around it since.
    const former = hasOthers
      ? names().filter((name) => reviewsOf.has(name) && !taken.has(name))
      : [];
    for (const name of former) taken.add(name);
    const reviewed = [own, ...former].filter((name) => reviewsOf.has(name));
    const [id = own, ...formerIds] = reviewed;
    const given = reviewed.map((name) => reviewsOf.get(name) ?? []);
    const standing = standingOf(members, given, context);
    for (const finding of members)
      Object.assign(finding, { incident: id, review: standing.review });
    let extent: Extent | undefined;
    groups.push({
      ...{ id, names, formerIds, context, ...standing },
      extent: () => (extent ??= extentOf(members, context)),
      logins: loginSteps(members),
    });
  };
  yield* visitInSteps(all, group, 64);
  return groups;
}

function extentOf(members: readonly MatchFinding[], context: AuditContext): Extent {
  const latest = members.reduce((most, one) => Math.max(most, latestOf(one, context)), -Infinity);
  const through = Math.max(latest, lastOf(members));
  return { findings: members.length, through, latest, covers: coversOf(members, context) };
}

/**
 * Links findings that share a login, or a user or key within `pause`. Every finding happens on some
 * HSM, so an HSM links two only if one of them is about that HSM.
 * @param findings in time order
 */
function* linked(
  findings: readonly MatchFinding[],
  { occasionPause: pause, startPeriod }: Thresholds,
): Steps<MatchFinding[][]> {
  const parents = findings.map((_, index) => index);
  const rootOf = (index: number): number => {
    let at = index;
    while (parents[at] !== at) at = parents[at] = parents[parents[at] ?? 0] ?? 0;
    return at;
  };
  /** By subject, the findings that a later one would join, each with the time until which it can. */
  const waiting = new Map<string, { readonly index: number; readonly until: number }[]>();
  const firstObserved = new Map<string, number>();
  const link = (finding: MatchFinding, index: number): void => {
    const { match, time, isState } = finding;
    if (match.identity !== undefined) {
      const subject = `${finding.rule.id} ${match.identity.subject}`;
      parents[index] = firstObserved.get(subject) ?? index;
      if (!firstObserved.has(subject)) firstObserved.set(subject, index);
    }
    if (match.joins === 'none' || (isState && match.began === undefined)) return;
    const last = isState || match.joins === 'start' ? time : finding.last;
    const join = (subject: string): void => {
      const near = waiting.get(subject)?.filter(({ until }) => until >= time) ?? [];
      for (const other of near) parents[rootOf(other.index)] = rootOf(index);
      // They are one group now, so the one that waits longest stands for all.
      if (near.length > 0)
        waiting.set(subject, [
          near.reduce((one, other) => (other.until > one.until ? other : one)),
        ]);
      else waiting.delete(subject);
    };
    const share = (subject: string, until = last + pause): void => {
      join(subject);
      addTo(waiting, subject, { index, until });
    };
    for (const { event } of finding.logins) share(`login ${event}`, Infinity);
    for (const user of finding.users) share(`user ${user.toLowerCase()}`);
    for (const key of finding.keys) share(`key ${key}`);
    for (const hsm of finding.hsms) {
      if (match.joins === 'hsm') {
        join(`on ${hsm}`);
        share(`hsm ${hsm}`);
      } else {
        join(`hsm ${hsm}`);
        addTo(waiting, `on ${hsm}`, { index, until: last + pause });
      }
    }
    if (match.cause !== undefined)
      share(`cause ${match.cause}`, Math.min(finding.last, last + startPeriod) + pause);
    if (match.joins !== 'hsm' && match.joins !== 'start') share(`event ${finding.event}`);
  };
  yield* visitInSteps(findings, link, 64);
  const groups = new Map<number, MatchFinding[]>();
  yield* visitInSteps(findings, (finding, index) => addTo(groups, rootOf(index), finding));
  return [...groups.values()];
}

/** Bounds the logins that an incident can tell. */
const maxLogins = 100;

function loginSteps(findings: readonly MatchFinding[]): readonly IncidentStep[] {
  return findings.slice(0, maxLogins).flatMap(({ logins }) =>
    logins.slice(0, 1).map(({ user, time, event }) => ({
      time,
      sentence: l10n.t('{0} logged in.', formatName(user)),
      events: [event],
      event,
      sure: 'recorded',
    })),
  );
}
