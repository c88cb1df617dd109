import * as l10n from '@vscode/l10n';
import { ClusterRecords } from '../../audit/record/clusterRecords';
import { nobody, SenderLookup, type Who } from '../../audit/record/who';
import type { Io } from '../io';
import { watched } from '../progress';
import { RecordedLog, type RecordedBatch } from './recordedLog';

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
