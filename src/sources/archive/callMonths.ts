/** The stored form of the calls and readings of one month. Equal contents give equal bytes. */
import type { JsonMembers } from '../../log/containers/json/parsedJson';
import { periodAt } from '../../log/time/calendarPeriods';
import { type MsRange, msToUsecs, usecsToMs } from '../../log/time/units';
import { parseTrailEvent } from '../../log/trail/trailEvent';
import { type CacheHistory, mapCallParts } from '../clusterHealth/cachedCalls';
import { type CallPart, callKey, type LookedUpCall, uniteCalls } from '../clusterHealth/callResult';
import { intersectRanges, mergeRanges } from '../model/timeRange';

export type KeptHistory = Pick<CacheHistory, 'calls' | 'readings'>;

/** A record is a list of its members, so that no release takes the file for a trail that covers the time between its calls. */
type StoredRecord = readonly (readonly [name: string, value: unknown])[];

interface StoredPart {
  readonly covered: readonly MsRange[];
  readonly records: readonly StoredRecord[];
}

interface StoredMonth {
  readonly readings: KeptHistory['readings'];
  readonly calls: Readonly<Record<CallPart, StoredPart>>;
}

/** A month in UTC. */
export interface Month extends MsRange {
  /** `2026-03` */
  readonly name: string;
}

export function monthAt(timeMs: number): Month {
  const { name, from, to } = periodAt(msToUsecs(timeMs), 'month');
  return { name, from: usecsToMs(from), to: usecsToMs(to + 1) };
}

/** Has each call and each reading once. */
export function mergeHistories(all: readonly KeptHistory[]): KeptHistory {
  const readings = new Map(all.flatMap((one) => one.readings).map((one) => [one.atMs, one]));
  const calls = mapCallParts((part) => {
    const value = all.flatMap((one) => one.calls[part].value);
    const covered = all.flatMap((one) => one.calls[part].covered);
    return { value: uniteCalls(value, []).toSorted(byTime), covered: mergeRanges(covered) };
  });
  return { calls, readings: [...readings.values()].sort((one, other) => one.atMs - other.atMs) };
}

/** Splits calls, and the times that they cover, by the name of their month. */
export function splitByMonth(calls: KeptHistory['calls']): ReadonlyMap<string, KeptHistory> {
  const months = Object.values(calls).flatMap(({ value, covered }) => [
    ...value.map((call) => monthAt(timeOf(call))),
    ...covered.flatMap(listMonths),
  ]);
  const distinct = new Map(months.map((month) => [month.name, month]));
  return new Map(Array.from(distinct, ([name, month]) => [name, selectMonth(calls, month)]));
}

function listMonths({ from, to }: MsRange): readonly Month[] {
  const months: Month[] = [];
  for (let month = monthAt(from); month.from < to; month = monthAt(month.to)) months.push(month);
  return months;
}

function selectMonth(all: KeptHistory['calls'], month: Month): KeptHistory {
  const calls = mapCallParts((part) => ({
    value: all[part].value.filter((call) => timeOf(call) >= month.from && timeOf(call) < month.to),
    covered: all[part].covered.flatMap((range) => intersectRanges(range, month) ?? []),
  }));
  return { calls, readings: [] };
}

/** A call without a readable time is kept under January 1970. */
function timeOf({ timeMs }: LookedUpCall): number {
  return timeMs > 0 ? timeMs : 0;
}

function byTime(one: LookedUpCall, other: LookedUpCall): number {
  return timeOf(one) - timeOf(other) || (callKey(one) < callKey(other) ? -1 : 1);
}

export function formatMonth({ calls, readings }: KeptHistory): string {
  const formatPart = (part: CallPart): StoredPart => ({
    covered: calls[part].covered,
    records: calls[part].value.flatMap(({ record }) =>
      record === undefined ? [] : [Object.entries(JSON.parse(record) as JsonMembers)],
    ),
  });
  return JSON.stringify({ readings, calls: mapCallParts(formatPart) } satisfies StoredMonth);
}

/** @param text as `formatMonth` wrote it */
export function parseMonth(text: string): KeptHistory {
  const { readings, calls } = JSON.parse(text) as StoredMonth;
  const parsePart = ({ covered, records }: StoredPart) => ({
    covered,
    value: records.map(parseRecord),
  });
  return { readings, calls: mapCallParts((part) => parsePart(calls[part])) };
}

function parseRecord(stored: StoredRecord): LookedUpCall {
  const record = Object.fromEntries(stored);
  return { ...parseTrailEvent(record), record: JSON.stringify(record) };
}
