import { BootConnections } from '../tables/connections';
import type { EventReader } from './eventReader';
import type { HsmEntry } from '../tables/hsms';
import type { HsmLoginColumns } from '../tables/loginColumns';
import { noEvent, type EventRef } from '../recordLog';

/** The state of one HSM boot during the replay. */
export class ReplayBoot extends BootConnections {
  /** Whether it is the latest boot of its HSM so far. */
  isCurrent = false;
  /** The previous event, or NaN. */
  previousEvent = noEvent;
  /** The time of the last event that has one, Unix µs. */
  timeUsecs = NaN;
  /** The number of events since the last one with a sequence number. */
  unnumbered = 0;
  /** Those events with their `ReplayEvent.sequence`, if the boot had a number before them. */
  unplaced: [EventRef, number][] = [];
  /** Since when it lacks no event, by the cluster's clock, Unix µs. */
  unbrokenSinceUsecs = NaN;
  /** The first gap in `GapWitnesses` that it has not yet logged beyond. */
  nextGapToWitness = 0;
  /** The rest of the same boot, if its sequence numbers restart. */
  renumbered: { readonly sinceUsecs: number; readonly boot: ReplayBoot } | undefined;

  constructor(
    readonly hsmEntry: HsmEntry,
    readonly rebootCounter: bigint | undefined,
    /** See `BootEvents.isOneHsm`. */
    readonly isOneHsm: boolean,
    hsmLogins: HsmLoginColumns,
  ) {
    super(hsmEntry.name, hsmLogins);
  }
}

/** The event that is being replayed. The object is reused for the next one. */
export interface ReplayEvent {
  readonly ref: EventRef;
  /** Unix µs; if missing or far ahead, the previous event's time. */
  readonly timeUsecs: number;
  readonly printedUsecs: number;
  /** Rounded above 2^53; if missing, slightly above the previous event's. */
  readonly sequence: number;
  readonly boot: ReplayBoot;
  readonly fields: EventReader;
}
