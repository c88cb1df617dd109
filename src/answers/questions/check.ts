import { getOrAdd } from '../../log/collections/maps';
import type { CheckOptions } from '../../cluster/check/checkFindings';
import { DistinctEvents, logIdentityOf, rowsWithout } from '../../log/ordering/distinctEvents';
import { noSearch, type Search, limitToPeriod } from '../../log/search/search';
import { atOnce } from '../../log/collections/slices';
import { LogSeries } from '../../log/table/indexLog';
import type { LogTimes } from '../../log/time/timeInput';
import type { UsecsRange } from '../../log/time/units';
import { TextSpill } from '../../sources/files/textSpill';
import { BatchRepeats } from '../input/batchRepeats';
import { BatchTimes } from '../input/batchTimes';
import type { Batch, EventBatch } from '../input/eventBatch';
import type { InputNotes } from '../input/inputNotes';
import type { LogFile } from '../input/logFile';
import type { RunAtOnce } from '../logSet/senderAttribution';
import { LogSet } from '../logSet/logSet';
import { CheckedStream, type LocatedCheckFinding, type CheckFindingFilter } from './checkedStream';
import { recheckUnnamedFiles } from './unnamedFiles';

export interface CheckRequest extends CheckOptions {
  /** The stream that the user has given for files that name none. */
  readonly stream?: string | undefined;
  /** Limits the findings to a search and a period. Both may be relative to the logs' times. */
  readonly select?: (times: LogTimes) => {
    search: Search | undefined;
    period: UsecsRange | undefined;
  };
  readonly onBatch?: (batch: Batch) => void;
  /** Receives the log of each stream while its text can be read, if there is a search. */
  readonly onSearched?: (sets: readonly LogSet[], search: Search) => void;
  readonly onChecked?: (events: number, all: number) => void;
  readonly run?: RunAtOnce;
}

export interface CheckAnswer {
  readonly findings: readonly LocatedCheckFinding[];
  /** Without duplicates. */
  readonly events: number;
  /** The number of events that match the search and the period, if either is given. */
  readonly matches?: number;
}

/** Tests the integrity of logs. All files of a log stream are checked together. */
export async function checkFiles(
  files: readonly LogFile[],
  notes: InputNotes,
  {
    stream: given,
    select,
    onBatch,
    onChecked,
    onSearched,
    run = atOnce,
    ...options
  }: CheckRequest = {},
): Promise<CheckAnswer> {
  const streams = new Map<string, CheckedStream>();
  const streamOf = (stream: string | undefined, file: string): CheckedStream => {
    // A file whose stream is unknown is first checked on its own.
    const key = stream === undefined ? `file ${file}` : `stream ${stream}`;
    return getOrAdd(streams, key, () => new CheckedStream(stream, run));
  };
  const spill = new TextSpill();
  const times = new BatchTimes();
  const distinct = new DistinctEvents({ leavesUnnumbered: true });
  const unnumbered = new BatchRepeats(files);
  const batches: { readonly batch: EventBatch; readonly file: string }[] = [];
  for (const [number, file] of files.entries()) {
    await notes.readAll(file, (batch) => {
      onBatch?.(batch);
      if (batch.client !== undefined) return;
      if (select !== undefined) times.add(batch);
      distinct.add(batch.log, logIdentityOf(batch.context.stream ?? file.name));
      spill.add(batch.log.content);
      unnumbered.add(number, batch);
      batches.push({ batch, file: file.name });
    });
  }
  // A query's row would look like a cut event, so it is left out if it only repeats one.
  const shortened = new Map<EventBatch, EventBatch>();
  let { repeats } = distinct;
  await unnumbered.finish(notes, ({ batch, repeats: rows }) => {
    if (rows.length > 0) shortened.set(batch, batch.select(rowsWithout(batch.length, rows)));
    repeats += rows.length;
  });
  for (const { batch, file } of batches) {
    const kept = shortened.get(batch) ?? batch;
    for (const stream of addToStreams(kept, (name) => streamOf(name, file)))
      stream.isKnown &&= batch.isNamed || (given !== undefined && stream.name === given);
  }
  const { search, period } = select?.(times) ?? {};
  let matches = 0;
  const searched: LogSet[] = [];
  const isReported =
    (search ?? period) &&
    createFindingFilter(search, period, (count, set) => {
      matches += count;
      searched.push(set);
    });
  const series = new LogSeries();
  const { events } = notes;
  let checked = 0;
  const check = (stream: CheckedStream): readonly LocatedCheckFinding[] => {
    onChecked?.(checked, events);
    checked += stream.length;
    try {
      return stream.check(options, series, isReported);
    } catch (error) {
      notes.reportChangedFile(error);
      return [];
    }
  };
  const found = new Map(Array.from(streams.values(), (stream) => [stream, check(stream)]));
  if (search !== undefined) onSearched?.([...searched], limitToPeriod(search, period));
  // A second check would count the same events again.
  const counted = isReported && { matches };
  const findings = recheckUnnamedFiles(found, check, period !== undefined);
  spill.close();
  notes.reportDuplicates(repeats);
  return { findings, events: events - repeats, ...counted };
}

/** Adds each event of a batch to its stream. */
function addToStreams(
  batch: EventBatch,
  streamOf: (name: string | undefined) => CheckedStream,
): readonly CheckedStream[] {
  if (batch.length === 0) return [];
  if (batch.isOneStream) {
    const stream = streamOf(batch.stream(0));
    stream.add(batch);
    return [stream];
  }
  return Array.from({ length: batch.length }, (_, row) => {
    const stream = streamOf(batch.stream(row));
    stream.addRow(batch, row);
    return stream;
  });
}

/**
 * Selects findings by search and period. A finding spans its event and the related one, as a gap does. One that stands
 * for many events is selected with any of them.
 */
function createFindingFilter(
  search: Search | undefined,
  period: UsecsRange | undefined,
  onMatches: (count: number, set: LogSet) => void,
): CheckFindingFilter {
  return (log, name) => {
    const set = new LogSet([{ log, name }]);
    const found = (wanted: Search): Uint32Array | undefined =>
      atOnce(set.findRows({ search: wanted, duplicates: 'keep' }))[0];
    const rows = search && new Set(found(search));
    const count =
      (period ? found(limitToPeriod(search ?? noSearch, period))?.length : rows?.size) ?? 0;
    onMatches(count, set);
    const { table } = log;
    const isInPeriod = (...ends: readonly number[]): boolean => {
      // A finding without a time may belong to any period.
      const times = ends.map((row) => table.timeUsecs(row));
      return !period || !(Math.max(...times) < period.from || Math.min(...times) >= period.to);
    };
    // Among many events, one without a time takes its neighbour's, or it would select them in every period.
    let firstTimed = 0;
    while (firstTimed < table.length && Number.isNaN(table.timeUsecs(firstTimed))) firstTimed++;
    const timed = (row: number): number => Math.max(firstTimed, table.timedRow(row));
    return ({ row, related = row, covers }) => {
      if (covers === 'stream' && count > 0) return true;
      if (typeof covers !== 'object') return rows?.has(row) !== false && isInPeriod(row, related);
      return covers.rows.some(
        (one, at) =>
          rows?.has(one) !== false && isInPeriod(timed(one), timed(covers.related?.[at] ?? one)),
      );
    };
  };
}
