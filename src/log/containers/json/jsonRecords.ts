import type { PageClaims } from '../../table/logPart';
import type { Container } from '../container';
import { findRecordOrigin, mergeOrigins, type RecordOrigin } from '../fields/recordOrigin';
import { ForeignTextBuffer } from '../notes/foreignTextBuffer';
import { parsePageClaims, parseSearchClaims } from '../notes/pages';
import { RecordReader } from '../records/recordReader';
import { SplitEvents } from '../records/splitEvents';
import { findPayloads } from './findPayloads';
import { JsonCutter, type JsonPiece } from './jsonCutter';
import { holdsEvent, type Payload } from './jsonForms';
import { JsonValue } from './jsonValue';
import { tryParseJson } from './parsedJson';
import { findPlainEvent, readSubscriptionRecord } from './subscriptionRecords';

/** JSON in any mix of the forms in `jsonForms.ts`. */
export const json: Container = {
  name: 'json',
  isText: false,
  recognises: ({ firstPayload }) => firstPayload !== undefined,
  unwrap: (sink, options) => new JsonRecords(sink, options),
};

/** Streams events out of JSON, one record at a time. */
class JsonRecords extends RecordReader {
  /** A record holds one page of events (1 MiB), or several in base64. */
  protected override readonly maxRecordLength = 64 << 20;
  private readonly cutter = new JsonCutter(
    (piece) => this.emitPiece(piece),
    (at) => this.emitTemplated(at),
    (envelope) => this.endPage(parsePageClaims(envelope, this.rows)),
  );
  /** The records since the last page. */
  private rows = 0;
  /** Offsets of the values already emitted from the current piece. */
  private readonly taken = new Set<number>();
  private takenMiddles = 0;
  /** The current piece's emitted messages by text, in source order. */
  private readonly emitted = new Map<string, JsonValue[]>();
  private readonly messages = new SplitEvents(this.output);
  private readonly text = new ForeignTextBuffer(/\S/);
  /** Text skipped after damage. Brackets and commas alone are not reported. */
  private readonly lost = new ForeignTextBuffer(/[^\s[\]{},]/);

  /** Separate templates for top-level records and array elements, whose separators differ. */
  private readonly topLevelTemplates = this.newTemplates(json.unwrap);
  private readonly elementTemplates = this.newTemplates((sink, options): RecordReader => {
    const records = new JsonRecords(sink, options);
    records.cutter.cut('[', true);
    return records;
  });
  /** Range of the last value parsed. */
  private last: JsonPiece | undefined;

  private heading: { readonly text: string; readonly origin: RecordOrigin } = {
    text: '',
    origin: {},
  };

  override end(): void {
    super.end();
    this.messages.end();
    this.reportLost();
    if (this.cutter.isOpen) this.reportDamage('cut', 0, 0);
  }

  protected override read(ended: boolean): number {
    this.last = undefined;
    return this.cutter.cut(this.window.text, ended);
  }

  /** Emits consecutive records that match a template and returns the offset after them. */
  private emitTemplated(at: number): number {
    // After other text, a string may be a key in the rest of a truncated record.
    const isInText = this.text.length > 0 && this.window.text[at] === '"';
    if (isInText || !this.messages.isIdle || this.headingOrigin.stream !== undefined) return at;
    const { last } = this;
    const follows = last !== undefined && /^[\s,]*$/.test(this.window.text.slice(last.end, at));
    this.last = undefined;
    this.reportLost();
    const behind = this.emitSubscriptionRecord(at);
    if (behind > at) return behind;
    const templates = this.cutter.isOpen ? this.elementTemplates : this.topLevelTemplates;
    const { record } = this.output;
    const end = this.emitMatching(templates, at, follows ? last.start : at);
    this.rows += this.output.record - record;
    return end;
  }

  /** Emits a sound subscription record, if one is there, and returns the offset after it. */
  private emitSubscriptionRecord(at: number): number {
    const record = readSubscriptionRecord(this.window, at);
    if (record === undefined) return at;
    for (const { text, start, end } of record.messages) {
      const event = this.messages.isIdle ? findPlainEvent(text) : undefined;
      if (event === undefined) this.messages.message(text, this.locate(start, end), record.origin);
      else this.output.event('audit', event, this.locate(start, end), record.origin);
    }
    this.rows++;
    return record.end;
  }

  /** What the members before a list say about its events: `{"stream": …, "events": […]}`. */
  private get headingOrigin(): RecordOrigin {
    const text = this.cutter.heading;
    if (text !== this.heading.text) {
      const members = Object.entries(tryParseJson(`${text}"":0}`) ?? {});
      const origin = findRecordOrigin(
        members.map(([name, value]) => [name, typeof value === 'string' ? value : undefined]),
      );
      this.heading = { text, origin: origin.stream === undefined ? {} : origin };
    }
    return this.heading.origin;
  }

  private endPage(claims: PageClaims): void {
    this.reportLost();
    this.sink.page?.(claims);
    this.rows = 0;
  }

  private emitPiece(piece: JsonPiece): void {
    const { start, end } = piece;
    this.last = piece.kind === 'value' ? piece : undefined;
    if (piece.kind === 'lost' || piece.kind === 'text') {
      this[piece.kind].add(this.window, start, end, this.locate);
      return;
    }
    this.reportLost();
    const { value, isWhole } = JsonValue.read(this.window, start, end, this.locate);
    const before = this.output.count;
    this.taken.clear();
    this.emitted.clear();
    this.takenMiddles = 0;
    if (value !== undefined) {
      const claims = parseSearchClaims(value);
      if (claims?.rows !== 0 || findPayloads(value, true).length > 0)
        this.emitValue(value, piece.kind === 'value', this.headingOrigin);
      // A duplicate or damaged key can hide an event.
      const text = this.window.text.slice(start, end);
      const isLeft =
        countOf(eventString, text) > this.taken.size || countOf(middle, text) > this.takenMiddles;
      if (isLeft && (piece.kind === 'value' || value.type !== 'string')) this.emitUnclaimed(value);
      this.rows++;
      if (claims !== undefined) this.endPage(claims);
    }
    if (piece.kind !== 'damage' && isWhole) return;
    // Everything after the last event of a damaged record counts as lost.
    const location = this.locate(start, end);
    const reported =
      this.output.count === before ? 0 : this.output.end - (location?.offset ?? Infinity);
    const lost = location === undefined && reported !== 0 ? 0 : end - start - Math.max(0, reported);
    if (piece.kind === 'damage') {
      const from = piece.damage === 'cut' ? start : end;
      this.sink.note({
        kind: 'damaged',
        location: this.locate(from, end),
        damage: piece.damage,
        lost,
      });
    } else {
      this.sink.note({ kind: 'damaged', location, damage: 'json', lost });
    }
  }

  private reportLost(): void {
    for (const other of [this.text, this.lost]) {
      const note = other.take();
      if (note !== undefined) this.sink.note(note);
    }
  }

  /** @param outer the origin given by the enclosing record */
  private emitValue(value: JsonValue, isWhole: boolean, outer: RecordOrigin): void {
    const payloads = findPayloads(value, isWhole);
    for (const payload of payloads) this.emit(payload, outer);
    if (payloads.length === 0 && isWhole && !this.emitUnclaimed(value))
      this.emit({ kind: 'foreign', value });
  }

  /**
   * Emits events from strings that no form claimed.
   * @returns whether there were any
   */
  private emitUnclaimed(value: JsonValue): boolean {
    if (this.taken.has(value.start) || !value.hasText) return false;
    const isEvent = holdsEvent(value);
    if (isEvent || (value.type === 'string' && value.sourceText.search(middle) >= 0)) {
      this.emit({ kind: isEvent ? 'message' : 'foreign', value });
      return true;
    }
    const inside = value.type === 'array' ? value.elements : value.entries.map(([, own]) => own);
    return inside.filter((one) => this.emitUnclaimed(one)).length > 0;
  }

  private emit(payload: Payload, outer?: RecordOrigin): void {
    const { kind, value } = payload;
    const origin = mergeOrigins(payload.origin ?? {}, outer);
    if (kind !== 'empty' && kind !== 'packed') this.taken.add(value.start);
    switch (kind) {
      case 'message':
        this.emitMessage(value, origin);
        break;
      case 'saved':
        this.takenMiddles += countOf(middle, value.sourceText);
        this.output.savedMessage(value.string ?? '', value.location, origin);
        break;
      case 'packed':
        this.output.unwrapBase64(value.string ?? '', value.location);
        break;
      case 'certificate':
        this.output.event(kind, value.sourceText, value.location, origin);
        break;
      case 'fields':
        this.output.event(payload.event.kind, payload.event.text, value.location, origin);
        break;
      case 'control':
        this.sink.note({ kind: 'skipped', location: value.location, what: payload.type });
        break;
      case 'foreign':
        this.output.foreign(value.sourceText, value.length, value.location);
        break;
      case 'empty':
    }
  }

  private emitMessage(message: JsonValue, origin: RecordOrigin): void {
    const text = message.string;
    if (text === undefined) {
      if (message.type !== 'null') this.emitValue(message, true, origin);
      return;
    }
    this.takenMiddles += countOf(middle, text);
    if (holdsEvent(message) && this.isCopy(message, text.trim())) return;
    this.messages.message(text, message.location, origin);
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
}

/** Match the start of an event string, and text found in the middle of most events. */
const eventString =
  /"(?:\\[nrt]|[ \t])*(?:Time(?:\\t|[ \t])*:|\{(?:\\[nrt]|[^"\\]){0,16}\\"(?:object_handle|op_code)\\")/g;
const middle = /Session Handle|"object_handle/g;

function countOf(sign: RegExp, text: string): number {
  return text.match(sign)?.length ?? 0;
}
