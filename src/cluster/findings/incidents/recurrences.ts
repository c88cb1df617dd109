/** Groups the repeats of one incident. Anything that could be someone else's doing stays separate. */
import { getOrAdd } from '../../../log/collections/maps';
import type { Steps } from '../../../log/collections/slices';
import type { AuditContext } from '../activity/auditContext';
import type { AccountFamily } from '../activity/activity';
import { isOfFamily } from '../activity/families';
import {
  actsOf,
  listInvolved,
  isNotable,
  isState,
  lastingLevelOf,
  type Finding,
} from '../detect/finding';
import { isRule } from '../rules/rule';
import { distinct, visitInSteps } from '../../series';
import { collectFootprint } from './coverage';

/** A recurrence of this size, and this many times the largest before, is an incident of its own. */
const escalation = { size: 10, factor: 3 };

/** Linked findings, in time order. An incident has one such part for each time that it happened. */
export type IncidentPart = readonly [Finding, ...Finding[]];

/** @param parts in time order */
export function* groupRecurrences(
  parts: readonly IncidentPart[],
  context: AuditContext,
): Steps<IncidentPart[][]> {
  const all: IncidentPart[][] = [];
  const known = new Map<string, { readonly parts: IncidentPart[]; peak: number }>();
  const add = (part: IncidentPart): unknown => {
    const relevant = part.filter((one) => isNotable(one) || one.rule.isBackground === true);
    if (relevant.some(isUnique)) return all.push([part]);
    // Compare parts without their silences: a job that fails at each run has a silence in only one part.
    const actions = relevant.filter(({ joins }) => joins !== 'start');
    const core = actions.some(isNotable) ? actions : relevant;
    const size = core.reduce((sum, one) => sum + (one.size ?? one.rows.length), 0);
    const kinds = distinct(core.map((one) => recurrenceKey(one, context)));
    const same = getOrAdd(known, kinds.sort().join(), () => ({ parts: [], peak: size }));
    if (size >= Math.max(escalation.size, escalation.factor * same.peak)) return all.push([part]);
    same.peak = Math.max(same.peak, size);
    return same.parts.push(part) === 1 && all.push(same.parts);
  };
  yield* visitInSteps(parts, add, 64);
  return all;
}

/** Whether a finding stays apart: a team asks for each, it counts its own repeats, or each may be a new intruder. */
function isUnique(finding: Finding): boolean {
  const { rule, anchor, joins, rows, level, occasions } = finding;
  const isHabit = isNotable(finding) && (occasions?.() ?? 1) > 1;
  if (rule.method === undefined || rule.isLevelSet === true || isHabit) return true;
  const isGuess = isRule(rule, 'login-after-failures') && level === 'high';
  const isGap = rows[0]?.amounts?.missing !== undefined;
  return isGuess || isGap || isState(finding) || anchor !== undefined || joins === 'none';
}

/** Equal for two findings in which the same user, or family, did the same to the same things. */
function recurrenceKey(finding: Finding, context: AuditContext): string {
  const { rule, activity, question, repeatKey } = finding;
  const { users } = listInvolved(finding);
  const who = distinct(users.map((name) => findFamily(name, context)?.label ?? name));
  const { keys, wrappingKeys, hsms, quorum } = collectFootprint([finding], context);
  // Ignore the keys of a family, as each member has its own. Exported keys still count: each is another loss.
  const isExport = (rule.amountsTo ?? activity?.verb) === 'export' && keys.size > 0;
  const isOwn = !isExport && users.some((name) => !who.includes(name));
  const sets = [who, quorum, repeatKey === '' ? [] : hsms, ...(isOwn ? [] : [keys, wrappingKeys])];
  const sender = typeof activity?.subject === 'symbol' && activity.subject.toString();
  const how = isNotable(finding)
    ? [lastingLevelOf(finding), question, activity?.kind, sender]
    : actsOf(finding)[0]?.verb;
  return JSON.stringify([rule.id, how, sets.map((set) => [...set].sort())]);
}

/** Finds an account's family. Anyone can choose a name, so a name alone counts only if the account predates the log. */
function findFamily(name: string, context: AuditContext): AccountFamily | undefined {
  const subject = context.subjectOf(name);
  if (typeof subject === 'object') return subject;
  if (context.facts.usersNamed(name)[0]?.created !== undefined) return undefined;
  return context.families.find((family) => isOfFamily(family, name, context));
}
