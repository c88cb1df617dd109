import { mkdir } from 'node:fs/promises';
import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { formatEventCount } from '../../log/text/quantities';
import { isoTime } from '../../log/time/moments';
import { mergeCachedStreams, type StreamEvent } from '../fetch/streamMerge';
import type { FetchTarget } from '../fetch/lanePlan';
import { planRefetch, maxLateMs } from '../fetch/refetchPlan';
import { type FetchOptions, RangeFetch, type UnreadRange } from '../fetch/rangeFetch';
import { type DeletedStream, identityOf, StreamFolders } from '../fetch/streamFolders';
import type { Cluster, KnownStream, LogStream, StoredEvent } from '../model/logGroup';
import { type DirectoryOptions, diskDirectory } from '../cache/cacheDirectory';
import { durableCacheFiles, type CacheFiles } from '../cache/cacheFiles';
import { allTime, endOfTime } from '../model/timeRange';
import { EventArchive, explainArchiveError } from './eventArchive';
import { findLapses, findLastSeen, type Lapse, markExpired } from './lapses';
import { checkLeftovers, findLoss } from './losses';
import { listTallies, renewTally } from './tallies';
import { cacheFolder } from '../files/pathNames';

export interface ArchivedStreamsOptions extends Pick<
  FetchOptions,
  'source' | 'clock' | 'random' | 'signal' | 'onRetry'
> {
  readonly folder: string;
  /** Defaults to the real disk. */
  readonly files?: CacheFiles;
  /** The region and every endpoint that is set, which begin each stream's `alias` in the cache. */
  readonly key: readonly string[];
  readonly cluster: Cluster;
  /** The streams to read, and all that the log group has. */
  readonly streams: readonly KnownStream[];
  readonly listed: readonly LogStream[];
  /** How far back cached events are fetched again; by default as far as events can be late. */
  readonly refetchMs?: number | undefined;
  /** Receives warnings about problems that do not stop the read. */
  readonly tell: (sentence: string) => void;
}

/** Damage to the archive that fetching could not repair. */
export interface ArchiveDamage {
  /** The stream, if it is known. */
  readonly hsm?: string;
  readonly sentence: string;
  readonly sha256?: string;
}

interface ArchivedTarget extends FetchTarget {
  /** The tallies that its folder had when it was opened. */
  readonly tallies: readonly string[];
}

/**
 * Reads whole streams through an archive, and fetches only what it lacks. `unread`, `deleted`, `lapses` and `damage`
 * are set before the first event is yielded, because the caller may stop early.
 */
export class ArchivedStreams {
  unread: readonly UnreadRange[] = [];
  deleted: readonly DeletedStream[] = [];
  readonly lapses: Lapse[] = [];
  readonly damage: ArchiveDamage[] = [];
  private readonly directory: DirectoryOptions;
  private readonly archive: EventArchive;

  constructor(private readonly options: ArchivedStreamsOptions) {
    const { folder, clock, files = durableCacheFiles } = options;
    this.directory = { ...diskDirectory(path.resolve(folder, cacheFolder)), clock, files };
    this.archive = new EventArchive(this.directory);
  }

  /**
   * Yields all events, oldest first.
   * @throws HumanError if the cache cannot be used or brought up to date
   */
  async *events(): AsyncGenerator<readonly StreamEvent[], void, undefined> {
    try {
      yield* mergeCachedStreams(await this.update(), allTime);
    } catch (error) {
      throw explainArchiveError(error, this.options.folder);
    }
  }

  private async update(): Promise<readonly FetchTarget[]> {
    const { source, cluster, clock, key, streams, listed, tell } = this.options;
    const { archive } = this;
    // Logs name users, and a client's may hold a password.
    await mkdir(this.directory.folder, { recursive: true, mode: 0o700 });
    const alias = (stream: KnownStream) => [...key, cluster.logGroup, ...identityOf(stream)];
    const folders = await StreamFolders.of(archive, { source, cluster, alias });
    if (streams.some((stream) => folders.isElsewhere(stream)))
      tell(
        l10n.t(
          'This log group was cached through another endpoint of CloudWatch Logs, so it is fetched again. To read its expired events, use that endpoint.',
        ),
      );
    // First, so that a run which fails still names the folders that must be kept.
    this.deleted = await folders.findDeleted(listed, clock.now());
    const targets: ArchivedTarget[] = [];
    for (const stream of streams) targets.push(await this.open(stream, folders));
    if (archive.hasNewDamage)
      tell(
        l10n.t(
          'Part of the cache is damaged, so it is fetched again. The old files are kept as *.damaged.',
        ),
      );
    await this.fetchNew(targets);
    for (const target of targets) {
      await archive.consolidate(target.cache);
      if (this.unread.some(({ stream }) => stream === target.stream)) continue;
      await renewTally(this.directory.files, target.cache, target.tallies);
      await this.reportLapses(target, folders);
      await this.reportLosses(target);
    }
    for (const folder of archive.unidentified) {
      const sentence = l10n.t(
        'The file stream.json in {0} is damaged, so that folder may hold a deleted log stream. Restore the file from a backup, or move the folder out of the cache.',
        printable(folder, 1024),
      );
      this.damage.push({ sentence });
    }
    return targets;
  }

  private async open(stream: KnownStream, folders: StreamFolders): Promise<ArchivedTarget> {
    const { refetchMs } = this.options;
    const { files } = this.directory;
    const folder = await folders.findFolder(stream);
    // Write the label before any event. Without it, a later run could not report that the stream was deleted.
    await folders.writeLabel(folder, stream);
    const tallies = await listTallies(files, path.join(this.directory.folder, folder));
    const cache = await this.archive.openVerified(folder);
    const late = await planRefetch(stream, cache, allTime, { refetchMs, isThorough: true });
    const lastSeen = await findLastSeen(cache);
    const onExpired = async (events: readonly StoredEvent[]): Promise<void> => {
      for (const { timestamp } of events)
        if (lastSeen.has(timestamp)) await markExpired(files, cache, timestamp);
    };
    return { stream, cache, ...late, onExpired, tallies };
  }

  /**
   * Fetches the ranges in which new events are likely. Refetches a whole stream if its metadata shows a delivery that
   * was in none of them.
   */
  private async fetchNew(targets: readonly FetchTarget[]): Promise<void> {
    const { refetchMs = maxLateMs } = this.options;
    // With a shorter `refetchMs`, whole streams are left to a later run.
    const delivered = refetchMs >= maxLateMs ? targets.filter(hasNewDelivery) : [];
    const countsBefore = new Map<FetchTarget, number>();
    for (const target of delivered) countsBefore.set(target, await countTopUps(target));
    await this.fetch(targets);

    const unexplained: FetchTarget[] = [];
    for (const [target, before] of countsBefore) {
      if ((await countTopUps(target)) > before) continue;
      unexplained.push({ ...target, finalBefore: 0, topUps: [{ ...allTime, eventBefore: 0 }] });
    }
    if (unexplained.length > 0 && this.unread.length === 0) await this.fetch(unexplained);
  }

  private async fetch(streams: readonly FetchTarget[]): Promise<void> {
    const fetching = new RangeFetch({ ...this.options, streams, range: allTime });
    for await (const _ of fetching.run());
    this.options.signal?.throwIfAborted();
    this.unread = fetching.unread;
    // The cache covers the part that failed, but may lack its late events.
    if (fetching.failure !== undefined && this.unread.length === 0) throw fetching.failure;
  }

  private async reportLapses(
    { stream, cache }: FetchTarget,
    folders: StreamFolders,
  ): Promise<void> {
    const labelled = folders.labelledLapses(path.basename(cache.folder));
    for (const { from, to } of await findLapses(this.directory.files, cache, labelled)) {
      this.lapses.push({ stream: stream.name, from, to });
      this.options.tell(
        l10n.t(
          'The events of {0} between {1} and {2} expired before they were cached. Fill the cache more often than events expire.',
          printable(stream.name, 64),
          isoTime(from),
          isoTime(to),
        ),
      );
    }
  }

  private async reportLosses({ stream, cache }: FetchTarget): Promise<void> {
    const name = printable(stream.name, 64);
    const loss = await findLoss(this.directory.files, cache);
    if (loss !== undefined) {
      const sentence = l10n.t(
        'The cache is damaged, and up to {0} of {1} could not be fetched again. Restore {2} from a backup, or move its *.damaged files elsewhere to accept the loss.',
        formatEventCount(loss.events),
        name,
        printable(cache.folder, 1024),
      );
      this.damage.push({ hsm: stream.name, sentence, sha256: loss.sha256 });
    }
    for (const file of await checkLeftovers(this.directory, cache)) {
      this.options.tell(
        l10n.t(
          'Some expired events of {0} are left out, because their file has no index: {1}. Keep it elsewhere as evidence.',
          name,
          printable(file, 1024),
        ),
      );
    }
  }
}

/** Whether the list of streams shows a delivery since a cached stream was last read. */
function hasNewDelivery({ stream, cache, topUps }: FetchTarget): boolean {
  const lastReadAt = cache.readAt({ from: endOfTime - 1, to: endOfTime });
  return topUps !== undefined && (stream.lastIngestionTime ?? 0) > lastReadAt;
}

async function countTopUps({ cache, topUps = [] }: FetchTarget): Promise<number> {
  let sum = 0;
  for (const range of topUps) sum += await cache.count(range);
  return sum;
}
