/** A small cache that evicts the least recently used value. */
export class LruCache<Value> {
  /** Ordered from least to most recently used. */
  private readonly values = new Map<string, Value>();

  constructor(private readonly capacity: number) {}

  get(key: string): Value | undefined {
    const value = this.values.get(key);
    if (value !== undefined) this.set(key, value);
    return value;
  }

  set(key: string, value: Value): void {
    this.values.delete(key);
    this.values.set(key, value);
    for (const old of [...this.values.keys()].slice(0, -this.capacity)) this.values.delete(old);
  }

  delete(key: string): void {
    this.values.delete(key);
  }
}
