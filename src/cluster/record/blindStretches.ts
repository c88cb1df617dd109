/**
 * The one list of where a log is blind. Whoever claims an absence, a total or a rate asks it, for the HSMs and the
 * time of the claim. Gaps are not on it: they are missing events, and it only says where nobody could look.
 */
import type { UsecsRange } from '../../log/time/units';
import { UnreadTimes } from '../unreadTimes';
import { copyDelayUsecs } from './tables/copies';
import type { Hsm, HsmGap } from './tables/hsms';

/**
 * The causes, in the order in which they are named if several apply, and what each says about the events that it hides.
 * - `unknown`: there may be none. Nothing would show it.
 * - `gone`: its time is left out for good
 * - `elsewhere`: they may be of any time, but not of an HSM whose sequence numbers go on
 * - `readable`: its time is left out, and can still be read
 */
const causes = {
  /** The events have no sequence numbers. */
  'no-sequence': 'unknown',
  /** The events expired before a cache had fetched them. */
  lapse: 'gone',
  /** A fetch failed, or a cache was not brought up to date. */
  unfetched: 'readable',
  /** A file could not be read in full, and may be the log of another HSM. */
  'unread-file': 'elsewhere',
  /** A log is an excerpt, or only the newest events of its stream. */
  part: 'elsewhere',
  /** The explorer has not read the time, or has only searched it. */
  unread: 'readable',
} as const;

export type BlindCause = keyof typeof causes;

/** A time in which the log cannot show that something did not happen. */
export interface BlindStretch extends UsecsRange {
  /** Undefined if it is not of one HSM. */
  readonly hsm?: string | undefined;
  readonly cause: BlindCause;
  /** For a lapse: the gap that it lies in. It leaves none if its HSM then restarted or ended. */
  readonly gap?: HsmGap | undefined;
  /** Whether all logs end soon after it begins. It then only keeps its HSM from being called silent. */
  readonly isBrief?: boolean;
}

/**
 * Whose log a claim rests on.
 * - a list: that of each of these HSMs. Their sequence numbers show what they lack, whatever other files were not read.
 * - `every HSM`: all of the cluster, also those without a log here. Only one HSM logs the export of a key.
 * - `any HSM`: at each moment, the unbroken log of one. Every HSM logs a login and a change of a user.
 */
export type Whose = readonly Pick<Hsm, 'name'>[] | 'every HSM' | 'any HSM';

/** What the events of a record show. */
export interface ReplayedHsms {
  readonly hsms: readonly Hsm[];
  readonly gaps: readonly HsmGap[];
  readonly firstUsecs: number;
  readonly lastUsecs: number;
}

/** All times are Unix µs, and those of a question are inclusive. */
export class BlindStretches {
  /** The times whose events are known to be left out, for totals, rates and pauses. */
  readonly holes: UnreadTimes;
  /** Those of them that can still be read. */
  readonly unloaded: UnreadTimes;
  /** Whether only some of the logs, or only some of their time, were loaded. What is routine is then unknown. */
  readonly isPart: boolean;
  /**
   * When the whole cluster was first left unfetched; Infinity if it never was. Later events are audited too, but
   * nothing is concluded from their absence.
   */
  readonly unreadFromUsecs: number;
  private readonly stretches: readonly BlindStretch[];
  private readonly readable: readonly BlindStretch[];
  private witnessed: UnreadTimes | undefined;
  private unwitnessed: UnreadTimes | undefined;

  constructor(
    private readonly record: ReplayedHsms,
    private readonly given: readonly BlindStretch[],
  ) {
    this.stretches = Object.keys(causes).flatMap((cause) =>
      given.filter((one) => one.cause === cause && one.isBrief !== true),
    );
    this.readable = this.stretches.filter(({ cause }) => causes[cause] === 'readable');
    this.unloaded = new UnreadTimes(this.readable);
    this.holes = new UnreadTimes(this.stretches.filter(isHole), this.readable.length > 0);
    this.isPart = given.some(({ cause }) => cause === 'part' || cause === 'unread');
    this.unreadFromUsecs = this.causedBy('unfetched').reduce(
      (first, { hsm, from }) => (hsm === undefined ? Math.min(first, from) : first),
      Infinity,
    );
  }

  /**
   * Why the log cannot prove that something did not happen in a time; undefined if only a gap could hide it.
   * @param except a cause that the caller deals with itself
   */
  whyUnproven(
    from = -Infinity,
    to = Infinity,
    whose: Whose = 'every HSM',
    except?: BlindCause,
  ): BlindCause | undefined {
    return this.stretches.find((one) => one.cause !== except && this.blinds(one, from, to, whose))
      ?.cause;
  }

  /** Like `whyUnproven`, for a count of missing events. A stretch does not hinder that if its gap has counted them. */
  whyUncounted(
    from = -Infinity,
    to = Infinity,
    whose: Whose = 'every HSM',
  ): BlindCause | undefined {
    return this.stretches.find(
      (one) => one.gap?.after === undefined && this.blinds(one, from, to, whose),
    )?.cause;
  }

  /** Whether the events of a gap may only not have been read yet. */
  mayBeUnread({ hsm, from, to }: HsmGap): boolean {
    return this.readable.some((one) => this.blinds(one, from, to, [{ name: hsm }]));
  }

  /** The earliest moment from which `whyUnproven` has no cause up to a time. It is later than a time that is blind itself. */
  provenSinceUsecs(time: number, whose: Whose = 'every HSM'): number {
    return this.stretches.reduce(
      (since, one) => (one.to > since && this.blinds(one, -Infinity, time, whose) ? one.to : since),
      -Infinity,
    );
  }

  /** The `holes` that concern one HSM alone, even brief ones. */
  holesOf(hsm: string): readonly UsecsRange[] {
    return this.given.filter((one) => isHole(one) && one.hsm === hsm);
  }

  /** The parts of `holes` in which no HSM has an unbroken log, for what every HSM logs. */
  get holesOfAllHsms(): UnreadTimes {
    return (this.unwitnessed ??= new UnreadTimes(
      this.holes.ranges.flatMap(({ from, to }) => this.findUnwitnessed(from, to)),
    ));
  }

  /**
   * Whether a time touches one of the `holes`. Ask this to excuse an event whose companion is absent, such as a command
   * without its approval. `whyUnproven` would excuse them all, once a log lacks numbers or a file is damaged.
   */
  hasHole(from: number, to: number, whose: Whose = 'every HSM'): boolean {
    return this.stretches.some((one) => isHole(one) && this.blinds(one, from, to, whose));
  }

  /** The stretches of one cause, for the finding or the sentence that explains it. No claim may rest on this. */
  causedBy(cause: BlindCause): readonly BlindStretch[] {
    return this.stretches.filter((one) => one.cause === cause);
  }

  private blinds(stretch: BlindStretch, from: number, to: number, whose: Whose): boolean {
    if (stretch.from > to || stretch.to <= from) return false;
    if (whose === 'every HSM') return true;
    if (whose !== 'any HSM') return whose.some(({ name }) => isOfHsm(stretch, name));
    if (causes[stretch.cause] === 'elsewhere') return false;
    return (
      this.findUnwitnessed(Math.max(from, stretch.from), Math.min(to + 1, stretch.to)).length > 0
    );
  }

  private findUnwitnessed(from: number, to: number): readonly UsecsRange[] {
    this.witnessed ??= new UnreadTimes(this.record.hsms.flatMap((hsm) => this.unbrokenTimes(hsm)));
    return this.witnessed.readParts(from, to);
  }

  /** The times in which an HSM has neither a gap nor a blind stretch. */
  private unbrokenTimes({ name, firstUsecs, lastUsecs }: Hsm): readonly UsecsRange[] {
    const { record } = this;
    const broken = new UnreadTimes([
      ...this.stretches.filter((one) => isOfHsm(one, name)),
      ...record.gaps.flatMap(({ hsm, from, to }) =>
        hsm === name && from < to ? { from, to } : [],
      ),
    ]);
    const [from, to] = [firstUsecs - copyDelayUsecs, lastUsecs + copyDelayUsecs];
    // Nothing is claimed about the time outside the log, so an HSM that reaches its edge covers that too.
    return broken.readParts(
      from <= record.firstUsecs ? -Infinity : from,
      to >= record.lastUsecs ? Infinity : to,
    );
  }
}

function isHole({ cause }: BlindStretch): boolean {
  return causes[cause] === 'readable' || causes[cause] === 'gone';
}

function isOfHsm({ hsm, cause }: BlindStretch, name: string): boolean {
  return hsm === undefined ? causes[cause] !== 'elsewhere' : hsm === name;
}

/** The times in which the events of an HSM have no sequence numbers. */
export function findUnnumberedStretches(hsm: Hsm): readonly BlindStretch[] {
  const own = { hsm: hsm.name, cause: 'no-sequence' } as const;
  if (hsm.numbers === 'none') return [{ ...own, from: -Infinity, to: Infinity }];
  const end = (hsm.endedUsecs ?? Infinity) + 1;
  return hsm.unnumbered.uncounted.map(({ from, to }) => ({ ...own, from, to: Math.min(to, end) }));
}
