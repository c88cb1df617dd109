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
import { FileIndexing, type IndexingOptions } from './fileIndexing';
import { FileText } from './fileText';
import { isGzip } from './gunzip';
import { isRawLog } from './rawLog';
import { textEncoding, type TextEncoding } from './textEncoding';

/**
 * A log file on disk, indexed: the columns of all its events, and their text where it is looked at. Places are bytes of
 * the file (of a UTF-16 file they are code units behind its byte order mark, and its text is kept).
 */
export interface IndexedFile {
  readonly path: string;
  /** The size in bytes of the file when it was opened, or of the part of it that this is. */
  readonly size: number;
  /** Where in the file the log begins, and on which line, from 0. */
  readonly from: number;
  readonly line: number;
  /** The number of its first event, where its places are not those of a file: it was unpacked. */
  readonly record?: number;
  /** How many of them are its byte order mark. */
  readonly mark: number;
  readonly log: AuditLog;
  /** Its bytes; undefined where the places of the log are no bytes. */
  readonly bytes: FileText | undefined;
  /** The text from the start of one event to the end of a later one, with what stands between them. */
  stretch(first: number, last: number): string;
  /** Closes the file. The columns stay, and text that is looked at later is read from its path. */
  close(): void;
}

/** How far the index is. `file` holds the events found so far, in the order of the file. */
export interface IndexProgress {
  readonly file: IndexedFile;
  /** Bytes of the file that are indexed. */
  readonly bytes: number;
}

export interface IndexOptions {
  /** Ends the work; the promise is then rejected with the signal's reason. */
  readonly signal?: AbortSignal;
  /** Called first as soon as the first events are there, then as parts are added in order. */
  readonly onProgress?: (progress: IndexProgress) => void;
  /** How many threads beside this one; left out: one less than there are cores. */
  readonly workers?: number;
  /** About how many bytes a thread takes at a time; left out: what is fastest. */
  readonly partSize?: number;
  /** For a caller that reads many small files. */
  readonly series?: LogSeries;
}

/** So much of a file is kept in memory, where thousands of them are read together. */
const mostInMemory = 1 << 20;

/** So many parts of a file may be indexed before they are read. */
const partsAhead = 24;

/**
 * Opens and indexes a file: UTF-8 or UTF-16. A byte order mark is no part of the log.
 *
 * @throws the error of the file system where the file cannot be read, or the signal's reason
 */
export async function openIndexedFile(
  path: string,
  options: IndexOptions = {},
): Promise<IndexedFile> {
  options.signal?.throwIfAborted();
  const bytes = new ReopenedBytes(await promisify(open)(path, 'r'), path);
  return indexedWhole(bytes, options);
}

/** A log as an HSM writes it, in a file that is open. It is read in one of two ways. */
export interface RawFile {
  /** All of it. */
  whole(onProgress?: IndexOptions['onProgress']): Promise<IndexedFile>;
  /**
   * Part by part, each with places and lines of its own, in memory that does not grow with the file. The file is open
   * until the last part was asked for.
   */
  parts(): AsyncGenerator<IndexedFile, void, undefined>;
}

/**
 * Opens a file that holds a log as an HSM writes it.
 *
 * @returns undefined for all other forms
 * @throws what the file system says
 */
export function openRawFile(
  path: string,
  options: Omit<IndexOptions, 'onProgress'> = {},
): RawFile | undefined {
  // Thousands of small files are read one after the other: what waits for the file system's threads takes ten times as long.
  const bytes = new ReopenedBytes(openSync(path, 'r'), path);
  try {
    if (!isGzip(bytes.head(headLength))) {
      // A small file is indexed once, to recognise it and to read it.
      const small = bytes.size < headLength ? loaded(bytes, options) : undefined;
      if (isRawLog(bytes.head(headLength), small?.log?.table)) {
        return {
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
    const indexing = new FileIndexing(bytes.descriptor, mark, size, indexingOptions(options));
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
    const indexing = new FileIndexing(bytes.descriptor, mark, size, {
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

/** All of a file that is small, or whose characters are no bytes; of any other its size and its byte order mark. */
type Loaded =
  IndexedFile | { readonly size: number; readonly mark: number; readonly log?: undefined };

function loaded(bytes: ReopenedBytes, { partSize, series }: IndexOptions): Loaded {
  const { path, size } = bytes;
  const { name, mark } = textEncoding(bytes.head(headLength));
  if (name === 'utf-8' && (size > mostInMemory || partSize !== undefined)) return { size, mark };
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

/** A file that is small, or whose characters are no bytes: all of it is kept, and nothing stays open. */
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
