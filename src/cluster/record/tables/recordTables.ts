import { connectionOf } from '../../../log/event/sessionHandle';
import { UserIds } from '../actors';
import { Approvals } from './approvals';
import type { Connection } from './connections';
import { Copies } from './copies';
import { EventLists } from './eventLists';
import type { HsmLife, Gap } from './hsms';
import { Keys } from './keys';
import { Logins } from './logins';
import type { Change } from './presence';
import { noEvent, type Place } from '../recordLog';
import { SessionLayout } from './sessionLayout';
import { UserNames } from './userNames';
import { Users } from './users';
import type { ReplayEvent } from '../replay/replayEvent';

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
  /** Maps a command whose sender is hidden by a gap to the same command on an HSM that knows the sender. */
  readonly witnesses = new Map<Place, Place>();
  readonly userIds = new UserIds();
  readonly layout = new SessionLayout();
  readonly gaps: Gap[] = [];
  /** The times at which the events that are dated far ahead were replayed, Unix µs. */
  readonly redated = new Map<Place, number>();
  /** The commands that set how many approvals are needed. */
  readonly quorums: Change[] = [];

  /** Caches the last result of `connectionOf`, which is called several times for each event. */
  private lastPlace = noEvent;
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
