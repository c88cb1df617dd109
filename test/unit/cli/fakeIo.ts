import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import { openClientFile } from '../../../src/sources/files/clientPieces';
import { openRawFile } from '../../../src/sources/files/indexedFile';
import { openLog } from '../../../src/sources/files/openLog';
import type { Io } from '../../../src/cli/io';
import { processIo } from '../../../src/cli/process/processIo';
import { parseCommandLine } from '../../../src/cli/parsing/commandLine';
import { cliCommands } from '../../../src/cli/commands';
import { runProgram } from '../../../src/cli/program';
import { eagerRates } from '../../fixtures/eagerRates';

export interface Outcome {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** A file's content, or the error that reading it throws. */
export type Content = string | Uint8Array | Error;

type OnWrite = (piece: string) => void;

/** Read once, because a test may point TMPDIR at a missing folder. */
const scratch = tmpdir();

/**
 * Runs a command on files in a temporary folder. The last argument overrides parts of `Io`, sets
 * the chunk size of standard input and observes writes.
 */
export async function runCommand(
  args: readonly string[],
  files: Readonly<Record<string, Content>>,
  {
    chunkBytes = 1 << 16,
    onWrite,
    ...ioOverrides
  }: Partial<Io> & { readonly chunkBytes?: number; readonly onWrite?: OnWrite } = {},
): Promise<Outcome> {
  const folder = mkdtempSync(path.join(scratch, 'cli-'));
  const contents = new Map<string, Content>();
  /** Writes a file's content under a neutral name and returns the path. */
  const writeInput = (file: string): string => {
    const content = files[file] ?? systemError('ENOENT');
    if (content instanceof Error) throw content;
    const target = path.join(folder, String(Object.keys(files).indexOf(file)));
    // Writing it again would truncate it under a reader.
    if (contents.get(target) !== content) writeFileSync(target, content);
    contents.set(target, content);
    return target;
  };
  async function* read(file: string): AsyncGenerator<Uint8Array, void, undefined> {
    await Promise.resolve();
    const bytes = readFileSync(writeInput(file));
    for (let at = 0; at < bytes.length; at += chunkBytes) {
      yield bytes.subarray(at, at + chunkBytes);
    }
  }
  try {
    const io: Omit<Io, 'write' | 'complain'> = {
      read,
      async open(file, options) {
        const opened =
          file === '-'
            ? openLog('-', { standardInput: read('-'), ...options })
            : openLog(writeInput(file));
        return { ...(await opened), path: file };
      },
      openRaw: (file) => openRawFile(writeInput(file)),
      openClient(file, ...rest) {
        const source = openClientFile(writeInput(file), ...rest);
        return source && { ...source, path: file };
      },
      filesOf(operand) {
        const inside = Object.keys(files).filter((file) => file.startsWith(`${operand}/`));
        return Promise.resolve(inside.length > 0 ? inside.sort() : [operand]);
      },
      isTerminal: false,
      onInterrupt: () => () => undefined,
      ...ioOverrides,
    };
    return await runAndCapture(args, io, onWrite);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs a command over files on the disk. */
export function runOnDisk(
  args: readonly string[],
  nowMs?: () => number,
  ioOverrides: Partial<Io> = {},
): Promise<Outcome> {
  return runAndCapture(args, {
    ...processIo(process, { onInterrupt: () => () => undefined }),
    isFile: false,
    nowMs,
    ...ioOverrides,
  });
}

async function runAndCapture(
  args: readonly string[],
  input: Omit<Io, 'write' | 'complain'>,
  onWrite?: OnWrite,
): Promise<Outcome> {
  let stdout = '';
  let stderr = '';
  const io: Io = {
    rates: eagerRates(),
    ...input,
    write(text) {
      const piece = typeof text === 'string' ? text : Buffer.from(text).toString();
      stdout += piece;
      onWrite?.(piece);
      return Promise.resolve();
    },
    complain: (text) => (stderr += text),
  };
  const parsed = parseCommandLine(args, cliCommands);
  if (parsed.kind !== 'run') throw new Error(`The arguments ask for ${parsed.kind}.`);
  const code = await runProgram(args, io);
  return { code, stdout, stderr };
}

/** An error as Node throws it. */
export function systemError(code: string): Error {
  return Object.assign(new Error(`${code}: raw words, open '/x'`), { code });
}
