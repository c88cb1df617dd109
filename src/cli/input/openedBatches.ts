import { IndexedRecords, StreamNames } from '../../audit/containers/indexedRecords';
import type { ReadResult } from '../../audit/containers/notes/readResult';
import { damageNotes } from '../../audit/containers/notes/readingNotes';
import type { EventOrigin } from '../../audit/export/exportedEvent';
import { LogSeries } from '../../audit/table/indexLog';
import type { OpenedLog } from '../../sources/files/openLog';
import type { FileBatch } from './eventBatch';
import { IndexedBatch } from './indexedBatch';
import { RecordBatch } from './recordBatch';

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
  const series = new LogSeries();
  const streams = new StreamNames();
  let before = { texts: 0, foreignCount: 0, foreignBytes: 0, skippedCount: 0 };
  for await (const events of opened.batches(isLive ? 1 : minBatchEvents)) {
    // Each batch gets the stray text found since the previous one.
    const { foreign, foreignCount, foreignBytes, skippedCount } = reading;
    const among = {
      foreign: foreign.slice(before.texts),
      places: foreignCount - before.foreignCount,
      bytes: foreignBytes - before.foreignBytes,
      skipped: skippedCount - before.skippedCount,
    };
    before = { texts: foreign.length, foreignCount, foreignBytes, skippedCount };
    if (events.length === 0 && among.bytes === 0 && among.skipped === 0) continue;
    yield new RecordBatch(path, new IndexedRecords(events, series, streams), names, among);
  }
  throwIfDamaged(reading);
}

function throwIfDamaged(reading: ReadResult): void {
  const notes = damageNotes(reading);
  if (notes.length > 0) throw new DamagedFile(notes);
}
