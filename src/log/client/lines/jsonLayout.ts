import { lastAtOrBefore } from '../../collections/binarySearch';

/** An object or array that is a whole document, an element of an array, or stored under an id. */
export interface JsonRecord {
  readonly start: number;
  /** The record that contains it. */
  readonly parent: JsonRecord | undefined;
}

interface RecordRun {
  readonly record: JsonRecord;
  readonly from: number;
  to: number;
}

/** Logs Insights and OpenTelemetry write the members of a record as an array of such objects. */
const namedValue = /\{\s*"(?:field|key)"\s*:\s*"[^"]{0,256}"\s*,\s*"value"/y;

/** Follows a name that is no id, which ends in a digit or has two in a row. PowerShell puts two spaces after a colon. */
const fieldValue = /(?<=(?<!\d|\d\d[\w-]{1,64})" ?: {0,2})/y;

/** Finds the record around each place in JSON text, which may be any part of a document. */
export class JsonLayout {
  /** The records that have not ended with the text, outermost first. */
  readonly unfinished: readonly JsonRecord[];
  /** From each of these offsets on, the text belongs to the record at the same index of `owners`. */
  private readonly offsets = [0];
  private readonly owners: JsonRecord[];

  constructor(text: string) {
    const outside: JsonRecord = { start: 0, parent: undefined };
    this.owners = [outside];
    /** For each open bracket, the record that it is in. */
    const open: JsonRecord[] = [];
    // Skips to the next bracket that is not in a string.
    const marks = /(?:[^"[\]{}]+|"[^"\\\n]*(?:\\.[^"\\\n]*)*"?){0,256}([[\]{}]?)/y;
    while (marks.lastIndex < text.length) {
      const bracket = marks.exec(text)?.[1];
      if (!bracket) continue;
      const start = marks.lastIndex - 1;
      const parent = open.at(-1) ?? outside;
      if (bracket === '}' || bracket === ']') open.pop();
      else if (!beginsRecord(text, start)) open.push(parent);
      else open.push({ start, parent: parent === outside ? undefined : parent });
      const owner = open.at(-1) ?? outside;
      if (owner === parent) continue;
      this.offsets.push(start);
      this.owners.push(owner);
    }
    this.unfinished = open.filter((record) => record !== outside);
  }

  recordAt(offset: number): JsonRecord | undefined {
    return this.owners[lastAtOrBefore(this.offsets, offset)];
  }

  /** Splits ascending offsets into the ranges of indexes that lie in one record. */
  split(offsets: Uint32Array): readonly RecordRun[] {
    const runs: RecordRun[] = [];
    let to = 0;
    for (const [at, record] of this.owners.entries()) {
      const from = to;
      const end = this.offsets[at + 1] ?? Infinity;
      while (to < offsets.length && (offsets[to] ?? 0) < end) to++;
      if (to === from) continue;
      const last = runs.at(-1);
      if (last?.record === record) last.to = to;
      else runs.push({ record, from, to });
    }
    return runs;
  }
}

/** Whether a bracket opens something else than the value of a field. */
function beginsRecord(text: string, at: number): boolean {
  fieldValue.lastIndex = namedValue.lastIndex = at;
  return !fieldValue.test(text) && !namedValue.test(text);
}

/** How far up a record's time may be. The limit keeps deeply nested input linear. */
const maxParents = 8;

/** The value of a record, or else of the nearest record that contains it. */
export function findInRecord<Value>(
  values: ReadonlyMap<JsonRecord | undefined, Value>,
  record: JsonRecord | undefined,
): Value | undefined {
  for (let one = record, up = 0; one !== undefined && up <= maxParents; one = one.parent, up++)
    if (values.has(one)) return values.get(one);
  return undefined;
}
