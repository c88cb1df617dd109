import { addTo, groupBy } from '../../../log/collections/maps';
import type { EventRef } from '../../record/recordLog';
import type { AuditContext } from '../activity/auditContext';
import type { IncidentStep } from '../activity/wording';
import { Refusal } from '../detect/events/refusals';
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
  const steps = chooseSteps(visible);
  const whys = new Map<IncidentStep, string[]>();
  const given = new Set<string>();
  for (const { parts, merged } of visible) {
    const explained = parts.filter(
      ({ level, plain }) => isSerious(level) || plain.isCircumstantial === true,
    );
    const reasons = distinct([
      ...explained.slice(0, maxSteps).flatMap((one) => one.reasons),
      ...(isSerious(merged.level) ? describeNewWrappingKeys(merged, context) : []),
    ]).filter((reason) => !given.has(reason));
    for (const reason of reasons) given.add(reason);
    const own = steps.get(merged) ?? [];
    // Reasons count what their own sentence counts, so they follow it if they can.
    const { step, shown } = own.find((one) => one.step === one.shown) ?? own[0] ?? {};
    if (step === undefined || shown === undefined) continue;
    // If a login after a silence shares another finding's step, keep its sentence as a reason.
    const silence = step !== shown && isReturn(merged) ? [step.sentence] : [];
    for (const reason of [...silence, ...reasons]) addTo(whys, shown, reason);
  }
  const shownSteps = distinct([...steps.values()].flat().map(({ shown }) => shown));
  const told = shownSteps.map((step) => ({ ...step, why: whys.get(step)?.join(' ') }));
  const moreFindings = all.slice(maxSteps).reduce((sum, { parts }) => sum + parts.length, 0);
  return { steps: told.sort(byTime), moreFindings };
}

/**
 * Pairs each step of each finding with the step that is shown for it. Steps at the same event are shown
 * as one: that of the finding with the most commands or refusals.
 */
function chooseSteps(topics: readonly IncidentTopic[]) {
  const all = topics.flatMap(({ merged }) => {
    // A state, a gap or a silence only points to a nearby event, so it never shares that event's step.
    const isOwnStep = merged.isState || merged.plain.rows[0]?.lastUsecs !== undefined;
    return merged.steps.map((step, at) => {
      const key = isOwnStep ? step : (step.event ?? step);
      return { merged, step, key, count: countCovered(merged, at) };
    });
  });
  const winners = new Map<EventRef | IncidentStep, (typeof all)[number]>();
  for (const one of all)
    if (one.count > (winners.get(one.key)?.count ?? -1)) winners.set(one.key, one);
  const pairs = all.map((one) => ({ ...one, shown: (winners.get(one.key) ?? one).step }));
  return groupBy(pairs, ({ merged }) => merged);
}

/** Refusals are in a finding's first step. A difference between HSMs wins a tie, because it says more. */
function countCovered({ plain, count }: DescribedFinding, step: number): number {
  if (plain.question === 'differing') return count + 1;
  const refusals = (plain.evidence ?? plain.rows).filter((row) => row instanceof Refusal);
  return actsOf(plain).length + (step === 0 ? refusals.length : 0);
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
