import type { CommandSender, SenderSource } from '../record/actors';
import type { EventRef } from '../record/recordLog';
import type { Hsm } from '../record/tables/hsms';
import type { KeyEntries } from '../record/tables/keyLives';
import type { UserEntry } from '../record/tables/users';

/** The part of a `ClusterRecord` that listings are compared with. */
export interface LoggedCluster extends SenderSource {
  readonly hsms: readonly Hsm[];
  readonly users: readonly UserEntry[];
  readonly keys: KeyEntries;
  /** The time of the last event, Unix µs. */
  readonly last: number;
  userName(name: string): string;
  senderOf(event: EventRef): CommandSender;
}
