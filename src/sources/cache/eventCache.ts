import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../log/collections/maps';
import { HumanError } from '../humanError';
import { checkSegment, parseIndexFileName, segmentSize } from './segment';
import {
  abandonedAfterMs,
  type DirectoryOptions,
  diskDirectory,
  folderName,
  inUseMs,
  CacheDirectory,
  uncommittedFiles,
} from './cacheDirectory';
import { createPrivateCacheFiles, mapFiles } from './cacheFiles';
import { allTime, intersectRanges } from '../model/timeRange';
import type { MsRange } from '../../log/time/units';
import { type StreamCache, usedFile } from './streamCache';

export interface EventCacheOptions extends DirectoryOptions {
  /** Returns the current size limit in bytes. */
  readonly limit: () => number;
}

/** A stream up to this size is checked whole when it is opened; a larger one, range by range. */
const checkedWholeBytes = 16 << 20;

/** A stream in use in this window, with one range per `open` call. */
interface OpenStream {
  readonly cache: StreamCache;
  readonly ranges: MsRange[];
}

interface Removable {
  readonly bytes: number;
  readonly remove: () => Promise<void>;
}

interface MeasuredStream {
  readonly name: string;
  readonly bytes: number;
  /** Unix ms. */
  readonly used: number;
  /**
   * Whether it has recent text without an index, the only sign that another window has started
   * writing it.
   */
  readonly isWritten: boolean;
}

/**
 * The window's cache: a copy of what CloudWatch has. Over the size limit, it evicts the least recently
 * used streams, then the segments of open streams that are outside the ranges in use.
 */
export class EventCache extends CacheDirectory<EventCacheOptions> {
  private readonly streams = new Map<string, OpenStream>();
  /** Last use of the streams that this window has released, in Unix ms. */
  private readonly releasedAt = new Map<string, number>();
  /** IDs of the segments that this window has found to be usable. */
  private readonly checked = new Set<string>();
  private freeing: Promise<void> | undefined;

  /**
   * Opens a stream and pins it until the matching `release`.
   * @param key identifies the account and stream
   * @param range the part to protect from eviction
   */
  open(key: readonly string[], range: MsRange = allTime): Promise<StreamCache> {
    return this.openFolder(folderName(key), range);
  }

  /** Like `open`, by the name of the stream's folder. */
  async openFolder(name: string, range: MsRange = allTime): Promise<StreamCache> {
    const entry = getOrAdd(this.streams, name, () => ({
      cache: this.createStreamCache(name),
      ranges: [],
    }));
    entry.ranges.push(range);
    await entry.cache.refresh();
    await this.discardUnusable(entry.cache, range);
    if (entry.cache.bytes > 0) await entry.cache.touch();
    return entry.cache;
  }

  /** Keeps a stream open while `work` runs. */
  async use<Result>(
    key: readonly string[],
    work: (cache: StreamCache) => Promise<Result>,
  ): Promise<Result> {
    const cache = await this.open(key);
    try {
      return await work(cache);
    } finally {
      this.release(cache);
    }
  }

  /** @param range the object passed to `open` */
  release(cache: StreamCache, range: MsRange = allTime): void {
    const name = path.basename(cache.folder);
    const { ranges = [] } = this.streams.get(name) ?? {};
    ranges.splice(ranges.indexOf(range) >>> 0, 1);
    if (ranges.length > 0) return;
    this.streams.delete(name);
    if (cache.usedAtMs !== undefined) this.releasedAt.set(name, cache.usedAtMs);
  }

  /** Removes superseded segments, unless someone else may be reading them. */
  async sweep(cache: StreamCache): Promise<void> {
    const { ranges = [] } = this.streams.get(path.basename(cache.folder)) ?? {};
    if (ranges.length !== 1) return;
    await cache.compact();
    await cache.sweep(this.options.clock.nowMs() - inUseMs);
  }

  /**
   * Evicts unused data until the cache is within its limit.
   * @param extra bytes about to be written
   * @throws HumanError if the data in use exceeds the limit
   */
  async makeRoom(extra = 0): Promise<void> {
    const limit = this.options.limit();
    const kept = await this.measure();
    let total = kept.reduce((sum, { bytes }) => sum + bytes, extra);
    for (const { bytes, remove } of this.removable(kept)) {
      if (total <= limit) return;
      await remove();
      total -= bytes;
    }
    if (total > limit) throw overLimitError(total, limit);
  }

  /** Evicts all it can, for a full disk. Concurrent calls share one run. */
  freeAll(): Promise<void> {
    this.freeing ??= this.free().finally(() => (this.freeing = undefined));
    return this.freeing;
  }

  /** Drops the segments that are damaged or cannot be opened, so that they are fetched again. */
  private async discardUnusable(cache: StreamCache, range: MsRange): Promise<void> {
    const { files } = this.options;
    const needed = cache.bytes <= checkedWholeBytes ? allTime : range;
    for (const segment of cache.listSegments()) {
      if (this.checked.has(segment.id) || intersectRanges(segment, needed) === undefined) continue;
      const state = await checkSegment(files, cache.folder, segment).catch(() => 'damaged');
      if (state === 'intact' || state === 'noChecksum') this.checked.add(segment.id);
      else await cache.remove(segment);
      if (state !== 'removed') continue;
      // Another window has replaced it. A fetch that missed the successor would hide its expired events.
      await cache.refresh();
      return this.discardUnusable(cache, range);
    }
  }

  private async free(): Promise<void> {
    for (const { bytes, remove } of this.removable(await this.measure())) {
      if (bytes > 0) await remove();
    }
  }

  /** Yields eviction candidates, least valuable first. */
  private *removable(streams: readonly MeasuredStream[]): Generator<Removable> {
    const { folder, files } = this.options;
    for (const { name, bytes } of this.idle(streams)) {
      yield { bytes, remove: () => files.remove(path.join(folder, name)) };
    }
    for (const { cache, ranges } of this.streams.values()) {
      for (const segment of cache.segmentsOutside(ranges)) {
        yield { bytes: segmentSize(segment), remove: () => cache.remove(segment) };
      }
    }
  }

  /** Returns the streams that no window is using, least recently used first. */
  private idle(streams: readonly MeasuredStream[]): readonly MeasuredStream[] {
    const since = this.options.clock.nowMs() - inUseMs;
    return streams
      .filter(({ name, isWritten }) => !isWritten && !this.streams.has(name))
      .filter(({ name, used }) => used < since || this.wasReleasedHere(name, used))
      .sort((one, other) => one.used - other.used);
  }

  /** Whether this window was the last to use a stream. If not, another may still be using it. */
  private wasReleasedHere(name: string, used: number): boolean {
    const own = this.releasedAt.get(name);
    return own !== undefined && Math.abs(own - used) < 2; // file times are imprecise
  }

  private async measure(): Promise<readonly MeasuredStream[]> {
    const { folder, files } = this.options;
    return mapFiles(await files.list(folder), async (name) => {
      const inside = path.join(folder, name);
      const names = await files.list(inside);
      const written = await this.sweepLeftovers(inside, names);
      const isWritten = written > this.options.clock.nowMs() - inUseMs;
      const bytes = names
        .flatMap((file) => parseIndexFileName(file) ?? [])
        .reduce((sum, segment) => sum + segmentSize(segment), 0);
      const used = await files.touchedMs(path.join(inside, usedFile));
      return { name, bytes, used, isWritten };
    });
  }

  /**
   * Removes files orphaned by a killed window, sparing recent ones.
   * @returns the latest write time of the spared files in Unix ms, or 0
   */
  private async sweepLeftovers(folder: string, names: readonly string[]): Promise<number> {
    const { files, clock } = this.options;
    let written = 0;
    for (const name of uncommittedFiles(names)) {
      const file = path.join(folder, name);
      const touched = await files.touchedMs(file);
      if (touched < clock.nowMs() - abandonedAfterMs) await files.remove(file);
      else written = Math.max(written, touched);
    }
    return written;
  }
}

/**
 * @param folder an absolute path, created on first write
 * @param limit returns the current size limit in bytes
 */
export function openEventCache(folder: string, limit: () => number): EventCache {
  return new EventCache({
    ...diskDirectory(folder),
    files: createPrivateCacheFiles(folder),
    limit,
  });
}

/** @param total bytes in use or about to be written */
function overLimitError(total: number, limit: number): HumanError {
  const megabytes = Math.ceil(total / 1e6);
  return new HumanError(
    l10n.t(
      'The logs in use take {0} MB on disk, and the setting {1} allows {2} MB. Events fetched so far are kept. Raise it (to {3}, for example) or close other logs, then fetch again to get the rest.',
      megabytes,
      'cloudhsm.storage.limit',
      Math.round(limit / 1e6),
      2 * megabytes,
    ),
    'retry',
  );
}
