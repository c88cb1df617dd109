import type { Container, ContainerSink, UnwrapOptions } from '../container';
import type { RebuiltEvent } from '../fields/eventFields';
import type { Origin } from '../fields/recordOrigin';
import { RecordTemplates } from '../records/recordTemplates';
import { OtherText } from '../notes/otherText';
import { WindowedRecords, type WindowText } from '../records/windowedRecords';
import { SplitEvents } from '../records/splitEvents';
import { findFormMatches } from './formMatches';
import { JsonCutter, type JsonPiece } from './jsonCutter';
import { jsonForms, type JsonOutput, holdsEvent } from './jsonForms';
import { JsonValue } from './jsonValue';

/** One container per JSON form. They share an unwrapper, because a file can mix forms. */
export const jsonContainers: readonly Container[] = jsonForms.map(({ name }) => ({
  name,
  isText: false,
  recognises: ({ firstForm }) => firstForm === name,
  unwrap: (sink, options) => new JsonRecords(sink, options),
}));

/** JSON in no known form: truncated early, or not a log. */
export const otherJson: Container = {
  name: 'json',
  isText: false,
  recognises: ({ isJson }) => isJson,
  unwrap: (sink, options) => new JsonRecords(sink, options),
};

/** In bytes. A record holds one page of events (1 MiB), or several in base64. */
const maxRecordLength = 64 << 20;

/** Streams events out of JSON in any mix of forms, one record at a time. */
export class JsonRecords extends WindowedRecords implements JsonOutput {
  private readonly cutter = new JsonCutter();
  /** Offsets of the values already emitted from the current piece. */
  private readonly taken = new Set<number>();
  private takenMiddles = 0;
  /** The current piece's emitted messages by text, in source order. */
  private readonly emitted = new Map<string, JsonValue[]>();
  private readonly messages = new SplitEvents(this.output);
  /** The origin inherited by the value being emitted. */
  private inherited: Origin = {};
  private readonly text = new OtherText(/\S/);
  /** Text skipped after damage. Brackets and commas alone are not reported. */
  private readonly lost = new OtherText(/[^\s[\]{},]/);

  /** Separate templates for top-level records and array elements, whose separators differ. */
  private readonly alone: RecordTemplates;
  private readonly listed: RecordTemplates;
  /** Range of the last object parsed. */
  private last: { readonly start: number; readonly end: number } | undefined;

  constructor(sink: ContainerSink, options: UnwrapOptions) {
    super(sink, options, maxRecordLength);
    const begin = (own: ContainerSink): JsonRecords =>
      new JsonRecords(own, { ...options, offset: 0 });
    this.alone = new RecordTemplates(begin, this.output);
    this.listed = new RecordTemplates(begin, this.output);
  }

  override end(): void {
    super.end();
    this.messages.end();
    this.reportLost();
    if (!this.cutter.isOpen) return;
    const { placeOf } = this.window.peek();
    this.sink.note({ kind: 'damaged', place: placeOf(0, 0), damage: 'cut' });
  }

  protected override read(ended: boolean): void {
    if (this.cutter.isBetweenValues && this.messages.isIdle && this.text.length === 0) {
      if (this.window.dropMatching(this.templates)) this.cutter.passValues();
    }
    const seen = this.window.peek();
    const { text, placeOf } = seen;
    this.last = undefined;
    const kept = this.cutter.cut(
      text,
      ended,
      (piece) => this.give(seen, piece),
      (at) => this.emitTemplated(seen, at),
    );
    this.window.drop(kept);
    if (ended || !this.window.isTooLong) return;
    this.sink.note({ kind: 'damaged', place: placeOf(kept, text.length), damage: 'long' });
    this.read(true);
  }

  private get templates(): RecordTemplates {
    return this.cutter.isOpen ? this.listed : this.alone;
  }

  /** Emits consecutive records that match a template and returns the offset after them. */
  private emitTemplated(seen: WindowText, at: number): number {
    if (!this.messages.isIdle) return at;
    const { last, templates } = this;
    if (last !== undefined && /^[\s,]*$/.test(seen.text.slice(last.end, at))) {
      templates.learn(seen.bytes.decode(last.start, at));
    }
    this.last = undefined;
    this.reportLost();
    return this.window.skipMatching(templates, at);
  }

  private give({ bytes, text, placeOf }: WindowText, piece: JsonPiece): void {
    const { start, end } = piece;
    this.last = piece.kind === 'value' && text[start] === '{' ? piece : undefined;
    if (piece.kind === 'lost' || piece.kind === 'text') {
      this[piece.kind].add(bytes, start, end, (at) => placeOf(at, end));
      return;
    }
    this.reportLost();
    const { value, isWhole } = JsonValue.read(bytes, start, end, placeOf);
    const before = this.output.count;
    this.taken.clear();
    this.emitted.clear();
    this.takenMiddles = 0;
    if (value !== undefined) {
      this.nested(value, piece.kind === 'value');
      // A duplicate or damaged key can hide an event.
      const isLeft =
        countOf(eventString, text, start, end) > this.taken.size ||
        countOf(middle, text, start, end) > this.takenMiddles;
      if (isLeft && (piece.kind === 'value' || value.type !== 'string')) this.emitUnclaimed(value);
    }
    if (piece.kind !== 'damage' && isWhole) return;
    // Everything after the last event of a damaged record counts as lost.
    const place = placeOf(start, end);
    const reported =
      this.output.count === before ? 0 : this.output.end - (place?.offset ?? Infinity);
    const lost = place === undefined && reported !== 0 ? 0 : end - start - Math.max(0, reported);
    if (piece.kind === 'damage') {
      const from = piece.damage === 'cut' ? start : end;
      this.sink.note({ kind: 'damaged', place: placeOf(from, end), damage: piece.damage, lost });
    } else {
      this.sink.note({ kind: 'damaged', place, damage: 'json', lost });
    }
  }

  private reportLost(): void {
    for (const other of [this.text, this.lost]) {
      const note = other.take();
      if (note !== undefined) this.sink.note(note);
    }
  }

  private nested(value: JsonValue, isWhole: boolean): void {
    const found = findFormMatches(value, isWhole);
    const { inherited } = this;
    for (const one of found) {
      this.inherited = withDefault(one.inherited, inherited);
      if (one.give === undefined) this.foreign(one.value);
      else one.give(this);
    }
    this.inherited = inherited;
    if (found.length === 0 && isWhole && !this.emitUnclaimed(value)) this.foreign(value);
  }

  /**
   * Emits events from strings that no form claimed.
   * @returns whether there were any
   */
  private emitUnclaimed(value: JsonValue): boolean {
    if (this.taken.has(value.start)) return false;
    if (holdsEvent(value)) {
      this.message(value, {});
      return true;
    }
    if (value.type === 'string' && value.printed.search(middle) >= 0) {
      this.foreign(value);
      return true;
    }
    const inside = value.type === 'array' ? value.elements : value.entries.map(([, own]) => own);
    return inside.filter((one) => this.emitUnclaimed(one)).length > 0;
  }

  private foreign(value: JsonValue): void {
    this.taken.add(value.start);
    this.output.foreign(value.printed, value.length, value.place);
  }

  message(message: JsonValue, origin: Origin): void {
    this.taken.add(message.start);
    if (message.type === 'null') return;
    const text = message.string;
    if (text === undefined) {
      this.nested(message, true);
      return;
    }
    this.takenMiddles += countOf(middle, text, 0, text.length);
    if (holdsEvent(message) && this.isCopy(message, text.trim())) return;
    this.messages.message(text, message.place, withDefault(origin, this.inherited));
  }

  /** Logstash and Elasticsearch keep copies of a message in its record: `event.original`, `fields`. */
  private isCopy(message: JsonValue, text: string): boolean {
    const same = this.emitted.get(text) ?? [];
    const at = same.findLastIndex(({ start }) => start < message.start) + 1;
    if ([same[at - 1], same[at]].some((one) => one?.isBeside(message))) return true;
    same.splice(at, 0, message);
    this.emitted.set(text, same);
    return false;
  }

  written({ kind, text, origin }: RebuiltEvent, value: JsonValue): void {
    this.taken.add(value.start);
    this.output.event(kind, text, value.place, withDefault(origin, this.inherited));
  }

  skipped(what: string, value: JsonValue): void {
    this.taken.add(value.start);
    this.sink.note({ kind: 'skipped', place: value.place, what });
  }

  packed(base64: JsonValue): void {
    this.output.packed(base64.string ?? '', base64.place);
  }
}

/** A value's own origin overrides the inherited one. */
function withDefault(origin: Origin, inherited: Origin): Origin {
  if (inherited.stream === undefined && inherited.cluster === undefined) return origin;
  const { stream = inherited.stream, cluster = inherited.cluster } = origin;
  return { ...origin, stream, cluster };
}

/** Match the start of an event string, and text found in the middle of most events. */
const eventString =
  /"(?:\\[nrt]|[ \t])*(?:Time(?:\\t|[ \t])*:|\{(?:\\[nrt]|[^"\\]){0,16}\\"(?:object_handle|op_code)\\")/g;
const middle = /Session Handle|"object_handle/g;

/**
 * Searches only [start, end): scanning to the end of the text for each piece would be quadratic.
 */
function countOf(sign: RegExp, text: string, start: number, end: number): number {
  const piece = text.slice(start, end);
  let count = 0;
  for (sign.lastIndex = 0; sign.test(piece);) count++;
  return count;
}
