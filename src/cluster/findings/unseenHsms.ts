/** Keys that were copied to or from an HSM whose log is absent. */
import * as l10n from '@vscode/l10n';
import { formatUtc } from '../../log/time/moments';
import type { Place } from '../record/recordLog';
import { type RecordFacts, settled } from './recordFacts';

/** The times of such copies, ascending, in Unix µs. */
export function copiesOfUnseenHsms(facts: RecordFacts): readonly number[] {
  const { record, scan } = facts;
  if (facts.isPart || record.isMixed) return [];
  const madeAt = (event: Place): number | undefined => {
    const [handle] = facts.keysOf(event);
    const key =
      handle === undefined ? undefined : record.keys.withHandleAt(handle, facts.timeOf(event));
    return key?.made?.time;
  };
  const inserts = Array.from(scan.unordered('CN_INSERT_MASKED_OBJECT_USER'));
  const extracted = new Set(scan.unordered('CN_EXTRACT_MASKED_OBJECT_USER'));
  const received = new Set(inserts.map((event) => facts.originalOf(event)));
  const unexplained = inserts.filter(
    (event) => !extracted.has(facts.originalOf(event)) && madeAt(event) === undefined,
  );
  // Only the HSM that runs a client's commands records its logout. If that is here, the key is from another cluster.
  const logouts = unexplained.length === 0 ? [] : scan.unordered('CN_LOGOUT');
  const leaving = new Set(Array.from(logouts, (event) => record.hsmLoginOf(event)?.login.event));
  const from = unexplained.filter((event) => {
    const login = record.hsmLoginOf(event)?.login.event;
    return login === undefined || !leaving.has(login);
  });
  // Clients copy a new key only if the cluster has other HSMs.
  const to = [...extracted].filter((event) => {
    if (received.has(event)) return false;
    const time = facts.timeOf(event);
    return time - (madeAt(event) ?? -Infinity) < settled && facts.membersAt(time).length === 1;
  });
  return [...from, ...to]
    .map((event) => facts.timeOf(event))
    .filter((time) => facts.gapsBetween(time - settled, time + settled).length === 0)
    .sort((one, other) => one - other);
}

export function unseenHsmNotes(facts: RecordFacts): readonly string[] {
  const times = copiesOfUnseenHsms(facts);
  const [first, last] = [times[0], times.at(-1)];
  if (first === undefined || last === undefined) return [];
  const [from = '', to = ''] = [first, last].map((time) => formatUtc(time).slice(0, 10));
  return [
    l10n.t(
      'The logs may be incomplete: keys were copied, but the HSM at the other end is not in them ({0}). If the cluster had other HSMs, pass their logs too.',
      from === to ? from : l10n.t('{0} to {1}', from, to),
    ),
  ];
}
