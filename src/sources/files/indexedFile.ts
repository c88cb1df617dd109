import { availableParallelism } from 'node:os';
import { hostSlicing, inSlices } from '../../log/collections/slices';
import { headLength } from '../../log/containers/containers';
import { MemoryBytes } from '../../log/scan/logBytes';
import { TablePiece } from '../../log/scan/tablePiece';
import { AuditLog } from '../../log/table/auditLog';
import { EventTable } from '../../log/table/eventTable';
import { indexBytes, indexSteps, type LogSeries } from '../../log/table/indexLog';
import { createRawPart, type LogPart } from '../../log/table/logPart';
import { BytesFrom, openBytes, type ReopenedBytes, type StoredFile } from './fileBytes';
import { FileIndexer } from './fileIndexer';
import { FileText } from './fileText';
import { isGzip } from './gunzip';
import { UncolouredBytes, withoutToolColours } from './lateColours';
import { createAuditJob, type IndexedPart } from './partIndex';
import { isRawLogFile } from './rawLog';
import { detectEncoding } from './textEncoding';

/** Called after each part, with the events and the number of bytes so far. */
type OnProgress = (log: AuditLog, bytes: number) => void;

export interface IndexOptions {
  readonly signal?: AbortSignal;
  /** The number of worker threads. Default: one less than the number of cores. */
  readonly workers?: number;
  /** Overrides the approximate bytes per part. */
  readonly partSize?: number;
  /** For a caller that reads many small files. */
  readonly series?: LogSeries;
}

/** Files up to this size are kept in memory and closed, since there may be thousands. */
const maxInMemory = 1 << 20;

/** How many parts may be indexed ahead of the consumer. */
const partsAhead = 24;

/** A UTF-8 file, indexed in place. It is open until `whole` or `parts` ends; later reads reopen it. */
export class RawFile {
  readonly bytes: ReopenedBytes;
  private indexed: LogPart | undefined;

  /** @throws a file system error */
  constructor(
    stored: StoredFile,
    private readonly options: IndexOptions = {},
  ) {
    // Synchronous: for thousands of small files, the thread pool takes ten times as long.
    this.bytes = openBytes(stored);
  }

  /** Whether it is in the HSM's own format. */
  get isRaw(): boolean {
    const head = this.bytes.head(headLength);
    if (isGzip(head)) return false;
    // One index of a small file serves both to detect its format and to read it.
    const indexed = head.length < headLength ? () => this.inMemory()?.log.table : undefined;
    return isRawLogFile(head, indexed);
  }

  /** @throws a file system error, or the signal's reason */
  async whole(onProgress?: OnProgress): Promise<AuditLog> {
    const { bytes } = this;
    try {
      const small = this.inMemory();
      if (small !== undefined) {
        onProgress?.(small.log, bytes.size);
        return small.log;
      }
      const log = new AuditLog(new FileText(bytes, bytes.size), new EventTable());
      for await (const { part, pieces, line } of this.indexedParts()) {
        for (const piece of pieces) log.table.add(TablePiece.moved(piece, 0, line));
        onProgress?.(log, part.to);
      }
      return log;
    } finally {
      bytes.close();
    }
  }

  /** Yields each part as a log with its own offsets and lines, in bounded memory, without a tool's colours. */
  async *parts(): AsyncGenerator<LogPart, void, undefined> {
    try {
      const small = this.inMemory();
      if (small !== undefined) {
        const content = this.bytes.head(this.bytes.size);
        const plain = withoutToolColours(content);
        yield plain === content ? small : this.indexInMemory(plain);
        return;
      }
      const text = new FileText(this.bytes, this.bytes.size);
      const uncoloured = new UncolouredBytes(this.bytes);
      for await (const { part, pieces, line, hasEscape } of this.indexedParts(partsAhead)) {
        const [from, size] = [part.from, part.to - part.from];
        const isColoured = hasEscape && uncoloured.uncolour(from, part.to);
        if (isColoured) text.readFrom(uncoloured);
        const source = new BytesFrom(text.bytes, from);
        const bytes = new FileText(source, size);
        const log = new AuditLog(bytes, new EventTable());
        if (isColoured) await inSlices(indexSteps(source, size, { table: log.table }), hostSlicing);
        else for (const piece of pieces) log.table.add(TablePiece.moved(piece, -from, 0));
        yield createRawPart(log, bytes, size, { offset: from, line }, text);
      }
    } finally {
      this.bytes.close();
    }
  }

  /** The parts that are not empty, each with its first line. */
  private async *indexedParts(ahead?: number): AsyncGenerator<IndexedPart & { line: number }> {
    const { size } = this.bytes;
    const { workers = availableParallelism() - 1, signal, partSize } = this.options;
    const { mark } = detectEncoding(this.bytes.head(headLength));
    const indexer = new FileIndexer(createAuditJob(), this.bytes, mark, size, {
      workers,
      signal,
      partSize,
      ahead,
    });
    let line = 0;
    for await (const indexed of indexer.inOrder()) {
      if (indexed.part.to > indexed.part.from) yield { ...indexed, line };
      line += indexed.lines;
    }
  }

  /** Reads and indexes a small file. Undefined for any other. */
  private inMemory(): LogPart | undefined {
    if (this.indexed !== undefined) return this.indexed;
    const { size } = this.bytes;
    if (size > maxInMemory || this.options.partSize !== undefined) return undefined;
    const content = this.bytes.head(size);
    this.bytes.close();
    return (this.indexed = this.indexInMemory(content));
  }

  private indexInMemory(content: Uint8Array): LogPart {
    const size = content.length;
    const { series } = this.options;
    const { mark } = detectEncoding(content.subarray(0, headLength));
    const bytes = new MemoryBytes(content);
    const text = new FileText(bytes, size);
    const log = new AuditLog(text, indexBytes(bytes, size, { offset: mark, series }));
    return createRawPart(log, text, size - mark, { offset: 0, line: 0 }, text);
  }
}

/**
 * Opens a file in the HSM's own format.
 * @returns undefined for any other format
 * @throws a file system error
 */
export function openRawFile(stored: StoredFile, options?: IndexOptions): RawFile | undefined {
  const file = new RawFile(stored, options);
  let isRaw = false;
  try {
    ({ isRaw } = file);
    return isRaw ? file : undefined;
  } finally {
    if (!isRaw) file.bytes.close();
  }
}
