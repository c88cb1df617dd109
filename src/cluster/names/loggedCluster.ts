import type { Actor, ActorSource } from '../record/actors';
import type { Place } from '../record/recordLog';
import type { Hsm } from '../record/tables/hsms';
import type { KeyLives } from '../record/tables/keyLives';
import type { UserLife } from '../record/tables/users';

/** The part of a `ClusterRecord` that listings are compared with. */
export interface LoggedCluster extends ActorSource {
  readonly hsms: readonly Hsm[];
  readonly users: readonly UserLife[];
  readonly keys: KeyLives;
  /** The time of the last event, Unix µs. */
  readonly last: number;
  userName(name: string): string;
  actor(event: Place): Actor;
}
