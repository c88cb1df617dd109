import { noEvent, type EventRef, type TimedEvent } from '../recordLog';
import { copyDelayUsecs } from './copies';
import { type UnnumberedRun, UnnumberedRuns } from './unnumberedRuns';
import type { InclusiveUsecsRange } from '../../../log/time/units';

/** An HSM, as seen in its own log. */
export interface Hsm {
  /** Its log stream, or else the name of its log. */
  readonly name: string;
  /** The times of its first and last events, Unix µs; NaN if no event has a time. */
  readonly firstUsecs: number;
  readonly lastUsecs: number;
  /** The time of its first successful login, Unix µs; Infinity if it has none. */
  readonly firstLoginUsecs: number;
  /** When it restarted, Unix µs. */
  readonly restartsUsecs: readonly number[];
  /** The time of its end marker, Unix µs. */
  readonly endedUsecs: number | undefined;
  /** The HSM that ended at most a day before this one joined, and had no other successor. */
  readonly replaces: string | undefined;
  readonly restores: readonly Restore[];
  /** What happened to the HSM itself, in the order of its log. */
  readonly transitions: readonly HsmTransition[];
  /** Its events whose sequence number was used before in the same boot, or starts again. */
  readonly renumbered: readonly TimedEvent[];
  /** Whether its events do not fit one HSM. */
  readonly isMixed: boolean;
  /** `none` if no event has a sequence number, and `unknown` if no event has a time and an opcode either. */
  readonly numbers: 'some' | 'none' | 'unknown';
  /** Where its missing events cannot be counted. Ask `BlindStretches`, which has these times. */
  readonly unnumbered: { readonly uncounted: readonly UnnumberedRun[] };
  /** Its latest event; NaN if no event has a time. */
  readonly lastEvent: EventRef;
  /** Pairs of consecutive events between which the other HSMs logged two or more logins. */
  readonly pauses: readonly { readonly before: TimedEvent; readonly after: TimedEvent }[];
}

/** An event at which an HSM restarted, set its clock back, began a restore or ended. */
export interface HsmTransition extends TimedEvent {
  readonly what: 'restart' | 'setback' | 'restore' | 'end';
  /** For a restart or a setback, the previous event. For a redated event, that event with its printed time. */
  readonly before?: TimedEvent | undefined;
}

/** A restore or an erasure, which replaces all contents of an HSM. */
export interface Restore {
  readonly atUsecs: number;
  readonly event: EventRef;
  /**
   * `cluster` if the backup is not in the log, which assumes all of the cluster's contents;
   * `nothing` for an erasure.
   */
  readonly backup: Backup | 'cluster' | 'nothing';
}

/** A completed backup. */
export interface Backup {
  readonly hsm: Hsm;
  /** When it began, Unix µs. */
  readonly atUsecs: number;
}

/** The mutable state of an HSM during the replay. */
export class HsmEntry implements Hsm {
  /** Its index among the cluster's HSMs, set at its first event. */
  index = -1;
  firstUsecs = NaN;
  lastUsecs = NaN;
  firstLoginUsecs = Infinity;
  readonly restartsUsecs: number[] = [];
  endedUsecs: number | undefined;
  replaces: string | undefined;
  readonly restores: Restore[] = [];
  readonly transitions: HsmTransition[] = [];
  readonly renumbered: TimedEvent[] = [];
  isMixed = false;
  numbers: Hsm['numbers'] = 'unknown';
  readonly unnumbered = new UnnumberedRuns();
  lastEvent = noEvent;
  readonly pauses: Hsm['pauses'][number][] = [];
  /** Its previous event, and how many logins the cluster had then. */
  private readonly previous = { ref: noEvent, timeUsecs: NaN, logins: 0 };
  /** `BootConnections.aheadUsecs` of its current boot. */
  aheadUsecs = 0;
  /** The end of its last gap, Unix µs. */
  gapEndUsecs = -Infinity;
  /** The start time of the backup in progress. */
  backupBeganUsecs: number | undefined;
  /** How many user changes `UserTracker.check` has processed for it. */
  changesChecked = 0;

  constructor(readonly name: string) {}

  /** The time of its previous event, by the cluster's clock. Unlike `lastUsecs`, it follows a clock that is set back. */
  get reachedUsecs(): number {
    return this.previous.timeUsecs - this.aheadUsecs;
  }

  /** @param logins the number of logins in the cluster so far */
  addEvent({ ref, timeUsecs }: TimedEvent, logins: number): void {
    if (!Number.isFinite(timeUsecs)) return;
    if (!(timeUsecs >= this.firstUsecs)) this.firstUsecs = timeUsecs;
    if (!(timeUsecs < this.lastUsecs)) {
      this.lastUsecs = timeUsecs;
      this.lastEvent = ref;
    }
    const { previous } = this;
    if (logins > previous.logins + 1 && timeUsecs - previous.timeUsecs > 2 * copyDelayUsecs)
      this.pauses.push({ before: { ...previous }, after: { ref, timeUsecs } });
    previous.ref = ref;
    previous.timeUsecs = timeUsecs;
    previous.logins = logins;
  }
}

/** A range of sequence numbers missing from one boot of an HSM. */
export interface HsmGap extends InclusiveUsecsRange {
  readonly hsm: string;
  readonly rebootCounter: bigint | undefined;
  /** The first and the last missing number. */
  readonly first: bigint;
  readonly last: bigint;
  /** The events on either side. `after` is undefined at the beginning of a boot. */
  readonly after: EventRef | undefined;
  readonly before: EventRef;
  /** Whether the missing events precede the HSM's log, as when they have expired. `from` is then -Infinity. */
  readonly isBeginning: boolean;
  /** The times of those events, Unix µs. */
  readonly from: number;
  readonly to: number;
  /** Set if its HSM is only guessed, so that the log may be an excerpt. */
  readonly isGuessed?: true;
  /** Set if its log has so many gaps that a filter is the likely cause. */
  readonly looksFiltered?: true;
}

/** Counts the events that are missing in the middle of a log, not those before its beginning. */
export function countMissingEvents(gaps: readonly HsmGap[]): bigint {
  return gaps
    .filter(({ isBeginning }) => !isBeginning)
    .reduce((sum, { first, last }) => sum + (last - first + 1n), 0n);
}
