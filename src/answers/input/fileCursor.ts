import { compareKeys, orderKey, type BatchRun, type OrderKey } from './timeOrder';

/** The merge's position in one file. */
export class FileCursor {
  private runs: readonly BatchRun[] = [];
  private at = 0;
  private row = 0;
  isDone = false;

  /**
   * @param key the key of the next event
   * @param index the file's position, which breaks ties
   * @param source the file's events in order, read lazily. No run is empty, nor any list of them.
   */
  constructor(
    private key: OrderKey,
    private readonly index: number,
    private readonly source: AsyncIterator<readonly BatchRun[], void>,
  ) {}

  isBefore(other: FileCursor): boolean {
    return (compareKeys(this.key, other.key) || this.index - other.index) < 0;
  }

  /** Whether `fill` must be awaited before the next run. */
  get isEmpty(): boolean {
    return this.at === this.runs.length;
  }

  /**
   * Takes buffered events that precede the other cursor's next one. Undefined if none are buffered.
   */
  nextRun(other: FileCursor | undefined): BatchRun | undefined {
    const run = this.runs[this.at];
    if (run === undefined) return undefined;
    const { batch, to } = run;
    const from = this.row;
    do {
      if (++this.row === to) {
        this.moveTo(this.at + 1);
        return { batch, from, to };
      }
      this.key = orderKey(batch, this.row, this.key);
    } while (
      other === undefined ||
      this.isBefore(other) ||
      Number.isNaN(batch.timeUsecs(this.row))
    );
    return { batch, from, to: this.row };
  }

  /** Reads the next events, or reaches the end of the file. */
  async fill(): Promise<void> {
    const { done, value } = await this.source.next();
    this.isDone = done === true;
    this.runs = value ?? [];
    this.moveTo(0);
  }

  /** Closes the file before its end. */
  async close(): Promise<void> {
    await this.source.return?.();
  }

  private moveTo(at: number): void {
    const run = this.runs[(this.at = at)];
    if (run !== undefined) this.key = orderKey(run.batch, (this.row = run.from), this.key);
  }
}
