import { createHash, randomUUID } from 'node:crypto';
import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import { getOrAdd } from '../../log/maps';
import { type Clock, systemClock } from '../clock';
import { HumanError } from '../humanError';
import { parseIndexFileName, sizeOf } from './segment';
import { readLabel, type StreamLabel, writeLabel } from './streamLabel';
import { mapFiles, nodeSpoolFiles, type SpoolFiles } from './spoolFiles';
import { allTime, type TimeRange } from '../timeRange';
import { StreamSpool, usedFile } from './streamSpool';

export interface SpoolOptions {
  readonly folder: string;
  readonly files: SpoolFiles;
  readonly clock: Clock;
  /** Returns the current size limit in bytes. */
  readonly limit: () => number;
  /** Returns an ID that is unique across windows. */
  readonly newId: () => string;
}

/** A text file without an index is considered orphaned after this long. */
const leftoverMs = 86_400_000;
/** Another window may still be writing to a stream used this recently. */
const inUseMs = 600_000;

/** A stream in use in this window, with one range per `open` call. */
interface OpenStream {
  readonly spool: StreamSpool;
  readonly ranges: TimeRange[];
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
 * Disk cache of fetched streams, one folder each. Over the size limit, it evicts the least recently
 * used streams, then the segments of open streams that are outside the ranges in use.
 */
export class Spool {
  private readonly streams = new Map<string, OpenStream>();
  /** Last use of the streams that this window has released, in Unix ms. */
  private readonly releasedAt = new Map<string, number>();

  private freeing: Promise<void> | undefined;

  constructor(private readonly options: SpoolOptions) {}

  /**
   * Opens a stream and pins it until the matching `release`.
   * @param key identifies the account and stream
   * @param range the part to protect from eviction
   */
  open(key: readonly string[], range: TimeRange = allTime): Promise<StreamSpool> {
    return this.openFolder(folderName(key), range);
  }

  /** Like `open`, by the name of the stream's folder. */
  async openFolder(name: string, range: TimeRange = allTime): Promise<StreamSpool> {
    const entry = getOrAdd(this.streams, name, () => ({ spool: this.spoolIn(name), ranges: [] }));
    entry.ranges.push(range);
    await entry.spool.refresh();
    if (entry.spool.bytes > 0) await entry.spool.touch();
    return entry.spool;
  }

  /** Looks into a folder without pinning or changing it. */
  async peek(name: string): Promise<StreamSpool> {
    const spool = this.spoolIn(name);
    await spool.refresh();
    return spool;
  }

  /** The name of every folder, with its label if it has one. */
  async labels(): Promise<Map<string, StreamLabel | undefined>> {
    const { folder, files } = this.options;
    const names = await files.list(folder);
    const labels = await mapFiles(names, (name) => readLabel(files, path.join(folder, name)));
    return new Map(names.map((name, at) => [name, labels[at]]));
  }

  writeLabel(name: string, label: StreamLabel): Promise<void> {
    return writeLabel(this.options.files, path.join(this.options.folder, name), label);
  }

  /** Keeps a stream open while `work` runs. */
  async use<Result>(
    key: readonly string[],
    work: (spool: StreamSpool) => Promise<Result>,
    range: TimeRange = allTime,
  ): Promise<Result> {
    const spool = await this.open(key, range);
    try {
      return await work(spool);
    } finally {
      this.release(spool, range);
    }
  }

  /** @param range the object passed to `open` */
  release(spool: StreamSpool, range: TimeRange = allTime): void {
    const name = path.basename(spool.folder);
    const { ranges = [] } = this.streams.get(name) ?? {};
    ranges.splice(ranges.indexOf(range) >>> 0, 1);
    if (ranges.length > 0) return;
    this.streams.delete(name);
    if (spool.usedAt !== undefined) this.releasedAt.set(name, spool.usedAt);
  }

  /** Removes superseded segments, unless someone else may be reading them. */
  async sweep(spool: StreamSpool): Promise<void> {
    const { ranges = [] } = this.streams.get(path.basename(spool.folder)) ?? {};
    if (ranges.length !== 1) return;
    await spool.compact();
    await spool.sweep(this.options.clock.now() - inUseMs);
  }

  /**
   * Evicts unused data until the spool is within its limit.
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

  private spoolIn(name: string): StreamSpool {
    const { folder, files, clock, newId } = this.options;
    return new StreamSpool(files, path.join(folder, name), newId, () => clock.now());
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
    for (const { spool, ranges } of this.streams.values()) {
      for (const segment of spool.outside(ranges)) {
        yield { bytes: sizeOf(segment), remove: () => spool.remove(segment) };
      }
    }
  }

  /** Returns the streams that no window is using, least recently used first. */
  private idle(streams: readonly MeasuredStream[]): readonly MeasuredStream[] {
    const since = this.options.clock.now() - inUseMs;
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
      const isWritten = written > this.options.clock.now() - inUseMs;
      const bytes = names
        .flatMap((file) => parseIndexFileName(file) ?? [])
        .reduce((sum, segment) => sum + sizeOf(segment), 0);
      const used = await files.touched(path.join(inside, usedFile));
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
    const ids = new Set(names.flatMap((name) => parseIndexFileName(name)?.id ?? []));
    for (const name of names) {
      const left =
        name.endsWith('.part') || (name.endsWith('.text') && !ids.has(name.slice(0, -5)));
      if (!left) continue;
      const file = path.join(folder, name);
      const touched = await files.touched(file);
      if (touched < clock.now() - leftoverMs) await files.remove(file);
      else written = Math.max(written, touched);
    }
    return written;
  }
}

/** The name of a stream's folder in the spool. */
export function folderName(key: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(key)).digest('hex').slice(0, 32);
}

/**
 * @param folder an absolute path, created on first write
 * @param limit returns the current size limit in bytes
 */
export function diskSpool(folder: string, limit: () => number): Spool {
  return new Spool({ folder, limit, files: nodeSpoolFiles, clock: systemClock, newId: randomUUID });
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
