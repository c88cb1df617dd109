import { EventReader } from './eventReader';
import type { RecordLog } from '../recordLog';

/** A boot whose sequence numbers restart at `since`. Its later events count as a separate boot. */
interface Renumbered<Start> {
  readonly renumbered: { readonly since: number; readonly start: Start } | undefined;
}

/** Reads events together with their HSM boot, caching the lookup of each boot. */
export class StartReader<Start extends Renumbered<Start> | undefined> {
  /** By the container's stream, then by `bootKey`. */
  private readonly known = new Map<string | undefined, Map<string, Start>>();
  private last: Start | undefined;
  private lastKey: string | undefined;
  private lastStream: string | undefined;

  /** @param find called once per boot, with the first row requested */
  constructor(
    private readonly log: RecordLog,
    private readonly find: (row: number) => Start,
    readonly fields = new EventReader(),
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
    // Assigned even if equal: identical string objects compare faster.
    this.lastKey = startKey;
    this.lastStream = stream;
    let start = this.last;
    while (start?.renumbered && this.fields.time >= start.renumbered.since)
      ({ start } = start.renumbered);
    return start;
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
