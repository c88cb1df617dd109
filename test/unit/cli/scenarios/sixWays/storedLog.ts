/** What CloudWatch has of a history at a time. It follows AWS's documentation, and shares no code with the product. */
import { dayMs } from '../../../../../src/log/time/units';
import type { SeedEvent } from '../../../../endpoint/store';
import { type Action, effectiveMs } from './calls';
import { createdMs, type History } from './history';

type Retention = NonNullable<Action['retention']>;

export interface StoredStream {
  readonly name: string;
  readonly createdMs: number;
  /** With those that have expired. */
  readonly events: readonly SeedEvent[];
}

/** A policy overrides the log group's own period, and of several the longest applies. */
export function findRetention({ calls }: History, timeMs: number): Retention {
  const latest = new Map<string | undefined, Retention>();
  for (const call of calls)
    if (call.retention && effectiveMs(call) <= timeMs)
      latest.set(call.retention.policy, call.retention);
  const policies = [...latest.values()].filter(({ policy }) => policy !== undefined);
  const longestDays = Math.max(...policies.map(({ days }) => days));
  const longest = policies.find(({ days }) => days === longestDays);
  return longest ?? latest.get(undefined) ?? { days: Infinity };
}

/** The time before which events are gone. They are deleted each midnight, by the retention of that moment. */
export function findExpiredMs(history: History, timeMs: number): number {
  let expiredMs = 0;
  for (let midnightMs = createdMs; midnightMs <= timeMs; midnightMs += dayMs)
    expiredMs = Math.max(expiredMs, midnightMs - findRetention(history, midnightMs).days * dayMs);
  return expiredMs;
}

/** A running HSM writes a deleted stream again. */
export function listStreams({ streams, calls }: History, timeMs: number): readonly StoredStream[] {
  return [...streams].flatMap(([name, all]) => {
    const deletion = calls.find((call) => call.deletedStream === name && call.timeMs < timeMs);
    const fromMs = deletion?.timeMs ?? 0;
    const events = all.filter(({ timestamp }) => timestamp > fromMs && timestamp < timeMs);
    return events[0] ? { name, createdMs: events[0].timestamp, events } : [];
  });
}

export function listStoredEvents(history: History, timeMs: number): readonly SeedEvent[] {
  const expiredMs = findExpiredMs(history, timeMs);
  return listStreams(history, timeMs)
    .flatMap(({ events }) => events)
    .filter(({ timestamp }) => timestamp >= expiredMs);
}
