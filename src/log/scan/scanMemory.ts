import { compileWasm, instantiateWasm } from '../wasm';
import { scanModule } from './scanModule';
import type { TableColumns } from './tablePiece';

/** The exports of assembly/scan.ts. */
interface ScanExports extends Record<Region, { readonly value: number }> {
  readonly memory: { readonly buffer: ArrayBuffer };
  scan(from: number, to: number, isLast: number): number;
  forgetMemos(): void;
}

type Region =
  | 'state'
  | 'labelSlots'
  | 'labelRecords'
  | 'certificateKeys'
  | 'starts'
  | 'lengths'
  | 'lines'
  | 'extrasAt'
  | 'times'
  | 'sequences'
  | 'sessions'
  | 'reboots'
  | 'shapes'
  | 'extras'
  | 'valueList'
  | 'shapeList'
  | 'input'
  | 'inputRoom'
  | 'rowRoom'
  | 'classCounts';

/** Indexes into the scanner's state array. */
export const ScanState = {
  rows: 0,
  extras: 1,
  line: 2,
  status: 3,
  shapes: 4,
  values: 5,
  valueBytes: 6,
  base: 7,
  shapeNews: 8,
  parsedRuns: 9,
} as const;

/** Capacity of the `extras` column. */
export const extrasCapacity = 65_536;

/** A WebAssembly instance of the scanner, with typed views of its memory. */
export class ScanMemory {
  readonly exports: ScanExports;
  readonly bytes: Uint8Array;
  readonly words: Uint32Array;
  readonly state: Uint32Array;
  readonly input: Uint8Array;
  readonly columns: TableColumns;

  constructor() {
    const exports = instantiateWasm(compileWasm(scanModule)) as ScanExports;
    this.exports = exports;
    const { buffer } = exports.memory;
    this.bytes = new Uint8Array(buffer);
    this.words = new Uint32Array(buffer);
    this.state = new Uint32Array(buffer, exports.state.value, 16);
    this.input = new Uint8Array(buffer, exports.input.value, exports.inputRoom.value);
    const rows = exports.rowRoom.value;
    this.columns = {
      starts: new Uint32Array(buffer, exports.starts.value, rows),
      lengths: new Uint16Array(buffer, exports.lengths.value, rows),
      lines: new Uint16Array(buffer, exports.lines.value, rows),
      extrasAt: new Uint16Array(buffer, exports.extrasAt.value, rows),
      times: new Float64Array(buffer, exports.times.value, rows),
      sequences: new Uint32Array(buffer, exports.sequences.value, rows),
      sessions: new Uint32Array(buffer, exports.sessions.value, rows),
      reboots: new Uint32Array(buffer, exports.reboots.value, rows),
      shapes: new Uint32Array(buffer, exports.shapes.value, rows),
      extras: new Uint32Array(buffer, exports.extras.value, extrasCapacity),
    };
  }
}
