import * as l10n from '@vscode/l10n';
import { ClusterRecords, type ClusterLog } from '../../audit/record/clusterRecords';
import { nobody, SenderLookup, type Who } from '../../audit/record/who';
import { EventTable } from '../../audit/table/eventTable';
import type { FileBatch } from '../input/eventBatch';
import type { Io } from '../io';
import { watched } from '../progress';

/** Attributes commands to users, based on the events added so far. */
export class WhoLogs {
  private readonly logs: readonly RecordedLog[];
  private who: SenderLookup | undefined;
  private records: ClusterRecords | undefined;

  /**
   * @param names the log names, used for events without a stream
   * @param needsEvidence whether results include `login` and `copyOf`
   */
  constructor(
    names: readonly string[],
    private readonly needsEvidence: boolean,
    private readonly io: Pick<Io, 'status'>,
  ) {
    this.logs = names.map((name) => new RecordedLog(name));
  }

  lengthOf(log: number): number {
    return this.logs[log]?.length ?? 0;
  }

  add(log: number, batch: RecordedBatch): void {
    this.logs[log]?.add(batch);
    this.who = undefined;
  }

  of(log: number, row: number): Who {
    // The file has grown since the first pass.
    if (row >= this.lengthOf(log)) return nobody;
    const who = (this.who ??= this.ask());
    return this.needsEvidence ? who.of(log, row) : who.withoutEvidence(log, row);
  }

  private ask(): SenderLookup {
    const logs = this.logs.map(({ log }) => log);
    const steps = ClusterRecords.inSteps(logs, this.records);
    this.records = watched(steps, l10n.t('Finding who sent each command'), this.io);
    return new SenderLookup(this.records, logs, (log, row) => this.logs[log]?.streamOf(row));
  }
}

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
