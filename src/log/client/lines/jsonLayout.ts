import { lastAtOrBefore } from '../../collections/binarySearch';

/** A bracket that is not in a string. */
export interface JsonBracket {
  /** From the start of the text that was searched. */
  readonly at: number;
  readonly role: 'record' | 'field' | 'end';
  readonly endsLine: boolean;
}

/** Logs Insights and OpenTelemetry write the members of a record as an array of such objects. */
const namedValue = /\{\s*"(?:field|key)"\s*:\s*"[^"]{0,256}"\s*,\s*"value"/y;

/** Follows a name that is no id, which ends in a digit, has two in a row or is hexadecimal. PowerShell puts two spaces after a colon. */
const fieldValue = /(?<=(?<!\d|\d\d[\w-]{1,64}|"[\da-f-]{8,64})" ?: {0,2})/y;

/** Skips to the next bracket that is not in a string. */
const nextBracket = /(?:[^"[\]{}]+|"[^"\\\n]*(?:\\.[^"\\\n]*)*"?){0,256}([[\]{}]?)/y;

/** Finds the brackets in [from, to) of JSON text, which may be any part of a document. */
export function findBrackets(text: string, from = 0, to = text.length): readonly JsonBracket[] {
  const brackets: JsonBracket[] = [];
  const part = text.slice(from, to);
  for (nextBracket.lastIndex = 0; nextBracket.lastIndex < part.length;) {
    const bracket = nextBracket.exec(part)?.[1];
    if (!bracket) continue;
    const at = nextBracket.lastIndex - 1;
    const endsLine = at + 1 === part.length || part[at + 1] === '\r';
    if (bracket === '}' || bracket === ']') brackets.push({ at, role: 'end', endsLine });
    else brackets.push({ at, role: beginsRecord(text, from + at) ? 'record' : 'field', endsLine });
  }
  return brackets;
}

/**
 * Finds the record around each place in JSON text. A record is an object or array that is a whole document, an element
 * of an array, or stored under an id. Records are numbered from 1, and 0 stands for the text outside them all.
 */
export class JsonLayout {
  /** By record: the offset of its bracket, whether that ends a line, and the record that contains it. */
  readonly starts = [0];
  readonly isIndented = [false];
  readonly parents = [0];
  /** From each of these offsets on, the text belongs to the record at the same index of `owners`. */
  private readonly offsets = [0];
  private readonly owners = [0];
  /** For each open bracket, the record that it is in. */
  private readonly open: number[] = [];
  private owner = 0;

  constructor(line = '') {
    this.add(findBrackets(line), 0);
  }

  /** The records that have not ended with the text, outermost first. */
  get unfinished(): readonly number[] {
    return this.open.filter((record) => record !== 0);
  }

  /** Adds the brackets of the next line, which begins at an offset. */
  add(brackets: readonly JsonBracket[], offset: number): void {
    const { open } = this;
    for (const { at, role, endsLine } of brackets) {
      if (role === 'end') open.pop();
      else open.push(role === 'field' ? this.owner : this.addRecord(offset + at, endsLine));
      const owner = open.at(-1) ?? 0;
      if (owner === this.owner) continue;
      this.offsets.push(offset + at);
      this.owners.push((this.owner = owner));
    }
  }

  recordAt(offset: number): number {
    return this.owners[lastAtOrBefore(this.offsets, offset)] ?? 0;
  }

  /** @param places ascending offsets */
  recordsAt(places: Uint32Array): Uint32Array {
    const { offsets, owners } = this;
    const records = new Uint32Array(places.length);
    for (let index = 0, at = 0; index < places.length; index++) {
      while (at + 1 < offsets.length && (offsets[at + 1] ?? 0) <= (places[index] ?? 0)) at++;
      records[index] = owners[at] ?? 0;
    }
    return records;
  }

  private addRecord(start: number, isIndented: boolean): number {
    this.parents.push(this.owner);
    this.isIndented.push(isIndented);
    return this.starts.push(start) - 1;
  }
}

/** Whether a bracket opens something else than the value of a field. */
function beginsRecord(text: string, at: number): boolean {
  fieldValue.lastIndex = namedValue.lastIndex = at;
  return !fieldValue.test(text) && !namedValue.test(text);
}

/** How far up a record's time may be. The limit keeps deeply nested input linear. */
const maxParents = 8;

/** The time of each record of a layout, as any number; NaN for none. */
export class RecordTimes {
  /** By record. */
  readonly own: Float64Array;
  private readonly nested: Float64Array;

  constructor(private readonly layout: JsonLayout) {
    this.own = new Float64Array(layout.starts.length).fill(NaN);
    this.nested = this.own.slice();
  }

  /** A record's first time counts. */
  add(record: number, time: number): void {
    const { own, nested } = this;
    const parent = this.layout.parents[record] ?? 0;
    if (Number.isNaN(own[record])) own[record] = time;
    if (parent !== 0 && Number.isNaN(nested[parent])) nested[parent] = time;
  }

  /** Its own time, or that of the nearest record around it, or else the first of those directly within it. */
  find(record: number): number {
    for (let one = record, up = 0; up <= maxParents; up++) {
      const time = this.own[one] ?? NaN;
      if (!Number.isNaN(time)) return time;
      one = this.layout.parents[one] ?? 0;
      if (one === 0) break;
    }
    return this.nested[record] ?? NaN;
  }
}
