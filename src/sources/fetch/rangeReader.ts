import * as l10n from '@vscode/l10n';
import type { Clock } from '../clock';
import { inOrder } from '../eventOrder';
import { HumanError } from '../humanError';
import type { LogSource } from '../logSource';
import type { StoredEvent, StreamName } from '../logGroup';
import type { Spool } from '../spool/spool';
import type { StreamSpool } from '../spool/streamSpool';
import type { TimeRange } from '../timeRange';
import type { CoveredRange } from './gap';
import { isFileGone } from '../spool/spoolFiles';
import { RangeFetch, type FetchProgress, type Unread } from './rangeFetch';

/** VS Code does not expose documents over 50 MB to extensions. */
const maxCharacters = 48_000_000;

export interface RangeReadOptions {
  readonly source: LogSource;
  readonly stream: StreamName;
  /** Cache key that identifies the account and stream. */
  readonly key: readonly string[];
  readonly range: TimeRange;
  /** A part to refetch even if cached. */
  readonly again?: TimeRange;
  /** Aborts requests immediately. Fetched events are kept. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: FetchProgress) => void;
}

/** A page read elsewhere, with all events of its range. */
export interface KeptPage extends CoveredRange {
  readonly stream: StreamName;
  readonly key: readonly string[];
  /** Request time by the service's clock, in Unix ms. */
  readonly readAt: number;
}

export interface RangeRead {
  /** Oldest first. */
  readonly events: readonly StoredEvent[];
  readonly unread: readonly Unread[];
  /** Why the fetch failed, even if cached events cover the range. */
  readonly failure: HumanError | undefined;
  /** Whether the range was too large for a document. `unread` lists what is missing. */
  readonly isTooLong: boolean;
}

/** Reads time ranges of streams, using the spool as a cache. */
export class RangeReader {
  /** @param random in [0, 1) */
  constructor(
    private readonly spool: Spool,
    private readonly clock: Clock,
    private readonly random: () => number,
  ) {}

  /** Caches a page that was read elsewhere. Throws spool errors. */
  async keep({ events, key, range, readAt }: KeptPage): Promise<void> {
    const add = async (spool: StreamSpool): Promise<void> => {
      await spool.add(inOrder(events), range, readAt);
      await this.spool.sweep(spool);
      await this.spool.makeRoom();
    };
    await this.spool.use(key, add, range);
  }

  /** Throws only spool errors. Fetch errors are reported in `unread`. */
  read(options: RangeReadOptions): Promise<RangeRead> {
    return this.spool.use(options.key, (spool) => this.readInto(spool, options), options.range);
  }

  private async readInto(
    spool: StreamSpool,
    { again, source, stream, range, signal, onProgress }: RangeReadOptions,
  ): Promise<RangeRead> {
    const { clock, random } = this;
    const overflow = new AbortController();
    const fetching = new RangeFetch({
      source,
      streams: [{ stream, spool }],
      range,
      again,
      spool: this.spool,
      clock,
      random,
      signal: AbortSignal.any([overflow.signal, ...(signal ? [signal] : [])]),
    });
    for await (const progress of fetching.run()) {
      onProgress?.(progress);
      if (progress.characters > maxCharacters) overflow.abort();
    }
    const { unread: missing, events, cutAt } = await shown(fetching, spool, range);
    // Cleanup writes too and can fail on a full disk, but we already have the result.
    await this.spool.sweep(spool).catch(() => undefined);
    const { failure } = fetching;
    const isTooLong = overflow.signal.aborted || cutAt !== undefined;
    if (!isTooLong) return { events, unread: missing, failure, isTooLong };
    // The range was read at several points at once, so report each gap.
    const reason = tooLong();
    const end = cutAt ?? range.to;
    const unread = missing
      .filter(({ range: { from } }) => from < end)
      .map((part) => ({ ...part, reason: part.reason ?? reason }));
    if (cutAt !== undefined) unread.push({ stream, range: { from: cutAt, to: range.to }, reason });
    return { events, unread, failure, isTooLong };
  }
}

interface Shown {
  readonly events: readonly StoredEvent[];
  /** Time of the first event that does not fit in a document, in Unix ms. */
  readonly cutAt: number | undefined;
}

/** Takes a consistent snapshot of events and gaps, as others may be writing to the stream. */
async function shown(
  fetching: RangeFetch,
  spool: StreamSpool,
  range: TimeRange,
): Promise<Shown & Pick<RangeRead, 'unread'>> {
  const here = async (): Promise<Shown & Pick<RangeRead, 'unread'>> => {
    const { unread } = fetching;
    return { unread, ...(await fitting(spool.events(range))) };
  };
  try {
    return await here();
  } catch (error) {
    if (!isFileGone(error)) throw error;
    // Another window evicted a segment.
    await spool.refresh();
    return here();
  }
}

/** As many events as a document can show. */
async function fitting(batches: AsyncIterable<readonly StoredEvent[]>): Promise<Shown> {
  const events: StoredEvent[] = [];
  let characters = 0;
  for await (const batch of batches) {
    for (const event of batch) {
      characters += event.message.length;
      if (characters > maxCharacters) return { events, cutAt: event.timestamp };
      events.push(event);
    }
  }
  return { events, cutAt: undefined };
}

function tooLong(): HumanError {
  return new HumanError(
    l10n.t('The range has more than the 48 MB that a document can show. Choose a shorter one.'),
  );
}
