import * as path from 'node:path';
import * as l10n from '@vscode/l10n';
import { printable } from '../../log/text/printable';
import { isTemporaryPath, temporaryFetchError } from '../files/temporaryPath';
import { HumanError } from '../humanError';
import {
  checkSegment,
  indexFileName,
  parseIndexFileName,
  setAsideSuffix,
  textFileName,
} from '../cache/segment';
import { inUseMs, CacheDirectory } from '../cache/cacheDirectory';
import { type CacheFiles, createMarker, ifMissing, isDiskFull } from '../cache/cacheFiles';
import { DamagedLabel, labelFileName, readLabel, type StreamLabel } from '../cache/streamLabel';
import type { StreamCache } from '../cache/streamCache';
import type { KnownStream } from '../model/logGroup';
import type { MsRange } from '../../log/time/units';
import { readTallies, type Tallies } from './tallies';

/** A stream's folder in an archive, with the tallies that it had when it was opened. */
export interface ArchivedStream extends Tallies {
  readonly stream: KnownStream;
  readonly cache: StreamCache;
  /** The lapses in its label, where releases up to 0.5.0 recorded them. */
  readonly labelledLapses: readonly MsRange[];
}

/**
 * The folder of `--cache`. It never evicts, because it has the only copy of expired events: a segment is deleted only
 * after all its events are found in others, and a file that cannot be opened is an error. Losses are
 * derived from the files in every run, so a killed run forgets none.
 */
export class EventArchive extends CacheDirectory {
  /** The paths of the folders whose label is damaged or lost, and has not been written again. */
  readonly unidentified = new Set<string>();
  /** Whether this run has found a damaged segment. */
  hasNewDamage = false;

  /** Opens a stream's folder, after setting aside the segments that fail their checksum. */
  async open(
    name: string,
    stream: KnownStream,
    labelledLapses: readonly MsRange[] = [],
  ): Promise<ArchivedStream> {
    const { files } = this.options;
    const folder = path.join(this.options.folder, name);
    // Its stream is known, even if the service gives too little of it for a label.
    this.unidentified.delete(folder);
    const tallies = await readTallies(files, folder);
    const names = await files.list(folder);
    // The markers of 0.6.0 are empty, and some tools leave empty files out of a copy.
    for (const marker of names.filter((file) => /^(?:held|expired)-/.test(file))) {
      const size = await files.size(path.join(folder, marker)).catch(ifMissing(undefined));
      if (size === 0) await createMarker(files, folder, marker);
    }
    for (const segment of names.flatMap((file) => parseIndexFileName(file) ?? [])) {
      const state = await checkSegment(files, folder, segment);
      if (state === 'intact' || state === 'removed') continue;
      this.hasNewDamage = true;
      // The index goes last, so that the next run finishes the job of one that is killed here.
      await this.setAside(path.join(folder, textFileName(segment)));
      await this.setAside(path.join(folder, indexFileName(segment)));
    }
    return { stream, cache: await this.peek(name), labelledLapses, ...tallies };
  }

  /** Makes every stored event readable, and then removes the segments that hold only duplicates. */
  async consolidate(cache: StreamCache): Promise<void> {
    await cache.restoreSuperseded();
    try {
      await cache.compact();
      await cache.sweep(this.options.clock.nowMs() - inUseMs);
    } catch {
      // Compacting only saves space, so ignore a full disk or a concurrent run.
    }
  }

  override async writeLabel(name: string, label: StreamLabel): Promise<void> {
    const folder = path.join(this.options.folder, name);
    if (this.unidentified.delete(folder)) await this.setAside(path.join(folder, labelFileName));
    await super.writeLabel(name, label);
  }

  protected override async readLabel(folder: string): Promise<StreamLabel | undefined> {
    try {
      return await readArchivedLabel(this.options.files, folder);
    } catch (error) {
      if (!(error instanceof DamagedLabel)) throw error;
      this.unidentified.add(folder);
      return undefined;
    }
  }

  private async setAside(file: string): Promise<void> {
    const { files, newId } = this.options;
    await files.rename(file, `${file}.${newId()}${setAsideSuffix}`).catch(ifMissing(undefined));
  }
}

/**
 * Returns undefined for a folder of 0.1.0, which has neither a label nor a tally.
 * @throws DamagedLabel also if the label is lost, or the error of the file system
 */
export async function readArchivedLabel(
  files: CacheFiles,
  folder: string,
): Promise<StreamLabel | undefined> {
  // A concurrent run writes the label first, so it is read last.
  const hasTally = async () => (await readTallies(files, folder)).countedBeforeMs > 0;
  const hadTally = await hasTally();
  const label = await readLabel(files, folder);
  // A folder that such a run has just merged into another has lost its tally too.
  if (label === undefined && hadTally && (await hasTally())) throw new DamagedLabel(folder);
  return label;
}

/**
 * Explains an error of the file system, and returns any other as it is.
 * @param folder as the user named it
 */
export function explainArchiveError(cause: unknown, folder: string): unknown {
  const { code, syscall, path: file = folder } = Object(cause) as NodeJS.ErrnoException;
  if (syscall === undefined) return cause;
  if (isTemporaryPath(folder)) return temporaryFetchError(cause);
  let advice = l10n.t('Check the folder, or choose another.');
  if (isDiskFull(cause)) advice = l10n.t('The disk is full. Free up space outside the cache.');
  if (code === 'EACCES' || code === 'EPERM')
    advice = l10n.t('Give this user permission to read and write {0}.', printable(file, 1024));
  const fact = l10n.t('The cache in {0} cannot be used ({1}).', printable(folder, 1024), `${code}`);
  return new HumanError(`${fact} ${advice}`, undefined, { cause });
}
