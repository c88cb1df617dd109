import type { EventRef } from '../../record/recordLog';
import type { AuditContext } from '../activity/auditContext';
import type { IncidentStep } from '../activity/wording';
import { actsOf, hasActs, isOpen } from '../detect/finding';
import { byLevel, isSerious } from '../rules/rule';
import { byTime, distinct } from '../../series';
import type { DescribedFinding } from './describedFinding';
import { describeNewWrappingKeys } from './newWrappingKeys';
import { mergeTopic, type IncidentTopic } from './topics';

/** The steps of an incident, and how many of its findings they leave out. */
export interface IncidentStory {
  /** In time order. */
  readonly steps: readonly IncidentStep[];
  readonly moreFindings: number;
}

/** The most occasions that get a step. */
const maxSteps = 12;

/** A pause longer than this, in µs, begins a new step even within one login. */
const maxPauseUsecs = 600e6;

/** @param topics the most important first */
export function buildIncidentStory(
  topics: readonly IncidentTopic[],
  context: AuditContext,
): IncidentStory {
  const split = topics.map(splitOccasions);
  const all = [...split.flatMap((own) => own.slice(0, 1)), ...split.flatMap((own) => own.slice(1))];
  // An occasion that has reopened a review must not be lost behind those that it closed.
  all.sort((one, other) => Number(isOpen(other.merged)) - Number(isOpen(one.merged)));
  const visible = all.slice(0, maxSteps).sort((one, other) => byTime(one.merged, other.merged));
  const given = new Set<string>();
  /**
   * Findings that begin with the same event share a step. Its sentence is from the finding with the most
   * commands, and a difference between HSMs wins a tie because it says more.
   */
  const steps = new Map<
    EventRef | IncidentStep,
    { readonly step: IncidentStep; readonly count: number }
  >();
  for (const { parts, merged } of visible) {
    const explained = parts.filter(
      ({ level, plain }) => isSerious(level) || plain.isCircumstantial === true,
    );
    const reasons = distinct([
      ...explained.slice(0, maxSteps).flatMap((one) => one.reasons),
      ...(isSerious(merged.level) ? describeNewWrappingKeys(merged, context) : []),
    ]).filter((reason) => !given.has(reason));
    for (const reason of reasons) given.add(reason);
    // A state, a gap or a silence only points to a nearby event, so it never shares that event's step.
    const isOwnStep = merged.isState || merged.plain.rows[0]?.lastUsecs !== undefined;
    const count =
      merged.plain.question === 'differing' ? merged.count + 1 : actsOf(merged.plain).length;
    for (const [at, step] of merged.steps.entries()) {
      const key = isOwnStep ? step : (step.event ?? step);
      const same = steps.get(key);
      const kept = same === undefined || count > same.count ? { step, count } : same;
      // If a login after a silence shares another finding's step, keep its sentence as a reason.
      const silence = kept === same && isReturn(merged) ? step.sentence : undefined;
      const why = distinct([same?.step.why, silence, ...(at === 0 ? reasons : [])]).join(' ');
      steps.set(key, { count: kept.count, step: { ...kept.step, why: why || undefined } });
    }
  }
  const moreFindings = all.slice(maxSteps).reduce((sum, { parts }) => sum + parts.length, 0);
  return { steps: Array.from(steps.values(), ({ step }) => step).sort(byTime), moreFindings };
}

/** Whether a finding is about a login after a long silence. */
function isReturn({ plain }: DescribedFinding): boolean {
  return plain.question === 'back' && !hasActs(plain);
}

/** Splits a topic into steps, highest level first. Commands of one login, or at the same time, are one step. */
function splitOccasions(topic: IncidentTopic): readonly IncidentTopic[] {
  if (topic.parts.length === 1) return [topic];
  const runs: DescribedFinding[][] = [];
  let end = -Infinity;
  let login: EventRef | undefined;
  for (const part of topic.parts.toSorted(byTime)) {
    const [act] = actsOf(part.plain);
    const own = act?.login;
    const isSameLogin =
      own !== undefined && own.event === login && part.timeUsecs - end < maxPauseUsecs;
    if (act !== undefined && (part.timeUsecs <= end || isSameLogin)) runs.at(-1)?.push(part);
    else runs.push([part]);
    [end, login] = [Math.max(end, part.lastUsecs), own?.event];
  }
  return runs
    .flatMap((run) => mergeTopic(run.sort(byLevel)))
    .sort((one, other) => byLevel(one.merged, other.merged));
}
