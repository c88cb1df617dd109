import {
  EventWriter,
  originWithSender,
  joinPrintedCells,
  fewRows,
} from '../../log/print/eventWriter';
import { ClientWriter } from './clientWriter';
import type { Batch, EventBatch } from '../../answers/input/eventBatch';
import type { Io } from '../io';
import type { OutputFormat } from './format';
import { LastLines } from './lastLines';

/** Writes events from any source in a format, with backpressure. */
export class FormattedOutput {
  private readonly writer: EventWriter;
  private clientWriter: ClientWriter | undefined;
  /** Whether the header has been written. */
  hasBegun = false;
  private readonly held: LastLines | undefined;
  private heldHeader = '';

  /** @param tail holds the output back until `end`, and then prints only the header and this many rows */
  constructor(
    private readonly format: OutputFormat,
    private readonly io: Pick<Io, 'write'>,
    private readonly tail?: number,
  ) {
    this.writer = new EventWriter(format);
    if (tail !== undefined) this.held = new LastLines(tail);
  }

  get showsStrayText(): boolean {
    return this.format.between !== undefined && this.held === undefined;
  }

  /** Writes the header once there are events. */
  begin(batch: Batch, from = 0, to = batch.length): void {
    if (this.hasBegun || to === from) return;
    const header = this.format.head(batch, from, to);
    if (this.held === undefined) this.writer.add(header);
    else this.heldHeader = header;
    this.hasBegun = true;
  }

  /**
   * Writes rows [from, to).
   * @param hasStrayText whether to include stray text, if the format can show it
   * @param reached called with the next row after each flush
   */
  async write(
    batch: Batch,
    from: number,
    to: number,
    hasStrayText: boolean,
    reached?: (row: number) => void,
  ): Promise<void> {
    if (batch.client === undefined) this.clientWriter?.flush();
    const between = hasStrayText && this.showsStrayText ? this.format.between : undefined;
    const start = Math.max(from, to - (this.tail ?? Infinity));
    const steps =
      batch.client !== undefined
        ? (this.clientWriter ??= new ClientWriter(this.format, this.writer)).write(batch, start, to)
        : writeWithStrayText(this.writer, this.format, batch, between, start, to);
    for (const row of steps) {
      await this.flush();
      reached?.(row);
    }
  }

  /**
   * Writes a short run synchronously, since a merge has millions of them.
   * @returns false if the caller must use `write`
   */
  tryWrite(batch: Batch, from: number, to: number): boolean {
    if (to - from >= fewRows || this.writer.isFull) return false;
    if (batch.client !== undefined) {
      this.clientWriter?.gather(batch, from, to);
      return this.clientWriter !== undefined;
    }
    this.clientWriter?.flush();
    for (let row = from; row < to; row++) this.writer.gather(batch, row);
    return true;
  }

  async flush(): Promise<void> {
    const sink = this.held ?? this.io;
    for (const part of this.writer.take()) await sink.write(part);
    const lines = this.clientWriter?.take();
    if (lines !== undefined && lines.length > 0) await sink.write(lines);
  }

  async end(): Promise<void> {
    await this.flush();
    if (this.held === undefined) return;
    await this.io.write(this.heldHeader);
    await this.held.writeTo(this.io);
  }
}

/**
 * Writes rows and the stray text between them. Yields the next row whenever the writer needs
 * flushing.
 */
function* writeWithStrayText(
  writer: EventWriter,
  format: OutputFormat,
  batch: EventBatch,
  between: OutputFormat['between'],
  from: number,
  to: number,
): Generator<number, void, undefined> {
  let row = from;
  for (const { before, text, line } of between === undefined ? [] : batch.rest.texts) {
    // Nothing is printed after the event that reaches `--limit`.
    if (before > to || (before === to && to < batch.length)) break;
    yield* writeRows(writer, format, batch, row, before);
    row = Math.max(row, before);
    writer.add(between?.(text, line) ?? '');
  }
  yield* writeRows(writer, format, batch, row, to);
}

function* writeRows(
  writer: EventWriter,
  format: OutputFormat,
  batch: EventBatch,
  from: number,
  to: number,
): Generator<number, void, undefined> {
  const { isLate } = batch.context;
  if (isLate === undefined || format.late === undefined) {
    yield* writer.write(batch, from, to);
    return;
  }
  for (let row = from; row < to; row++) {
    const cells = format.cells(
      batch.event(row),
      batch.eventText(row),
      originWithSender(batch, row),
    );
    writer.add(isLate(row) ? format.late(joinPrintedCells(cells)) : joinPrintedCells(cells));
    if (writer.isFull) yield row + 1;
  }
}
