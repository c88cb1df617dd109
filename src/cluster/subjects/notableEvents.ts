import { OutcomeCode } from '../../log/event/outcome';
import { completedActionOf, requestedActionOf, type HandleAction } from './handleActions';
import type { HandleEvent, HandleLifetime } from './handleLifetimes';

/** Why an event is worth showing, from the most to the least notable. */
const reasons = [
  'creation',
  'deletion',
  'last export',
  'failed export or deletion',
  'failure',
  'first export',
  'change',
  'copy',
  'other',
] as const;

export interface NotableEvent extends HandleEvent {
  readonly reason: (typeof reasons)[number];
}

const reasonOfAction: Readonly<Partial<Record<HandleAction, NotableEvent['reason']>>> = {
  export: 'first export',
  share: 'change',
  modify: 'change',
  receive: 'copy',
  copy: 'copy',
};

/** One event for each action and outcome, and two for exports; the most notable first. */
export function listNotableEvents({
  creation,
  deletion,
  groups,
}: HandleLifetime): readonly NotableEvent[] {
  const notable = new Map<number, NotableEvent>();
  const add = (event: HandleEvent | undefined, reason: NotableEvent['reason']): void => {
    if (event && !notable.has(event.index)) notable.set(event.index, { ...event, reason });
  };
  add(creation, 'creation');
  add(deletion, 'deletion');
  for (const { first, last } of groups) {
    if (completedActionOf(last.facts) === 'export') add(last, 'last export');
    add(first, ordinaryReasonOf(first));
  }
  return [...notable.values()].sort(
    (one, other) => reasons.indexOf(one.reason) - reasons.indexOf(other.reason),
  );
}

function ordinaryReasonOf({ facts }: HandleEvent): NotableEvent['reason'] {
  const action = requestedActionOf(facts);
  if (facts.ended !== OutcomeCode.failure) return (action && reasonOfAction[action]) ?? 'other';
  return action === 'export' || action === 'delete' ? 'failed export or deletion' : 'failure';
}
