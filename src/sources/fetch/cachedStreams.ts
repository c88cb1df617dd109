import { randomUUID } from 'node:crypto';
import { mkdir, readdir } from 'node:fs/promises';
import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { isoTime } from '../../log/time/moments';
import { accountOf } from '../cloudwatch/arn';
import { sequenceOf } from '../eventOrder';
import { HumanError } from '../humanError';
import type { Cluster, LogStream, StoredEvent } from '../logGroup';
import { diskSpool, folderName } from '../spool/spool';
import { nodeSpoolFiles } from '../spool/spoolFiles';
import { StreamSpool } from '../spool/streamSpool';
import { allTime, type TimeRange } from '../timeRange';
import { mergedEvents, type StreamEvent } from './eventMerge';
import type { FetchTarget } from './lanePlan';
import { lateParts, maxLateMs } from './lateParts';
import { type FetchOptions, RangeFetch, type Unread } from './rangeFetch';
import { readLabel, writeLabel } from './streamLabel';

/** The spool removes leftover files, so it gets a folder that holds nothing of the user's. */
const ownFolder = 'cloudhsm-logs-cache';

export interface CacheOptions extends Pick<
  FetchOptions,
  'source' | 'clock' | 'random' | 'signal' | 'onTrouble'
> {
  readonly folder: string;
  /** Identifies the service that is asked. A stream's ARN identifies its account and region. */
  readonly key: readonly string[];
  readonly cluster: Cluster;
  /** The streams to read, and all that the log group has. */
  readonly streams: readonly LogStream[];
  readonly listed: readonly LogStream[];
  /** How far back cached events are fetched again; by default as far as events can be late. */
  readonly refetchMs?: number | undefined;
  /** Receives what is wrong, but does not end the reading. */
  readonly tell: (sentence: string) => void;
}

interface CachedStream extends FetchTarget {
  readonly stream: LogStream;
  /** The last event that was cached before this run, if it has expired. */
  expired?: StoredEvent;
}

/** A time in which a stream's events expired before the cache could fetch them. Unix ms. */
export interface Lapse extends TimeRange {
  readonly stream: string;
}

/** A stream that the cache has, and the log group no longer does. */
export interface DeletedStream {
  readonly stream: string;
  readonly sentence: string;
  /** Whether the retention period shows that it had no events left. */
  readonly hasExpired: boolean;
}

/** Reads whole streams through a spool that stays on disk, and fetches only what it lacks. */
export class CachedStreams {
  /** What could not be read. Valid once `events` has finished. */
  unread: readonly Unread[] = [];
  readonly lapses: Lapse[] = [];
  readonly deleted: DeletedStream[] = [];

  constructor(private readonly options: CacheOptions) {}

  /**
   * Yields all events, oldest first.
   * @throws HumanError if the cache cannot be used or brought up to date
   */
  async *events(): AsyncGenerator<readonly StreamEvent[], void, undefined> {
    const { folder } = this.options;
    try {
      yield* this.read(path.resolve(folder, ownFolder));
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
    const { streams, tell, refetchMs = maxLateMs } = this.options;
    // A shorter time leaves the unlikely places to a later, full reading.
    const isFull = refetchMs >= maxLateMs;
    // Logs name users, and a client's may hold a password.
    await mkdir(folder, { recursive: true, mode: 0o700 });
    const disk = diskSpool(folder, () => Infinity);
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
    const asked: CachedStream[] = [];
    const grown = new Map<CachedStream, number>();
    let damaged = 0;
    for (const stream of streams) {
      const { lastIngestionTime = 0 } = stream;
      const spool = await disk.open(this.keyOf(stream));
      damaged += await spool.removeDamaged();
      const { topUps, last, isFinished } = await lateParts(stream, spool, refetchMs);
      const onExpired = (event: StoredEvent): void => {
        if (event.timestamp === last) one.expired = event;
      };
      const one: CachedStream = { stream, spool, topUps, ...(topUps && { onExpired }) };
      cached.push(one);
      if (isFull || isFinished !== true) asked.push(one);
      if (isFull && topUps !== undefined && lastIngestionTime > spool.readAt(endOf(allTime))) {
        grown.set(one, await count(spool, topUps));
      }
    }
    if (damaged > 0) tell(l10n.t('Part of the cache is damaged, so it is fetched again.'));
    await fetch(asked);

    // A stream got events that are in none of the likely places.
    const unexplained: FetchTarget[] = [];
    for (const [one, before] of grown) {
      if ((await count(one.spool, one.topUps ?? [])) > before) continue;
      unexplained.push({ ...one, topUps: [{ ...allTime, eventBefore: 0 }] });
    }
    if (unexplained.length > 0 && this.unread.length === 0) await fetch(unexplained);

    for (const one of cached) await this.label(one);
    await this.findDeleted(folder);
    yield* mergedEvents(cached, allTime);
    // Cleanup can fail on a full disk or beside another run, but the result is already out.
    for (const { spool } of cached) await disk.sweep(spool).catch(() => undefined);
  }

  private keyOf({ cluster, name, arn = '', creationTime = 0 }: LogStream): readonly string[] {
    return [...this.options.key, cluster.logGroup, name, arn, String(creationTime)];
  }

  private get group(): string {
    return JSON.stringify([...this.options.key, this.options.cluster.logGroup]);
  }

  private async label({ stream, spool, expired }: CachedStream): Promise<void> {
    const { name, arn = '' } = stream;
    const saved = await readLabel(spool.folder);
    const lapse =
      expired && this.unread.length === 0 ? await lapseAfter(expired, spool) : undefined;
    const lapses = [...(saved?.lapses ?? []), ...(lapse ? [lapse] : [])];
    if (lapse !== undefined || (saved === undefined && stream.creationTime !== undefined))
      await writeLabel(spool.folder, { group: this.group, name, arn, lapses });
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

  /** A stream that was created again has a new folder, so its old one is found too. */
  private async findDeleted(folder: string): Promise<void> {
    const { listed } = this.options;
    const current = new Set(listed.map((stream) => folderName(this.keyOf(stream))));
    const accounts = new Set(listed.map(({ arn = '' }) => accountOf(arn)));
    for (const name of await readdir(folder)) {
      const label = current.has(name) ? undefined : await readLabel(path.join(folder, name));
      if (label?.group !== this.group) continue;
      if (accounts.size > 0 && !accounts.has(accountOf(label.arn))) continue;
      const own = path.join(folder, name);
      const sentence = l10n.t(
        'The log stream {0} was deleted after it was cached, and its old events are left out. They are still in {1}: keep that folder as evidence elsewhere, or delete it.',
        printable(label.name, 64),
        printable(own, 1024),
      );
      this.deleted.push({ stream: label.name, sentence, hasExpired: await this.hasExpired(own) });
    }
  }

  /** Whether all events in the folder of a stream are older than the retention period. False if that is unknown. */
  private async hasExpired(folder: string): Promise<boolean> {
    const { source, cluster, clock } = this.options;
    const settings = await source.settings?.(cluster).catch((error: unknown) => {
      if (!(error instanceof HumanError)) throw error;
    });
    const kept = (settings?.retentionDays ?? Infinity) * 86_400_000;
    const from = Math.max(0, clock.now() + (source.clockAhead ?? 0) - kept);
    const spool = new StreamSpool(nodeSpoolFiles, folder, randomUUID, () => clock.now());
    await spool.refresh();
    // A damaged cache cannot show it, and is not repaired, because it is evidence.
    return (await count(spool, [{ ...allTime, from }]).catch(() => NaN)) === 0;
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
