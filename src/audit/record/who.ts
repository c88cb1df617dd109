import type { Sure } from './actors';
import type { ClusterLog, ClusterRecords } from './clusterRecords';
import { logOf, rowOf, type Place } from './recordLog';

/** What tells an event from all others; a part is undefined where the log does not say it. */
export interface EventName {
  readonly stream: string | undefined;
  /** In lower-case hexadecimal, `0xe8`. */
  readonly rebootCounter: string | undefined;
  readonly sequence: string | undefined;
}

/** Who sent the command of an event, as it is written beside the event. */
export interface Who {
  /** Hostile text; undefined where nobody can be named. */
  readonly name: string | undefined;
  readonly sure: Sure;
  /** The login that it rests on. */
  readonly login: EventName | undefined;
  /** The event of another HSM of which this one is a copy. */
  readonly copyOf: EventName | undefined;
}

/** Where the log does not say who it was. */
export const nobody: Who = {
  name: undefined,
  sure: 'unknown',
  login: undefined,
  copyOf: undefined,
};

/** No more answers are remembered. */
const mostRemembered = 4096;

/** Asks a record who sent each of very many commands. Events near each other share the object of the same answer. */
export class WhoActed {
  /** By login, or by name where there is none. */
  private readonly recorded = new Map<Place | string, Who>();
  private readonly inferred = new Map<Place | string, Who>();

  /**
   * @param logs those that the records are of
   * @param streamOf the log stream of an event, as it is written beside it
   */
  constructor(
    private readonly records: ClusterRecords,
    private readonly logs: readonly Pick<ClusterLog, 'table'>[],
    private readonly streamOf: (log: number, row: number) => string | undefined,
  ) {}

  of(log: number, row: number): Who {
    const actor = this.records.by(log, row);
    const who = actor.name === undefined ? nobody : this.who(actor.name, actor.sure, actor.login);
    const copyOf = this.records.copyOf(log, row);
    return copyOf === undefined ? who : { ...who, copyOf: this.nameOf(copyOf) };
  }

  /** The same without `login` and `copyOf`, which is much faster. */
  withoutEvidence(log: number, row: number): Who {
    const { name, sure } = this.records.by(log, row, false);
    return name === undefined ? nobody : this.who(name, sure, undefined);
  }

  private who(name: string, sure: Sure, login: Place | undefined): Who {
    const known = sure === 'inferred' ? this.inferred : this.recorded;
    let who = known.get(login ?? name);
    if (who === undefined) {
      if (known.size === mostRemembered) known.clear();
      const event = login === undefined ? undefined : this.nameOf(login);
      known.set(login ?? name, (who = { name, sure, login: event, copyOf: undefined }));
    }
    return who;
  }

  private nameOf(event: Place): EventName {
    const [log, row] = [logOf(event), rowOf(event)];
    const table = this.logs[log]?.table;
    return {
      stream: this.streamOf(log, row),
      rebootCounter: hexadecimal(table?.rebootCounter(row)),
      sequence: hexadecimal(table?.sequence(row)),
    };
  }
}

function hexadecimal(number: bigint | undefined): string | undefined {
  return number === undefined ? undefined : `0x${number.toString(16)}`;
}
