import { connectionOf } from '../../../log/event/sessionHandle';
import { UserIds } from '../actors';
import { Approvals } from './approvals';
import { LoginStart, type Connection } from './connections';
import { Copies } from './copies';
import type { EventReader } from '../replay/eventReader';
import { EventLists } from './eventLists';
import type { HsmLife, Gap } from './hsms';
import { Keys } from './keys';
import type { HsmLoginColumns } from './loginColumns';
import { Logins } from './logins';
import type { Change } from './presence';
import type { Place } from '../recordLog';
import { SessionLayout } from './sessionLayout';
import { UserNames } from './userNames';
import { Users } from './users';

/** The tables that the replay fills. */
export class RecordTables {
  readonly hsms: HsmLife[] = [];
  readonly users = new Users();
  readonly names = new UserNames((before, name) => this.users.rename(before, name));
  readonly keys = new Keys(this.hsms);
  readonly logins = new Logins((connection, end) => this.keys.disconnect(connection, end));
  readonly approvals = new Approvals();
  readonly copies = new Copies();
  readonly events = new EventLists();
  /**
   * Maps a command whose sender is hidden by a gap to the same command on an HSM that knows the
   * sender.
   */
  readonly witnesses = new Map<Place, Place>();
  readonly userIds = new UserIds();
  readonly layout = new SessionLayout();
  readonly gaps: Gap[] = [];
  /** The times at which the events that are dated far ahead were replayed, Unix µs. */
  readonly redated = new Map<Place, number>();
  /** The commands that set how many approvals are needed. */
  readonly quorums: Change[] = [];

  /** Each event's connection is asked for several times. */
  private lastPlace: Place = NaN;
  private lastConnection: Connection | undefined;

  /** An event's connection; undefined if it has no session or its HSM is unknown. */
  connectionOf({ fields, start, place }: ReplayEvent): Connection | undefined {
    if (place === this.lastPlace) return this.lastConnection;
    const { session } = fields;
    this.lastPlace = place;
    return (this.lastConnection =
      session === undefined || !start.isOneHsm
        ? undefined
        : this.logins.connection(start, connectionOf(session)));
  }
}

/** The state of one HSM start during the replay. */
export class ReplayStart extends LoginStart {
  /** Whether it is the latest start of its HSM so far. */
  isCurrent = false;
  /** The previous event, or NaN. */
  before: Place = NaN;
  /** The time of the last event that has one, Unix µs. */
  time = NaN;
  /** The number of events since the last one with a sequence number. */
  unnumbered = 0;
  /** The rest of the same boot, if its sequence numbers restart. */
  renumbered: { readonly since: number; readonly start: ReplayStart } | undefined;

  constructor(
    readonly life: HsmLife,
    readonly rebootCounter: bigint | undefined,
    /** See `StartEvents.isOneHsm`. */
    readonly isOneHsm: boolean,
    hsmLogins: HsmLoginColumns,
  ) {
    super(life.name, hsmLogins);
  }
}

/** The event that is being replayed. The object is reused for the next one. */
export interface ReplayEvent {
  readonly place: Place;
  /** Unix µs; if missing or far ahead, the previous event's time. */
  readonly time: number;
  readonly printed: number;
  /** Rounded above 2^53; if missing, slightly above the previous event's. */
  readonly sequence: number;
  readonly start: ReplayStart;
  readonly fields: EventReader;
}
