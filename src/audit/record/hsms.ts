import type { Place } from './recordLog';

/** An HSM of the cluster, as its own log tells it. */
export interface Hsm {
  /** Its log stream, or what its log is called. */
  readonly name: string;
  /** The times of its first and last event, Unix µs; NaN where none has a time. */
  readonly first: number;
  readonly last: number;
  /** When it restarted, Unix µs. */
  readonly restarts: readonly number[];
  /** When its log says that nothing follows, Unix µs. */
  readonly ended: number | undefined;
  /** The one that had ended before it came. */
  readonly replaces: string | undefined;
  /** When it was filled from a backup, or emptied. */
  readonly fillings: readonly Filling[];
}

/** From then on an HSM holds what a backup has, and nothing else. */
export interface Filling {
  /** Unix µs. */
  readonly at: number;
  /**
   * What it is filled with: what an HSM held at a time; the whole cluster where the backup is not in the log; nothing
   * where it was emptied.
   */
  readonly backup: Backup | 'cluster' | 'nothing';
}

/** A backup that was completed. */
export interface Backup {
  readonly hsm: Hsm;
  /** When it began, Unix µs. */
  readonly at: number;
}

/** An HSM while its events are read. */
export class HsmLife implements Hsm {
  /** Among the HSMs of the cluster, from its first event on. */
  index = -1;
  first = NaN;
  last = NaN;
  readonly restarts: number[] = [];
  ended: number | undefined;
  replaces: string | undefined;
  readonly fillings: Filling[] = [];
  /** The reboot counter of its last start. */
  rebootCounter: bigint | undefined;
  /** The end of its last gap, Unix µs. */
  gapEnd = -Infinity;
  /** When the backup began that it makes. */
  backupBegan: number | undefined;
  /** How many changes of users were looked for in its log. */
  changesChecked = 0;

  constructor(readonly name: string) {}

  saw(time: number): void {
    if (Number.isNaN(time)) return;
    if (!(time >= this.first)) this.first = time;
    if (!(time <= this.last)) this.last = time;
  }
}

/** Sequence numbers that no event of one start of an HSM has. */
export interface Gap {
  readonly hsm: string;
  readonly rebootCounter: bigint | undefined;
  /** The first and the last missing number. */
  readonly first: bigint;
  readonly last: bigint;
  /** The events beside it; `after` is undefined where the first numbers of a start are missing. */
  readonly after: Place | undefined;
  readonly before: Place;
  /** Their times, Unix µs: it may hold whatever happened between them. */
  readonly from: number;
  readonly to: number;
}
