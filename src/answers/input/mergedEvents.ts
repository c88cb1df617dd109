import { MergeHeap } from '../../log/collections/mergeHeap';
import { replacedFileError } from '../../sources/files/fileBytes';
import { TextSpill } from '../../sources/files/textSpill';
import { OutOfMemory } from './memory';
import { FileCursor } from './fileCursor';
import type { Batch } from './eventBatch';
import type { LogFile } from './logFile';
import {
  beforeAll,
  compareKeys,
  maxRuns,
  orderKey,
  sortIntoRuns,
  type BatchRun,
  type OrderKey,
} from './timeOrder';

export interface MergeWatcher {
  /** Called for each batch of the first pass, in file order. */
  onBatch(file: LogFile, batch: Batch): void;
  /** Called if a file could not be read completely. */
  failed(file: LogFile, error: unknown): void;
  /** Called after the last run. The text of the events cannot be read once this resolves. */
  flush(): Promise<void>;
}

/** Up to this many events, 40 MB of columns, the second pass reuses the index of the first. */
const maxKeptEvents = 1_000_000;

/**
 * Merges files by time, then stream, then sequence number; ties keep the order of the files. An
 * event without a time stays after its predecessor.
 *
 * A first pass checks whether each file is already sorted. For pipes and unsorted files the columns
 * stay in memory, but not the text.
 */
export async function* mergeFileEvents(
  files: readonly LogFile[],
  watcher: MergeWatcher,
): AsyncGenerator<readonly BatchRun[], void, undefined> {
  const spill = new TextSpill();
  let heap: MergeHeap<FileCursor> | undefined;
  try {
    const cursors: FileCursor[] = [];
    for (const file of files) {
      const sorted = new SortedFile(file, watcher, spill);
      const least = await sorted.scan(maxKeptEvents / files.length);
      if (least !== undefined) cursors.push(new FileCursor(least, cursors.length, sorted.read()));
    }
    // Only the heap keeps the cursors, so that a finished file's last batch is freed.
    heap = new MergeHeap(cursors.splice(0));
    yield* drainHeap(heap);
    await watcher.flush();
  } finally {
    spill.close();
    await Promise.all(heap?.unfinished.map((cursor) => cursor.close()) ?? []);
  }
}

async function* drainHeap(
  heap: MergeHeap<FileCursor>,
): AsyncGenerator<readonly BatchRun[], void, undefined> {
  let runs: BatchRun[] = [];
  for (let cursor = heap.least; cursor !== undefined; cursor = heap.least) {
    const run = cursor.nextRun(heap.second);
    if (run !== undefined) runs.push(run);
    if (cursor.isEmpty || runs.length === maxRuns) {
      if (runs.length > 0) yield runs;
      runs = [];
    }
    if (cursor.isEmpty) await cursor.fill();
    heap.settle();
  }
}

/** Reads a file twice: to learn whether it is sorted, and then for its events in order. */
class SortedFile {
  private readonly kept: Batch[] = [];
  private isOrdered = true;
  private hasFailed = false;
  private length = 0;

  constructor(
    private readonly file: LogFile,
    private readonly watcher: MergeWatcher,
    private readonly spill: TextSpill,
  ) {}

  /** The first pass. Returns the lowest key, or undefined if the file has no events. */
  async scan(maxKept: number): Promise<OrderKey | undefined> {
    const { file, watcher } = this;
    let least: OrderKey | undefined;
    let key = beforeAll;
    try {
      for await (const batch of file.batches(maxKept)) {
        watcher.onBatch(file, batch);
        this.length += batch.length;
        if (file.isSingleUse) this.keep(batch);
        for (let row = 0; row < batch.length; row++) {
          const next = orderKey(batch, row, key);
          if (compareKeys(next, key) < 0) this.isOrdered = false;
          if (least === undefined || compareKeys(next, least) < 0) least = next;
          key = next;
        }
      }
    } catch (error) {
      this.hasFailed = true;
      watcher.failed(file, error);
    }
    // A copy, as the key of a row keeps its batch in memory.
    return least && { timeUsecs: least.timeUsecs, stream: least.stream, sequence: least.sequence };
  }

  /** The second pass. */
  async *read(): AsyncGenerator<readonly BatchRun[], void, undefined> {
    let left = this.length;
    try {
      for await (const runs of this.isOrdered ? this.readAsWritten() : this.readAndSort()) {
        for (const { from, to } of runs) left -= to - from;
        yield runs;
      }
      if (left > 0) throw replacedFileError(this.file.name);
    } catch (error) {
      if (!this.isReported(error)) this.watcher.failed(this.file, error);
    }
  }

  private async *readAsWritten(): AsyncIterable<readonly BatchRun[]> {
    for await (const batch of this.file.isSingleUse ? this.kept : this.file.batches()) {
      if (batch.length > 0) yield [{ batch, from: 0, to: batch.length }];
    }
  }

  private async *readAndSort(): AsyncIterable<readonly BatchRun[]> {
    try {
      if (!this.file.isSingleUse) for await (const batch of this.file.batches()) this.keep(batch);
    } catch (error) {
      if (!this.isReported(error)) throw error;
    }
    yield* sortIntoRuns(this.kept);
  }

  private keep(batch: Batch): void {
    if (batch.client === undefined) this.spill.add(batch.log.content);
    if (batch.length > 0) this.kept.push(batch);
  }

  /** A damaged file fails again in the second pass, after the events that can be read. */
  private isReported(error: unknown): boolean {
    return this.hasFailed && !(error instanceof OutOfMemory);
  }
}
