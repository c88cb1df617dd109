/** Keys that were copied to or from an HSM whose log is absent. */
import * as l10n from '@vscode/l10n';
import type { Steps } from '../../../log/collections/slices';
import { formatUtcDay } from '../../../log/time/moments';
import { noEvent, type EventRef } from '../../record/recordLog';
import { copyDelayUsecs } from '../../record/tables/copies';
import { eachInSteps } from '../../series';
import type { RecordFacts } from './recordFacts';

/** The times of such copies, ascending, in Unix µs. */
export function* findUnseenCopies(facts: RecordFacts): Steps<readonly number[]> {
  const { record, events } = facts;
  if (facts.isPart || !facts.canCompareHsms) return [];
  const loginOf = (event: EventRef): EventRef | undefined => record.hsmLoginOf(event)?.login.event;
  const each = (events: ArrayLike<EventRef>, visit: (event: EventRef) => unknown): Steps<void> =>
    eachInSteps(events.length, (at) => visit(events[at] ?? noEvent));
  const found: EventRef[] = [];
  yield* each(facts.newKeyExtractions, (event) => {
    if (!facts.receivedCopies.has(event) && facts.hsmsAt(record.usecsOf(event)).length === 1)
      found.push(event);
  });
  const inserted = new Set(facts.receivedCopies);
  yield* each(events.ofCommand('extract-key'), (event) => inserted.delete(event));
  // Only the HSM that executes a client's commands logs its logout. If these logs have it, no HSM is missing, and
  // the key is from another cluster.
  const ended = new Set<EventRef | undefined>();
  if (inserted.size > 0)
    yield* each(events.ofCommand('logout'), (event) => ended.add(loginOf(event)));
  ended.delete(undefined);
  yield* each([...inserted], (event) => {
    if (facts.findKey(event)?.created === undefined && !ended.has(loginOf(event)))
      found.push(event);
  });
  return found
    .map((event) => facts.record.usecsOf(event))
    .filter((time) => time <= facts.caughtUpUsecs)
    .filter((time) => !facts.lacksEvents(time - copyDelayUsecs, time + copyDelayUsecs))
    .sort((one, other) => one - other);
}

export function warnOfUnseenHsms(timesUsecs: readonly number[]): readonly string[] {
  const [first, last] = [timesUsecs[0], timesUsecs.at(-1)];
  if (first === undefined || last === undefined) return [];
  const [from = '', to = ''] = [first, last].map(formatUtcDay);
  return [
    l10n.t(
      'The logs may be incomplete: keys were copied, but the HSM at the other end is not in them ({0}). If the cluster had other HSMs, include their logs too.',
      from === to ? from : l10n.t('{0} to {1}', from, to),
    ),
  ];
}
