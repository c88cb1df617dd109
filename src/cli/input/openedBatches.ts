import type { EventRecord } from '../../audit/containers/container';
import type { ReadResult } from '../../audit/containers/notes/readResult';
import { damageNotes } from '../../audit/containers/notes/readingNotes';
import type { EventOrigin } from '../../audit/export/exportedEvent';
import { LogSeries } from '../../audit/table/indexLog';
import { JoinedTexts } from '../../audit/table/joinedLog';
import type { OpenedLog } from '../../sources/files/openLog';
import type { FileBatch } from './eventBatch';
import { IndexedBatch } from './indexedBatch';
import { RecordBatch } from './recordBatch';
import { RecordColumns, StreamNames } from './recordColumns';

/** Parts of a file could not be read; the rest was. */
export class DamagedFile extends Error {
  /** @param notes one message per kind of damage */
  constructor(readonly notes: readonly string[]) {
    super('damaged');
  }
}

/** Smaller batches are combined up to this size. */
const minBatchEvents = 256;

/**
 * Reads an opened file in batches.
 * @param isLive whether to yield events as soon as they arrive
 * @throws DamagedFile after the last batch, if parts of the file could not be read
 */
export async function* openedBatches(
  opened: OpenedLog,
  names: Pick<EventOrigin, 'stream' | 'cluster'>,
  isLive: boolean,
): AsyncGenerator<FileBatch, void, undefined> {
  const { path, reading, hasPlaces } = opened;
  if (opened.parts !== undefined) {
    let record = 0;
    for await (const part of opened.parts()) {
      const place = hasPlaces ? {} : { from: 0, line: 0, record };
      yield new IndexedBatch({ path, mark: 0, ...part, ...place }, names);
      record += part.log.length;
    }
    throwIfDamaged(reading);
    return;
  }
  const account = new BatchBuilder(reading);
  let kept: readonly EventRecord[] = [];
  for await (const records of opened.batches()) {
    kept = kept.length === 0 ? records : [...kept, ...records];
    if (kept.length < (isLive ? 1 : minBatchEvents)) continue;
    yield account.batch(path, kept, names);
    kept = [];
  }
  if (kept.length > 0 || account.hasMore) yield account.batch(path, kept, names);
  throwIfDamaged(reading);
}

function throwIfDamaged(reading: ReadResult): void {
  const notes = damageNotes(reading);
  if (notes.length > 0) throw new DamagedFile(notes);
}

/** Builds a file's batches, giving each the stray text found since the previous one. */
class BatchBuilder {
  private readonly series = new LogSeries();
  private readonly streams = new StreamNames();
  private bytes = 0;
  private texts = 0;
  private places = 0;
  private skipped = 0;

  constructor(private readonly reading: ReadResult) {}

  get hasMore(): boolean {
    return this.reading.foreignBytes > this.bytes || this.reading.skippedCount > this.skipped;
  }

  batch(
    path: string,
    records: readonly EventRecord[],
    names: Pick<EventOrigin, 'stream' | 'cluster'>,
  ): RecordBatch {
    const { foreign, foreignCount, foreignBytes, skippedCount } = this.reading;
    const texts = new JoinedTexts(
      records.map(({ message }) => message),
      this.series,
    );
    const batch = new RecordBatch(path, texts, new RecordColumns(records, this.streams), names, {
      foreign: foreign.slice(this.texts),
      places: foreignCount - this.places,
      bytes: foreignBytes - this.bytes,
      skipped: skippedCount - this.skipped,
    });
    this.texts = foreign.length;
    this.places = foreignCount;
    this.bytes = foreignBytes;
    this.skipped = skippedCount;
    return batch;
  }
}
