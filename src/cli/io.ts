import type { RawFile } from '../sources/files/indexedFile';
import type { OpenedLog } from '../sources/files/openLog';

export interface FileIdentity {
  /** The same for each path and link that leads to a file; undefined for what is none. */
  readonly id: string | undefined;
  /** Whether it can be read only once, as it comes. */
  readonly isPipe: boolean;
}

/** What the commands read from and write to; a test gives its own. */
export interface Io {
  /** The bytes of a file, or of standard input for `-`. Reading a file twice begins anew. */
  read(file: string): AsyncIterable<Uint8Array>;
  /**
   * The files that a word names: itself, or those in a folder and in the folders in it, by name.
   *
   * @param onSkipped called with each file of a folder that is left out: hidden ones, and what an export to
   * S3 writes to test its permission
   * @param beside all words that name files
   */
  filesOf(
    word: string,
    onSkipped?: (file: string) => void,
    beside?: readonly string[],
  ): Promise<readonly string[]>;
  /** What a path leads to; undefined where reading it says what is wrong. Left out: another file for each path. */
  identify?(file: string): FileIdentity | undefined;
  /** Opens a log as an HSM writes it; undefined for a file in any other form. */
  openRaw(file: string): RawFile | undefined;
  /** Opens a file in whatever container it is, or standard input. */
  open(file: string): Promise<OpenedLog>;
  /** Whether a terminal shows what is written: control characters of a log must not reach it. */
  readonly isTerminal: boolean;
  /** How many columns that terminal has. Left out: there is none. */
  readonly width?: number;
  /** Whether colours are written. Left out: none. */
  readonly hasColours?: boolean;
  /** How many bytes a file holds; undefined where only reading tells: for a pipe, a compressed file. */
  sizeOf?(file: string): Promise<number | undefined>;
  /**
   * Shows a line under all output, until the next output, in place of the one before; an empty one takes it
   * away. Undefined where no terminal shows the errors.
   */
  readonly status?: ((line: string) => void) | undefined;
  /** Writes text, or UTF-8 that may change when this resolves. */
  write(text: string | Uint8Array): Promise<void>;
  complain(text: string): void;
  /**
   * Asks whoever sits at the terminal. Undefined where nobody does.
   *
   * @returns what was typed; undefined at the end of the input, and when the signal aborts
   */
  readonly ask?:
    ((question: string, signal?: AbortSignal) => Promise<string | undefined>) | undefined;
  /**
   * Takes the next interrupt (Ctrl-C); the one after it ends the process, as any does that nobody takes.
   *
   * @returns takes none any more
   */
  onInterrupt(interrupted: () => void): () => void;
}

/** Writes texts as they are made, some at a time: all of them may be more than a string holds. */
export async function writeAll(io: Pick<Io, 'write'>, texts: Iterable<string>): Promise<void> {
  let held = '';
  for (const text of texts) {
    held += text;
    if (held.length < 1 << 16) continue;
    await io.write(held);
    held = '';
  }
  await io.write(held);
}
