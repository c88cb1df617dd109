import { growArray } from '../../../log/collections/typedArrays';

/**
 * Interns tuples of five signed 32-bit integers as numbers from 0. There is one lookup per event,
 * and a `Map` is several times slower.
 */
export class TupleInterner {
  private values = new Int32Array(width * 64);
  /** Open-addressing hash table: the tuple's number plus 1, or 0 for an empty slot. */
  private slots = new Int32Array(256);
  private count = 0;

  intern(a: number, b: number, c: number, d: number, e: number): number {
    const { slots, values } = this;
    const last = slots.length - 1;
    let slot = hash(a, b, c, d, e) & last;
    for (let found = slots[slot] ?? 0; found !== 0; found = slots[slot] ?? 0) {
      const at = (found - 1) * width;
      if (
        values[at] === a &&
        values[at + 1] === b &&
        values[at + 2] === c &&
        values[at + 3] === d &&
        values[at + 4] === e
      ) {
        return found - 1;
      }
      slot = (slot + 1) & last;
    }
    this.add(slot, a, b, c, d, e);
    return this.count - 1;
  }

  private add(slot: number, ...combination: readonly number[]): void {
    if ((this.count + 1) * width > this.values.length)
      this.values = growArray(this.values, this.values.length * 2);
    this.values.set(combination, this.count * width);
    this.slots[slot] = ++this.count;
    if (this.count * 2 > this.slots.length) this.widen();
  }

  private widen(): void {
    const slots = new Int32Array(this.slots.length * 4);
    const last = slots.length - 1;
    const { values } = this;
    for (let number = 0; number < this.count; number++) {
      const [a = 0, b = 0, c = 0, d = 0, e = 0] = values.subarray(number * width);
      let slot = hash(a, b, c, d, e) & last;
      while (slots[slot] !== 0) slot = (slot + 1) & last;
      slots[slot] = number + 1;
    }
    this.slots = slots;
  }
}

const width = 5;

function hash(a: number, b: number, c: number, d: number, e: number): number {
  const sum =
    Math.imul(a, 0x2c1b3c6d) ^
    Math.imul(b, 0x297a2d39) ^
    Math.imul(c, 0x27d4eb2f) ^
    Math.imul(d, 0x165667b1) ^
    Math.imul(e, 0x7feb352d);
  return sum ^ (sum >>> 16);
}
