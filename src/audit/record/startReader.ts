import { EventReader } from './eventReader';
import type { RecordLog } from './recordLog';

/** Reads the events of a log, each with the start of the HSM that wrote it. Looks up each start once. */
export class StartReader<Start> {
  readonly fields = new EventReader();
  /** By the stream that wraps an event, and the table's `startKey`. */
  private readonly known = new Map<string | undefined, Map<string, Start>>();
  private last: Start | undefined;
  private lastKey: string | undefined;
  private lastStream: string | undefined;

  /** @param find is called with the first row that is asked of each start */
  constructor(
    private readonly log: RecordLog,
    private readonly find: (row: number) => Start,
  ) {}

  moveTo(row: number): this {
    this.fields.moveTo(this.log.table, row);
    return this;
  }

  get start(): Start | undefined {
    const { startKey, row } = this.fields;
    const stream = this.log.streamOf?.(row);
    if (startKey !== this.lastKey || stream !== this.lastStream) {
      this.last = this.lookUp(stream, startKey);
    }
    // Also where they are equal: the same string object compares faster.
    this.lastKey = startKey;
    this.lastStream = stream;
    return this.last;
  }

  private lookUp(stream: string | undefined, key: string): Start | undefined {
    let starts = this.known.get(stream);
    if (starts === undefined) this.known.set(stream, (starts = new Map<string, Start>()));
    if (starts.has(key)) return starts.get(key);
    const start = this.find(this.fields.row);
    starts.set(key, start);
    return start;
  }
}
