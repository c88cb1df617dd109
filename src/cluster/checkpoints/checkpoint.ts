/** What a checkpoint holds. `checkpointFile.ts` reads and writes it. */
import type { Expiry } from '../../log/retention/expiry';
import { partitionPoint } from '../../log/collections/binarySearch';
import { dayUsecs, type InclusiveUsecsRange, msToUsecs, usecsToMs } from '../../log/time/units';

/**
 * - `numbered`: audit events, identified by their sequence numbers
 * - `unnumbered`: audit events that lack one, identified by their times
 * - `certificates`: the cluster's certificate storage events, identified by their times
 */
export const bootKinds = ['numbered', 'unnumbered', 'certificates'] as const;

/** Names the events of one HSM between two restarts. */
export interface BootName {
  readonly kind: (typeof bootKinds)[number];
  /** Undefined if the log does not name it. Untrusted. */
  readonly hsm: string | undefined;
  /** Hexadecimal. */
  readonly rebootCounter: string | undefined;
}

/** Consecutive sequence numbers, both ends included. */
export type SequenceRun = readonly [first: number, last: number];

/** Some events of one boot and day, and the range of their times. */
export interface DayExtent extends InclusiveUsecsRange {
  /** UTC days since 1970. */
  readonly day: number;
  /** Their sequence numbers, ascending; empty unless the boot is `numbered`. */
  readonly runs: readonly SequenceRun[];
  readonly events: number;
}

export interface HashedBlock extends DayExtent {
  readonly sha256: string;
  /** During a comparison: the false name under which it is stored. See `pairBoots`. */
  readonly formerHsm?: string | undefined;
}

export interface CheckpointBoot extends BootName {
  /** By day. An event belongs to the first block that covers it. */
  readonly blocks: readonly HashedBlock[];
}

export interface Checkpoint {
  readonly cluster: string | undefined;
  /** Unix ms. */
  readonly made: number;
  /** The SHA-256 of the previous checkpoint's file. */
  readonly previous: string | undefined;
  /** Undefined unless the retention of a log group was read. */
  readonly expiry?: Expiry | undefined;
  readonly boots: readonly CheckpointBoot[];
}

/** The times of the earliest and the latest event, Unix µs. Events that are dated in the future are ignored. */
export function checkpointTimes({ boots, made }: Checkpoint): Pick<DayExtent, 'from' | 'to'> {
  const all = boots.flatMap((boot) => boot.blocks);
  const past = all.filter(({ from }) => from < msToUsecs(made) + dayUsecs);
  const blocks = past.length > 0 ? past : all;
  return {
    from: blocks.reduce((least, { from }) => Math.min(least, from), Infinity),
    to: blocks.reduce((most, { to }) => Math.max(most, to), -Infinity),
  };
}

export function bootNameKey({ kind, hsm, rebootCounter = '' }: BootName): string {
  return `${kind} ${rebootCounter} ${hsm ?? ''}`;
}

/** By HSM, kind and reboot counter. Boots without an HSM come last. */
export function byBoot(one: BootName, other: BootName): number {
  const [left = '', right = ''] = [one, other].map(
    ({ hsm = '\uffff', rebootCounter = '', kind }) =>
      `${hsm}\0${bootKinds.indexOf(kind)}${rebootCounter.padStart(32)}`,
  );
  return left < right ? -1 : Number(left > right);
}

/** Joins runs that overlap or touch. */
export function joinSequenceRuns(runs: readonly SequenceRun[]): readonly SequenceRun[] {
  const joined: [number, number][] = [];
  for (const [first, last] of runs.toSorted(([one], [other]) => one - other)) {
    const before = joined.at(-1);
    if (before === undefined || first > before[1] + 1) joined.push([first, last]);
    else before[1] = Math.max(before[1], last);
  }
  return joined;
}

/** What a block covers: its sequence numbers, or else its times. */
export function listKeyRuns({ runs, from, to }: DayExtent): readonly SequenceRun[] {
  return runs.length > 0 ? runs : [[from, to]];
}

export function isInRuns(runs: readonly SequenceRun[], number: number): boolean {
  const run = runs[partitionPoint(runs.length, (at) => (runs[at]?.[1] ?? 0) < number)];
  return run !== undefined && run[0] <= number;
}

/** `2026-03-02` */
export function formatDayNumber(day: number): string {
  return new Date(usecsToMs(day * dayUsecs)).toISOString().slice(0, 10);
}
