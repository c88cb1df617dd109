import { mkdir } from 'node:fs/promises';
import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { isoTime } from '../../log/time/moments';
import { sequenceOf } from '../eventOrder';
import { HumanError } from '../humanError';
import type { Cluster, KnownStream, LogStream, StoredEvent } from '../logGroup';
import { diskSpool } from '../spool/spool';
import { cacheFolder } from '../spool/spoolFiles';
import type { StreamSpool } from '../spool/streamSpool';
import { allTime, endOfTime, type TimeRange } from '../timeRange';
import { mergedEvents, type StreamEvent } from './eventMerge';
import type { FetchTarget } from './lanePlan';
import { lateParts, maxLateMs } from './lateParts';
import { type FetchOptions, RangeFetch, type Unread } from './rangeFetch';
import { type DeletedStream, identityOf, StreamFolders } from './streamFolders';

export interface CacheOptions extends Pick<
  FetchOptions,
  'source' | 'clock' | 'random' | 'signal' | 'onTrouble'
> {
  readonly folder: string;
  /** The region and every endpoint that is set, which begin each stream's `alias` in the cache. */
  readonly key: readonly string[];
  readonly cluster: Cluster;
  /** The streams to read, and all that the log group has. */
  readonly streams: readonly KnownStream[];
  readonly listed: readonly LogStream[];
  /** How far back cached events are fetched again; by default as far as events can be late. */
  readonly refetchMs?: number | undefined;
  /** Receives what is wrong, but does not end the reading. */
  readonly tell: (sentence: string) => void;
}

interface CachedStream extends FetchTarget {
  /** The last event that was cached before this run, if it has expired. */
  expired?: StoredEvent;
}

/** A time in which a stream's events expired before the cache could fetch them. Unix ms. */
export interface Lapse extends TimeRange {
  readonly stream: string;
}

/** Reads whole streams through a spool that stays on disk, and fetches only what it lacks. */
export class CachedStreams {
  /** What could not be read. Valid once `events` has finished. */
  unread: readonly Unread[] = [];
  readonly lapses: Lapse[] = [];
  deleted: readonly DeletedStream[] = [];

  constructor(private readonly options: CacheOptions) {}

  /**
   * Yields all events, oldest first.
   * @throws HumanError if the cache cannot be used or brought up to date
   */
  async *events(): AsyncGenerator<readonly StreamEvent[], void, undefined> {
    const { folder } = this.options;
    try {
      yield* this.read(path.resolve(folder, cacheFolder));
    } catch (cause) {
      const { code, syscall } = Object(cause) as NodeJS.ErrnoException;
      if (syscall === undefined) throw cause;
      throw new HumanError(
        l10n.t(
          'The cache in {0} cannot be used ({1}). Check the folder, or choose another.',
          printable(folder, 1024),
          String(code),
        ),
        undefined,
        { cause },
      );
    }
  }

  private async *read(folder: string): AsyncGenerator<readonly StreamEvent[], void, undefined> {
    const {
      source,
      cluster,
      clock,
      key,
      streams,
      listed,
      tell,
      refetchMs = maxLateMs,
    } = this.options;
    // A shorter time leaves the unlikely places to a later, full reading.
    const isFull = refetchMs >= maxLateMs;
    // Logs name users, and a client's may hold a password.
    await mkdir(folder, { recursive: true, mode: 0o700 });
    const disk = diskSpool(folder, () => Infinity);
    const alias = (stream: KnownStream) => [...key, cluster.logGroup, ...identityOf(stream)];
    const folders = await StreamFolders.of(disk, { source, cluster, alias });
    if (streams.some((stream) => folders.isElsewhere(stream)))
      tell(
        l10n.t(
          'This log group was cached through another endpoint of CloudWatch Logs, so it is fetched again. To read its expired events, use that endpoint.',
        ),
      );
    const fetch = async (targets: readonly FetchTarget[]): Promise<void> => {
      const fetching = new RangeFetch({
        ...this.options,
        streams: targets,
        range: allTime,
        spool: disk,
      });
      for await (const _ of fetching.run());
      this.options.signal?.throwIfAborted();
      this.unread = fetching.unread;
      // The cache covers the part that failed, but may lack its late events.
      if (fetching.failure !== undefined && this.unread.length === 0) throw fetching.failure;
    };

    const cached: CachedStream[] = [];
    const grown = new Map<CachedStream, number>();
    let damaged = 0;
    for (const stream of streams) {
      const { lastIngestionTime = 0 } = stream;
      const spool = await disk.openFolder(await folders.folderOf(stream));
      damaged += await spool.removeDamaged();
      const late = await lateParts(stream, spool, allTime, { refetchMs, isThorough: true });
      const { topUps } = late;
      const last = await spool.lastTime(endOfTime);
      const onExpired = (event: StoredEvent): void => {
        if (event.timestamp === last) one.expired = event;
      };
      const one: CachedStream = { stream, spool, ...late, onExpired };
      cached.push(one);
      if (isFull && topUps !== undefined && lastIngestionTime > spool.readAt(endOf(allTime))) {
        grown.set(one, await count(spool, topUps));
      }
    }
    if (damaged > 0) tell(l10n.t('Part of the cache is damaged, so it is fetched again.'));
    await fetch(cached);

    // A stream got events that are in none of the likely places.
    const unexplained: FetchTarget[] = [];
    for (const [one, before] of grown) {
      if ((await count(one.spool, one.topUps ?? [])) > before) continue;
      unexplained.push({ ...one, finalBefore: 0, topUps: [{ ...allTime, eventBefore: 0 }] });
    }
    if (unexplained.length > 0 && this.unread.length === 0) await fetch(unexplained);

    for (const one of cached) await this.label(one, folders);
    this.deleted = await folders.deleted(listed, clock.now());
    yield* mergedEvents(cached, allTime);
    // Cleanup can fail on a full disk or beside another run, but the result is already out.
    for (const { spool } of cached) await disk.sweep(spool).catch(() => undefined);
  }

  private async label(
    { stream, spool, expired }: CachedStream,
    folders: StreamFolders,
  ): Promise<void> {
    const { name } = stream;
    const lapse =
      expired && this.unread.length === 0 ? await lapseAfter(expired, spool) : undefined;
    const lapses = await folders.label(path.basename(spool.folder), stream, lapse);
    for (const { from, to } of lapses) {
      this.lapses.push({ stream: name, from, to });
      this.options.tell(
        l10n.t(
          'The events of {0} between {1} and {2} expired before they were cached. Fill the cache more often than events expire.',
          printable(name, 64),
          isoTime(from),
          isoTime(to),
        ),
      );
    }
  }
}

/** The time from an event to the next, if sequence numbers are missing between them. */
async function lapseAfter(event: StoredEvent, spool: StreamSpool): Promise<TimeRange | undefined> {
  const from = event.timestamp;
  const sequence = sequenceOf(event);
  for await (const [next] of spool.events({ ...allTime, from: from + 1 })) {
    if (next === undefined) continue;
    const isNext = sequence === undefined || sequenceOf(next) === sequence + 1n;
    return isNext ? undefined : { from, to: next.timestamp };
  }
  return undefined;
}

/** The last millisecond of a range. */
function endOf({ to }: TimeRange): TimeRange {
  return { from: to - 1, to };
}

async function count(spool: StreamSpool, ranges: readonly TimeRange[]): Promise<number> {
  let sum = 0;
  for (const range of ranges) for await (const events of spool.events(range)) sum += events.length;
  return sum;
}
