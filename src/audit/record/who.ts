import type { Certainty } from './actors';
import type { ClusterLog, ClusterRecords } from './clusterRecords';
import { logOf, rowOf, type Place } from './recordLog';
import { formatHex } from '../text/exactNumber';

/** Identifies an event. Parts missing from the log are undefined. */
export interface EventName {
  readonly stream: string | undefined;
  /** In lower-case hexadecimal, `0xe8`. */
  readonly rebootCounter: string | undefined;
  readonly sequence: string | undefined;
}

/** The sender of a command, as shown in the output. */
export interface Who {
  /** Untrusted text; undefined if the sender is unknown. */
  readonly name: string | undefined;
  readonly sure: Certainty;
  /** The supporting login. */
  readonly login: EventName | undefined;
  /** The original on another HSM, if this event is a copy. */
  readonly copyOf: EventName | undefined;
}

/** An unknown sender. */
export const nobody: Who = {
  name: undefined,
  sure: 'unknown',
  login: undefined,
  copyOf: undefined,
};

export interface SenderLog extends Pick<ClusterLog, 'table'> {
  /** The stream that the log is named after, for events that name none. */
  readonly stream?: string | undefined;
}

/** The cache size. */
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

  /** Like `of`, but much faster because it omits `login` and `copyOf`. */
  withoutEvidence(log: number, row: number): Who {
    const { name, sure } = this.records.by(log, row, false);
    return name === undefined ? nobody : this.who(name, sure, undefined);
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
