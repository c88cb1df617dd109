import { EventWriter, printedText, fewRows } from '../../audit/print/eventWriter';
import { ClientBatch } from '../client/clientBatch';
import { ClientWriter } from '../client/clientWriter';
import type { EventBatch } from '../input/eventBatch';
import { JoinedBatch } from '../input/joinedBatch';
import type { Io } from '../io';
import type { Format } from './format';

/** Writes events from any source in a format, with backpressure. */
export class FormattedOutput {
  private readonly writer: EventWriter;
  private clientWriter: ClientWriter | undefined;
  private hasHead = false;

  constructor(
    private readonly format: Format,
    private readonly io: Pick<Io, 'write'>,
  ) {
    this.writer = new EventWriter(format);
  }

  /** Whether the header has been written. */
  get hasBegun(): boolean {
    return this.hasHead;
  }

  /** Writes the header once there are events. */
  begin(batch: EventBatch, from: number, to: number): void {
    if (this.hasHead || to === from) return;
    this.writer.add(this.format.head(batch, from, to));
    this.hasHead = true;
  }

  /**
   * Writes rows [from, to).
   * @param hasBetween whether to include stray text, if the format can show it
   * @param reached called with the next row after each flush
   */
  async write(
    batch: EventBatch,
    from: number,
    to: number,
    hasBetween: boolean,
    reached?: (row: number) => void,
  ): Promise<void> {
    if (!(batch instanceof ClientBatch)) this.clientWriter?.flush();
    const between = hasBetween ? this.format.between : undefined;
    const steps =
      batch instanceof ClientBatch
        ? (this.clientWriter ??= new ClientWriter(this.format, this.writer)).write(batch, from, to)
        : written(this.writer, this.format, batch, between, from, to);
    for (const row of steps) {
      await this.flush();
      reached?.(row);
    }
  }

  /**
   * Writes a short run synchronously, since a merge has millions of them.
   * @returns false if the caller must use `write`
   */
  tryWrite(batch: EventBatch, from: number, to: number): boolean {
    if (to - from >= fewRows || this.writer.isFull) return false;
    if (this.clientWriter !== undefined && batch instanceof ClientBatch) {
      this.clientWriter.gather(batch, from, to);
      return true;
    }
    const { own } = batch;
    if (own === undefined) return false;
    this.clientWriter?.flush();
    for (let row = from; row < to; row++) this.writer.gather(own, row);
    return true;
  }

  async flush(): Promise<void> {
    for (const part of this.writer.take()) await this.io.write(part);
    const lines = this.clientWriter?.take();
    if (lines !== undefined && lines.length > 0) await this.io.write(lines);
  }
}

/**
 * Writes rows and the stray text between them. Yields the next row whenever the writer needs
 * flushing.
 */
function* written(
  writer: EventWriter,
  format: Format,
  batch: EventBatch,
  between: Format['between'],
  from: number,
  to: number,
): Generator<number, void, undefined> {
  let row = from;
  for (const { before, text, line } of between === undefined ? [] : batch.strayTexts) {
    // Nothing is printed after the event that reaches `--limit`.
    if (before > to || (before === to && to < batch.length)) break;
    yield* writtenRows(writer, format, batch, row, before);
    row = before;
    writer.add(between?.(text, line) ?? '');
  }
  yield* writtenRows(writer, format, batch, row, to);
}

function* writtenRows(
  writer: EventWriter,
  format: Format,
  batch: EventBatch,
  from: number,
  to: number,
): Generator<number, void, undefined> {
  if (batch.own !== undefined) {
    yield* writer.write(batch.own, from, to);
    return;
  }
  const writeOne = (one: EventBatch, row: number): void => {
    if (one.own !== undefined) writer.gather(one.own, row);
    else if (one.client !== undefined) writer.add(format.client(one.client(row)));
    else {
      const line = printedText(format.cells(one.event(row), one.eventText(row), one.origin(row)));
      writer.add(one.isLate?.(row) === true ? (format.late?.(line) ?? line) : line);
    }
  };
  for (let row = from; row < to; row++) {
    if (batch instanceof JoinedBatch) batch.at(row, writeOne);
    else writeOne(batch, row);
    if (writer.isFull) yield row + 1;
  }
}
