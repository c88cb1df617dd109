import type { ClusterLog } from '../../audit/record/clusterRecords';
import { EventTable } from '../../audit/table/eventTable';
import type { FileBatch } from '../input/eventBatch';

export type RecordedBatch = Pick<FileBatch, 'log' | 'length' | 'isNamed' | 'stream' | 'origin'>;

/** Accumulates the columns of a file's batches into one log for the record, without their text. */
export class RecordedLog {
  private readonly table = new EventTable();
  /** Each event's stream, if it comes from the container rather than the table. */
  private streams: (string | undefined)[] | undefined;
  private named: string | undefined;
  private cluster: string | undefined;

  constructor(private readonly file: string) {}

  get length(): number {
    return this.table.length;
  }

  add(batch: RecordedBatch): void {
    if (batch.length === 0) return;
    const { table } = batch.log;
    if (this.length === 0) {
      this.named = batch.stream(0);
      this.cluster = batch.origin(0).cluster;
    }
    if (this.streams === undefined && batch.isNamed && table.stream(0) === undefined) {
      this.streams = new Array<undefined>(this.length).fill(undefined);
    }
    if (this.streams !== undefined) {
      for (let row = 0; row < batch.length; row++) {
        this.streams.push(batch.isNamed ? batch.stream(row) : undefined);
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
}
