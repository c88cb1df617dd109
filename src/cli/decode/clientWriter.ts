import { getOrAdd } from '../../log/collections/maps';
import type { EventWriter } from '../../log/print/eventWriter';
import { ClientMemory } from '../../log/client/indexing/clientMemory';
import { maxPatternBytes, type LinePattern } from '../../log/client/indexing/linePattern';
import { learnLineTemplate, maxPrintedLength } from '../../log/client/indexing/lineTemplate';
import type { ClientPiece } from '../../log/client/indexing/clientPiece';
import { withRemedy } from '../../log/client/lines/clientLine';
import { NearbyRemedies } from '../../log/client/nearbyRemedies';
import { minuteMs } from '../../log/time/units';
import type { OutputFormat } from './format';
import type { ClientBatch } from '../../answers/input/clientBatch';

/** Special template addresses: no template is possible, or none has been learned yet. */
const none = -1;
const unknown = -2;
/** Learning a template costs about as much as formatting this many lines. */
const usesToLearn = 8;
/** Bytes of a piece that are loaded at a time. A merge needs some of each file. */
const windowBytes = { least: 1 << 13, most: 1 << 17 };
/** Templates print a time only within this range of Unix ms, where its century is 20 in every zone. */
const century = { from: Date.UTC(2000, 0, 2), to: Date.UTC(2099, 11, 30) };
const encoder = new TextEncoder();

/** What the writer's memory holds of a batch. */
interface Loaded {
  /** Template addresses, at index `2 * kind`, plus one for a row with a time. */
  readonly templates: Int32Array;
  /** The lines that start in [from, to) of the piece are in `source`, moved by `shift`. */
  readonly from: number;
  readonly to: number;
  readonly shift: number;
}

/** By `remedy`: for rows without a time, and for those with one. */
type Templates = WeakMap<LinePattern, Map<string | undefined, { uses: number; address: number }[]>>;

/**
 * Prints client lines. Lines that match a pattern use a template learned from the formatter; the
 * rest call the formatter.
 */
export class ClientWriter {
  private readonly memory = new ClientMemory();
  /** By file, whose name is part of each template. */
  private templates = new WeakMap<ClientBatch['file'], Templates>();
  private readonly loaded = new Map<ClientBatch, Loaded>();
  private readonly nearby = new WeakMap<ClientBatch['file'], NearbyRemedies>();
  private readonly remedies = new WeakMap<ClientPiece, ReadonlyMap<number, string>>();
  /** Bytes used in the source buffer. */
  private sourceEnd = 0;
  /** The start of the minute in the memory's clock, in Unix ms. */
  private minute = NaN;
  /** The UTC offset of the templates, in minutes. */
  private offsetMinutes = 0;
  /** Bytes used in the output buffer. */
  private at = 0;

  constructor(
    private readonly format: Pick<OutputFormat, 'client' | 'isLocal' | 'showsRemedies'>,
    private readonly writer: Pick<EventWriter, 'add' | 'addBytes' | 'isFull'>,
  ) {}

  /** Writes rows [from, to). Yields the next row whenever the output should be taken. */
  *write(batch: ClientBatch, from: number, to: number): Generator<number, void, undefined> {
    for (let row = from; row < to;) {
      if (this.isFull) yield row;
      row = this.writeSome(batch, row, to);
    }
  }

  /** Writes a few rows. */
  gather(batch: ClientBatch, from: number, to: number): void {
    for (let row = from; (row = this.writeSome(batch, row, to)) < to;) this.flush();
  }

  private get isFull(): boolean {
    return this.at + maxPrintedLength > this.memory.output.length || this.writer.isFull;
  }

  /** @returns the first row that did not fit */
  private writeSome(batch: ClientBatch, from: number, to: number): number {
    const { output, exports } = this.memory;
    const { print } = exports;
    const {
      bytes: { offset },
      firstLine,
      patterns,
      columns,
    } = batch.piece;
    const { kinds, starts, lines, times } = columns;
    const { templates, to: end, shift } = this.load(batch, from, to);
    const remedies = this.remediesOf(batch);
    for (let next = from; next < to; next++) {
      const row = batch.rowInPiece(next);
      const start = starts[row] ?? 0;
      if (start >= end || this.at + maxPrintedLength > output.length) return next;
      const kind = kinds[row] ?? 0;
      const time = times[row] ?? NaN;
      const hasTime = !Number.isNaN(time);
      const canPrintTime =
        !hasTime || (time >= this.minute && time < this.minute + 60_000) || this.setClock(time);
      const slot = 2 * kind + Number(hasTime);
      const pattern = patterns[kind];
      if (templates[slot] === unknown && pattern !== undefined)
        templates[slot] = this.templateOf(pattern, hasTime, batch);
      const remedy = remedies?.get(row);
      const template =
        remedy === undefined || pattern === undefined
          ? (templates[slot] ?? none)
          : this.templateOf(pattern, hasTime, batch, remedy);
      if (template < 0 || !canPrintTime) {
        const { line, source } = batch.client(next);
        this.add(this.format.client({ line: withRemedy(line, remedy), source }));
        continue;
      }
      this.at = print(
        template,
        start + shift,
        firstLine + (lines[row] ?? 0),
        offset + start,
        hasTime ? time - this.minute : 0,
        this.at,
      );
    }
    return to;
  }

  /** By row; undefined if no line of the batch has its cause in an earlier one. */
  private remediesOf({ file, piece }: ClientBatch): ReadonlyMap<number, string> | undefined {
    if (this.format.showsRemedies !== true) return undefined;
    const nearby = getOrAdd(this.nearby, file, () => new NearbyRemedies());
    const remedies = getOrAdd(this.remedies, piece, () => nearby.next(piece));
    return remedies.size === 0 ? undefined : remedies;
  }

  /** Loads the bytes of row `from`, and as many of the following as are worthwhile. */
  private load(batch: ClientBatch, from: number, to: number): Loaded {
    const { bytes, patterns, columns } = batch.piece;
    const first = columns.starts[batch.rowInPiece(from)] ?? 0;
    const known = this.loaded.get(batch);
    if (known !== undefined && first >= known.from && first < known.to) return known;
    const wanted = (columns.starts[batch.rowInPiece(to - 1)] ?? 0) + 1 - first;
    const length = Math.min(Math.max(wanted, windowBytes.least), windowBytes.most);
    const room = length + maxPatternBytes;
    if (this.sourceEnd + room > this.memory.source.length) {
      this.loaded.clear();
      this.sourceEnd = 0;
    }
    const at = this.sourceEnd;
    this.memory.source.set(bytes.read(first, Math.min(first + room, bytes.length)), at);
    this.sourceEnd += room;
    const templates = known?.templates ?? new Int32Array(2 * patterns.length).fill(unknown);
    const loaded = { templates, from: first, to: first + length, shift: at - first };
    this.loaded.set(batch, loaded);
    return loaded;
  }

  private templateOf(
    pattern: LinePattern,
    hasTime: boolean,
    batch: ClientBatch,
    remedy?: string,
  ): number {
    const templates = getOrAdd(this.templates, batch.file, () => new WeakMap());
    const byRemedy = getOrAdd(templates, pattern, () => new Map());
    const both = getOrAdd(byRemedy, remedy, () => []);
    const template = (both[Number(hasTime)] ??= { uses: 0, address: unknown });
    if (++template.uses === usesToLearn)
      template.address = this.learn(pattern, hasTime, batch, remedy);
    return template.address;
  }

  private learn(
    pattern: LinePattern,
    hasTime: boolean,
    batch: ClientBatch,
    remedy?: string,
  ): number {
    const zoneMs = hasTime ? this.offsetMinutes * minuteMs : undefined;
    const parts = learnLineTemplate(pattern, zoneMs, (line, lineNumber, offset) =>
      this.format.client(
        {
          line: withRemedy(line, remedy),
          source: batch.source(lineNumber, offset, pattern.bytes.length),
        },
        this.offsetMinutes,
      ),
    );
    const address = parts === undefined ? none : this.memory.store(parts);
    if (address === undefined) this.forgetTemplates();
    return address ?? unknown;
  }

  private forgetTemplates(): void {
    this.memory.clear();
    this.templates = new WeakMap();
    for (const { templates } of this.loaded.values()) templates.fill(unknown);
  }

  /**
   * Sets the minute in the zone of the output. Templates are learned again when summer time begins or ends.
   * @returns false for a time that templates cannot print
   */
  private setClock(ms: number): boolean {
    if (ms < century.from || ms >= century.to) return false;
    const ahead = this.format.isLocal === true ? -new Date(ms).getTimezoneOffset() : 0;
    if (ahead !== this.offsetMinutes) this.forgetTemplates();
    this.offsetMinutes = ahead;
    this.minute = ms - (ms % 60_000);
    encoder.encodeInto(new Date(ms + ahead * minuteMs).toISOString(), this.memory.clock);
    return true;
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

  /** Returns the output that follows the writer's. It is valid only until the next write. */
  take(): Uint8Array {
    const bytes = this.memory.output.subarray(0, this.at);
    this.at = 0;
    return bytes;
  }

  /** Moves the output to the writer, so that events can follow it. */
  flush(): void {
    if (this.at > 0) this.writer.addBytes(this.take());
  }
}
