import * as l10n from '@vscode/l10n';
import { firstAtLeast } from '../../../log/ordering/binarySearch';
import type { Steps } from '../../../log/slices';
import { countClientRows } from '../client/clientSelection';
import type { Clock } from '../clock';
import type { EventMarks } from '../columns/eventMarks';
import { type Explored, timeEnds } from '../explored';
import type { SearchedTime } from '../../../log/search/searchTimes';
import type { Chart } from '../shown';

const bars = 120;
/** About a millisecond of work if events are spread evenly. */
const barsPerStep = 8;
const second = 1000;
const minute = 60 * second;
const hour = 60 * minute;
const day = 24 * hour;
/** Possible tick intervals, in ms. Each is at most twice the last, so a chart has at least half of `maxTicks`. */
const distances = [
  ...[1, 2, 3, 5, 10, 15, 30].map((count) => count * second),
  ...[1, 2, 3, 5, 10, 15, 30].map((count) => count * minute),
  ...[1, 2, 3, 6, 12].map((count) => count * hour),
  ...[1, 2, 4, 7, 14, 28, 56, 91, 182, 364, 728, 1456].map((count) => count * day),
];
const maxTicks = 8;

/** The chart's time range, Unix ms; undefined if no event has a time. */
export function chartSpan(
  explored: Explored,
  { from, to }: SearchedTime,
): { readonly from: number; readonly to: number } | undefined {
  const [first, last] = timeEnds(explored) ?? [];
  if (first === undefined || last === undefined) return undefined;
  const start = Math.floor(Math.max(first, from) / 1000);
  const end = Math.ceil(Math.min(last, to) / 1000) + 1;
  return { from: start, to: Math.max(end, start + bars) };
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
  return { from, to, events, failed, labels, ticks: ticksOf(from, to, clock) };
}

/** Round times, few enough that their labels do not overlap. */
function ticksOf(from: number, to: number, clock: Clock): Chart['ticks'] {
  const distance = distances.find((one) => (to - from) / one <= maxTicks) ?? to - from;
  const midnight = clock.dayStart(from * 1000) / 1000;
  const ticks: { time: number; label: string }[] = [];
  for (let even = midnight; even <= to; even += distance) {
    // Midnight moves by an hour when the clocks change.
    const time = distance >= day ? clock.dayStart((even + day / 2) * 1000) / 1000 : even;
    if (time < from || time > to) continue;
    const isMidnight = clock.dayStart(time * 1000) === time * 1000;
    const label =
      distance >= day || isMidnight
        ? clock.date(time * 1000)
        : distance < minute
          ? clock.time(time * 1000)
          : clock.minute(time * 1000);
    ticks.push({ time, label });
  }
  return ticks;
}
