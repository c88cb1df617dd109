import type { EventOrigin } from '../export/exportedEvent';
import type { Who } from '../record/who';
import type { LogBytes } from '../scan/logBytes';
import { Has, type ShapeFacts } from '../scan/shape';
import { Kind, type EventTable } from '../table/eventTable';
import { padToWidth } from '../text/textWidth';
import { eventTemplate, type PrintEvent } from './eventTemplate';
import { PrintMemory } from './printMemory';
import type { PrintedCell, PrintWho } from './textTemplate';

/** Events from one stream and file. All their origins must have the same set of members. */
export interface WritableEvents {
  readonly table: EventTable;
  /** The bytes that the table's offsets refer to. */
  readonly bytes: Pick<LogBytes, 'fill'>;
  eventText(row: number): string;
  origin(row: number): EventOrigin;
  /** The file offset and zero-based line of `bytes`, if they come straight from the file. */
  readonly begin?: { readonly offset: number; readonly line: number } | undefined;
  /** Shortcut for `origin(row).who`. */
  readonly who?: ((row: number) => Who) | undefined;
}

interface KnownGroups {
  readonly events: WritableEvents;
  readonly known: Map<ShapeFacts, number>;
}

/**
 * The budget for learning templates. One attempt costs as much as formatting 100 events, so every
 * 100 rows printed by template earn another.
 */
const firstTries = 500;
const rowsPerTry = 100;
/** Maximum attempts for events with the same command and response. */
const maxTriesPerGroup = 64;
/** HSMs write no longer events than this. */
const maxTextLength = 4096;
/** Shorter ranges of rows are batched with others. */
export const fewRows = 64;
/**
 * Above this many bytes per row, a range is sparse (filtered) and its events are copied one by one.
 */
const scattered = 1024;
/** The largest value of the `lengths` column. */
const maxUint16 = 0xffff;

/** Maximum size of the text for who acted, in bytes. */
const maxWhoLength = 1 << 14;
/** A SIMD load may read this many bytes past the end. */
const reach = 16;

const lineFeed = 0x0a;

/** Free output space that printing by template requires. Must match assembly/print.ts. */
const reserve = 1 << 17;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** Pads and joins the cells of an event. */
export function printedText(cells: readonly PrintedCell[]): string {
  let text = '';
  for (const cell of cells) text += cell.width > 0 ? padToWidth(cell.text, cell.width) : cell.text;
  return text;
}

/**
 * Prints events in bulk. Most differ from an earlier event in only a few values and are printed in
 * WebAssembly, from a template derived from the formatter's output. The rest go through the
 * formatter. Tests check that both give the same bytes.
 */
export class EventWriter {
  private readonly memory = new PrintMemory();
  private readonly tries = new Uint8Array(this.memory.groupTemplates.length);
  private readonly groupNumbers = new Map<string, number>();
  private readonly groups = new WeakMap<WritableEvents, KnownGroups['known']>();
  private last: KnownGroups | undefined;
  private leftTries = firstTries;
  /** Bytes used in the output buffer. */
  private at = 0;
  /** Earlier output that overflowed the buffer. */
  private before: Uint8Array[] = [];
  /** Rows queued by `gather`, and the bytes that they use in the source buffer. */
  private readonly gathered: { readonly events: WritableEvents; readonly row: number }[] = [];
  private gatheredBytes = 0;
  /** Where each actor's text is in `memory.whos`. */
  private readonly whos = new Map<Who, { readonly start: number; readonly length: number }>();
  private whosEnd = 0;

  /** @param printWho omit if the format does not show who acted */
  constructor(
    private readonly print: PrintEvent,
    private readonly printWho?: PrintWho,
  ) {}

  add(text: string): void {
    this.writeGathered();
    this.put(text);
  }

  /** Writes a copy of bytes. */
  addBytes(bytes: Uint8Array): void {
    this.writeGathered();
    const { output } = this.memory;
    if (this.at + bytes.length > output.length) {
      this.before.push(output.slice(0, this.at), bytes.slice());
      this.at = 0;
      return;
    }
    output.set(bytes, this.at);
    this.at += bytes.length;
  }

  /** Whether it is time to call `take`. */
  get isFull(): boolean {
    return 2 * this.at > this.memory.output.length || this.before.length > 0;
  }

  /** Returns the output since the last call. It is valid only until the next write. */
  take(): readonly Uint8Array[] {
    this.writeGathered();
    const parts = this.before;
    if (this.at > 0) parts.push(this.memory.output.subarray(0, this.at));
    this.before = [];
    this.at = 0;
    return parts;
  }

  /** Writes the rows [from, to). Yields the next row whenever the output should be taken. */
  *write(events: WritableEvents, from: number, to: number): Generator<number, void, undefined> {
    const { table } = events;
    const stretch = to > from ? table.end(to - 1) - table.start(from) : 0;
    if (to - from < fewRows || stretch > (to - from) * scattered) {
      for (let row = from; row < to; row++) {
        this.gather(events, row);
        if (this.isFull) yield row + 1;
      }
      return;
    }
    this.writeGathered();
    for (let row = from; row < to;) {
      const begin = row;
      row = this.loadRows(events, row, to);
      this.writeRows(row - begin, (at) => ({ events, row: begin + at }));
      if (this.isFull) yield row;
    }
  }

  /** Queues one event to be written in a batch. */
  gather(events: WritableEvents, row: number): void {
    const { memory, gathered } = this;
    const start = events.table.start(row);
    const length = events.table.end(row) - start;
    const isRoom = this.gatheredBytes + length < memory.source.length;
    if (!isRoom || gathered.length === memory.starts.length) this.writeGathered();
    if (length <= maxUint16) {
      const place = this.gatheredBytes;
      events.bytes.fill(memory.source.subarray(place, place + length), start);
      // Keeps a trailing name from running into the next event.
      memory.source[place + length] = lineFeed;
    }
    this.setRow(gathered.length, events, row, this.gatheredBytes);
    gathered.push({ events, row });
    this.gatheredBytes += Math.min(length, maxUint16) + 1;
  }

  /** Writes the queued rows. */
  private writeGathered(): void {
    const { gathered } = this;
    if (gathered.length === 0) return;
    const rows = gathered.splice(0);
    this.gatheredBytes = 0;
    this.writeRows(rows.length, (at) => rows[at]);
  }

  /**
   * Loads as many consecutive rows as fit.
   * @returns the first row not loaded
   */
  private loadRows(events: WritableEvents, from: number, to: number): number {
    const { source, starts } = this.memory;
    const { table } = events;
    const start = table.start(from);
    const most = Math.min(to, from + starts.length);
    let row = from;
    do this.setRow(row - from, events, row, table.start(row) - start);
    while (++row < most && table.end(row) - start <= source.length);
    const length = Math.min(source.length, table.end(row - 1) - start);
    events.bytes.fill(source.subarray(0, length), start);
    return row;
  }

  private setRow(at: number, events: WritableEvents, row: number, place: number): void {
    const { starts, lengths, groups, lines, offsets, sizes } = this.memory;
    const { table, begin } = events;
    const start = table.start(row);
    const length = table.end(row) - start;
    starts[at] = place;
    lengths[at] = Math.min(maxUint16, length);
    groups[at] = this.groupOf(events, table.facts(row));
    if (begin === undefined) {
      const { source } = events.origin(row);
      lines[at] = source?.record ?? source?.line ?? 0;
      offsets[at] = source?.offset ?? 0;
      sizes[at] = source?.length ?? 0;
    } else {
      lines[at] = begin.line + table.line(row) + 1;
      offsets[at] = begin.offset + start;
      sizes[at] = length;
    }
    const { printWho } = this;
    if (printWho === undefined || events.who === undefined) return;
    if (at === 0) {
      this.whos.clear();
      this.whosEnd = 0;
    }
    if (!this.setWho(at, events.who(row), printWho)) groups[at] = 0;
  }

  /** @returns false if the text does not fit, so that the formatter must print the event */
  private setWho(at: number, who: Who, printWho: PrintWho): boolean {
    const { whos, whoStarts, whoLengths } = this.memory;
    let place = this.whos.get(who);
    if (place === undefined) {
      const text = printWho(who);
      const start = this.whosEnd;
      if (3 * text.length > Math.min(maxWhoLength, whos.length - start - reach)) return false;
      const length = encoder.encodeInto(text, whos.subarray(start)).written;
      this.whosEnd += length;
      this.whos.set(who, (place = { start, length }));
    }
    whoStarts[at] = place.start;
    whoLengths[at] = place.length;
    return true;
  }

  /** Numbers the groups of events that can share templates. Group 0 never has any. */
  private groupOf(events: WritableEvents, facts: ShapeFacts | undefined): number {
    if (facts === undefined) return 0;
    if (this.last?.events !== events) {
      let known = this.groups.get(events);
      if (known === undefined) this.groups.set(events, (known = new Map<ShapeFacts, number>()));
      this.last = { events, known };
    }
    const { known } = this.last;
    let group = known.get(facts);
    if (group === undefined) known.set(facts, (group = this.newGroup(events, facts)));
    return group;
  }

  private newGroup(events: WritableEvents, facts: ShapeFacts): number {
    const { isCertificate, timeFault, has, opcode, responseCode, logType, userType } = facts;
    if (isCertificate || timeFault !== undefined || (has & (Has.column | Has.wideLength)) !== 0) {
      return 0;
    }
    const { groupNumbers, memory } = this;
    // File and stream names are part of a template's fixed text.
    const { cluster, stream, source } = events.origin(0);
    const names = [cluster, stream, source?.file, source?.record === undefined];
    const key = JSON.stringify([names, has, responseCode, opcode, logType, userType]);
    let number = groupNumbers.get(key);
    if (number === undefined) {
      number = groupNumbers.size + 1;
      // Reusing a number would print events with the wrong file name.
      if (number >= memory.groupTemplates.length) return 0;
      groupNumbers.set(key, number);
    }
    return number;
  }

  /** Writes the loaded rows. */
  private writeRows(
    count: number,
    rowAt: (at: number) => { readonly events: WritableEvents; readonly row: number } | undefined,
  ): void {
    const { exports, groups, output } = this.memory;
    /**
     * Prints by template until a row has none.
     * @returns the first row not printed
     */
    const run = (from: number, to: number): number => {
      exports.row.value = from;
      this.at = exports.print(to, this.at);
      return exports.row.value;
    };
    for (let at = 0; at < count; at++) {
      const next = run(at, count);
      this.leftTries += (next - at) / rowsPerTry;
      at = next;
      if (this.at > output.length - reserve) {
        this.before.push(output.slice(0, this.at));
        this.at = 0;
        at--;
        continue;
      }
      const its = at < count ? rowAt(at) : undefined;
      if (its === undefined) return;
      const { events, row } = its;
      const text = events.eventText(row);
      const origin = events.origin(row);
      const isCertificate = events.table.kind(row) === Kind.certificate;
      const printed = printedText(
        this.print(text, origin, isCertificate ? 'certificate' : 'audit'),
      );
      const group = groups[at] ?? 0;
      if (this.learn(text, origin, group)) {
        // Verify the new template against the formatter, using the real values.
        const from = this.at;
        const isWritten = run(at, at + 1) > at;
        const written = decoder.decode(output.subarray(from, this.at));
        if (!isWritten || written !== printed) this.memory.dropTemplate(group);
        this.at = from;
      }
      this.put(printed);
    }
  }

  /** Derives a template from an event, if the budget allows. */
  private learn(text: string, origin: EventOrigin, group: number): boolean {
    const { memory, tries } = this;
    const tried = tries[group] ?? 0;
    if (group === 0 || this.leftTries < 1 || tried >= maxTriesPerGroup) return false;
    this.leftTries--;
    tries[group] = tried + 1;
    if (text.length > maxTextLength) return false;
    const template = eventTemplate(text, origin, this.print, this.printWho);
    return template !== undefined && memory.addTemplate(group, template);
  }

  private put(text: string): void {
    const room = this.memory.output.subarray(this.at);
    // A code unit takes at most three bytes in UTF-8.
    if (3 * text.length <= room.length) {
      this.at += encoder.encodeInto(text, room).written;
      return;
    }
    this.before.push(this.memory.output.slice(0, this.at), encoder.encode(text));
    this.at = 0;
  }
}
