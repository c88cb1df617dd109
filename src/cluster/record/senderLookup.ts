import { nobody, type Certainty, type EventName, type Who } from '../../log/event/who';
import type { ClusterRecords } from './clusterRecords';
import { hsmOf } from './replay/startEvents';
import { logOf, rowOf, type Place, type RecordLog } from './recordLog';
import { formatHex } from '../../log/text/exactNumber';

export interface SenderLog extends Pick<RecordLog, 'table'> {
  /** The stream that the log is named after, for events that name none. */
  readonly stream?: string | undefined;
}

const maxRemembered = 4096;

/** Looks up senders in bulk. Nearby events with the same result share one object. */
export class SenderLookup {
  /** By login, or by name if there is none. */
  private readonly recorded = new Map<Place | string, Who>();
  private readonly inferred = new Map<Place | string, Who>();

  /** @param logs the logs that the records were built from */
  constructor(
    private readonly records: ClusterRecords,
    private readonly logs: readonly SenderLog[],
  ) {}

  of(log: number, row: number): Who {
    const actor = this.records.by(log, row);
    const who = actor.name === undefined ? nobody : this.who(actor.name, actor.sure, actor.login);
    const copyOf = this.records.copyOf(log, row);
    return copyOf === undefined ? who : { ...who, copyOf: this.nameOf(copyOf) };
  }

  /** Like `find`, but much faster because it omits `login` and `copyOf`. */
  withoutEvidence(log: number, row: number): Who {
    const { name, sure } = this.records.by(log, row, false);
    return name === undefined ? nobody : this.who(name, sure, undefined);
  }

  /** The HSM of an event, which may be a guess. */
  hsmOf(log: number, row: number): string {
    return hsmOf(this.records.logAt(log), row);
  }

  private who(name: string, sure: Certainty, login: Place | undefined): Who {
    const known = sure === 'inferred' ? this.inferred : this.recorded;
    let who = known.get(login ?? name);
    if (who === undefined) {
      if (known.size === maxRemembered) known.clear();
      const event = login === undefined ? undefined : this.nameOf(login);
      known.set(login ?? name, (who = { name, sure, login: event, copyOf: undefined }));
    }
    return who;
  }

  private nameOf(event: Place): EventName {
    const [log, row] = [logOf(event), rowOf(event)];
    const { table, stream } = this.logs[log] ?? {};
    return {
      stream: table?.stream(row) ?? stream,
      rebootCounter: formatHex(table?.rebootCounter(row)),
      sequence: formatHex(table?.sequence(row)),
    };
  }
}
