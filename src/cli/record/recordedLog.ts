import type { ClusterLog } from '../../audit/record/clusterRecords';
import { EventTable } from '../../audit/table/eventTable';
import type { FileBatch } from '../input/eventBatch';

export type RecordedBatch = Pick<
  FileBatch,
  'log' | 'length' | 'isNamed' | 'isOneStream' | 'stream' | 'origin'
>;

/** Accumulates the columns of a file's batches into one log for the record, without their text. */
export class RecordedLog {
  private readonly table = new EventTable();
  /** Each event's stream, if it comes from the container rather than the table. */
  private streams: (string | undefined)[] | undefined;
  /** The streams that were named so far. */
  private readonly names = new Set<string>();
  /** The stream of events that name none. Among several, there is no telling which it is. */
  private named: string | undefined;
  private cluster: string | undefined;

  constructor(private readonly file: string) {}

  get length(): number {
    return this.table.length;
  }

  add(batch: RecordedBatch): void {
    if (batch.length === 0) return;
    const { table } = batch.log;
    const hasStreams = (batch.isNamed || !batch.isOneStream) && table.stream(0) === undefined;
    if (this.length === 0) {
      this.noteName(batch.stream(0));
      this.cluster = batch.origin(0).cluster;
    }
    if (hasStreams) this.streams ??= new Array<undefined>(this.length).fill(undefined);
    if (this.streams !== undefined) {
      for (let row = 0; row < batch.length; row++) {
        const stream = batch.stream(row);
        if (stream !== this.streams.at(-1)) this.noteName(stream);
        this.streams.push(stream);
      }
    }
    for (const { piece, rows } of table.parts()) this.table.add(piece, rows);
  }

  /** An event's stream, from the content or the file name. */
  streamOf(row: number): string | undefined {
    return this.table.stream(row) ?? this.streams?.[row] ?? this.named;
  }

  /** The log read so far. */
  get log(): ClusterLog {
    const { table, streams, cluster, named: name = this.file } = this;
    return { table, name, cluster, ...(streams && { streamOf: (row: number) => streams[row] }) };
  }

  private noteName(stream: string | undefined): void {
    if (stream !== undefined) this.named = this.names.add(stream).size === 1 ? stream : undefined;
  }
}
