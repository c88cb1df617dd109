import { ChangedFile, type ReopenedBytes } from '../../sources/files/fileBytes';
import { namesInPath } from '../../sources/files/pathNames';
import type { ListedHsm } from '../../client/links/hsmAddress';
import { ClientFiles } from '../client/clientFiles';
import type { InputProblems } from '../inputProblems';
import type { Io } from '../io';
import { assertMemory } from '../memory';
import { changedEncoding, utf16Start } from '../../sources/files/textEncoding';
import { irregularEvents } from '../../audit/event/irregularity';
import type { FileBatch } from './eventBatch';
import { IndexedBatch } from './indexedBatch';
import { DamagedFile, openedBatches } from './openedBatches';

/** A log that a command reads. */
export interface LogFile {
  readonly name: string;
  /**
   * The events in file order. Each call starts from the beginning, unless `isOnce` is set.
   * @param maxKept the index of a raw file with at most this many events is kept for the next call
   */
  batches(maxKept?: number): AsyncIterable<FileBatch>;
  /** Whether it can be read only once, like standard input or a pipe. */
  readonly isOnce: boolean;
  /** For a log group that was read: asks AWS for the HSMs of its cluster; undefined if there is no such cluster. */
  readonly hsms?: () => Promise<readonly ListedHsm[] | undefined>;
}

/**
 * Resolves operands to logs. A folder expands to its files, or to itself if empty. A file reached
 * by several paths is read once.
 * @param otherwise the stream name to use if neither the content nor the file name gives one
 * @param hasClients whether to read client logs; otherwise they count as files without events
 * @param complaints is notified of duplicates, and of files found or skipped in folders
 */
export async function namedLogs(
  words: readonly string[],
  io: Io,
  otherwise: string | undefined,
  complaints: Pick<InputProblems, 'again' | 'foundIn' | 'leftOut'>,
  hasClients = false,
): Promise<readonly LogFile[]> {
  const logs: LogFile[] = [];
  const clients = hasClients ? new ClientFiles(io) : undefined;
  const seen = new Set<string>();
  for (const word of words) {
    const skipped: string[] = [];
    for (const file of await io.filesOf(word, (one) => skipped.push(one), words)) {
      const { id, isPipe } = (file === '-' ? undefined : io.identify?.(file)) ?? {
        id: file,
        isPipe: false,
      };
      if (id !== undefined && seen.has(id)) {
        complaints.again(file);
        continue;
      }
      if (id !== undefined) seen.add(id);
      if (file !== word) complaints.foundIn(word, file);
      const isOnce = file === '-' || isPipe;
      logs.push(logFile(file, io, otherwise, isOnce, clients));
    }
    if (skipped.length > 0) complaints.leftOut(word, skipped);
  }
  return logs;
}

function logFile(
  file: string,
  io: Io,
  otherwise: string | undefined,
  isOnce: boolean,
  clients: ClientFiles | undefined,
): LogFile {
  const { stream = otherwise, cluster } = namesInPath(file);
  let kept: { readonly bytes: ReopenedBytes; readonly parts: readonly FileBatch[] } | undefined;
  return {
    name: file,
    isOnce,
    async *batches(maxKept = 0) {
      if (kept !== undefined) {
        yield* reopened(kept.bytes, kept.parts);
        return;
      }
      const client = isOnce ? undefined : clients?.ifLikely(file);
      if (client !== undefined) {
        yield* client;
        return;
      }
      const raw = isOnce ? undefined : io.openRaw(file);
      if (raw === undefined) {
        const opened = await io.open(file);
        const batches =
          (await clients?.batches(opened, isOnce)) ??
          openedBatches(opened, { stream, cluster }, isOnce);
        try {
          for await (const batch of batches) {
            assertMemory();
            yield batch;
          }
        } finally {
          if (!isOnce) await opened.close();
        }
        return;
      }
      const parts: FileBatch[] = [];
      let events = 0;
      let other: number | undefined;
      for await (const part of raw.parts()) {
        const batch = new IndexedBatch(part, { stream, cluster });
        assertMemory();
        events += batch.length;
        if (events <= maxKept) parts.push(batch);
        yield batch;
        other ??= otherEncodingIn(batch);
      }
      if (other !== undefined) throw changedEncoding(other);
      // A small file is one part, which would keep its text in memory too.
      if (parts.length > 1 && events <= maxKept) kept = { bytes: raw.bytes, parts };
    },
  };
}

/** Yields parts that are already indexed. The file is open meanwhile, so that it survives rotation. */
function* reopened(bytes: ReopenedBytes, parts: readonly FileBatch[]): Iterable<FileBatch> {
  try {
    bytes.reopen();
    yield* parts;
  } catch (error) {
    throw error instanceof ChangedFile ? new DamagedFile([error.message]) : error;
  } finally {
    bytes.close();
  }
}

/** The offset at which a file switches to UTF-16, as happens when PowerShell appends to it. */
function otherEncodingIn({ log, from }: IndexedBatch): number | undefined {
  for (const { row } of irregularEvents(log.table)) {
    const at = utf16Start(log.eventText(row));
    if (at !== undefined) return from + log.table.start(row) + at;
  }
  return undefined;
}
