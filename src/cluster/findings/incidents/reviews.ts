/** What an incident is called, and whether a review covers it. */
import { formatUtc } from '../../../log/time/moments';
import type { AuditContext } from '../activity/auditContext';
import { isSerious } from '../detect/finding';
import type { MatchFinding } from '../detect/match';
import { isRule, type Review } from '../rules/rule';
import { distinct, hashOf, startOf } from '../series';
import type { Incident } from '../words/incident';
import { isOfRefusals, newsSince } from './coverage';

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

/** The second that an id names, Unix µs; NaN for that of an observation. */
export function timeOfId(id: string): number {
  const stamp = /^(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)-.*$/;
  return stamp.test(id) ? Date.parse(id.replace(stamp, '$1-$2-$3T$4:$5:$6Z')) * 1000 : NaN;
}

/** Whether an id is that of an incident which began at a time, or with a login at that time. */
export function isNamedAfter(id: string, time: number): boolean {
  return id.startsWith(nameAt(time, false));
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

/** How an incident stands to its reviews. */
export type Standing = Pick<Incident, 'review' | 'lapsedReview' | 'news'>;

/** @param given the reviews of each of its ids. Incidents that have grown together need them all. */
export function standingOf(
  members: readonly MatchFinding[],
  given: readonly (readonly Review[])[],
  context: AuditContext,
): Standing {
  const [own = [], ...others] = given;
  const joined = others.flatMap((reviews) => reviews.slice(-1));
  let news: readonly string[] | undefined;
  const review = own.findLast((one) => {
    const found = newsFor([one, ...joined], members, context);
    news ??= found;
    return found === undefined;
  });
  return review === undefined
    ? { review, lapsedReview: own.at(-1), news: news ?? [] }
    : { review, lapsedReview: undefined, news: [] };
}

/** The most further findings that are named. */
const maxNews = 3;

/** What an incident has gained since its reviews, in phrases; undefined if they still close it. */
function newsFor(
  reviews: readonly Review[],
  members: readonly MatchFinding[],
  context: AuditContext,
): readonly string[] | undefined {
  const through = Math.max(...reviews.map((one) => one.through ?? Infinity));
  const unseen = unseenFindings(reviews, through, members, context);
  const covers = reviews.length === 1 ? reviews[0]?.covers : undefined;
  const isStart =
    reviews.some((one) => one.covers === undefined) &&
    members.some((one) => beginsAt(one, through, context));
  const news =
    through === Infinity ? [] : newsSince({ through, covers, isStart }, members, context);
  if (unseen === undefined) return news.length === 0 ? undefined : news;
  if (news.length > 0) return news;
  return distinct(unseen.slice(0, maxNews).map(({ headline }) => headline));
}

/** Whether the last second of a review is the start of an occasion, so that it says nothing of its end. */
function beginsAt(finding: MatchFinding, through: number, context: AuditContext): boolean {
  const { match, rows, time } = finding;
  // The edge of a surge is a matter of judgement.
  if (match.question === 'more' && Math.abs(time - through) < context.thresholds.burstWindow)
    return true;
  const starts = [time, ...context.occasionsOf(rows).map(startOf)];
  return starts.some((start) => start < through && start >= through - 1e6);
}

/**
 * The findings that began after some reviews; undefined if those cover all, also by their number. A
 * circumstance of what was reviewed, such as the hour of the same login or the silence before it,
 * does not count as a further finding.
 */
function unseenFindings(
  reviews: readonly Review[],
  through: number,
  members: readonly MatchFinding[],
  context: AuditContext,
): readonly MatchFinding[] | undefined {
  // What is observed without a time moves with the end of the log.
  const isDated = members[0]?.match.identity?.isDated !== false;
  const count = reviews.reduce((sum, { findings = Infinity }) => sum + findings, 0);
  const isNamed = (one: MatchFinding): boolean =>
    ownNames(one, context).some((name) => reviews.some(({ incident }) => incident === name));
  // A surge that the review names was seen, even if its start is now drawn a little later.
  const isSeen = (one: MatchFinding): boolean =>
    !isDated ||
    latestOf(one, context) < through ||
    (one.time < through && isOfRefusals(one)) ||
    (one.match.question === 'more' && latestOf(one, context) === one.time && isNamed(one));
  const holds = (some: readonly MatchFinding[]): boolean =>
    some.length <= count && some.every(isSeen);
  if (holds(members)) return undefined;
  const core = members.filter((one) => !one.isCircumstantial);
  const seen = new Set(core.length > 0 ? core : members.filter(isNamed).slice(0, 1));
  const end = members
    .filter((one) => seen.has(one) || (reviews[0]?.through !== undefined && one.time < through))
    .reduce((most, { last }) => Math.max(most, last), -Infinity);
  const until = Math.min(end, through + context.thresholds.occasionPause);
  const counted = members.filter((one) => seen.has(one) || latestOf(one, context) > until);
  return holds(counted) ? undefined : counted.filter((one) => !isSeen(one));
}
