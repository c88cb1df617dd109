import { ClusterRecords } from '../../audit/record/clusterRecords';
import { nobody, WhoActed, type Who } from '../../audit/record/who';
import { atOnce } from '../../audit/slices';
import { RecordedLog, type RecordedBatch } from './recordedLog';

/** Says who sent each command of logs, by all that has been read of them when it is asked. */
export class WhoLogs {
  private readonly logs: readonly RecordedLog[];
  private who: WhoActed | undefined;
  private records: ClusterRecords | undefined;

  /**
   * @param names of the logs, for events that do not say their stream
   * @param needsEvidence whether answers have `login` and `copyOf`
   */
  constructor(
    names: readonly string[],
    private readonly needsEvidence: boolean,
  ) {
    this.logs = names.map((name) => new RecordedLog(name));
  }

  /** How many events of a log have been read. */
  lengthOf(log: number): number {
    return this.logs[log]?.length ?? 0;
  }

  /** Events of a log that stand behind those that have been read. */
  add(log: number, batch: RecordedBatch): void {
    this.logs[log]?.add(batch);
    this.who = undefined;
  }

  of(log: number, row: number): Who {
    // A file that has grown since has events of which nothing is known.
    if (row >= this.lengthOf(log)) return nobody;
    const who = (this.who ??= this.ask());
    return this.needsEvidence ? who.of(log, row) : who.withoutEvidence(log, row);
  }

  private ask(): WhoActed {
    const logs = this.logs.map(({ log }) => log);
    this.records = atOnce(ClusterRecords.inSteps(logs, this.records));
    return new WhoActed(this.records, logs, (log, row) => this.logs[log]?.streamOf(row));
  }
}
