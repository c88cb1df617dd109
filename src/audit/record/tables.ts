import { connectionOf } from '../event/sessionHandle';
import type { EventTable } from '../table/eventTable';
import { Approvals } from './approvals';
import type { Command, CommandFacts } from './commands';
import { LoginStart, type Connection } from './connections';
import { Copies } from './copies';
import type { HsmLife, Gap } from './hsms';
import { Keys } from './keys';
import type { StayColumns } from './loginColumns';
import { Logins } from './logins';
import type { Change } from './presence';
import type { Place } from './recordLog';
import { UserIds } from './userIds';
import { Users } from './users';

/** What the events of a cluster have told so far. */
export class RecordTables {
  readonly hsms: HsmLife[] = [];
  readonly users = new Users();
  readonly keys = new Keys(this.hsms);
  readonly logins = new Logins((connection, end) => this.keys.disconnect(connection, end));
  readonly approvals = new Approvals();
  readonly copies = new Copies();
  /** For a command whose sender a gap hides: the same command on another HSM, where the sender is known. */
  readonly witnesses = new Map<Place, Place>();
  readonly userIds = new UserIds();
  readonly gaps: Gap[] = [];
  /** The commands that set how many approvals are needed. */
  readonly quorums: Change[] = [];

  /** The connection that an event came on; undefined where the HSM is not known. */
  connectionOf({ table, row, start }: ReadEvent): Connection | undefined {
    const session = table.exactSession(row);
    return session === undefined || !start.isOneHsm
      ? undefined
      : this.logins.connection(start, connectionOf(session));
  }
}

/** One start of an HSM while its events are read. */
export class ReplayStart extends LoginStart {
  /** Whether it is the latest start of its HSM so far. */
  isCurrent = false;
  /** The event before; NaN where none is. */
  before: Place = NaN;
  /** The time of the last event that has one, Unix µs. */
  time = NaN;
  /** How many events without a number came since the last one with one. */
  unnumbered = 0;

  constructor(
    readonly life: HsmLife,
    readonly rebootCounter: bigint | undefined,
    /** As `StartEvents` says it. */
    readonly isOneHsm: boolean,
    stays: StayColumns,
  ) {
    super(life.name, stays);
  }
}

/** The event that is being read: one object for all of them. */
export interface ReadEvent {
  place: Place;
  table: EventTable;
  row: number;
  /** Unix µs; that of the event before where it has none. */
  time: number;
  start: ReplayStart;
  command: Command;
  facts: CommandFacts;
}
