import { readLineStamp, toRowTimeMs } from '../lines/lineTimes';
import { getOrAdd } from '../../collections/maps';
import type { Cuts } from './jsonCuts';
import { ClientMemory } from './clientMemory';
import { learnLinePattern, type LinePattern } from './linePattern';
import { createPieceColumns, type PieceColumns } from './pieceColumns';
import { buildClueSets, buildPlainPattern } from './plainLines';
import { hasContent, decodeLineBytes, type ClientFileForm } from './rowTexts';

/** The result of matching, with a row for each line. It depends on no other lines, so any thread can compute it. */
export interface MatchedLines {
  readonly columns: PieceColumns;
  /** By kind. */
  readonly patterns: readonly LinePattern[];
  /** The rows without a pattern, ascending, and their texts. They have no kind, time or thread yet. */
  readonly unmatched: readonly number[];
  readonly texts: readonly string[];
}

interface EncodedPattern {
  readonly parts: readonly [Int32Array, Uint8Array];
  readonly bucket: number;
}

/** Ends each cut in the matcher's memory, because a record may have several lines. UTF-8 has no such byte. */
const cutEnd = 0xff;

/** The thread's one WebAssembly instance for reading (see `instantiateWasm`), and the patterns that it holds. */
let shared: ClientMemory | undefined;
let loaded: readonly EncodedPattern[] | undefined;

export function getReadingMemory(): ClientMemory {
  if (shared !== undefined) return shared;
  shared = new ClientMemory();
  const encoder = new TextEncoder();
  for (const [set, clues] of buildClueSets().entries())
    for (const clue of clues)
      shared.exports.addClue(encoder.encodeInto(clue, shared.source).written, set);
  return shared;
}

/** Matches lines against patterns without creating strings, and learns those of frequent lines. */
export class LineMatcher {
  readonly memory = getReadingMemory();
  /** Bytes that are read into the start of this are matched without a copy. */
  readonly source = this.memory.source;
  private readonly ids = this.memory.column<Uint32Array>('ids', Uint32Array);
  private readonly unmatched = this.memory.column<Uint32Array>('unmatched', Uint32Array);
  private readonly columns: PieceColumns = {
    kinds: this.memory.column('kinds', Uint32Array),
    starts: this.memory.column('starts', Uint32Array),
    lengths: this.memory.column('lengths', Uint32Array),
    lines: this.memory.column('lines', Uint32Array),
    times: this.memory.column('times', Float64Array<ArrayBuffer>),
    threads: this.memory.column('threads', Float64Array),
  };
  /** By id. Those of plain lines come first and are created on demand. */
  private readonly known = new Array<LinePattern | undefined>(this.memory.exports.plainIds.value);
  private learned: EncodedPattern[] = [];
  private isFull = false;

  constructor(readonly form: ClientFileForm) {}

  /**
   * @param form that of the file, whose year may differ from that of the matcher's first file
   * @returns undefined if the last line is incomplete, or if there are too many bytes or lines
   */
  match(bytes: Uint8Array, form: ClientFileForm): MatchedLines | undefined {
    const { source, known, columns } = this;
    const { exports } = this.memory;
    const lineEnd = form.layout === 'lines' ? form.lineEnd.charCodeAt(0) : cutEnd;
    if (bytes.length > source.length || bytes.at(-1) !== lineEnd) return undefined;
    if (bytes.buffer !== source.buffer) source.set(bytes);
    if (this.isFull) {
      this.learned = [];
      known.length = exports.plainIds.value;
      this.isFull = false;
    }
    if (loaded !== this.learned) {
      loaded = this.learned;
      this.memory.clear();
      for (const pattern of loaded) this.store(pattern);
    }
    exports.begin(lineEnd, form.clock.zoneMs);
    for (let at = 0; at < bytes.length;) {
      at = exports.match(at, bytes.length);
      if (exports.frequent.value !== 0) this.learn(this.line(exports.rowCount.value - 1));
      else if (at < bytes.length) return undefined;
    }
    if (exports.hasUnreadTimes.value !== 0 && lineEnd !== cutEnd) this.readTimes(form);
    const unmatched = [...this.unmatched.subarray(0, exports.unmatchedCount.value)];
    const errorIds = exports.plainIds.value / 3;
    return {
      columns: createPieceColumns(exports.rowCount.value, columns),
      patterns: [...this.ids.subarray(0, exports.kindCount.value)].map(
        (id) => (known[id] ??= buildPlainPattern(id % errorIds, Math.floor(id / errorIds))),
      ),
      unmatched,
      texts: lineEnd === cutEnd ? [] : unmatched.map((row) => decodeLineBytes(this.line(row))),
    };
  }

  /** Like `match`, with a row for each cut. The caller reads `texts`, and the times that are Infinity. */
  matchCuts(
    bytes: Uint8Array,
    form: ClientFileForm,
    { starts, ends }: Cuts,
  ): MatchedLines | undefined {
    const { source } = this;
    const shift = starts.length;
    if (shift + bytes.length > source.length) return undefined;
    source.set(bytes, shift);
    let length = 0;
    starts.forEach((start, row) => {
      const end = ends[row] ?? 0;
      source.copyWithin(length, shift + start, shift + end);
      length += end - start;
      source[length++] = cutEnd;
    });
    const matched = this.match(source.subarray(0, length), form);
    if (matched?.columns.starts.length !== starts.length) return undefined;
    matched.columns.starts.set(starts);
    return matched;
  }

  /** Reads the times that are printed in a form that WebAssembly does not know. */
  private readTimes(form: ClientFileForm): void {
    const times = this.columns.times.subarray(0, this.memory.exports.rowCount.value);
    for (let row = times.indexOf(Infinity); row >= 0; row = times.indexOf(Infinity, row + 1))
      times[row] = toRowTimeMs(readLineStamp(decodeLineBytes(this.line(row)), form.clock));
  }

  private line(row: number): Uint8Array {
    const start = this.columns.starts[row] ?? 0;
    return this.source.subarray(start, start + (this.columns.lengths[row] ?? 0));
  }

  private learn(line: Uint8Array): void {
    if (this.isFull) return;
    const pattern = learnLinePattern(line, this.form, hasContent(this.form, decodeLineBytes(line)));
    if (pattern === undefined) return;
    const parts = encodePattern(pattern, this.known.length);
    const entry = { parts, bucket: this.memory.exports.frequent.value };
    this.isFull = !this.store(entry);
    if (this.isFull) return;
    this.learned.push(entry);
    this.known.push(pattern);
  }

  /** @returns whether there was room */
  private store({ parts, bucket }: EncodedPattern): boolean {
    const at = this.memory.store(parts);
    if (at !== undefined) this.memory.exports.addPattern(at, bucket);
    return at !== undefined;
  }
}

/** Up to this many bytes, decoding every line is faster than setting up a matcher. */
const fewBytes = 1 << 14;

/** One matcher per form of file. Files that share this share their patterns. */
export class LineMatchers {
  private readonly matchers = new Map<string, LineMatcher>();
  private bytes = 0;

  of(form: ClientFileForm): LineMatcher {
    const key = [form.lineEnd, form.layout, form.isCsv, form.clock.zoneMs].join();
    return getOrAdd(this.matchers, key, () => new LineMatcher(form));
  }

  match(bytes: Uint8Array, form: ClientFileForm, cuts?: Cuts): MatchedLines {
    this.bytes += bytes.length;
    const matcher = this.bytes > fewBytes ? this.of(form) : undefined;
    const matched = cuts ? matcher?.matchCuts(bytes, form, cuts) : matcher?.match(bytes, form);
    return matched ?? leaveUnmatched(bytes, cuts ?? cutLines(bytes, form));
  }
}

function cutLines(bytes: Uint8Array, { lineEnd }: ClientFileForm): Cuts {
  const cuts: Cuts = { starts: [], ends: [], length: bytes.length };
  for (let start = 0, end; start < bytes.length; start = end + 1) {
    end = bytes.indexOf(lineEnd.charCodeAt(0), start);
    if (end < 0) end = bytes.length;
    cuts.starts.push(start);
    cuts.ends.push(end);
  }
  return cuts;
}

function leaveUnmatched(bytes: Uint8Array, { starts, ends }: Cuts): MatchedLines {
  const columns = createPieceColumns(ends.length);
  const texts = ends.map((end, row) => {
    const start = starts[row] ?? 0;
    columns.starts[row] = start;
    columns.lengths[row] = end - start;
    columns.lines[row] = row;
    columns.times[row] = NaN;
    return decodeLineBytes(bytes, start, end);
  });
  return { columns, patterns: [], unmatched: [...ends.keys()], texts };
}

/** Encodes a pattern in the layout of `Pattern` in assembly/client.ts. */
function encodePattern(
  { bytes, varying, time, process, thread, source, zoneMs }: LinePattern,
  id: number,
): readonly [Int32Array, Uint8Array] {
  const length = 32 * Math.ceil(bytes.length / 32);
  const blocks = new Uint8Array(3 * length);
  const allow = (at: number, lowest: number, highest: number, isHex = false): void => {
    const offset = 48 * (at >> 4) + (at & 15);
    blocks[offset] = lowest;
    blocks[offset + 16] = highest - lowest;
    blocks[offset + 32] = isHex ? 0xff : 0;
  };
  for (let at = 0; at < length; at++) allow(at, bytes[at] ?? 0, bytes[at] ?? 0xff);
  for (const { at, is } of varying) allow(at, is === 'first' ? 0x31 : 0x30, 0x39, is === 'hex');
  const timeSpan = time === 'unread' ? { at: 0, length: 1 } : time;
  const spans = [timeSpan, process, thread].flatMap((span) => [span?.at ?? 0, span?.length ?? 0]);
  const hasHex = Number(varying.some(({ is }) => is === 'hex'));
  const sourceSpan = source === undefined ? 0 : source.at | (source.length << 16);
  return [Int32Array.of(0, id, bytes.length, ...spans, zoneMs, hasHex, sourceSpan), blocks];
}
