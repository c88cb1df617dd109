import { statSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { beginsClientLog } from '../../log/client/indexing/clientIndex';
import type { LineMatchers } from '../../log/client/indexing/lineMatcher';
import type { Listing } from '../../log/listings/listing';
import { LogSeries } from '../../log/table/indexLog';
import { byteChunks } from '../../sources/files/byteChunks';
import { type ClientSource, openClientFile } from '../../sources/files/clientPieces';
import { openRawFile, type RawFile } from '../../sources/files/indexedFile';
import { readListingFile } from '../../sources/files/listingFile';
import { logFiles } from '../../sources/files/logFiles';
import { type OpenedLog, openLog, type OpenLogOptions } from '../../sources/files/openLog';

export interface FileIdentity {
  /** Equal for all paths and links to one file; undefined if it is not a regular file. */
  readonly id: string | undefined;
  /** Whether it can be read only once. */
  readonly isPipe: boolean;
  /** In bytes. */
  readonly size?: number;
  /** When its content was last written, and when anything about it last changed. In ns. */
  readonly written?: bigint;
  readonly touched?: bigint;
}

export type RawInput = Pick<RawFile, 'bytes' | 'parts'>;

/** How logs are found and opened. Tests supply their own. */
export interface Disk {
  /** Reads a file from its start, or standard input for `-`. */
  read(file: string): AsyncIterable<Uint8Array>;
  /**
   * Expands an operand: a file to itself, a folder to its files, recursively and sorted by name.
   * @param beside all file operands
   */
  filesOf(word: string, beside?: readonly string[]): Promise<readonly string[]>;
  /**
   * Returns undefined if the path is inaccessible. Without this method, every path counts as a
   * different file.
   */
  identify?(file: string): FileIdentity | undefined;
  /** Opens a raw log; undefined for any other format. */
  openRaw(file: string): RawInput | undefined;
  /** Opens a client log that can be read in place; undefined for any other file. */
  openClient?(
    file: string,
    matchers: LineMatchers,
    known: { isClient: boolean },
  ): ClientSource | undefined;
  /** Reads a regular file that lists keys or users; undefined for any other. */
  readListing?(file: string): Listing | undefined;
  /** Opens a file or standard input, in any container. */
  open(file: string, options?: Pick<OpenLogOptions, 'onBytes' | 'isMixed'>): Promise<OpenedLog>;
  /** The size in bytes; undefined for a pipe or a compressed file. */
  sizeOf?(file: string): Promise<number | undefined>;
}

interface DiskOptions {
  /** A function, because Node.js creates `stdin` at its first use. */
  readonly standardInput?: () => AsyncIterable<Uint8Array>;
  readonly signal?: AbortSignal;
}

export function nodeDisk({ standardInput, ...abortable }: DiskOptions = {}): Disk {
  const series = new LogSeries();
  return {
    read: (file) =>
      file === '-' && standardInput ? standardInput() : byteChunks(file, abortable.signal),
    filesOf,
    identify,
    openRaw: (file) => openRawFile(file, { series, ...abortable }),
    openClient: openClientFile,
    readListing: readListingFile,
    open: (file, options) =>
      openLog(file, { isOtherLog: beginsClientLog, ...options, ...abortable }),
    sizeOf,
  };
}

async function filesOf(...request: Parameters<Disk['filesOf']>): Promise<readonly string[]> {
  const files: string[] = [];
  for await (const file of logFiles(...request)) files.push(file);
  return files;
}

function sizeOf(file: string): Promise<number | undefined> {
  return stat(file).then(
    (one) => (one.isFile() && !/\.t?gz$/i.test(file) ? one.size : undefined),
    () => undefined, // reading the file reports the error
  );
}

function identify(file: string): FileIdentity | undefined {
  try {
    const one = statSync(file, { bigint: true });
    const isFile = one.isFile();
    return {
      id: isFile ? `${one.dev}:${one.ino}` : undefined,
      // For example `<(zcat log.gz)` or `/dev/stdin`.
      isPipe: !isFile && !one.isDirectory(),
      size: Number(one.size),
      written: one.mtimeNs,
      touched: one.ctimeNs,
    };
  } catch {
    return undefined; // reading the file reports the error
  }
}
