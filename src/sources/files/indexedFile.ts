import { open, openSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { promisify } from 'node:util';
import { headLength } from '../../audit/containers/containers';
import { MemoryBytes } from '../../audit/scan/logBytes';
import { TablePiece } from '../../audit/scan/tablePiece';
import { AuditLog } from '../../audit/table/auditLog';
import { EventTable } from '../../audit/table/eventTable';
import { indexBytes, type LogSeries } from '../../audit/table/indexLog';
import { BytesFrom, ReopenedBytes } from './fileBytes';
import { FileIndexer, type IndexingOptions } from './fileIndexer';
import { FileText } from './fileText';
import { isGzip } from './gunzip';
import { auditJob } from './partIndex';
import { isRawLog } from './rawLog';
import { textEncoding, type TextEncoding } from './textEncoding';

/**
 * An indexed log file whose text is read on demand. Offsets are bytes, except in UTF-16 files:
 * those stay in memory and use code units after the byte order mark.
 */
export interface IndexedFile {
  readonly path: string;
  /** The size in bytes of the file when it was opened, or of this part. */
  readonly size: number;
  /** The byte offset and zero-based line at which this part starts. */
  readonly from: number;
  readonly line: number;
  /** The number of the first event, for decompressed text, which has no file offsets. */
  readonly record?: number;
  /** The length of the byte order mark. */
  readonly mark: number;
  readonly log: AuditLog;
  /** Undefined if the log's offsets are not bytes. */
  readonly bytes: FileText | undefined;
  /** The text from the start of row `first` to the end of row `last`. */
  stretch(first: number, last: number): string;
  /** Closes the descriptor. The index stays usable; later reads reopen the file. */
  close(): void;
}

/** `file` holds the events found so far, in file order. */
export interface IndexProgress {
  readonly file: IndexedFile;
  /** Bytes indexed so far. */
  readonly bytes: number;
}

export interface IndexOptions {
  readonly signal?: AbortSignal;
  /** Called after each part, in order. */
  readonly onProgress?: (progress: IndexProgress) => void;
  /** The number of worker threads. Default: one less than the number of cores. */
  readonly workers?: number;
  /** Overrides the approximate bytes per part. */
  readonly partSize?: number;
  /** For a caller that reads many small files. */
  readonly series?: LogSeries;
  /** See `isRawLog`. */
  readonly allowsExport?: boolean;
}

/** Files up to this size are kept in memory and closed, since there may be thousands. */
const maxInMemory = 1 << 20;

/** How many parts may be indexed ahead of the consumer. */
const partsAhead = 24;

/**
 * Opens and indexes a UTF-8 or UTF-16 file, skipping a byte order mark.
 * @throws a file system error, or the signal's reason
 */
export async function openIndexedFile(
  path: string,
  options: IndexOptions = {},
): Promise<IndexedFile> {
  options.signal?.throwIfAborted();
  const bytes = new ReopenedBytes(await promisify(open)(path, 'r'), path);
  return indexedWhole(bytes, options);
}

/** An open file in the HSM's own format. Call either `whole` or `parts`, once. */
export interface RawFile {
  readonly bytes: Pick<ReopenedBytes, 'reopen' | 'close'>;
  whole(onProgress?: IndexOptions['onProgress']): Promise<IndexedFile>;
  /**
   * Yields each part as a log with its own offsets and lines, in bounded memory. The file stays
   * open until iteration ends.
   */
  parts(): AsyncGenerator<IndexedFile, void, undefined>;
}

/**
 * Opens a file in the HSM's own format.
 * @returns undefined for any other format
 * @throws a file system error
 */
export function openRawFile(
  path: string,
  options: Omit<IndexOptions, 'onProgress'> = {},
): RawFile | undefined {
  // Synchronous: for thousands of small files, the thread pool takes ten times as long.
  const bytes = new ReopenedBytes(openSync(path, 'r'), path);
  try {
    if (!isGzip(bytes.head(headLength))) {
      // One index of a small file serves both to detect its format and to read it.
      const small = bytes.size < headLength ? loaded(bytes, options) : undefined;
      if (isRawLog(bytes.head(headLength), small?.log?.table, options.allowsExport)) {
        return {
          bytes,
          whole: (onProgress) =>
            indexedWhole(bytes, { ...options, ...(onProgress && { onProgress }) }, small),
          parts: () => indexedParts(bytes, options, small),
        };
      }
    }
  } catch (error) {
    bytes.close();
    throw error;
  }
  bytes.close();
  return undefined;
}

async function indexedWhole(
  bytes: ReopenedBytes,
  options: IndexOptions,
  known?: Loaded,
): Promise<IndexedFile> {
  const { signal, onProgress } = options;
  try {
    const opened = known ?? loaded(bytes, options);
    if (opened.log !== undefined) {
      onProgress?.({ file: opened, bytes: opened.size });
      return opened;
    }
    const { size, mark } = opened;
    const table = new EventTable();
    const log = new AuditLog(new FileText(bytes, size), table);
    const about = { path: bytes.path, size, mark, from: 0, line: 0 };
    const file = indexedFile(about, log, () => bytes.close());
    const indexing = new FileIndexer(
      auditJob(),
      bytes.descriptor,
      mark,
      size,
      indexingOptions(options),
    );
    let line = 0;
    for await (const { part, pieces, lines } of indexing.inOrder()) {
      signal?.throwIfAborted();
      for (const piece of pieces) table.add(TablePiece.moved(piece, 0, line));
      line += lines;
      if (part.to > part.from) onProgress?.({ file, bytes: part.to });
    }
    return file;
  } catch (error) {
    bytes.close();
    throw error;
  }
}

async function* indexedParts(
  bytes: ReopenedBytes,
  options: IndexOptions,
  known: Loaded | undefined,
): AsyncGenerator<IndexedFile, void, undefined> {
  try {
    const opened = known ?? loaded(bytes, options);
    if (opened.log !== undefined) {
      yield opened;
      return;
    }
    const { size, mark } = opened;
    const indexing = new FileIndexer(auditJob(), bytes.descriptor, mark, size, {
      ...indexingOptions(options),
      ahead: partsAhead,
    });
    let line = 0;
    for await (const { part, pieces, lines } of indexing.inOrder()) {
      const { from, to } = part;
      if (to > from) {
        const table = new EventTable();
        for (const piece of pieces) table.add(TablePiece.moved(piece, -from, 0));
        const log = new AuditLog(new FileText(new BytesFrom(bytes, from), to - from), table);
        yield indexedFile({ path: bytes.path, size: to - from, mark: 0, from, line }, log, closed);
      }
      line += lines;
    }
  } finally {
    bytes.close();
  }
}

function indexingOptions({ workers, signal, partSize }: IndexOptions): IndexingOptions {
  return { workers: workers ?? availableParallelism() - 1, signal, partSize };
}

/** A small or UTF-16 file, fully indexed. For other files, only the size and byte order mark. */
type Loaded =
  IndexedFile | { readonly size: number; readonly mark: number; readonly log?: undefined };

function loaded(bytes: ReopenedBytes, { partSize, series }: IndexOptions): Loaded {
  const { path, size } = bytes;
  const { name, mark } = textEncoding(bytes.head(headLength));
  if (name === 'utf-8' && (size > maxInMemory || partSize !== undefined)) return { size, mark };
  const content = bytes.head(size);
  bytes.close();
  return loadedFile({ path, size, mark, from: 0, line: 0 }, content, name, series);
}

type About = Pick<IndexedFile, 'path' | 'size' | 'mark' | 'from' | 'line'>;

function indexedFile(about: About, log: AuditLog, closeFile: () => void): IndexedFile {
  const { path, size, mark, from, line } = about;
  return {
    path,
    size,
    mark,
    from,
    line,
    log,
    bytes: log.content instanceof FileText ? log.content : undefined,
    stretch(first, last) {
      const { content, table } = log;
      for (const row of [first, last]) {
        if (row < 0 || row >= table.length)
          throw new RangeError(`no event ${row} of ${table.length}`);
      }
      return content.slice(table.start(first), table.end(last));
    },
    close: closeFile,
  };
}

/** Indexes a file that has been read into memory. */
function loadedFile(
  about: About,
  content: Uint8Array,
  encoding: TextEncoding['name'],
  series: LogSeries | undefined,
): IndexedFile {
  const { size, mark } = about;
  if (encoding !== 'utf-8') {
    return indexedFile(about, AuditLog.of(new TextDecoder(encoding).decode(content)), closed);
  }
  const bytes = new MemoryBytes(content);
  const table = indexBytes(bytes, size, { offset: mark, series });
  return indexedFile(about, new AuditLog(new FileText(bytes, size), table), closed);
}

function closed(): void {
  // Nothing is open.
}
