/** What an incident is called, and whether a review covers it. */
import { formatUtc } from '../../log/time/moments';
import type { AuditContext } from './auditContext';
import { isSerious } from './incidents';
import type { MatchFinding } from './match';
import { isRule, type Review } from './rule';
import { distinct, hashOf, startOf } from './series';

/** When a finding's latest occasion began. A finding about state dates from its evidence. */
export function latestOf(finding: MatchFinding, context: AuditContext): number {
  if (finding.match.identity !== undefined) return finding.time;
  if (!finding.isState) return startOf(context.occasionsOf(finding.rows).at(-1) ?? []);
  if (finding.match.began !== undefined) return finding.match.began;
  const event = finding.events.at(-1);
  return event === undefined ? context.facts.first : context.facts.timeOf(event);
}

/**
 * Names an incident after its first event, or the login just before it. Rules and users are left out, because later events can
 * turn an export into a burst, or reveal who was logged in. So are the low findings that vanish
 * if their activity becomes routine.
 */
export function idOf(members: readonly MatchFinding[], context: AuditContext): string {
  const steady = members.filter(
    ({ level, rule }) => isSerious(level) || isRule(rule, 'user-changed'),
  );
  const first = steady.find(({ isState }) => !isState) ?? steady[0];
  return first === undefined ? '' : nameOf(first, context);
}

function nameOf(finding: MatchFinding, context: AuditContext): string {
  const { isState, match, rule } = finding;
  if (match.identity !== undefined) return `${rule.id}-${hashOf(match.identity.subject)}`;
  if (isState) return nameAt(latestOf(finding, context), `${rule.id} ${finding.users.join()}`);
  // A silence is anchored at the last act before it.
  if (match.joins === 'start') return nameAt(startOf(finding.rows), rule.id);
  const login = finding.logins[0]?.time ?? Infinity;
  const isFresh = finding.time - login <= context.thresholds.occasionPause;
  return nameAt(Math.min(finding.time, isFresh ? login : Infinity), match.joins === 'hsm');
}

function nameAt(time: number, kind: string | boolean): string {
  const stamp = formatUtc(time).replace(/[-:]/g, '').replace(' ', '-');
  return `${stamp}-${hashOf(`${time} ${kind}`).slice(0, 4)}`;
}

/** Bounds the acts on either side of a surge's start that may have named it. */
const maxNeighbours = 256;

/**
 * Every id that an incident may have had before more was found: that of each finding, and of the
 * acts around the start of a surge, whose edge is a matter of judgement.
 */
export function namesOf(
  members: readonly MatchFinding[],
  context: AuditContext,
): readonly string[] {
  return distinct(members.flatMap((finding) => ownNames(finding, context)));
}

function ownNames(finding: MatchFinding, context: AuditContext): readonly string[] {
  const { activity, question } = finding.match;
  const times = [
    startOf(finding.rows),
    ...finding.logins.slice(0, maxNeighbours).map(({ time }) => time),
  ];
  if (question === 'more' && activity !== undefined) {
    const at = activity.tally.indexAt(finding.time);
    const { burstWindow, spreeWindow } = context.thresholds;
    const reach = isRule(finding.rule, 'spree') ? spreeWindow : burstWindow;
    for (let near = Math.max(0, at - maxNeighbours); near < at + maxNeighbours; near++) {
      const time = activity.times[near] ?? Infinity;
      if (Math.abs(time - finding.time) <= reach)
        times.push(time, activity.rowAt(near).login?.time ?? time);
    }
  }
  return [nameOf(finding, context), ...times.map((time) => nameAt(time, false))];
}

/**
 * The review that closes an incident as it stands. A circumstance of what was reviewed, such as the
 * hour of the same login or the silence before it, does not count as a further finding.
 * @param given the reviews of each of its ids. Incidents that have grown together need them all.
 */
export function reviewOf(
  members: readonly MatchFinding[],
  given: readonly (readonly Review[])[],
  context: AuditContext,
): Review | undefined {
  const [own = [], ...others] = given;
  const joined = others.flatMap((reviews) => reviews.slice(-1));
  // What is observed without a time moves with the end of the log.
  const isDated = members[0]?.match.identity?.isDated !== false;
  return own.findLast((review) => {
    const all = [review, ...joined];
    const count = all.reduce((sum, { findings = Infinity }) => sum + findings, 0);
    const through = Math.max(...all.map((one) => one.through ?? Infinity));
    const isNamed = (one: MatchFinding): boolean =>
      ownNames(one, context).some((name) => all.some(({ incident }) => incident === name));
    // A surge that the review names was seen, even if its start is now drawn a little later.
    const isSeen = (one: MatchFinding): boolean =>
      latestOf(one, context) < through ||
      (one.match.question === 'more' && latestOf(one, context) === one.time && isNamed(one));
    const holds = (some: readonly MatchFinding[]): boolean =>
      some.length <= count && (!isDated || some.every(isSeen));
    if (holds(members)) return true;
    const core = members.filter((one) => !one.isCircumstantial);
    const seen = core.length > 0 ? core : members.filter(isNamed).slice(0, 1);
    const end = members
      .filter((one) => seen.includes(one) || (review.through !== undefined && one.time < through))
      .reduce((most, { last }) => Math.max(most, last), -Infinity);
    const until = Math.min(end, through + context.thresholds.occasionPause);
    return holds(
      members.filter(
        (one) => seen.includes(one) || !one.isCircumstantial || latestOf(one, context) > until,
      ),
    );
  });
}
