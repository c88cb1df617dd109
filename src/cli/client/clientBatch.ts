import type { EventOrigin } from '../../audit/export/exportedEvent';
import { AuditLog } from '../../audit/table/auditLog';
import type { ClientPiece } from '../../client/clientPiece';
import { clientDamage, clientPieces } from '../../sources/files/clientFile';
import type { OpenedLog } from '../../sources/files/openLog';
import type { FileBatch, PlacedClientLine } from '../input/eventBatch';
import { DamagedFile } from '../input/openedBatches';

/** Threads and processes write their lines up to this many ms out of order. */
const jitterMs = 5000;

/** @throws DamagedFile, or the error of the file system, after all lines that could be read */
export async function* clientBatches(
  opened: OpenedLog,
): AsyncGenerator<ClientBatch, void, undefined> {
  const clock = new MergeClock();
  for await (const piece of clientPieces(opened)) {
    yield new ClientBatch(piece, opened, clock.timesOf(piece.columns.times));
  }
  const notes = clientDamage(opened);
  if (notes.length > 0) throw new DamagedFile(notes);
}

/** A line that is slightly late keeps its place: to sort the file, a merge would hold all of it in memory. */
class MergeClock {
  private latest = -Infinity;

  /** From Unix ms to µs. */
  timesOf(printed: Float64Array): Float64Array {
    const times = new Float64Array(printed.length);
    for (let row = 0; row < printed.length; row++) {
      const ms = printed[row] ?? NaN;
      if (ms > this.latest || ms < this.latest - jitterMs) this.latest = ms;
      times[row] = Number.isNaN(ms) ? NaN : this.latest * 1000;
    }
    return times;
  }
}

/** No event of an audit log is in it. */
const noEvents = AuditLog.of('');

/** Some lines of a log of the client, in the order of the file. */
export class ClientBatch implements FileBatch {
  readonly log = noEvents;
  readonly betweens = [];
  readonly isOneStream = true;
  readonly isNamed = false;
  readonly bytesBetween = 0;
  readonly placesBetween = 0;
  readonly skipped = 0;

  /** @param times by which the lines are merged with other logs, in Unix µs */
  constructor(
    readonly piece: ClientPiece,
    readonly file: Pick<OpenedLog, 'path' | 'hasPlaces'>,
    private readonly times: Float64Array,
  ) {}

  get length(): number {
    return this.piece.length;
  }

  get bytes(): number {
    return this.piece.bytes.length;
  }

  readonly client = (row: number): PlacedClientLine => {
    const { piece, file } = this;
    const place = file.hasPlaces && {
      offset: piece.offset + (piece.columns.starts[row] ?? 0),
      length: piece.columns.lengths[row] ?? 0,
    };
    return {
      line: piece.line(row),
      source: { file: file.path, line: piece.lineNumber(row), ...place },
    };
  };

  time(row: number): number {
    return this.times[row] ?? NaN;
  }

  sequence(): undefined {
    return undefined;
  }

  stream(): undefined {
    return undefined;
  }

  origin(row: number): EventOrigin {
    return { cluster: undefined, stream: undefined, source: this.client(row).source };
  }

  event(): never {
    throw new TypeError('a line of a client is no event');
  }

  eventText(): string {
    return '';
  }
}
