import { once } from 'node:events';
import { fstatSync } from 'node:fs';
import * as l10n from '@vscode/l10n';
import type { Interrupts } from './interrupts';
import { type Io, printNote } from '../io';
import { suggestionLine } from '../terminal/suggestion';
import { wrapParagraph } from '../terminal/terminalText';
import { createNodeDisk } from '../../answers/input/disk';
import { formatFileName } from '../../answers/input/note';

/** A shorter command shows no progress, and a shorter wait for a pipe is not mentioned. */
const quietMs = 2000;

export function processIo(
  streams: Pick<NodeJS.Process, 'stdin' | 'stdout' | 'stderr'>,
  interrupts: Pick<Interrupts, 'onInterrupt'>,
): Io {
  const { stdout, stderr } = streams;
  const begun = Date.now();
  const canErase = process.env.TERM !== 'dumb';
  let hasStatus = false;
  let isAsking = false;
  const status = (line: string): void => {
    if (!canErase) return;
    // Do not draw over a prompt, or over a pager that has stopped reading.
    const isTaken = isAsking || stdout.writableNeedDrain;
    if (line === '' ? !hasStatus : isTaken || Date.now() < begun + quietMs) return;
    hasStatus = line !== '';
    stderr.write(`\r\u001b[K${line.slice(0, columnsOf(stderr) - 1)}`);
  };
  /** Prints that a pipe has sent no data yet, unless the returned function is called soon. */
  const watchPipe = (file: string): (() => void) => {
    if (!stderr.isTTY || (file === '-' ? streams.stdin.isTTY : !disk.identify?.(file)?.isPipe))
      return () => undefined;
    const sentence = 'Waiting for data from {0}. To read a file instead, press Ctrl-C and name it.';
    const timer = setTimeout(() => printNote(io, l10n.t(sentence, formatFileName(file))), quietMs);
    return () => clearTimeout(timer);
  };
  const disk = createNodeDisk({ standardInput: () => streams.stdin });
  const io: Io = {
    ...disk,
    open(file, options) {
      const endWait = watchPipe(file);
      const onBytes = (bytes: Uint8Array): void => {
        endWait();
        options?.onBytes?.(bytes);
      };
      return disk.open(file, { ...options, onBytes }).finally(endWait);
    },
    async *read(file) {
      const endWait = watchPipe(file);
      try {
        for await (const bytes of disk.read(file)) {
          endWait();
          yield bytes;
        }
      } finally {
        endWait();
      }
    },
    platform: process.platform,
    isTerminal: stdout.isTTY,
    isFile: isRegularFile(stdout.fd),
    ...(stdout.isTTY && { width: columnsOf(stdout), hasColours: stdout.hasColors() }),
    status: stderr.isTTY ? status : undefined,
    async write(text) {
      if (stdout.isTTY) status('');
      // The callback also comes after an error, which `main.ts` handles.
      await new Promise<void>((resolve) => {
        if (stdout.write(text, () => resolve()) && typeof text === 'string') resolve();
      });
    },
    async hasPipedInput() {
      const { stdin } = streams;
      if (stdin.isTTY) return false;
      const endWait = watchPipe('-');
      await Promise.race([once(stdin, 'readable'), once(stdin, 'end')]).catch(() => undefined);
      endWait();
      return stdin.readableLength > 0;
    },
    complain(text) {
      status('');
      const terminal = stderr.isTTY ? { width: columnsOf(stderr) } : {};
      const fitted = (line: string): string =>
        suggestionLine.test(line) ? line : wrapParagraph(terminal, line, '', 2);
      stderr.write(text.replace(/.+/g, fitted));
    },
    ask:
      stderr.isTTY && streams.stdin.isTTY
        ? (question, signal) => {
            status('');
            isAsking = true;
            return ask(streams.stdin, stderr, question, signal).finally(() => (isAsking = false));
          }
        : undefined,
    onInterrupt: (interrupted) => interrupts.onInterrupt(interrupted),
  };
  return io;
}

function isRegularFile(descriptor: number): boolean {
  try {
    return fstatSync(descriptor).isFile();
  } catch {
    return false; // a stream without a descriptor
  }
}

/** A terminal of unknown width, as on a serial line, reports 0 columns. */
function columnsOf({ columns }: Pick<NodeJS.WriteStream, 'columns'>): number {
  return columns > 0 ? columns : 80;
}

/** Prompts on a separate stream, since standard output may be a file. */
async function ask(
  input: NodeJS.ReadableStream,
  output: NodeJS.WritableStream,
  question: string,
  signal: AbortSignal | undefined,
): Promise<string | undefined> {
  const { createInterface } = process.getBuiltinModule('node:readline/promises');
  // Leave line editing to the terminal, so that Ctrl-C still sends a signal.
  const lines = createInterface({ input, output, terminal: false });
  const gone = new AbortController();
  lines.once('close', () => gone.abort());
  try {
    const either = AbortSignal.any([gone.signal, ...(signal === undefined ? [] : [signal])]);
    return await lines.question(question, { signal: either });
  } catch (error) {
    if (gone.signal.aborted || signal?.aborted === true) return undefined;
    throw error;
  } finally {
    lines.close();
  }
}
