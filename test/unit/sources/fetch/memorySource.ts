import type {
  EventPage,
  LogSource,
  StreamReadOptions,
} from '../../../../src/sources/model/logSource';
import type { StoredEvent } from '../../../../src/sources/model/logGroup';
import { allTime } from '../../../../src/sources/model/timeRange';

/** An in-memory stream, ordered as in CloudWatch: by time, then by arrival. */
export class MemorySource implements LogSource {
  private events: (StoredEvent & { readonly arrival: number })[] = [];
  private arrivals = 0;
  /** Pages requested. */
  requestCount = 0;
  /** Called before each page. Throw to fail the request. */
  beforePage: (requestCount: number) => void | Promise<void> = () => undefined;

  constructor(
    events: readonly StoredEvent[],
    /** Events per page. */
    private readonly pageSize: number,
  ) {
    this.add(events);
  }

  /** Deletes the events before a time, in Unix ms. */
  expire(beforeMs: number): void {
    this.events = this.events.filter(({ timestamp }) => timestamp >= beforeMs);
  }

  add(events: readonly StoredEvent[]): void {
    for (const event of events) this.events.push({ ...event, arrival: this.arrivals++ });
    this.events.sort(
      (one, other) => one.timestamp - other.timestamp || one.arrival - other.arrival,
    );
  }

  // oxlint-disable-next-line require-yield, typescript/require-await -- not what is tested
  async *clusters(): AsyncIterable<never> {
    throw new Error('The clusters were asked for.');
  }

  // oxlint-disable-next-line require-yield, typescript/require-await -- as above
  async *streams(): AsyncIterable<never> {
    throw new Error('The streams were asked for.');
  }

  async *read(
    _stream: unknown,
    { direction, range = allTime, from, pageEvents = Infinity, signal }: StreamReadOptions,
  ): AsyncIterable<EventPage> {
    let token = from;
    for (;;) {
      this.requestCount++;
      await this.beforePage(this.requestCount);
      signal?.throwIfAborted();
      const page = this.page(direction, range, token, Math.min(this.pageSize, pageEvents));
      const next = page.next === token ? undefined : page.next;
      yield { ...page, next };
      if (next === undefined) return;
      token = next;
    }
  }

  private page(
    direction: StreamReadOptions['direction'],
    { from, to }: { readonly from: number; readonly to: number },
    token: string | undefined,
    size: number,
  ): EventPage {
    const [time = 0, arrival = 0] = token?.split('/').map(Number) ?? [];
    const open = this.events.filter((event) => {
      if (event.timestamp < from || event.timestamp >= to) return false;
      if (token === undefined) return true;
      const order = event.timestamp - time || event.arrival - arrival;
      return direction === 'older' ? order < 0 : order > 0;
    });
    const taken = direction === 'older' ? open.slice(-size) : open.slice(0, size);
    const edge = direction === 'older' ? taken[0] : taken.at(-1);
    return {
      events: taken.map(({ timestamp, message }) => ({ timestamp, message })),
      next: edge === undefined ? (token ?? '0/-1') : `${edge.timestamp}/${edge.arrival}`,
    };
  }
}
