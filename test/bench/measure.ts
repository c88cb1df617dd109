/** A smoke test, as in `npm test -- release`: one run on a small input. */
export const isTrial = process.env.CLOUDHSM_BENCH_TRIAL === 'yes';

/** Picks the full or trial size. */
export function amount(measured: number, inTrial: number): number {
  return isTrial ? inTrial : measured;
}

/** For an even count, returns the upper of the two middle values. */
export function median(values: readonly number[]): number {
  if (values.length === 0) throw new RangeError('No value has no median.');
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)]!;
}

/** The quantile at `part`, such as 0.95. */
export function quantile(values: readonly number[], part: number): number {
  return [...values].sort((one, other) => one - other)[Math.floor(values.length * part)] ?? 0;
}

export function milliseconds(work: () => unknown): number {
  const start = process.hrtime.bigint();
  work();
  return Number(process.hrtime.bigint() - start) / 1e6;
}

/** Wraps work for `mediansInTurn`. */
export function timerFor(work: () => unknown): () => number {
  return () => milliseconds(work);
}

/**
 * Runs the subjects round-robin, so that load spikes affect all alike. The first round is a
 * warm-up.
 * @param subjects each runs once and returns its time in ms
 * @returns each median, in ms
 */
export function mediansInTurn<Name extends string>(
  subjects: Readonly<Record<Name, () => number>>,
  rounds: number,
): Readonly<Record<Name, number>> {
  const names = Object.keys(subjects) as Name[];
  const times = new Map<Name, number[]>(names.map((name) => [name, []]));
  for (let round = isTrial ? 0 : -1; round < (isTrial ? 1 : rounds); round++) {
    for (const name of names) {
      const ms = subjects[name]();
      if (round >= 0) times.get(name)!.push(ms);
    }
  }
  return Object.fromEntries(names.map((name) => [name, median(times.get(name)!)])) as Record<
    Name,
    number
  >;
}
