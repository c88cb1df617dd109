import { ScannedValues } from './scannedValues';
import { writeLabels } from './scanLabels';
import { extrasCapacity, ScanMemory, ScanState } from './scanMemory';
import type { TableColumns } from './tablePiece';
import type { Vocabulary } from './vocabulary';

/** Why a scan stopped. */
export const StopReason = { forMore: 0, atOdd: 1, full: 2 } as const;

/** Upper bound on the extras of one row. */
const maxExtrasPerRow = 24;
/** Half of `valueMost` in assembly/memory.ts. */
const manyValues = 0x2000;
/** Newlines written after the input: the length of a memo (assembly/memos.ts). */
const sentinels = 192;

/**
 * Wraps the WebAssembly scanner (assembly/scan.ts), which turns bytes into rows of numbers. A
 * vocabulary maps those numbers to values.
 */
export class Scanner {
  private readonly memory: ScanMemory;
  private readonly values: ScannedValues;
  private readonly state: Uint32Array;
  /** The buffer that `scan` reads. */
  readonly input: Uint8Array;
  /** The pending rows. */
  readonly columns: TableColumns;

  constructor() {
    this.memory = new ScanMemory();
    this.values = new ScannedValues(this.memory);
    ({ state: this.state, input: this.input, columns: this.columns } = this.memory);
    writeLabels(this.memory);
    this.begin();
  }

  /** Resets the scanner and switches to a new vocabulary. */
  begin(): void {
    this.values.begin();
    this.state.fill(0);
    this.memory.exports.forgetMemos();
  }

  get vocabulary(): Vocabulary {
    return this.values.vocabulary;
  }

  /** Whether to `begin` again. Once the tables are full, every event with a new value is odd. */
  get isCrowded(): boolean {
    return (this.state[ScanState.values] ?? 0) > manyValues;
  }

  get rows(): number {
    return this.state[ScanState.rows] ?? 0;
  }

  /** How often the scanner has had to parse lines, because it had no memo of them. */
  get parsedRuns(): number {
    return this.state[ScanState.parsedRuns] ?? 0;
  }

  get extras(): number {
    return this.state[ScanState.extras] ?? 0;
  }

  /** Whether a row of any size still fits. */
  get hasRoom(): boolean {
    return (
      this.rows < this.columns.starts.length && this.extras + maxExtrasPerRow <= extrasCapacity
    );
  }

  /** Commits a row that the caller wrote into `columns`. */
  addRow(extras: number): void {
    this.state[ScanState.rows] = this.rows + 1;
    this.state[ScanState.extras] = this.extras + extras;
  }

  clearRows(): void {
    this.state[ScanState.rows] = this.state[ScanState.extras] = 0;
  }

  /** Why the last scan stopped: a value of `StopReason`. */
  get status(): number {
    return this.state[ScanState.status] ?? 0;
  }

  /** The line counter, which `scan` advances. */
  get line(): number {
    return this.state[ScanState.line] ?? 0;
  }

  set line(line: number) {
    this.state[ScanState.line] = line;
  }

  /**
   * Scans events in `input` and appends their rows.
   * @param from the start of a line outside any event
   * @param length the number of bytes in `input`
   * @param base added to input offsets to give row starts (modulo 2^32)
   * @returns the input offset of the first unread line
   */
  scan(from: number, length: number, isLast: boolean, base: number): number {
    const { bytes, exports } = this.memory;
    const input = exports.input.value;
    bytes.fill(0x0a, input + length, input + length + sentinels);
    this.state[ScanState.base] = base;
    const next = exports.scan(input + from, input + length, isLast ? 1 : 0);
    this.values.learn();
    return next - input;
  }
}
