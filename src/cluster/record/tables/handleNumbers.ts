import { joinHalves, type ExactNumber } from '../../../log/text/exactNumber';
import { IntegerList, none } from './columns';

/** 2^32 divided by the golden ratio: the multiplier of Fibonacci hashing. */
const golden = 0x9e3779b1;

/**
 * Assigns consecutive numbers to key handles. A hash table in typed arrays, because a `Map` would
 * keep a `bigint` for each long handle.
 */
export class HandleNumbers {
  private readonly highs = new IntegerList();
  private readonly lows = new IntegerList();
  /** The next number in the same bucket. */
  private readonly next = new IntegerList();
  private buckets = new Int32Array(16).fill(none);

  get length(): number {
    return this.lows.length;
  }

  handle(number: number): ExactNumber {
    return joinHalves(this.highs.at(number) >>> 0, this.lows.at(number) >>> 0);
  }

  /** The number of a handle, or `none`. */
  find(handle: ExactNumber): number {
    const high = highOf(handle);
    const low = lowOf(handle);
    let number = this.buckets[this.bucketOf(high, low)] ?? none;
    while (number !== none && (this.lows.at(number) !== low || this.highs.at(number) !== high)) {
      number = this.next.at(number);
    }
    return number;
  }

  /** The number of a handle. A new handle gets the next one. */
  numberOf(handle: ExactNumber): number {
    const known = this.find(handle);
    if (known !== none) return known;
    const { length } = this;
    if (length === this.buckets.length) {
      this.buckets = new Int32Array(4 * length).fill(none);
      for (let number = 0; number < length; number++) this.link(number);
    }
    this.highs.add(highOf(handle));
    this.lows.add(lowOf(handle));
    this.link(length);
    return length;
  }

  private link(number: number): void {
    const bucket = this.bucketOf(this.highs.at(number), this.lows.at(number));
    this.next.set(number, this.buckets[bucket] ?? none);
    this.buckets[bucket] = number;
  }

  /** Consecutive handles get adjacent buckets, for cache locality. */
  private bucketOf(high: number, low: number): number {
    const mask = this.buckets.length - 1;
    const block = Math.imul((low >>> 8) ^ Math.imul(high, golden), golden) >>> Math.clz32(mask);
    return (block + (low & 0xff)) & mask;
  }
}

function highOf(handle: ExactNumber): number {
  return (typeof handle === 'number' ? handle / 2 ** 32 : Number(handle >> 32n)) | 0;
}

function lowOf(handle: ExactNumber): number {
  return typeof handle === 'number' ? handle | 0 : Number(BigInt.asIntN(32, handle));
}
