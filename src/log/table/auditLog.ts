import type { LogEvent } from '../syntax/auditEvent';
import { decodeEvent } from '../event/decodeEvent';
import { EventLookups } from './eventLookups';
import type { TextPosition } from '../syntax/textPositions';
import { type LogText, commonPrefixLength } from '../text/logText';
import { EventTable, RowKind } from './eventTable';
import type { FormerReadings } from './formerReading';
import { indexSteps, type IndexFrom } from './indexLog';
import { findLastSplitPoint } from '../scan/splitPoints';
import { TextBytes } from '../scan/logBytes';
import { atOnce } from '../collections/slices';

/** A log's unmodified text and the index of its events. Views read this instead of parsing. */
export class AuditLog {
  constructor(
    readonly content: LogText,
    readonly table: EventTable,
    /** For an open document whose events have affixes. */
    readonly formerOf?: FormerReadings,
  ) {}

  /** The whole text as one string. This can be slow: prefer `content`. */
  get text(): string {
    return this.content.toString();
  }

  private cachedLookups: EventLookups | undefined;

  get lookups(): EventLookups {
    return (this.cachedLookups ??= new EventLookups(this.table));
  }

  /**
   * Indexes the text in one pass, at about 500 MB/s.
   * @param before an earlier version of the log. Rows in the common prefix are reused, so only
   * appended text is scanned.
   */
  static of(text: string, before?: AuditLog): AuditLog {
    return atOnce(AuditLog.inSteps(text, before));
  }

  /**
   * Like `of`, in steps of about 1 ms. Every step yields the same log, whose table grows.
   * @param unchanged the length of a prefix that is known to be as in `before`. Without it, the texts are compared.
   */
  static *inSteps(
    text: LogText,
    before?: AuditLog,
    unchanged?: number,
  ): Generator<AuditLog, AuditLog, undefined> {
    if (unchanged === undefined && before?.text === text) return before;
    const from = before && reuseRows(before, text, unchanged);
    const table = from?.table ?? new EventTable();
    const log = new AuditLog(text, table);
    const steps = indexSteps(new TextBytes(text), text.length, { ...from, table });
    try {
      while (steps.next().done !== true) yield log;
    } finally {
      steps.return(table); // releases the scanner if abandoned
    }
    return log;
  }

  get length(): number {
    return this.table.length;
  }

  event(row: number): LogEvent {
    return this.decode(row, this.eventPosition(row));
  }

  /** Like `event`, with offsets relative to the event's text. Lines stay those of the log. */
  eventAlone(row: number): LogEvent {
    return this.decode(row, { ...this.eventPosition(row), offset: 0 });
  }

  private decode(row: number, position: TextPosition): LogEvent {
    const { table } = this;
    if (row < 0 || row >= table.length) throw new RangeError(`no event ${row} of ${table.length}`);
    const text = this.eventText(row);
    const kind = table.kind(row) === RowKind.certificate ? 'certificate' : 'audit';
    return decodeEvent(text, { kind, start: 0, end: text.length }, position);
  }

  eventText(row: number): string {
    const { content, table } = this;
    return content.slice(table.start(row), table.end(row));
  }

  /** The position at which an event starts. */
  eventPosition(row: number): TextPosition {
    const { table } = this;
    return { offset: table.start(row), line: table.line(row), column: table.column(row) };
  }

  /** Lazily decodes all events in text order. */
  *events(): Generator<LogEvent, void, undefined> {
    for (let row = 0; row < this.length; row++) yield this.event(row);
  }

  /** The row of the event at an offset (UTF-16 code units); undefined for text between events. */
  rowAt(offset: number): number | undefined {
    const row = this.rowAtOrBefore(offset);
    return row !== undefined && this.table.end(row) >= offset ? row : undefined;
  }

  /** The row of the event at an offset, or else of the one before it; undefined before the first. */
  rowAtOrBefore(offset: number): number | undefined {
    const row = this.table.rowAtOrBefore(offset);
    return row < 0 ? undefined : row;
  }
}

/**
 * Reuses the rows before the last `findSplitPoint` in the common prefix. The event there is scanned
 * again, since it may have gained lines.
 */
function reuseRows(
  before: AuditLog,
  text: LogText,
  unchanged = commonPrefixLength(before.text, text.toString()),
): IndexFrom | undefined {
  const offset = findLastSplitPoint(new TextBytes(text), unchanged);
  if (offset === undefined) return undefined;
  let rows = before.table.rowAtOrBefore(offset);
  if (rows < 0 || before.table.start(rows) < offset) rows++;
  return { table: before.table.head(rows), offset, line: before.table.line(rows), isGrowing: true };
}
