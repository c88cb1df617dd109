import { connectionOf } from '../event/sessionHandle';
import { Approvals } from './approvals';
import { LoginStart, type Connection } from './connections';
import { Copies } from './copies';
import type { EventReader } from './eventReader';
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
  connectionOf({ fields, start }: ReadEvent): Connection | undefined {
    const session = fields.session;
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

/** The event that is being replayed. The object is reused for the next one. */
export interface ReadEvent {
  readonly place: Place;
  /** Unix µs; that of the event before where it has none. */
  readonly time: number;
  /** Rounded above 2^53; where it has none, a little above that of the event before. */
  readonly sequence: number;
  readonly start: ReplayStart;
  readonly fields: EventReader;
}
