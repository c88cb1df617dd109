import type { EventWriter } from '../../audit/print/eventWriter';
import { ClientMemory } from '../../client/indexing/clientMemory';
import { maxPatternLength, type LinePattern } from '../../client/indexing/linePattern';
import { lineTemplate, maxPrintedLength } from '../../client/indexing/lineTemplate';
import type { Format } from '../decode/format';
import type { ClientBatch } from './clientBatch';

const none = -1;
const encoder = new TextEncoder();

/**
 * Prints client lines. Lines that match a pattern use a template learned from the formatter; the
 * rest call the formatter.
 */
export class ClientWriter {
  private readonly memory = new ClientMemory();
  /**
   * Template addresses in `memory`. A pattern belongs to one file, whose name is part of the
   * template.
   */
  private templates = new WeakMap<LinePattern, number>();
  private minute = { number: NaN, bytes: new Uint8Array(0) };
  /** The UTC offset of the templates, in minutes. */
  private ahead = 0;
  /** Bytes used in the output buffer. */
  private at = 0;

  constructor(
    private readonly format: Pick<Format, 'client' | 'isLocal'>,
    private readonly writer: Pick<EventWriter, 'add' | 'addBytes' | 'isFull'>,
  ) {}

  /** Writes rows [from, to). Yields the next row whenever the writer needs flushing. */
  *write(batch: ClientBatch, from: number, to: number): Generator<number, void, undefined> {
    for (let row = from; row < to;) {
      row = this.writeSome(batch, row, to);
      this.flush();
      if (this.writer.isFull) yield row;
    }
  }

  /** @returns the first row that did not fit */
  private writeSome(batch: ClientBatch, from: number, to: number): number {
    const { source, output, exports } = this.memory;
    const { isLocal = false } = this.format;
    const { print } = exports;
    const { bytes, offset, patterns, columns } = batch.piece;
    const { kinds, starts, lineNumbers, times } = columns;
    const first = starts[batch.rowInPiece(from)] ?? 0;
    const last = Math.min(starts[batch.rowInPiece(to - 1)] ?? 0, first + maxPrintedLength);
    source.set(bytes.subarray(first, last + maxPatternLength));
    for (let next = from; next < to; next++) {
      const row = batch.rowInPiece(next);
      const start = starts[row] ?? 0;
      if (start > last || this.at + maxPrintedLength > output.length) return next;
      const pattern = patterns[kinds[row] ?? 0];
      if (pattern?.time !== undefined && (isLocal || pattern.zoneMs !== 0)) {
        source.set(this.shownMinute(times[row] ?? 0), start - first + pattern.time.at);
      }
      const template =
        pattern === undefined ? none : (this.templates.get(pattern) ?? this.learn(pattern, batch));
      if (template === none) {
        this.add(this.format.client(batch.client(next)));
        continue;
      }
      this.at = print(template, start - first, lineNumbers[row] ?? 0, offset + start, this.at);
    }
    return to;
  }

  private learn(pattern: LinePattern, batch: ClientBatch): number {
    const parts = lineTemplate(pattern, this.ahead * 60_000, (line, lineNumber, offset) =>
      this.format.client(
        { line, source: batch.source(lineNumber, offset, pattern.bytes.length) },
        this.ahead,
      ),
    );
    const template = parts === undefined ? none : this.memory.store(parts);
    if (template === 0) this.templates = new WeakMap();
    this.templates.set(pattern, template);
    return template;
  }

  /** `2026-03-12T03:12` in the zone of the output. Templates are learned again when summer time begins or ends. */
  private shownMinute(ms: number): Uint8Array {
    const number = Math.floor(ms / 60_000);
    if (number !== this.minute.number) {
      const ahead = this.format.isLocal === true ? -new Date(ms).getTimezoneOffset() : 0;
      if (ahead !== this.ahead) this.templates = new WeakMap();
      this.ahead = ahead;
      this.minute = {
        number,
        bytes: encoder.encode(new Date(ms + ahead * 60_000).toISOString().slice(0, 16)),
      };
    }
    return this.minute.bytes;
  }

  private add(text: string): void {
    // A UTF-16 code unit takes at most three bytes.
    if (3 * text.length <= maxPrintedLength) {
      this.at += encoder.encodeInto(text, this.memory.output.subarray(this.at)).written;
    } else {
      this.flush();
      this.writer.add(text);
    }
  }

  private flush(): void {
    this.writer.addBytes(this.memory.output.subarray(0, this.at));
    this.at = 0;
  }
}
