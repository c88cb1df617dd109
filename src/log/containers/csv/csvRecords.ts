import type { ContainerSink, ReaderOptions } from '../unwrapper';
import { findRecordOrigin, type RecordOrigin } from '../fields/recordOrigin';
import type { RecordTemplates } from '../records/recordTemplates';
import type { ByteText } from '../../syntax/byteText';
import { RecordReader } from '../records/recordReader';
import { SplitEvents } from '../records/splitEvents';
import { rebuildFromCells, hasMoreNames, isHeader, findMessageColumn } from './columns';
import { parseCsvRecord, type CsvCell, type CsvRecord, type Separator } from './csvRecord';
import { findEventCell, isEventCell, isLineOfEvent, isEventTail } from './eventCell';

/** Streams events out of CSV, one record at a time. */
export class CsvRecords extends RecordReader {
  private columns: readonly string[] | undefined;
  /** Index of the message column; -1 if each column holds one field. */
  private messageIndex = -1;
  /** True if the text starts mid-event, in which case no line is taken for a header. */
  private isCut = false;
  /** The best header candidate so far: the record before the events with the most names. */
  private headerCandidate:
    | { readonly names: readonly string[]; readonly report: () => void }
    | undefined;
  private readonly events = new SplitEvents(this.output);
  private templates: RecordTemplates | undefined;

  constructor(
    sink: ContainerSink,
    options: ReaderOptions,
    private readonly separator: Separator,
  ) {
    super(sink, options);
  }

  override end(): void {
    super.end();
    this.events.end();
    this.headerCandidate?.report();
  }

  protected override read(ended: boolean): number {
    const { text } = this.window;
    let at = 0;
    for (let parsed = 0; ;) {
      if (this.templates && this.events.isIdle) at = this.emitMatching(this.templates, at, parsed);
      const record = at < text.length ? parseCsvRecord(text, at, ended, this.separator) : undefined;
      if (record === undefined) return at;
      this.emit(record);
      if (record.lost !== undefined) this.reportDamage(record.lost, at, record.next);
      parsed = record.lost === undefined ? at : record.next;
      at = record.next;
    }
  }

  /** A closing quote is missing. Resumes on the next line. */
  protected override readOverlong(): number {
    const { text } = this.window;
    this.reportDamage('long', 0, text.length);
    return text.indexOf('\n') + 1 || text.length;
  }

  private emit(record: CsvRecord): void {
    const values = record.cells.map((cell) => cellText(this.window, cell));
    if (values.every((cell) => cell.trim() === '')) return;
    const isNoEvent = findEventCell(this.window.text, record) < 0;
    if (isNoEvent && this.consumePreamble(record, values)) return;
    if (this.columns === undefined) {
      const isHeader = this.headerCandidate?.names.length === values.length;
      if (!isHeader) this.headerCandidate?.report();
      this.begin((isHeader ? this.headerCandidate?.names : undefined) ?? values.map(() => ''));
    }
    if (this.messageIndex < 0 && isNoEvent) this.emitFields(record, values);
    else this.emitCells(record, values);
  }

  /**
   * Consumes a title, a header or the tail of a truncated event. Returns false for any other
   * record.
   */
  private consumePreamble(record: CsvRecord, values: readonly string[]): boolean {
    const names = values.map((name) => name.trim());
    const isLine = isLineOfEvent(this.window.text, record.cells[0]?.start ?? 0);
    const { names: header } = this.headerCandidate ?? {};
    // A user name containing a newline looks like the tail of an event.
    if (!isLine && !this.isCut && header && rebuildFromCells(header, values)) return false;
    const isRest = isLine || values.some(isEventTail);
    if (!isRest && isHeader(names)) {
      this.headerCandidate?.report();
      this.begin(names);
      return true;
    }
    if (this.columns !== undefined) return names.join() === this.columns.join();
    this.isCut ||= isRest;
    const report = this.deferReport(record.cells);
    if (!this.isCut && header && !hasMoreNames(names, header)) {
      report();
      return true;
    }
    this.headerCandidate?.report();
    this.headerCandidate =
      this.isCut || /^sep=$/i.test(names[0] ?? '') ? undefined : { names, report };
    if (this.isCut) report();
    return true;
  }

  /** Starts a table with these column names. */
  private begin(names: readonly string[]): void {
    this.columns = names;
    this.messageIndex = findMessageColumn(names);
    this.headerCandidate = undefined;
    this.resetTemplates();
  }

  /** Resets the templates, which are valid for one column layout only. */
  private resetTemplates(): void {
    const { columns, messageIndex, separator } = this;
    this.templates = this.newTemplates((sink, options) => {
      const records = new CsvRecords(sink, options, separator);
      records.columns = columns;
      records.messageIndex = messageIndex;
      return records;
    });
  }

  /** Emits a record with one column per field. */
  private emitFields({ cells }: CsvRecord, values: readonly string[]): void {
    const event = rebuildFromCells(this.columns ?? [], values);
    const location = this.locate(cells[0]?.start ?? 0, cells.at(-1)?.end ?? 0);
    if (event === undefined) this.deferReport(cells)();
    else this.output.event(event.kind, event.text, location, event.origin);
  }

  private emitCells(record: CsvRecord, values: readonly string[]): void {
    const { text } = this.window;
    const { cells } = record;
    if (this.messageIndex < 0) {
      this.messageIndex = findEventCell(text, record);
      this.resetTemplates();
    }
    const { columns = [], messageIndex: index } = this;
    const hasMessage = cells.length === columns.length && values[index]?.trim() !== '';
    if (cells[index] === undefined || !(hasMessage || findEventCell(text, record) >= 0)) {
      this.deferReport(cells)();
      return;
    }
    const origin = findRecordOrigin(
      columns.map((name, at) => [name, at === index ? '' : values[at]]),
    );
    cells.forEach((cell, at) => {
      // Kibana has the message in `event.original` too.
      if (at !== index && hasMessage && values[at] === values[index]) return;
      // After a missing newline or quote, a record includes cells of the next one.
      if (at === index || isEventCell(text, cell)) {
        this.emitMessage(cell, values[at] ?? '', at === index ? origin : {});
      } else if (cell.end > cell.start && (at >= columns.length || isEventTail(values[at] ?? ''))) {
        this.deferReport([cell])();
      }
    });
  }

  private emitMessage(
    { start, end, quoted }: CsvCell,
    message: string,
    origin: RecordOrigin,
  ): void {
    const isClosed = quoted && this.window.text[end] === '"';
    const location = this.locate(quoted ? start - 1 : start, isClosed ? end + 1 : end);
    this.events.message(message, location, origin);
  }

  /**
   * Returns a callback that reports cells as foreign text, ignoring a spreadsheet's empty trailing
   * cells.
   */
  private deferReport(cells: readonly CsvCell[]): () => void {
    const start = cells[0]?.start ?? 0;
    const end = cells.findLast((cell) => cell.end > cell.start)?.end ?? start;
    const text = this.window.decode(start, end);
    const location = this.locate(start, end);
    return () => this.output.foreign(text, end - start, location);
  }
}

function cellText(bytes: ByteText, { start, end, quoted }: CsvCell): string {
  const text = bytes.decode(start, end);
  return quoted ? text.replaceAll('""', '"') : text;
}
