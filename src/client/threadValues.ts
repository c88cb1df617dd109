/** Up to this many threads keep their entry without a value: a `Map` that shrinks is rebuilt. */
const fewThreads = 64;

/** A value for each of the latest threads, by `threadKey`. Asking for one that is absent costs next to nothing. */
export class ThreadValues<Value> {
  private readonly values = new Map<number, { value: Value | undefined }>();
  /** The number of values by `slotOf` their thread. */
  private readonly counts = new Uint16Array(32);

  /** @param most beyond this many threads, the oldest is forgotten */
  constructor(private readonly most: number) {}

  mayHave(thread: number): boolean {
    return this.counts[slotOf(thread)] !== 0;
  }

  /** @param thread has no value */
  put(thread: number, value: Value): void {
    const { values } = this;
    this.count(thread, 1);
    const entry = values.get(thread);
    if (entry === undefined) values.set(thread, { value });
    else entry.value = value;
    if (values.size > this.most) this.take(values.keys().next().value ?? 0);
  }

  /** Removes and returns a thread's value. */
  take(thread: number): Value | undefined {
    const entry = this.values.get(thread);
    if (entry === undefined) return undefined;
    const { value } = entry;
    entry.value = undefined;
    if (value !== undefined) this.count(thread, -1);
    if (this.values.size > fewThreads) this.values.delete(thread);
    return value;
  }

  private count(thread: number, change: number): void {
    this.counts[slotOf(thread)] = (this.counts[slotOf(thread)] ?? 0) + change;
  }
}

function slotOf(thread: number): number {
  return Math.imul(thread, 0x9e3779b1) >>> 27;
}
