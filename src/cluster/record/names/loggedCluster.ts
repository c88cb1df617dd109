import type { SenderSource } from '../senders';
import type { Hsm } from '../tables/hsms';
import type { KeyEntries } from '../tables/keyEntries';
import type { UserEntry } from '../tables/users';

/** The part of a `ClusterRecord` that listings are compared with. */
export interface LoggedCluster extends SenderSource {
  readonly hsms: readonly Hsm[];
  readonly users: readonly UserEntry[];
  readonly keys: KeyEntries;
  /** The time of the last event, Unix µs. */
  readonly lastUsecs: number;
  userName(name: string): string;
}
