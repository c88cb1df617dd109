import { LoginStart } from '../tables/connections';
import type { EventReader } from './eventReader';
import type { HsmLife } from '../tables/hsms';
import type { HsmLoginColumns } from '../tables/loginColumns';
import { noEvent, type Place } from '../recordLog';

/** The state of one HSM boot during the replay. */
export class ReplayStart extends LoginStart {
  /** Whether it is the latest boot of its HSM so far. */
  isCurrent = false;
  /** The previous event, or NaN. */
  before = noEvent;
  /** The time of the last event that has one, Unix µs. */
  time = NaN;
  /** The number of events since the last one with a sequence number. */
  unnumbered = 0;
  /** The rest of the same boot, if its sequence numbers restart. */
  renumbered: { readonly since: number; readonly start: ReplayStart } | undefined;

  constructor(
    readonly life: HsmLife,
    readonly rebootCounter: bigint | undefined,
    /** See `BootEvents.isOneHsm`. */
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
