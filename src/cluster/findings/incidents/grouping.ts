import { groupedBy } from '../../../log/maps';
import type { Steps } from '../../../log/slices';
import type { AuditContext } from '../activity/auditContext';
import { isOpen, timeOf, type Finding } from '../detect/finding';
import { isSerious, type Review } from '../rules/rule';
import { distinct, flatMapInSteps, once } from '../series';
import { idsEndingIn, possibleIdsOf } from './formerIds';
import { idOf } from './incidentIds';
import { linkFindings } from './links';
import { extentOf, reviewStateOf, type Extent, type ReviewState } from './reviews';

/** What is known about an incident apart from its findings. It stays the same if only some of those are shown. */
export interface IncidentRecord extends ReviewState {
  /** `20260417-183124-9f2c`, or `log-changed-5d41402a`. */
  readonly id: string;
  /** The ids that it may have had in an earlier audit. */
  readonly possibleIds: () => readonly string[];
  /** Those of them that a review names, other than its id. */
  readonly formerIds: readonly string[];
  readonly extent: () => Extent;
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
  const open = findings.filter(isOpen).sort((one, other) => timeOf(one) - timeOf(other));
  const groups = (yield* linkFindings(open, context.thresholds)).filter((members) =>
    members.some(({ level }) => isSerious(level)),
  );
  const uses = new Map<string, number>();
  const named = yield* flatMapInSteps(groups, (members) => {
    const id = idOf(members, context);
    const count = (uses.get(id) ?? 0) + 1;
    uses.set(id, count);
    return [{ members, own: count === 1 ? id : `${id}-${count}` }];
  });
  const reviewsOf = groupedBy(reviews, ({ incident }) => incident);
  const taken = new Set(named.map(({ own }) => own));
  const unmatched = reviews.filter(({ incident }) => !taken.has(incident));
  const incidentOf = new Map<Finding, IncidentRecord>();
  const incidents = yield* flatMapInSteps(named, ({ members, own }) => {
    const possibleIds = (): readonly string[] => possibleIdsOf(members, context);
    // An incident keeps the id under which it was reviewed, whatever has been found around it since.
    const candidates =
      unmatched.length > 0 ? [...possibleIds(), ...idsEndingIn(members, unmatched, context)] : [];
    const former = distinct(candidates).filter((id) => reviewsOf.has(id) && !taken.has(id));
    for (const id of former) taken.add(id);
    const reviewed = [own, ...former].filter((id) => reviewsOf.has(id));
    const [id = own, ...formerIds] = reviewed;
    const state = reviewStateOf(
      members,
      reviewed.map((one) => reviewsOf.get(one) ?? []),
      context,
    );
    const incident = {
      id,
      possibleIds,
      formerIds,
      ...state,
      extent: once(() => extentOf(members, context)),
    };
    for (const member of members) incidentOf.set(member, incident);
    return [incident];
  });
  const marked = yield* flatMapInSteps(findings, (finding) => {
    const incident = incidentOf.get(finding);
    return [incident ? { ...finding, incident: incident.id, review: incident.review } : finding];
  });
  return { findings: marked, incidents };
}
