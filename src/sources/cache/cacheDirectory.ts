import { createHash, randomUUID } from 'node:crypto';
import * as path from 'node:path';
import { dayMs } from '../../log/time/units';
import { type Clock, systemClock } from '../clock';
import { parseIndexFileName } from './segment';
import { mapFiles, nodeCacheFiles, type CacheFiles } from './cacheFiles';
import { readLabel, type StreamLabel, writeLabel } from './streamLabel';
import { StreamCache } from './streamCache';

export interface DirectoryOptions {
  /** An absolute path, created on first write. */
  readonly folder: string;
  readonly files: CacheFiles;
  readonly clock: Clock;
  /** Returns an ID that is unique across processes. */
  readonly newId: () => string;
}

/** No process is still writing a file that has not changed for this long. */
export const abandonedAfterMs = dayMs;
/** Another process may still be working on a stream that was used this recently. */
export const inUseMs = 600_000;

/**
 * Fetched streams on disk, one folder each. It deletes nothing: `EventCache` adds eviction for the window,
 * and `EventArchive` adds the safeguards of `--cache`.
 */
export class CacheDirectory<Options extends DirectoryOptions = DirectoryOptions> {
  constructor(protected readonly options: Options) {}

  get files(): CacheFiles {
    return this.options.files;
  }

  /** Opens a stream's folder without pinning or changing it. */
  async peek(name: string): Promise<StreamCache> {
    const cache = this.createStreamCache(name);
    await cache.refresh();
    return cache;
  }

  /** The name of every folder, with its label if it has one. */
  async readLabels(): Promise<Map<string, StreamLabel | undefined>> {
    const { folder, files } = this.options;
    const names = await files.list(folder);
    const labels = await mapFiles(names, (name) => this.readLabel(path.join(folder, name)));
    return new Map(names.map((name, at) => [name, labels[at]]));
  }

  writeLabel(name: string, label: StreamLabel): Promise<void> {
    return writeLabel(this.options.files, path.join(this.options.folder, name), label);
  }

  /** A label that cannot be used counts as missing, and is written again. */
  protected readLabel(folder: string): Promise<StreamLabel | undefined> {
    return readLabel(this.options.files, folder).catch(() => undefined);
  }

  protected createStreamCache(name: string): StreamCache {
    const { folder, files, clock, newId } = this.options;
    return new StreamCache(files, path.join(folder, name), newId, () => clock.nowMs());
  }
}

/** The options for a directory on the real disk. */
export function diskDirectory(folder: string): DirectoryOptions {
  return { folder, files: nodeCacheFiles, clock: systemClock, newId: randomUUID };
}

export function folderName(key: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(key)).digest('hex').slice(0, 32);
}

/** Selects the files that are still being written, or whose writer was killed. */
export function uncommittedFiles(names: readonly string[]): readonly string[] {
  const ids = new Set(names.flatMap((name) => parseIndexFileName(name)?.id ?? []));
  return names.filter(
    (name) => name.endsWith('.part') || (name.endsWith('.text') && !ids.has(path.parse(name).name)),
  );
}
