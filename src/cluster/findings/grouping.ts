import * as l10n from '@vscode/l10n';
import type { Steps } from '../../log/slices';
import { formatUtc } from '../../log/time/moments';
import type { Baseline } from './baseline';
import type { Step } from './finding';
import { isSerious, type IncidentFacts } from './incidents';
import type { MatchFinding } from './match';
import { formatName } from './names';
import type { Review } from './rule';
import { addTo, byTime, groupedBy, hashOf, startOf, visitInSteps } from './series';

/**
 * Groups findings into incidents and marks each finding with its incident and review. The findings
 * must go back to the start of the log, so that ids do not depend on the audited period.
 */
export function* groupFindings(
  findings: readonly MatchFinding[],
  reviews: readonly Review[],
  baseline: Baseline,
): Steps<readonly IncidentFacts[]> {
  const reviewsOf = groupedBy(reviews, ({ incident }) => incident);
  const ids = new Map<string, number>();
  const groups: IncidentFacts[] = [];
  const open = findings.filter(({ exception }) => exception === undefined).sort(byTime);
  const group = (members: readonly MatchFinding[]): void => {
    if (!members.some(({ level }) => isSerious(level))) return;
    const base = idOf(members, baseline);
    const earlier = ids.get(base) ?? 0;
    ids.set(base, earlier + 1);
    const id = earlier === 0 ? base : `${base}-${earlier + 1}`;
    const own = reviewsOf.get(id) ?? [];
    const latest = members.reduce(
      (most, one) => Math.max(most, latestOf(one, baseline)),
      -Infinity,
    );
    const extent = { findings: members.length, through: latest };
    // What is observed without a time moves with the end of the log.
    const isDated = members[0]?.match.identity?.isDated !== false;
    const review = own.findLast(
      ({ findings: count = Infinity, through = Infinity }) =>
        members.length <= count && (!isDated || latest < through),
    );
    for (const finding of members) Object.assign(finding, { incident: id, review });
    const lapsedReview = review === undefined ? own.at(-1) : undefined;
    groups.push({ id, review, lapsedReview, extent, logins: loginSteps(members) });
  };
  yield* visitInSteps(yield* linked(open, baseline.thresholds.occasionPause), group, 64);
  return groups;
}

/**
 * Links findings that share a login, or a user or key within `pause`. Every finding happens on some
 * HSM, so an HSM links two only if one of them is about that HSM.
 * @param findings in time order
 */
function* linked(findings: readonly MatchFinding[], pause: number): Steps<MatchFinding[][]> {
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
    const last = isState ? time : finding.last;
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
    if (match.joins !== 'hsm') share(`event ${finding.event}`);
  };
  yield* visitInSteps(findings, link, 64);
  const groups = new Map<number, MatchFinding[]>();
  yield* visitInSteps(findings, (finding, index) => addTo(groups, rootOf(index), finding));
  return [...groups.values()];
}

/** When a finding's latest occasion began. A finding about state dates from its evidence. */
function latestOf(finding: MatchFinding, baseline: Baseline): number {
  if (finding.match.identity !== undefined) return finding.time;
  if (!finding.isState) return startOf(baseline.occasionsOf(finding.rows).at(-1) ?? []);
  if (finding.match.began !== undefined) return finding.match.began;
  const event = finding.events.at(-1);
  return event === undefined ? baseline.facts.first : baseline.facts.timeOf(event);
}

/**
 * Names an incident after its first event, or the login just before it. Rules and users are left out, because later events can
 * turn an export into a burst, or reveal who was logged in. So are the low findings that vanish
 * if their activity becomes routine.
 */
function idOf(members: readonly MatchFinding[], baseline: Baseline): string {
  const steady = members.filter(
    ({ level, rule }) => isSerious(level) || rule.id === 'user-changed',
  );
  const first = steady.find(({ isState }) => !isState) ?? steady[0];
  if (first === undefined) return '';
  const { isState, match } = first;
  if (match.identity !== undefined) return `${first.rule.id}-${hashOf(match.identity.subject)}`;
  const login = first.logins[0]?.time ?? Infinity;
  const isFresh = first.time - login <= baseline.thresholds.occasionPause;
  const time = isState
    ? latestOf(first, baseline)
    : Math.min(first.time, isFresh ? login : Infinity);
  const kind = isState ? `${first.rule.id} ${first.users.join()}` : match.joins === 'hsm';
  const stamp = formatUtc(time).replace(/[-:]/g, '').replace(' ', '-');
  return `${stamp}-${hashOf(`${time} ${kind}`).slice(0, 4)}`;
}

/** Bounds the logins that an incident can tell. */
const maxLogins = 100;

function loginSteps(findings: readonly MatchFinding[]): readonly Step[] {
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
