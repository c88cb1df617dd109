import { noSender, type Certainty, type EventName, type SenderView } from '../../log/table/sender';
import type { ClusterRecords } from './clusterRecords';
import { hsmOfRow } from './replay/bootEvents';
import { logOf, rowOf, type EventRef, type RecordLog } from './recordLog';
import { formatHex } from '../../log/text/exactNumber';

export interface SenderLog extends Pick<RecordLog, 'table'> {
  /** The stream that the log is named after, for events that name none. */
  readonly stream?: string | undefined;
}

const maxCached = 4096;

/** Looks up senders in bulk. Nearby events with the same result share one object. */
export class SenderLookup {
  /** By login, or by name if there is none. */
  private readonly recorded = new Map<EventRef | string, SenderView>();
  private readonly inferred = new Map<EventRef | string, SenderView>();

  /** @param logs the logs that the records were built from */
  constructor(
    private readonly records: ClusterRecords,
    private readonly logs: readonly SenderLog[],
  ) {}

  find(log: number, row: number): SenderView {
    const sender = this.records.senderAt(log, row);
    const who =
      sender.name === undefined ? noSender : this.intern(sender.name, sender.sure, sender.login);
    const copyOf = this.records.originalOf(log, row);
    return copyOf === undefined ? who : { ...who, copyOf: this.eventNameOf(copyOf) };
  }

  /** Like `find`, but much faster because it omits `login` and `copyOf`. */
  findWithoutEvidence(log: number, row: number): SenderView {
    const { name, sure } = this.records.senderAt(log, row, false);
    return name === undefined ? noSender : this.intern(name, sure, undefined);
  }

  /** The HSM of an event, which may be a guess. */
  hsmOf(log: number, row: number): string {
    return hsmOfRow(this.records.logAt(log), row);
  }

  private intern(name: string, sure: Certainty, login: EventRef | undefined): SenderView {
    const known = sure === 'inferred' ? this.inferred : this.recorded;
    let who = known.get(login ?? name);
    if (who === undefined) {
      if (known.size === maxCached) known.clear();
      const event = login === undefined ? undefined : this.eventNameOf(login);
      known.set(login ?? name, (who = { name, sure, login: event, copyOf: undefined }));
    }
    return who;
  }

  private eventNameOf(event: EventRef): EventName {
    const [log, row] = [logOf(event), rowOf(event)];
    const { table, stream } = this.logs[log] ?? {};
    return {
      stream: table?.stream(row) ?? stream,
      rebootCounter: formatHex(table?.rebootCounter(row)),
      sequence: formatHex(table?.sequence(row)),
    };
  }
}
