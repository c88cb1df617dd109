import type { EventSource } from '../../log/export/exportedEvent';
import type { Search } from '../../log/search/search';
import { atOnce } from '../../log/collections/slices';
import type { ClientPiece } from '../../log/client/indexing/clientPiece';
import { matchClientRows } from '../../log/client/clientSearch';
import type { ClientSource } from '../../sources/files/clientPieces';
import type { ClientLine } from '../../log/client/lines/clientLine';
import { DamagedFile } from './inputErrors';
import { assertMemory } from './memory';

/** Threads and processes write their lines up to this many ms out of order. */
const jitterMs = 5000;

/** @throws DamagedFile, or the error of the file system, after all lines that could be read */
export async function* readClientBatches(
  source: ClientSource,
): AsyncGenerator<ClientBatch, void, undefined> {
  let before = NaN;
  const notes: string[] = [];
  for await (const piece of source.pieces(notes)) {
    assertMemory();
    const batch = new ClientBatch(piece, source, before);
    yield batch;
    before = batch.afterMs;
  }
  if (notes.length > 0) throw new DamagedFile(notes);
}

/**
 * Computes the times to merge by. A slightly late line keeps its position, because sorting would
 * hold the whole file in memory.
 * @param before the result for the previous piece
 * @param into receives each row's time in Unix µs; a row without one inherits the previous row's
 */
function mergeTimes(times: Float64Array, before: number, into?: Float64Array): number {
  let latest = before;
  for (let row = 0; row < times.length; row++) {
    const ms = times[row] ?? NaN;
    if (ms > latest || ms < latest - jitterMs || Number.isNaN(latest)) latest = ms;
    if (into !== undefined) into[row] = latest * 1000;
  }
  return latest;
}

/** The result of `mergeTimes`. A step forward of more than the jitter makes earlier rows irrelevant. */
function timeAfter(times: Float64Array, before: number): number {
  const last = times.findLast((ms) => !Number.isNaN(ms)) ?? NaN;
  let from = times.length - 1;
  while (from > 0 && !((times[from] ?? NaN) < last - jitterMs)) from--;
  return mergeTimes(times.subarray(from), before);
}

/** A client log line and its location. */
export interface LocatedClientLine {
  readonly line: ClientLine;
  readonly source: EventSource;
}

/** A batch of client log lines, in file order. */
export class ClientBatch {
  /** The batch that this one was selected from. */
  readonly whole: ClientBatch;
  private readonly rows: Uint32Array | undefined;
  private times: Float64Array | undefined;

  /**
   * @param beforeMs the time reached before this piece, in Unix ms
   * @param wanted a mask over the piece's rows; 0 excludes the line
   */
  constructor(
    readonly piece: ClientPiece,
    readonly file: Pick<ClientSource, 'path' | 'hasLocations'>,
    private readonly beforeMs: number,
    readonly wanted?: Uint8Array,
  ) {
    this.whole = wanted === undefined ? this : new ClientBatch(piece, file, beforeMs);
    this.rows = wanted && listMarkedRows(wanted);
  }

  get length(): number {
    return (this.rows ?? this.piece).length;
  }

  /** The time reached at the end of the piece, in Unix ms. */
  get afterMs(): number {
    return timeAfter(this.piece.columns.times, this.beforeMs);
  }

  get size(): number {
    return this.piece.bytes.length;
  }

  /**
   * Filters by a search. A line without a time, as in a stack trace, inherits that of the previous
   * line.
   */
  select({ terms, time: { from, to } }: Pick<Search, 'terms' | 'time'>): ClientBatch {
    const { piece } = this;
    const wanted = atOnce(matchClientRows(piece, terms));
    if (from !== -Infinity || to !== Infinity) {
      for (let row = 0; row < piece.length; row++) {
        const ms = piece.timeMs(row);
        const time = ms === undefined ? this.mergeTime(row) : ms * 1000;
        if (Number.isNaN(time) ? from !== -Infinity : time < from || time >= to) wanted[row] = 0;
      }
    }
    return new ClientBatch(piece, this.file, this.beforeMs, wanted);
  }

  rowInPiece(row: number): number {
    return this.rows?.[row] ?? row;
  }

  readonly client = (at: number): LocatedClientLine => {
    const { piece } = this;
    const row = this.rowInPiece(at);
    const offset = piece.bytes.offset + (piece.columns.starts[row] ?? 0);
    const source = this.source(piece.lineNumber(row), offset, piece.columns.lengths[row] ?? 0);
    return { line: piece.line(row), source };
  };

  source(line: number, offset: number, length: number): EventSource {
    const { path: file, hasLocations } = this.file;
    return hasLocations ? { file, line, offset, length } : { file, line };
  }

  timeUsecs(row: number): number {
    return this.mergeTime(this.rowInPiece(row));
  }

  private mergeTime(row: number): number {
    if (this.times === undefined) {
      mergeTimes(
        this.piece.columns.times,
        this.beforeMs,
        (this.times = new Float64Array(this.piece.length)),
      );
    }
    return this.times[row] ?? NaN;
  }
}

function listMarkedRows(wanted: Uint8Array): Uint32Array {
  const rows = new Uint32Array(wanted.length);
  let count = 0;
  for (let row = 0; row < wanted.length; row++) if (wanted[row] === 1) rows[count++] = row;
  return rows.subarray(0, count);
}
