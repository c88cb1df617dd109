import * as l10n from '@vscode/l10n';
import { unreadMessages } from '../../sources/fetch/fetchMessages';
import type { RangeRead } from '../../sources/fetch/rangeReader';
import { HumanError } from '../../sources/humanError';
import type { LogSource } from '../../sources/logSource';
import type { TimeRange } from '../../sources/timeRange';
import { eventTexts, type FetchedLog } from './fetchedLog';
import type { StreamAddress } from './streamAddress';
import type { ReadRange } from './streamStore';

/** A time range of a stream, read as a whole. */
export class FetchedRange implements FetchedLog {
  private shown = '';
  private count = 0;
  private notRead: string | undefined;
  private loading: Promise<unknown> = Promise.resolve();
  private loaded = false;
  private origin: LogSource | undefined;
  readonly isRange = true;
  changed = 0;

  /**
   * @param source resolves the connection on demand
   * @param clock Unix ms
   */
  constructor(
    readonly address: StreamAddress & { readonly range: TimeRange },
    private readonly source: () => LogSource,
    private readonly readRange: ReadRange,
    private readonly clock: () => number,
  ) {}

  get text(): string {
    return this.shown;
  }

  get eventCount(): number {
    return this.count;
  }

  get missing(): string | undefined {
    return this.notRead;
  }

  /** Includes events before the range, so that checks do not mistake its start for the stream's. */
  get hasOlder(): boolean {
    return this.address.range.from > 0 || this.notRead !== undefined;
  }

  get isOutdated(): boolean {
    try {
      return this.origin !== this.source();
    } catch {
      return true; // the connection was removed; the next fetch reports that
    }
  }

  load(signal?: AbortSignal): Promise<void> {
    return this.enqueue(async () => {
      if (this.loaded) return;
      await this.read(signal);
      this.loaded = true;
    });
  }

  /** A range never grows past its start. */
  loadOlder(): Promise<number> {
    return Promise.resolve(0);
  }

  /** Retries what is missing and picks up late events. */
  loadNewer(signal?: AbortSignal): Promise<number> {
    return this.enqueue(async () => {
      const before = this.count;
      await this.read(signal);
      return this.count - before;
    });
  }

  fetchAgain(part: TimeRange, signal?: AbortSignal): Promise<number> {
    return this.enqueue(async () => {
      const before = this.count;
      const { failure, isTooLong } = await this.read(signal, part);
      if (failure !== undefined) throw failure;
      if (isTooLong && this.count === before) {
        throw new HumanError(
          l10n.t(
            'The gap could not be checked: this range is more than one document holds. Open a shorter range around it.',
          ),
        );
      }
      return this.count - before;
    });
  }

  close(): void {
    // Nothing to forget: a range is restored from its URI alone.
  }

  private enqueue<Result>(fetch: () => Promise<Result>): Promise<Result> {
    const turn = this.loading.then(fetch);
    this.loading = turn.catch(() => undefined); // the caller sees the error; the queue continues
    return turn;
  }

  private async read(
    signal: AbortSignal | undefined,
    again?: TimeRange,
  ): Promise<Pick<RangeRead, 'failure' | 'isTooLong'>> {
    const { connection, logGroup, stream, range } = this.address;
    const source = (this.origin = this.source());
    const { events, failure, isTooLong, unread } = await this.readRange(connection, {
      source,
      stream: { cluster: { logGroup, name: logGroup, arn: undefined }, name: stream },
      range,
      ...(again !== undefined && { again }),
      ...(signal !== undefined && { signal }),
    });
    // Show the error rather than an empty document.
    const [first] = unread;
    if (events.length === 0 && first?.reason !== undefined) throw first.reason;
    [this.notRead] = unreadMessages(unread);
    this.shown = eventTexts(events);
    this.count = events.length;
    this.changed = Math.max(this.clock(), this.changed + 1);
    return { failure, isTooLong };
  }
}
