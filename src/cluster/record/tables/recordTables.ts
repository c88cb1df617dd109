import { connectionOfSession } from '../../../log/event/sessionHandle';
import { UserIds } from '../senders';
import { Approvals } from './approvals';
import type { Connection } from './connections';
import { CopiedKeys } from './copiedKeys';
import { Copies } from './copies';
import { EventLists } from './eventLists';
import type { HsmEntry, HsmGap } from './hsms';
import { KeyTracker } from './keys';
import { LoginTracker } from './logins';
import type { Change } from './presence';
import { noEvent, type EventRef } from '../recordLog';
import { SessionLayout } from './sessionLayout';
import { UserNames } from './userNames';
import { UserTracker } from './users';
import type { ReplayEvent } from '../replay/replayEvent';

/** The tables that the replay fills. */
export class RecordTables {
  readonly hsms: HsmEntry[] = [];
  readonly users = new UserTracker();
  readonly names = new UserNames((before, name) => this.users.rename(before, name));
  readonly keys = new KeyTracker(this.hsms);
  readonly logins = new LoginTracker((connection, end) => this.keys.disconnect(connection, end));
  readonly approvals = new Approvals();
  readonly copies = new Copies();
  readonly copiedKeys = new CopiedKeys();
  readonly events = new EventLists();
  /** Maps a command whose sender is hidden by a gap to the same command on an HSM that knows the sender. */
  readonly witnesses = new Map<EventRef, EventRef>();
  readonly userIds = new UserIds();
  readonly layout = new SessionLayout();
  readonly gaps: HsmGap[] = [];
  /** The times at which the events that are dated far ahead were replayed, Unix µs. */
  readonly redated = new Map<EventRef, number>();
  /** The `ReplayEvent.sequence` of the events that have no number, if the numbers around them show that none is missing. */
  readonly places = new Map<EventRef, number>();
  /** The commands that set how many approvals are needed. */
  readonly quorums: Change[] = [];

  /** Caches the last result of `connectionOf`, which is called several times for each event. */
  private lastRef = noEvent;
  private lastConnection: Connection | undefined;

  /** An event's connection; undefined if it has no session or its HSM is unknown. */
  connectionOf({ fields, boot, ref }: ReplayEvent): Connection | undefined {
    if (ref === this.lastRef) return this.lastConnection;
    const { session } = fields;
    this.lastRef = ref;
    return (this.lastConnection =
      session === undefined || !boot.isOneHsm
        ? undefined
        : this.logins.connection(boot, connectionOfSession(session)));
  }
}
