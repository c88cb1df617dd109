import { addTo } from '../../../../log/collections/maps';
import type { RecordFacts } from '../recordFacts';
import { Lockouts, lockoutThreshold } from '../../../record/lockouts';
import type { EventRef, TimedEvent } from '../../../record/recordLog';

/** The users who are most likely locked at the time given for them, each with the time of the lockout. Unix µs. */
export function findLockouts(facts: RecordFacts, timesUsecs: ReadonlyMap<string, number>) {
  const runs = [...timesUsecs].flatMap(([user, at]) => {
    const { attempts, nextLogin } = facts.refusedLogins.sinceLastLogin(user, at);
    const { created, passwords = [], ended } = facts.userAt(user, at) ?? {};
    const resets = [created, ...passwords, ended].flatMap((change) => change?.timeUsecs ?? []);
    // The time that was not read may have a reset or a login.
    const since = Math.max(
      resets.findLast((time) => time <= at) ?? -Infinity,
      facts.blind.holesOfAllHsms.readSinceUsecs(at),
    );
    const isRefuted = nextLogin < (resets.find((time) => time > at) ?? Infinity);
    const own = isRefuted ? [] : attempts.filter(({ timeUsecs }) => timeUsecs > since);
    return own.length < lockoutThreshold ? [] : { user, own };
  });
  const copies = new Map<EventRef, EventRef[]>();
  const refs = new Set(runs.flatMap(({ own }) => own.map(({ ref }) => ref)));
  if (refs.size > 0)
    facts.record.visitCopies((copy, ref) => refs.has(ref) && addTo(copies, ref, copy));
  const found = new Map<string, number>();
  for (const { user, own } of runs) {
    const lockouts = new Lockouts();
    const locks = ({ ref, timeUsecs }: TimedEvent, index: number): boolean => {
      for (const gap of facts.gapsBetween((own[index - 1]?.timeUsecs ?? timeUsecs) + 1, timeUsecs))
        if (gap.to <= timeUsecs) lockouts.resetAfterGap(gap.hsm);
      for (const event of [ref, ...(copies.get(ref) ?? [])])
        lockouts.addWrongPassword(ref, user, facts.hsmOf(event));
      return lockouts.locked.size > 0;
    };
    const lock = own.find(locks);
    if (lock !== undefined) found.set(user, lock.timeUsecs);
  }
  return found;
}
