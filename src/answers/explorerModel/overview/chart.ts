import * as l10n from '@vscode/l10n';
import { firstAtLeast } from '../../../log/ordering/binarySearch';
import type { Steps } from '../../../log/slices';
import { countClientRows } from '../client/clientSelection';
import type { EventMarks } from '../columns/eventMarks';
import { type Explored, timeEnds } from '../explored';
import type { SearchedTime } from '../../../log/search/searchTimes';
import type { Selection } from '../selection';
import type { Chart } from '../shown';
import { timeTicks } from '../timeTicks';
import { isDate } from '../zoneDays';

const bars = 120;
/** About a millisecond of work if events are spread evenly. */
const barsPerStep = 8;

/** The chart's time range, Unix ms; undefined if no event has a time. */
export function chartSpan(
  explored: Explored,
  selection: Selection,
  { from, to }: SearchedTime,
): { readonly from: number; readonly to: number } | undefined {
  const [first, last] = chartedEnds(explored, selection) ?? [];
  if (first === undefined || last === undefined) return undefined;
  const start = Math.floor(Math.max(first, from) / 1000);
  const end = Math.ceil(Math.min(last, to) / 1000) + 1;
  return { from: start, to: Math.max(end, start + bars) };
}

/** The first and last time of the searched HSMs. Others may be years older, and would squeeze them into one bar. */
function chartedEnds(
  explored: Explored,
  { hsms, clientRows: { foundEver } }: Selection,
): readonly [number, number] | undefined {
  if (hsms === undefined) return timeEnds(explored);
  const { times } = explored.clients.rows;
  const isCharted = (time: number, row: number): boolean => foundEver[row] === 1 && isDate(time);
  const [first, last] = hsms.ends;
  return [
    Math.min(first, times.find(isCharted) ?? first),
    Math.max(last, times.findLast(isCharted) ?? last),
  ];
}

/** Counts the matching events and client rows per bar. */
export function* barsOf(
  { events: all, clients, counts, clock }: Explored,
  found: EventMarks,
  foundClientRows: Uint8Array,
  { from, to }: { readonly from: number; readonly to: number },
): Steps<Pick<Chart, 'from' | 'to' | 'events' | 'failed' | 'labels' | 'ticks'>> {
  const timeOf = (bar: number): number => from + ((to - from) * bar) / bars;
  const placeAt = (ms: number): number => all.placeAt(ms * 1000);
  const events: number[] = [];
  const failed: number[] = [];
  const labels: string[] = [];
  const failedPlaces = found.among(counts.failures);
  let next = placeAt(from);
  for (let bar = 0; bar < bars; bar++) {
    const end = placeAt(timeOf(bar + 1));
    const [rows, failedRows] = countClientRows(
      clients.rows,
      foundClientRows,
      timeOf(bar) * 1000,
      timeOf(bar + 1) * 1000,
    );
    const count = found.count(next, end) + rows;
    const failures =
      firstAtLeast(failedPlaces, end) - firstAtLeast(failedPlaces, next) + failedRows;
    next = end;
    if (bar % barsPerStep === 0) yield;
    events.push(count);
    failed.push(failures);
    labels.push(
      l10n.t(
        '{0}: {1} events, {2} failed',
        clock.moment(timeOf(bar) * 1000),
        clock.count(count),
        clock.count(failures),
      ),
    );
  }
  return { from, to, events, failed, labels, ticks: timeTicks(from, to, clock) };
}
