import { addTo } from '../../log/maps';
import type { RecordFacts } from '../findings/activity/recordFacts';
import { Lockouts, lockoutThreshold } from '../record/lockouts';
import type { Place, TimedEvent } from '../record/recordLog';

/** The users who are most likely locked at the time given for them, each with the time of the lockout. Unix µs. */
export function lockoutsAt(facts: RecordFacts, times: ReadonlyMap<string, number>) {
  const runs = [...times].flatMap(([user, at]) => {
    const { attempts, nextLogin } = facts.refusedLogins.sinceLastLogin(user, at);
    const { made, passwords = [], ended } = facts.userAt(user, at) ?? {};
    const resets = [made, ...passwords, ended].flatMap((change) => change?.time ?? []);
    const since = resets.findLast((time) => time <= at) ?? -Infinity;
    const isRefuted = nextLogin < (resets.find((time) => time > at) ?? Infinity);
    const own = isRefuted ? [] : attempts.filter(({ time }) => time > since);
    return own.length < lockoutThreshold ? [] : { user, own };
  });
  const copies = new Map<Place, Place[]>();
  const places = new Set(runs.flatMap(({ own }) => own.map(({ place }) => place)));
  if (places.size > 0)
    facts.record.visitCopies((copy, place) => places.has(place) && addTo(copies, place, copy));
  const found = new Map<string, number>();
  for (const { user, own } of runs) {
    const lockouts = new Lockouts();
    const locks = ({ place, time }: TimedEvent, index: number): boolean => {
      for (const gap of facts.gapsBetween((own[index - 1]?.time ?? time) + 1, time))
        if (gap.to <= time) lockouts.afterGap(gap.hsm);
      for (const event of [place, ...(copies.get(place) ?? [])])
        lockouts.refused(place, user, facts.hsmOf(event));
      return lockouts.locked.size > 0;
    };
    const lock = own.find(locks);
    if (lock !== undefined) found.set(user, lock.time);
  }
  return found;
}
