import { getOrAdd } from '../../collections/maps';
import { PrintMemory } from '../../print/printMemory';
import { Hole, withOperand, deriveTextTemplate, type TemplatePart } from '../../print/textTemplate';
import { blankLine, startsEvent } from '../../table/joinedLog';
import { AsciiBytes } from '../../text/asciiBytes';
import { countLineEnds } from '../../syntax/textPositions';
import type { ContainerSink, Unwrapper } from '../unwrapper';
import { utf8Length } from '../../syntax/byteText';
import type { RunOrigin, EventRecord } from './recordRun';
import type { RecordOutput } from './recordOutput';

/** What all records that match one template share. */
interface Layout {
  readonly origin: RunOrigin;
  /** Bytes of the record before and after the event's place. */
  readonly before: number;
  readonly after: number;
  /** Newlines before that place, and in the whole record. */
  readonly linesBefore: number;
  readonly lineEnds: number;
  /** The message's bytes minus its UTF-16 code units. Holes match only ASCII. */
  readonly extraBytes: number;
  readonly blankBytes: number;
}

type ParsedRecord = EventRecord & Pick<Layout, 'blankBytes'>;

/**
 * The budget for building templates, each of which costs about ten records. Small files never build
 * one, and attempts back off if templates do not match.
 */
const triesOfRecord = 1 / 16;
const triesAtFirst = -4;
const costOfTried = 1 / 256;
/** A file that starts with this many bytes will repay its first templates, so they are built at once. */
const largeInput = 48 << 10;
const triesOfLarge = 12;

/** Upper bound for a single-event record, in bytes. */
const maxRecordLength = 8192;

const group = 0;

/** A copy of a file's templates, kept while another file uses the WebAssembly memory. */
interface Saved {
  templates: Uint8Array;
}

/** The thread's only memory for records (see `instantiateWasm`), and the file whose templates it holds. */
let shared: PrintMemory | undefined;
let holder: Saved | undefined;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/**
 * Fast path for records that differ from earlier ones only in numbers, times and names. The normal
 * parser is run on a record with markers in those places, and its output becomes the template, so
 * the two paths agree.
 */
export class RecordTemplates {
  /** Bytes of the matched records, without the whitespace that their parser would have reported. */
  matchedBytes = 0;
  private readonly saved: Saved = { templates: new Uint8Array(0) };
  /** By the address of their template. */
  private readonly layouts = new Map<number, Layout>();
  /** Interned, to be compared by identity. */
  private readonly origins = new Map<string, RunOrigin>();
  private tried = 0;
  private tries = triesAtFirst;
  /** The range of the file that is in WebAssembly memory. */
  private loaded = { from: 0, to: 0 };

  /**
   * @param begin creates a parser that treats its input as this file's next record
   * @param isOpen whether a record ends only where the next begins, as in plain text
   */
  constructor(
    private readonly begin: (sink: ContainerSink) => Unwrapper,
    private readonly output: RecordOutput,
    private readonly isOpen: boolean,
  ) {}

  /**
   * Emits the leading records that match a template.
   * @param offset the file offset of `bytes`; it must not decrease between calls
   * @param line the line at that offset
   * @returns the bytes and newlines consumed
   */
  emit(
    bytes: Uint8Array,
    offset: number,
    line: number,
  ): { readonly length: number; readonly lineEnds: number } {
    if (this.tried === 0 && offset < maxRecordLength && bytes.length >= largeInput)
      this.tries = triesOfLarge;
    let length = 0;
    let lineEnds = 0;
    while (this.layouts.size > 0 && length < bytes.length) {
      const memory = this.takeMemory();
      const at = offset + length;
      if (this.loaded.to < Math.min(at + maxRecordLength, offset + bytes.length)) {
        const part = bytes.subarray(length, length + memory.source.length);
        memory.source.set(part);
        this.loaded = { from: at, to: at + part.length };
      }
      const { from, to } = this.loaded;
      const end = memory.exports.rewrite(at - from, to - from, false, this.isOpen);
      if (from + end === at) break;
      lineEnds += this.emitRun(memory, end, line + lineEnds);
      length = from + end - offset;
    }
    this.matchedBytes += length;
    return { length, lineEnds };
  }

  /**
   * Emits the output of `rewrite`.
   * @param end its result
   * @returns the number of newlines in the records
   */
  private emitRun(memory: PrintMemory, end: number, line: number): number {
    const { starts: records, sizes, lines: templates } = memory;
    const count = memory.exports.row.value;
    const columns = new Float64Array(4 * count);
    const starts = columns.subarray(0, count);
    const locations = columns.subarray(count);
    const origins: RunOrigin[] = [];
    const firsts: number[] = [];
    let origin: RunOrigin | undefined;
    let written = 0;
    let extraBytes = 0;
    let bytes = 0;
    let lineEnds = 0;
    for (let at = 0; at < count; at++) {
      const layout = this.layouts.get(templates[at] ?? 0);
      if (layout === undefined) throw new RangeError('a template has no layout');
      if (layout.origin !== origin) {
        origins.push((origin = layout.origin));
        firsts.push(at);
      }
      const size = sizes[at] ?? 0;
      if (origin.hasLocation) {
        const start = (records[at] ?? 0) + layout.before;
        const length = (at + 1 < count ? (records[at + 1] ?? 0) : end) - layout.after - start;
        locations[3 * at] = this.loaded.from + start;
        locations[3 * at + 1] = length;
        locations[3 * at + 2] = line + lineEnds + layout.linesBefore;
        bytes += length;
      } else bytes += size - written - blankLine.length;
      starts[at] = written - extraBytes;
      written = size;
      extraBytes += layout.extraBytes;
      lineEnds += layout.lineEnds;
      this.matchedBytes -= layout.blankBytes;
    }
    const output = memory.output.subarray(0, written - blankLine.length);
    const text = extraBytes === 0 ? new AsciiBytes(new Uint8Array(output)) : decoder.decode(output);
    this.output.run({ text, starts, locations, bytes, origins, firsts });
    this.tries += (count * triesOfRecord) / 16;
    return lineEnds;
  }

  /**
   * Builds a template from a record if the budget allows.
   * @param record including the separator that follows it
   */
  learn(record: string): void {
    this.tries += triesOfRecord;
    if (this.tries < 1 || record.length > maxRecordLength || record.includes('\ufffd')) return;
    this.tries -= 1 + this.tried++ * costOfTried;
    const own = this.readAlone(record);
    // A damaged stream name is reported only for single events.
    if (own === undefined || !startsEvent(own.message) || own.stream?.includes('\ufffd')) return;
    // Only single events keep a former reading.
    if (own.former !== undefined) return;
    const layout = layoutOf(own, record);
    const expected = JSON.stringify(layout);
    const template = deriveTextTemplate(recordParts(record), (marked) => {
      const event = this.readAlone(marked);
      const isAlike = event !== undefined && JSON.stringify(layoutOf(event, marked)) === expected;
      return isAlike ? [{ text: event.message + blankLine, width: 0 }] : undefined;
    });
    if (template === undefined) return;
    const memory = this.takeMemory();
    const address = memory.addTemplate(group, template);
    if (address === undefined) return;
    // Verify the template against the original record.
    const { written } = encoder.encodeInto(record, memory.source);
    this.loaded = { from: 0, to: 0 };
    const isRead =
      memory.exports.rewrite(0, written, true, false) > 0 && memory.lines[0] === address;
    const message = decoder.decode(memory.output.subarray(0, memory.sizes[0]));
    const key = JSON.stringify(layout.origin);
    const origin = getOrAdd(this.origins, key, () => layout.origin);
    this.layouts.set(address, { ...layout, origin });
    if (!isRead || message !== own.message + blankLine) memory.dropTemplate();
  }

  private takeMemory(): PrintMemory {
    shared ??= new PrintMemory();
    if (holder === this.saved) return shared;
    if (holder !== undefined) holder.templates = shared.saveTemplates();
    holder = this.saved;
    shared.restoreTemplates(holder.templates);
    this.loaded = { from: 0, to: 0 };
    return shared;
  }

  /** Parses a record; undefined unless it yields exactly one event and no notes. */
  private readAlone(record: string): ParsedRecord | undefined {
    const events: EventRecord[] = [];
    let notes = 0;
    let blankBytes = 0;
    const reader = this.begin({
      event: (event) => events.push(event),
      page: ({ total, tokens }) => (notes += total || tokens?.length ? 1 : 0),
      note: (note) => {
        if (this.isOpen && note.kind === 'blank') blankBytes += note.bytes;
        else notes++;
      },
    });
    reader.push(encoder.encode(record));
    if (this.isOpen) reader.end();
    return notes === 0 && events.length === 1
      ? events[0] && { ...events[0], blankBytes }
      : undefined;
  }
}

function layoutOf(
  { kind, message, stream, isGuess, cluster, source, blankBytes }: ParsedRecord,
  record: string,
): Layout {
  return {
    origin: { kind, stream, isGuess, cluster, hasLocation: source !== undefined },
    before: source?.offset ?? 0,
    after: source ? utf8Length(record) - source.offset - source.length : 0,
    linesBefore: source ? source.line - 1 : 0,
    lineEnds: countLineEnds(record, 0, record.length),
    extraBytes: utf8Length(message) - message.length,
    blankBytes,
  };
}

/** The end of a label, however it is padded and escaped. A colon after a quote ends a JSON key. */
const afterLabel = '[^"]: ';

/** The values that can vary between records. */
const values: readonly (readonly [hole: keyof typeof Hole, pattern: string])[] = [
  ['date', String.raw`\d\d/\d\d/\d\d \d\d:\d\d:\d\d\.\d{6}`],
  ['iso', String.raw`20\d\d-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z`],
  ['usecs', String.raw`(?<=usecs?:|"timeUsecs":")[1-9]\d{15}(?!\d)`],
  ['hex', String.raw`(?<=\b0x)[\da-fA-F]{1,8}(?!\w)`],
  // A word that is the whole value, apart from a number in brackets.
  ['name', String.raw`(?<=${afterLabel}|"name":")[A-Za-z][\w.@-]{0,62}(?= \(|\\{0,2}[nr"]|\s|#01)`],
  ['name', String.raw`(?<=${afterLabel}\d+:HSM )(?:Return|Error)(?=:)`],
  // In our CSV, the user name precedes the user type.
  ['name', String.raw`(?<=,)(?!CN_)[A-Za-z][\w.@-]{0,62}(?=,CN_\w+,)`],
  // The digits next to the letters of any other ISO time.
  ['digits', String.raw`(?<=\d-\d\d-)\d\d(?=T\d)|(?<=-\d\dT)\d\d|(?<=\d:\d\d[:.])\d+(?=Z)`],
  ['decimal', String.raw`(?<![\w.-]|\d:)[1-9]\d{0,10}(?![\w.-]|:\d)`],
  ['digits', String.raw`(?<!\w)\d+(?![A-Za-z_])`],
];
/** Terminal codes and the escapes of syslog, whose digits are not values. */
const escapes = String.raw`\x1b\[[\d;]*m|#01[125]`;
const anyValue = new RegExp(
  [escapes, ...values.map(([, pattern]) => `(${pattern})`)].join('|'),
  'g',
);

const messageStart = /\bTime ?: [\d/ :.]{24}, usecs:\d{16}[\\#\n\r]/;
const beforeNumber = new RegExp(String.raw`(?:${afterLabel}| \()(?:0x)?$`);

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
    const [hole] = values.find((_, at) => found[at + 1] !== undefined) ?? [];
    if (hole === undefined) continue;
    // Fixed widths keep the message at the same offset in every matching record.
    const hasWidth = hole === 'digits' || (hole === 'decimal' && index < message);
    const next = hasWidth ? withOperand(Hole.digits, value.length) : Hole[hole];
    parts.push({ text: record.slice(fixed, index), next: isCopied ? Hole.hex : next });
    fixed = index + value.length;
  }
  parts.push({ text: record.slice(fixed), next: Hole.end });
  return parts;
}
