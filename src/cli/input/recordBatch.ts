import { lastNotAbove } from '../../audit/ordering/binarySearch';
import type { WritableEvents } from '../../audit/print/eventWriter';
import type { IndexedRecords } from '../../audit/containers/indexedRecords';
import type { ForeignText } from '../../audit/containers/notes/readResult';
import type { EventOrigin } from '../../audit/export/exportedEvent';
import { type StrayText, type FileBatch, LogBatch } from './eventBatch';

/** Everything in a batch that is not an event. */
export interface NonEvents {
  /** Stray text; only the first places if there are many. */
  readonly foreign: readonly ForeignText[];
  /** The total number of places. */
  readonly places: number;
  /** Includes whitespace. */
  readonly bytes: number;
  /** Records that declare that they hold no events. */
  readonly skipped: number;
}

/** Events extracted from a container, joined into one text with blank lines between them. */
export class RecordBatch extends LogBatch implements FileBatch {
  readonly bytes: number;
  readonly bytesBetween: number;
  readonly strayPlaces: number;
  readonly skipped: number;
  readonly strayTexts: readonly StrayText[];
  readonly isOneStream: boolean;
  readonly own: WritableEvents;
  readonly isNamed: boolean;

  constructor(
    private readonly file: string,
    private readonly records: IndexedRecords,
    private readonly names: Pick<EventOrigin, 'stream' | 'cluster'>,
    among: NonEvents,
  ) {
    super(records.texts.log);
    this.bytes = records.bytes + among.bytes;
    this.bytesBetween = among.bytes;
    this.strayPlaces = among.places;
    this.skipped = among.skipped;
    this.isOneStream = records.isOneStream;
    this.isNamed = records.isNamed;
    this.own = {
      table: this.log.table,
      bytes: records.texts.bytes,
      eventText: (row) => this.eventText(row),
      origin: (row) => this.origin(row),
    };
    this.strayTexts = among.foreign.map(({ place, text }) => ({
      before: place === undefined ? this.length : this.rowAfter(place.offset),
      line: place?.line,
      text: text.trim(),
    }));
  }

  /** The first row after a file offset. */
  private rowAfter(offset: number): number {
    const offsetOf = (row: number): number => this.records.placeOf(row).source?.offset ?? -1;
    return lastNotAbove(this.length, offsetOf, offset) + 1;
  }

  stream(row: number): string | undefined {
    return this.records.namesOf(row)?.stream ?? this.names.stream;
  }

  origin(row: number): EventOrigin {
    const { file, records } = this;
    const { source, record } = records.placeOf(row);
    const names = records.namesOf(row);
    return {
      cluster: names?.cluster ?? this.names.cluster,
      stream: names?.stream ?? this.names.stream,
      source: source
        ? { file, offset: source.offset, length: source.length, line: source.line }
        : { file, record },
    };
  }
}
