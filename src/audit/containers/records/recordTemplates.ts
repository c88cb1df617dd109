import { PrintMemory } from '../../print/printMemory';
import { Hole, numbered, textTemplate, type TemplatePart } from '../../print/textTemplate';
import { countLineEnds } from '../../text/linePlaces';
import type { ContainerSink, EventRecord, UnwrapOptions, Unwrapper } from '../container';
import type { RecordOutput } from './recordOutput';
import type { WindowText } from './windowedRecords';

/** What the events of all records matching one template share. */
interface TemplateEvent extends Pick<EventRecord, 'kind' | 'stream' | 'cluster'> {
  /** The event's distance from the start and from the end of its record. */
  readonly place: { readonly from: number; readonly before: number } | undefined;
  /** Newlines in the record from the event's start, or in total if it has no place. */
  readonly lineEnds: number;
}

/**
 * The budget for building templates, each of which costs about ten records. Small files never build
 * one, and attempts back off if templates do not match.
 */
const triesOfRecord = 1 / 16;
const triesAtFirst = -4;
const costOfTried = 1 / 256;

/** Upper bound for a single-event record, in bytes. */
const maxRecordLength = 8192;

const group = 0;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/**
 * Fast path for records that differ from earlier ones only in numbers, times and names. The normal
 * parser is run on a record with markers in those places, and its output becomes the template, so
 * the two paths agree.
 */
export class RecordTemplates {
  private memory: PrintMemory | undefined;
  private readonly events = new Map<number, TemplateEvent>();
  private tried = 0;
  private tries = triesAtFirst;
  /** The range of input currently in WebAssembly memory. */
  private loaded: { readonly bytes: Uint8Array; readonly from: number; readonly to: number } = {
    bytes: new Uint8Array(0),
    from: 0,
    to: 0,
  };

  /** @param begin creates a parser that treats its input as this file's next record */
  constructor(
    private readonly begin: (sink: ContainerSink) => Unwrapper,
    private readonly options: UnwrapOptions,
  ) {}

  /**
   * Emits consecutive records that match a template, starting at `from`.
   * @returns the offset after the last one
   */
  give(
    { bytes: { bytes }, lines, placeOf }: WindowText,
    from: number,
    output: RecordOutput,
  ): number {
    const { memory } = this;
    if (memory === undefined) return from;
    let at = from;
    for (;;) {
      const isAtEnd = this.load(memory, bytes, at);
      const begin = this.loaded.from;
      const end = memory.exports.rewrite(at - begin, this.loaded.to - begin) + begin;
      const count = memory.exports.row.value;
      if (count === 0 && isAtEnd) return at;
      if (count === 0) {
        // The loaded range may end mid-record.
        if (this.loaded.to - at > maxRecordLength) return at;
        this.loaded = { bytes, from: at, to: at };
        continue;
      }
      const { starts, sizes, lines: templates } = memory;
      const rewritten = memory.output.subarray(0, sizes[count - 1]);
      const text = this.options.asciiText?.(rewritten) ?? decoder.decode(rewritten);
      let written = 0;
      for (let number = 0; number < count; number++) {
        const events = this.events.get(templates[number] ?? 0);
        const start = (starts[number] ?? 0) + begin;
        const next = number + 1 < count ? (starts[number + 1] ?? 0) + begin : end;
        const size = sizes[number] ?? 0;
        if (events !== undefined) {
          const { kind, place, lineEnds } = events;
          const source = place && placeOf(start + place.from, next - place.before);
          lines.skip(start + (place?.from ?? 0), next, lineEnds);
          output.event(kind, text.slice(written, size), source, events);
        }
        written = size;
      }
      this.tries += (count * triesOfRecord) / 16;
      at = end;
    }
  }

  /**
   * Copies the input at `at` into memory unless it is already there.
   * @returns whether the loaded range reaches the end of the input
   */
  private load(memory: PrintMemory, bytes: Uint8Array, at: number): boolean {
    const { loaded } = this;
    if (loaded.bytes !== bytes || at < loaded.from || at >= loaded.to) {
      const part = bytes.subarray(at, at + memory.source.length);
      memory.source.set(part);
      this.loaded = { bytes, from: at, to: at + part.length };
    }
    return this.loaded.to === bytes.length;
  }

  /**
   * Builds a template from a record if the budget allows.
   * @param record including the separator that follows it
   */
  learn(record: string): void {
    this.tries += triesOfRecord;
    if (this.tries < 1 || record.length > maxRecordLength || beyondAscii.test(record)) return;
    this.tries -= 1 + this.tried++ * costOfTried;
    const own = this.readAlone(record);
    if (own === undefined) return;
    const found: TemplateEvent[] = [];
    const template = textTemplate(recordParts(record), (marked) => {
      const event = this.readAlone(marked);
      if (event === undefined) return undefined;
      found.push(templateEvent(event, marked));
      return [{ text: event.message, width: 0 }];
    });
    const [events, others] = found.map((one) => JSON.stringify(one));
    if (template === undefined || events !== others) return;
    const memory = (this.memory ??= new PrintMemory());
    if (!memory.addTemplate(group, template)) return;
    // Verify the template against the original record.
    memory.source.set(encoder.encode(record));
    this.loaded = { bytes: new Uint8Array(0), from: 0, to: 0 };
    const isRead = memory.exports.rewrite(0, record.length) === record.length;
    const message = decoder.decode(memory.output.subarray(0, memory.sizes[0]));
    const isSame =
      isRead && message === own.message && JSON.stringify(templateEvent(own, record)) === events;
    if (isSame && found[0] !== undefined) {
      this.events.set(memory.groupTemplates[group] ?? 0, found[0]);
    } else memory.dropTemplate(group);
  }

  /** Parses a record; undefined unless it yields exactly one event and no notes. */
  private readAlone(record: string): EventRecord | undefined {
    const events: EventRecord[] = [];
    let notes = 0;
    const reader = this.begin({ event: (event) => events.push(event), note: () => notes++ });
    reader.push(encoder.encode(record));
    return notes === 0 && events.length === 1 ? events[0] : undefined;
  }
}

const beyondAscii = /[^\0-\x7f]/;

function templateEvent(
  { kind, stream, cluster, source }: EventRecord,
  record: string,
): TemplateEvent {
  const place = source && {
    from: source.offset,
    before: record.length - source.offset - source.length,
  };
  const lineEnds = countLineEnds(record, place?.from ?? 0, record.length);
  return { kind, stream, cluster, place, lineEnds };
}

/** The values that can vary between records. */
const values: readonly (readonly [hole: keyof typeof Hole, pattern: string])[] = [
  ['date', String.raw`\d\d/\d\d/\d\d \d\d:\d\d:\d\d\.\d{6}`],
  ['iso', String.raw`20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z`],
  ['usecs', String.raw`(?<=usecs?:|"timeUsecs":")[1-9]\d{15}(?!\d)`],
  ['hex', String.raw`(?<=\b0x)[\da-fA-F]{1,8}(?!\w)`],
  // A word that is the whole value, apart from a number in brackets.
  [
    'name',
    String.raw`(?<= : |HSM (?:Return|Error): |"name":")[A-Za-z][\w.@-]{0,62}(?= \(|\\?[nr"]|\s)`,
  ],
  ['name', String.raw`(?<= : \d+:HSM )(?:Return|Error)(?=:)`],
  // In our CSV, the user name precedes the user type.
  ['name', String.raw`(?<=,)(?!CN_)[A-Za-z][\w.@-]{0,62}(?=,CN_\w+,)`],
  ['decimal', String.raw`(?<![\w.-]|\d:)[1-9]\d{0,10}(?![\w.-]|:\d)`],
  ['digits', String.raw`(?<!\w)\d+(?![A-Za-z_])`],
];
const anyValue = new RegExp(values.map(([, pattern]) => `(${pattern})`).join('|'), 'g');

const messageStart = /"Time ?: [\d/ :.]{24}, usecs:\d{16}(?:\\[nr]|[\n\r])/;
const beforeNumber = /(?:[^"] : |\\t: |\t: | \()(?:0x)?$/;

/** Splits a record into fixed text and holes. */
function recordParts(record: string): readonly TemplatePart[] {
  const parts: TemplatePart[] = [];
  let fixed = 0;
  const message = record.search(messageStart);
  for (const { 0: value, index, ...found } of record.matchAll(anyValue)) {
    // Numbers in a message are copied verbatim. Elsewhere 0 can mean success or no key, so it stays
    // fixed.
    const isCopied =
      message >= 0 && /^\d{1,8}$/.test(value) && beforeNumber.test(record.slice(fixed, index));
    if (value === '0' && !isCopied) continue;
    const [hole] = values.find((_, at) => found[at + 1] !== undefined) ?? ['digits'];
    // Fixed widths keep the message at the same offset in every matching record.
    const hasWidth = hole === 'digits' || (hole === 'decimal' && index < message);
    const next = hasWidth ? numbered(Hole.digits, value.length) : Hole[hole];
    parts.push({ text: record.slice(fixed, index), next: isCopied ? Hole.hex : next });
    fixed = index + value.length;
  }
  parts.push({ text: record.slice(fixed), next: Hole.end });
  return parts;
}
