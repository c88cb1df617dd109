import { firstAtLeast } from '../../../log/collections/binarySearch';
import type { Steps } from '../../../log/collections/slices';
import { type MsRange, msToUsecs, type UsecsRange, usecsToMs } from '../../../log/time/units';
import { countClientRows } from '../client/clientSelection';
import type { EventSet } from '../columns/eventSet';
import { type ExplorerFacts, findTimeEnds } from '../explorerFacts';
import type { SearchSelection } from '../selection';
import type { EventChart } from '../viewModel';
import { chooseTimeTicks } from '../timeTicks';
import { isDate } from '../zoneDays';

const barCount = 120;
/** About a millisecond of work if events are spread evenly. */
const barsPerStep = 8;

/** The chart's time range, Unix ms; undefined if no event has a time. */
export function findChartRange(
  facts: ExplorerFacts,
  selection: SearchSelection,
  { from, to }: UsecsRange,
): MsRange | undefined {
  const [first, last] = findChartEnds(facts, selection) ?? [];
  if (first === undefined || last === undefined) return undefined;
  const start = Math.floor(usecsToMs(Math.max(first, from)));
  const end = Math.ceil(usecsToMs(Math.min(last, to))) + 1;
  return { from: start, to: Math.max(end, start + barCount) };
}

/** The first and last time of the searched HSMs. Others may be years older, and would squeeze them into one bar. */
function findChartEnds(
  facts: ExplorerFacts,
  { hsms, clientRows: { foundAnyTime } }: SearchSelection,
): readonly [number, number] | undefined {
  if (hsms === undefined) return findTimeEnds(facts);
  const { times } = facts.clients.rows;
  const isCharted = (time: number, row: number): boolean => foundAnyTime[row] === 1 && isDate(time);
  const [first, last] = hsms.ends;
  return [
    Math.min(first, times.find(isCharted) ?? first),
    Math.max(last, times.findLast(isCharted) ?? last),
  ];
}

/** Counts the matching events and client rows per bar. */
export function* buildBars(
  { events: all, clients, counts, format }: ExplorerFacts,
  found: EventSet,
  foundClientRows: Uint8Array,
  { from, to }: MsRange,
): Steps<Pick<EventChart, 'from' | 'to' | 'events' | 'failed' | 'edges' | 'ticks'>> {
  const timeOf = (bar: number): number => from + ((to - from) * bar) / barCount;
  const positionAt = (ms: number): number => all.positionAt(msToUsecs(ms));
  const events: number[] = [];
  const failed: number[] = [];
  const edges = [format.moment(msToUsecs(from))];
  const failedPositions = found.filter(counts.failures);
  let next = positionAt(from);
  for (let bar = 0; bar < barCount; bar++) {
    const end = positionAt(timeOf(bar + 1));
    const [rows, failedRows] = countClientRows(
      clients.rows,
      foundClientRows,
      msToUsecs(timeOf(bar)),
      msToUsecs(timeOf(bar + 1)),
    );
    const count = found.count(next, end) + rows;
    const failures =
      firstAtLeast(failedPositions, end) - firstAtLeast(failedPositions, next) + failedRows;
    next = end;
    if (bar % barsPerStep === 0) yield;
    events.push(count);
    failed.push(failures);
    edges.push(format.moment(msToUsecs(timeOf(bar + 1))));
  }
  return { from, to, events, failed, edges, ticks: chooseTimeTicks(from, to, format, 'shortDate') };
}
