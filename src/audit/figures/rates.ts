/** A time series in ascending order. Times are Unix ms. */
export interface Points {
  readonly times: readonly number[];
  readonly values: readonly number[];
}

/**
 * Converts a counter to a rate per second. A decrease means that the counter was reset, so that
 * point is skipped.
 */
export function rates({ times, values }: Points): Points {
  const rateTimes: number[] = [];
  const rateValues: number[] = [];
  for (let index = 1; index < times.length; index++) {
    const seconds = ((times[index] ?? 0) - (times[index - 1] ?? 0)) / 1000;
    const grown = (values[index] ?? 0) - (values[index - 1] ?? 0);
    if (grown < 0 || seconds <= 0) continue;
    rateTimes.push(times[index] ?? 0);
    rateValues.push(grown / seconds);
  }
  return { times: rateTimes, values: rateValues };
}
