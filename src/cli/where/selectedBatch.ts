import type { EventOrigin } from '../../audit/export/exportedEvent';
import type { WritableEvents } from '../../audit/print/eventWriter';
import { AuditLog } from '../../audit/table/auditLog';
import { selectedTable } from '../../audit/table/selectedTable';
import { type FileBatch, LogBatch } from '../input/eventBatch';

/**
 * A subset of a batch's events. File statistics, such as stray text, still describe the whole
 * batch.
 */
export class SelectedBatch extends LogBatch implements FileBatch {
  readonly strayTexts = [];
  readonly isNamed: boolean;
  readonly isOneStream: boolean;
  readonly bytes: number;
  readonly bytesBetween: number;
  readonly strayPlaces: number;
  readonly skipped: number;
  readonly own: WritableEvents | undefined;

  /** @param rows rows of `whole`, in ascending order */
  constructor(
    readonly whole: FileBatch,
    private readonly rows: Uint32Array,
  ) {
    super(new AuditLog(whole.log.content, selectedTable(whole.log.table, rows)));
    const {
      isNamed,
      isOneStream,
      bytes,
      bytesBetween,
      strayPlaces: placesBetween,
      skipped,
      own,
    } = whole;
    this.isNamed = isNamed;
    this.isOneStream = isOneStream;
    this.bytes = bytes;
    this.bytesBetween = bytesBetween;
    this.strayPlaces = placesBetween;
    this.skipped = skipped;
    const who = own?.who;
    this.own = own && {
      ...own,
      table: this.log.table,
      eventText: (row) => this.eventText(row),
      origin: (row) => own.origin(rows[row] ?? 0),
      who: who && ((row) => who(rows[row] ?? 0)),
    };
  }

  stream(row: number): string | undefined {
    return this.whole.stream(this.rows[row] ?? 0);
  }

  origin(row: number): EventOrigin {
    return this.whole.origin(this.rows[row] ?? 0);
  }
}
