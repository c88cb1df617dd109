import type { Steps } from '../../../log/collections/slices';
import { getOrAdd } from '../../../log/collections/maps';
import { inBatches } from '../../../log/collections/batches';
import type { ClientLog, MixedValues } from '../../../log/client/clientLog';
import { type CountedValues, findMostFrequent } from '../columns/valueCounts';

/** A few milliseconds if every value is new. */
const valuesPerStep = 8192;

/** Interns the key handles or HSM addresses of client rows, for counting. Most follow from a row's kind. */
export class ClientValueColumn {
  /** By number; 0 stands for none. */
  private readonly values = [''];
  private readonly kindValues: number[] = [];
  /** For kinds whose rows differ in value: the position of each row that has one, and the value's number. */
  private readonly positions: number[] = [];
  private readonly rowValues: number[] = [];

  /** @param positions by row, counted through all logs */
  *fill(
    logs: readonly { readonly log: ClientLog }[],
    field: keyof MixedValues,
    positions: Uint32Array,
  ): Steps<void> {
    const numbers = new Map([['', 0]]);
    const numberOf = (value = ''): number =>
      getOrAdd(numbers, value, () => this.values.push(value) - 1);
    let start = 0;
    for (const { log } of logs) {
      for (const sample of log.samples) this.kindValues.push(numberOf(sample[field]));
      const { rows, values } = log.mixedValues[field];
      const add = (from: number, to: number): void => {
        for (let at = from; at < to; at++) {
          this.positions.push(positions[start + (rows[at] ?? 0)] ?? 0);
          this.rowValues.push(numberOf(values[at]));
        }
      };
      yield* inBatches(0, rows.length, add, valuesPerStep);
      start += log.length;
    }
  }

  /**
   * @param counts the found rows by kind
   * @param found 1 or 0 by position; undefined if all are found
   * @param isWanted selects values to list even if they are not among the most frequent
   */
  count(
    counts: Uint32Array,
    found: Uint8Array | undefined,
    isWanted?: (value: string) => boolean,
  ): CountedValues {
    const sums = new Uint32Array(this.values.length);
    const add = (number: number, count = 1): void => {
      sums[number] = (sums[number] ?? 0) + count;
    };
    this.kindValues.forEach((number, kind) => add(number, counts[kind]));
    this.rowValues.forEach((number, at) => add(number, found?.[this.positions[at] ?? 0]));
    const { numbers, all } = findMostFrequent(sums);
    const listed = new Set(numbers);
    if (isWanted !== undefined && all > listed.size) {
      this.values.forEach((value, number) => {
        if (number > 0 && sums[number] !== 0 && isWanted(value)) listed.add(number);
      });
    }
    return {
      values: [...listed].map((number) => [this.values[number] ?? '', sums[number] ?? 0]),
      all,
    };
  }
}
