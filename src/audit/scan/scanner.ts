import { ScannedWords } from './scannedWords';
import { writeLabels } from './scanLabels';
import { extrasRoom, ScanMemory, State, type ScanColumns } from './scanMemory';
import type { Vocabulary } from './vocabulary';

/** Why a scan stopped. */
export const Stopped = { forMore: 0, atOdd: 1, full: 2 } as const;

/** Most extras that one row may take. */
const extrasOfRow = 24;
/** Line ends behind the input: as many as a memo is long (assembly/memos.ts). */
const sentinels = 128;

/**
 * The fast reader (assembly/scan.ts): input goes in, rows come out, and what the numbers in them stand for
 * is told to a vocabulary.
 */
export class Scanner {
  private readonly memory: ScanMemory;
  private readonly words: ScannedWords;
  private readonly state: Uint32Array;
  /** Where input is put; what `scan` reads. */
  readonly input: Uint8Array;
  /** The rows that were not taken away yet. */
  readonly columns: ScanColumns;
  /** How often it began, as 16 bits; memory begins with 0, so that the first is 1. */
  private round = 0;

  /** @param module of `compiledScan`; threads of one process share it */
  constructor(module: object) {
    this.memory = new ScanMemory(module);
    this.words = new ScannedWords(this.memory);
    ({ state: this.state, input: this.input, columns: this.columns } = this.memory);
    writeLabels(this.memory);
  }

  /** Forgets everything and begins to fill a vocabulary. */
  begin(vocabulary: Vocabulary): void {
    this.words.begin(vocabulary);
    this.state.fill(0);
    this.round = (this.round + 1) & 0xffff;
    if (this.round === 0) {
      // Lines of a round that had this number before must not be taken for this one's.
      const { memos, input } = this.memory.exports;
      this.memory.bytes.fill(0, memos.value, input.value);
    }
    this.state[State.round] = this.round;
  }

  /** The one that it fills. */
  get vocabulary(): Vocabulary | undefined {
    return this.words.vocabulary;
  }

  get rows(): number {
    return this.state[State.rows] ?? 0;
  }

  get extras(): number {
    return this.state[State.extras] ?? 0;
  }

  /** Whether a row has room, whatever it has. */
  get hasRoom(): boolean {
    return this.rows < this.columns.starts.length && this.extras + extrasOfRow <= extrasRoom;
  }

  /** Counts a row that was written by hand, with its extras. */
  addRow(extras: number): void {
    this.state[State.rows] = this.rows + 1;
    this.state[State.extras] = this.extras + extras;
  }

  /** Takes all rows away. */
  clearRows(): void {
    this.state[State.rows] = this.state[State.extras] = 0;
  }

  /** Why the last scan stopped: a value of `Stopped`. */
  get status(): number {
    return this.state[State.status] ?? 0;
  }

  /** Lines since `line` was last set. */
  get line(): number {
    return this.state[State.line] ?? 0;
  }

  set line(line: number) {
    this.state[State.line] = line;
  }

  /**
   * Reads events of the input from the beginning of a line on, none open.
   *
   * @param from where to begin in `input`
   * @param length how much of `input` is filled
   * @param base what is added to a place in `input` for a row's start (modulo 2^32)
   * @returns the place of the line up to which all is read
   */
  scan(from: number, length: number, isLast: boolean, base: number): number {
    const { bytes, exports } = this.memory;
    const input = exports.input.value;
    bytes.fill(0x0a, input + length, input + length + sentinels);
    this.state[State.base] = base;
    const next = exports.scan(input + from, input + length, isLast ? 1 : 0);
    this.words.learn();
    return next - input;
  }
}
