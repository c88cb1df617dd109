import * as l10n from '@vscode/l10n';
import { unreadMessages } from '../../sources/fetch/fetchMessages';
import type { RangeRead } from '../../sources/fetch/rangeReader';
import { HumanError } from '../../sources/humanError';
import { allTime } from '../../sources/model/timeRange';
import type { MsRange } from '../../log/time/units';
import { FetchedLog } from './fetchedLog';
import { joinMessages } from '../../sources/model/storedEvents';

/** A time range of a stream, read as a whole. */
export class FetchedTimeRange extends FetchedLog {
  text = '';
  eventCount = 0;
  protected firstMs = Infinity;

  /** Includes events before the range, so that checks do not mistake its start for the stream's. */
  get hasOlder(): boolean {
    return this.range.from > 0 || this.missing !== undefined;
  }

  /** A range never grows past its start. */
  loadOlder(): Promise<number> {
    return Promise.resolve(0);
  }

  /** Retries what is missing and picks up late events. */
  loadNewer(cancelled?: AbortSignal): Promise<number> {
    return this.enqueue(cancelled, (signal) => this.read(signal));
  }

  fetchAgain(part: MsRange, cancelled?: AbortSignal): Promise<number> {
    return this.enqueue(cancelled, async (signal) => {
      const before = this.eventCount;
      const { failure, isTooLong } = await this.read(signal, part);
      if (failure !== undefined) throw failure;
      if (isTooLong && this.eventCount === before) {
        throw new HumanError(
          l10n.t(
            'The gap could not be checked: this range is more than one document holds. Open a shorter range around it.',
          ),
        );
      }
    });
  }

  close(): void {
    // Nothing to forget: a range is restored from its URI alone.
  }

  protected loadFirst(signal: AbortSignal): Promise<unknown> {
    return this.read(signal);
  }

  private get range(): MsRange {
    return this.address.range ?? allTime;
  }

  private async read(signal: AbortSignal, again?: MsRange): Promise<RangeRead> {
    const read = await this.readRange(this.range, signal, again);
    const { events, unread, failure } = read;
    // A cancelled or failed fetch takes no events away.
    if (events.length < this.eventCount) {
      signal.throwIfAborted();
      if (failure !== undefined) throw failure;
    }
    // Show the error rather than an empty document.
    const [first] = unread;
    if (events.length === 0 && first?.reason !== undefined) throw first.reason;
    [this.missing] = unreadMessages(unread);
    this.text = joinMessages(events);
    this.eventCount = events.length;
    this.firstMs = events[0]?.timestamp ?? Infinity;
    this.touch();
    return read;
  }
}
