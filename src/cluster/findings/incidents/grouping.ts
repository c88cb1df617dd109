import * as l10n from '@vscode/l10n';
import { groupBy } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import { formatUtc } from '../../../log/time/moments';
import { secondUsecs } from '../../../log/time/units';
import type { AuditContext } from '../activity/auditContext';
import { isOpen, findingStartUsecs, type Finding } from '../detect/finding';
import { isSerious, type Review } from '../rules/rule';
import { distinct, flatMapInSteps, once } from '../../series';
import { matchReviewsByEnd, listPossibleIds } from './formerIds';
import { buildIncidentId } from './incidentIds';
import { byStart, linkFindings } from './links';
import { groupRecurrences, type IncidentPart } from './recurrences';
import {
  measureExtent,
  findFormerReviews,
  findOutgrownReviews,
  applyReviews,
  type IncidentExtent,
  type ReviewState,
} from './reviews';

/** What is known about an incident apart from its findings. It stays the same if only some of those are shown. */
export interface IncidentRecord extends ReviewState {
  /** `20260417-183124-9f2c`, or `log-changed-5d41402a`. */
  readonly id: string;
  /** The ids that it may have had in an earlier audit. */
  readonly possibleIds: () => readonly string[];
  /** Its earlier ids that a review names. */
  readonly formerIds: readonly string[];
  readonly extent: () => IncidentExtent;
}

/**
 * Groups findings into incidents, and returns each finding with its incident and review. The findings
 * must go back to the start of the log, so that ids do not depend on the audited period.
 */
export function* groupFindings(
  findings: readonly Finding[],
  reviews: readonly Review[],
  context: AuditContext,
): Steps<{ readonly findings: readonly Finding[]; readonly incidents: readonly IncidentRecord[] }> {
  const open = findings.filter(isOpen).sort(byStart);
  const nearby: IncidentPart[][] = [];
  for (const near of (yield* linkFindings(open, context.thresholds, 'near')).filter(hasSerious))
    nearby.push(yield* linkFindings(near, context.thresholds));
  const parts = nearby.flat().filter(hasSerious);
  parts.sort(([one], [other]) => byStart(one, other));
  const recurring = yield* groupRecurrences(parts, context);

  const singly = parts.map((part) => [part]);
  const own = yield* buildRecords(singly, reviews, context);
  // A review applies to repeats or neighbours only if it counts more findings or time than the part that it names.
  const named = new Map([...own.values()].flatMap((one) => one.formerIds.map((id) => [id, one])));
  const wide = reviews.filter(({ incident, findings: count = 0, through = 0 }) => {
    const extent = named.get(incident)?.extent();
    return (
      extent === undefined || count > extent.findings || through > extent.through + secondUsecs
    );
  });
  // For repeats it needs both limits: a time or a count alone could close repeats that nobody has seen.
  const exact = wide.filter((one) => one.findings !== undefined && one.through !== undefined);
  const layers = [own, yield* buildRecords(nearby, wide, context)];
  layers.push(yield* buildRecords(recurring, exact, context));
  const recordsOn = (part: IncidentPart): IncidentRecord[] =>
    layers.flatMap((one) => one.get(part) ?? []);
  const reviewOf = (part: IncidentPart): Review | undefined =>
    recordsOn(part).find(({ review }) => review)?.review;

  const unmatched = reviews.filter(({ incident }) => !named.has(incident));
  const marks = new Map<Finding, Partial<Finding>>();
  const mark = (part: IncidentPart, more?: Partial<Finding>): void =>
    part.forEach((one) => marks.set(one, { review: reviewOf(part), ...more }));
  if (wide.length > 0) for (const part of nearby.flat()) mark(part);
  const incidents = yield* flatMapInSteps(recurring, (all): IncidentRecord[] => {
    const [id = ''] = all.flatMap((part) => own.get(part)?.id ?? []).sort();
    for (const part of all) mark(part, { incident: id, occasionUsecs: findingStartUsecs(part[0]) });
    const records = distinct(all.flatMap(recordsOn));
    const left = all.filter((part) => reviewOf(part) === undefined);
    const last = distinct(all.map(reviewOf)).at(-1);
    const outgrown = left[0] && findOutgrownReviews(left[0][0], unmatched);
    const lapsed = left.flatMap(recordsOn).find(({ lapsedReview }) => lapsedReview) ?? outgrown;
    const formerIds = [...records.flatMap((one) => one.formerIds), ...(outgrown?.ids ?? [])];
    const incident = {
      id,
      review: left.length === 0 ? last : undefined,
      lapsedReview: left.length === 0 ? undefined : (lapsed?.lapsedReview ?? last),
      news: lapsed?.news ?? (last && left[0] ? [formatRepeats(left[0], left, all)] : []),
      possibleIds: () => distinct(records.flatMap((one) => one.possibleIds())),
      formerIds: distinct(formerIds).filter((one) => one !== id),
      extent: once(() => measureExtent(all.flat().sort(byStart), context)),
    };
    return [incident];
  });
  const marked = yield* flatMapInSteps(findings, (one) => [
    marks.has(one) ? { ...one, ...marks.get(one) } : one,
  ]);
  return { findings: marked, incidents };
}

/**
 * Names each group of parts and applies its reviews, whose ids are all in `formerIds`. A part that began
 * after them gets no record.
 */
function* buildRecords(
  groups: readonly (readonly IncidentPart[])[],
  reviews: readonly Review[],
  context: AuditContext,
): Steps<ReadonlyMap<IncidentPart, IncidentRecord>> {
  const uses = new Map<string, number>();
  const named = yield* flatMapInSteps(groups, (parts) => {
    const members = parts.flat().sort(byStart);
    const id = buildIncidentId(members, context);
    const count = (uses.get(id) ?? 0) + 1;
    uses.set(id, count);
    return [{ parts, members, own: count === 1 ? id : `${id}-${count}` }];
  });
  const reviewsOf = groupBy(reviews, ({ incident }) => incident);
  const taken = new Set(named.map(({ own }) => own));
  const unmatched = reviews.filter(({ incident }) => !taken.has(incident));
  const records = yield* flatMapInSteps(named, ({ parts, members, own }) => {
    const possibleIds = once(() => listPossibleIds(members, context));
    // An incident keeps the id under which it was reviewed, whatever has been found around it since.
    const candidates =
      unmatched.length > 0
        ? [...possibleIds(), ...matchReviewsByEnd(members, unmatched, context)]
        : [];
    const former = distinct(candidates).filter((id) => reviewsOf.has(id) && !taken.has(id));
    for (const id of former) taken.add(id);
    const formerIds = [own, ...former].filter((id) => reviewsOf.has(id));
    const given = formerIds.map((one) => reviewsOf.get(one) ?? []);
    const end = Math.max(...given.flat().map(({ through = Infinity }) => through));
    const seen = parts.filter(
      ([one], at) => at === 0 || given.length === 0 || findingStartUsecs(one) < end,
    );
    const state = applyReviews(seen.flat().sort(byStart), given, context);
    const extent = once(() => measureExtent(members, context));
    // An open incident about a file keeps the id with the checksum, so that its next review covers only that content.
    const id = members[0]?.content && !state.review ? own : (formerIds[0] ?? own);
    const older = state.review
      ? []
      : members.flatMap((one) => findFormerReviews(one, reviews, context));
    formerIds.push(...older.map(({ incident }) => incident));
    const closed = older[0] && { review: older[0], lapsedReview: undefined, news: [] };
    const record = { id, possibleIds, formerIds, extent, ...(closed ?? state) };
    return seen.map((part) => [part, record] as const);
  });
  return new Map(records);
}

function hasSerious(members: IncidentPart): boolean {
  return members.some(({ level }) => isSerious(level));
}

function formatRepeats(
  [first]: IncidentPart,
  left: readonly IncidentPart[],
  all: readonly IncidentPart[],
): string {
  const time = formatUtc(findingStartUsecs(first));
  return l10n.t('{0} of its {1} occasions, from {2} UTC', left.length, all.length, time);
}
