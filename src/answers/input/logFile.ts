import { createHash } from 'node:crypto';
import { damageNotes } from '../../log/containers/notes/readingNotes';
import type { Lapse } from '../../sources/archive/lapses';
import type { GroupSafety } from '../../sources/clusterHealth/groupSafety';
import type { ReopenedBytes } from '../../sources/files/fileBytes';
import { namesInPath } from '../../sources/files/pathNames';
import type { ListedHsm } from '../../log/client/links/hsmAddress';
import type { Checksum } from '../namedLog';
import type { Note } from '../note';
import { archiveCopies, copiesMessage, type FoundFile } from './archiveCopies';
import { ClientFiles } from './clientFiles';
import { DamagedFile, ListingPipe, SkippedClientLog, SkippedFile } from './inputErrors';
import { withGuessedHsms } from './guessedFiles';
import { pipedListing } from './pipedListing';
import { isPlainList, type Listing } from '../../log/listings/listing';
import type { OpenedLog } from '../../sources/files/openLog';
import type { Disk, RawInput, FileIdentity } from './disk';
import { assertMemory } from './memory';
import { ChangedEncoding, utf16Start } from '../../sources/files/textEncoding';
import { irregularEvents } from '../../log/event/irregularity';
import { type Batch, EventBatch } from './eventBatch';
import type { LogPart } from '../../log/table/logPart';
import { FileVersion } from './fileVersion';
import { type FileRole, skipCheckpoint, skipReport, unlessEventless } from './folderFiles';
import { headLength } from '../../log/containers/containers';

/** Records of a container are indexed this many at a time, unless they arrive through a pipe. */
const minBatchEvents = 256;

type Batches = AsyncIterable<Batch> | Iterable<Batch>;

/** A log that a command reads. */
export interface LogFile {
  readonly name: string;
  /**
   * The events in file order. Each call starts from the beginning, unless `isOnce` is set.
   * @param maxKept the index of a raw file with at most this many events is kept for the next call
   */
  batches(maxKept?: number): Batches;
  /** Whether it can be read only once, like standard input or a pipe. */
  readonly isOnce: boolean;
  /** Undefined if it is not a file on a disk. */
  readonly version?: FileVersion;
  /** For a pipe: hashes it as it is read from now on. The function gives the checksum so far. */
  readonly beginChecksum?: () => () => Checksum;
  /**
   * For a file that keeps the columns of its events.
   * @throws ChangedFile unless it still holds them
   */
  readonly assertUnchanged?: () => Promise<void>;
  /** For a log group that was read: what is wrong with it, other than its events. */
  readonly notes?: () => readonly Note[];
  /** For a log group: whether little more than a period is fetched. */
  readonly isPartial?: boolean;
  /** For a log group: when its reading begins, Unix ms. */
  readonly readAt?: number;
  /** For a log group that was read through a cache: what expired before it was fetched. */
  readonly lapses?: () => readonly Lapse[];
  /** For a log group that was read: asks AWS how well it keeps its events. */
  readonly safety?: ((hasKeyStore: boolean) => Promise<GroupSafety | undefined>) | undefined;
  /** For a log group that was read: asks AWS for the HSMs of its cluster; undefined if there is no such cluster. */
  readonly hsms?: () => Promise<readonly ListedHsm[] | undefined>;
}

/** Receives what the operands turn out to be. */
interface OperandNotes {
  readonly copies: Map<string, string>;
  add(code: 'repeated', file: undefined, sentence: string): void;
  again(file: string): void;
  foundIn(folder: string, file: string): void;
  listed(file: string, listing: Listing): void;
  listedAlone(file: string, listing: Listing): void;
}

interface OtherInputs {
  /** For a caller that reads client logs by itself. */
  readonly showsClients?: boolean;
  /** For a caller that has a message of its own for a list without logs. */
  readonly showsLists?: boolean;
  /** Whether there are logs besides the operands, such as a log group. */
  readonly hasOthers?: boolean;
  /** For a caller that prints a pipe's lines as they arrive. */
  readonly isStreamed?: boolean;
}

/**
 * Resolves operands to logs. A folder expands to its files, or to itself if empty. A file reached
 * by several paths is read once. A file in a folder is skipped when it is read, if it turns out to
 * be no log. One that is given itself is skipped only if it is a checkpoint.
 * A listing of keys or users goes to the notes, and is returned too only if it is also a client log.
 * @param otherwise the stream name to use if neither the content nor the file name gives one
 * @param hasClients whether to read client logs; otherwise they count as files without events
 * @param notes is notified of duplicates, and of files found in folders
 */
export async function namedLogs(
  words: readonly string[],
  disk: Disk,
  otherwise: string | undefined,
  notes: OperandNotes,
  hasClients = false,
  {
    showsClients = hasClients,
    showsLists = false,
    hasOthers = false,
    isStreamed = false,
  }: OtherInputs = {},
): Promise<readonly LogFile[]> {
  const logs: LogFile[] = [];
  const clients = hasClients ? new ClientFiles(disk) : undefined;
  const seen = new Set<string>();
  const given = new Set(words);
  const listings = new Map<LogFile, Listing>();
  /**
   * With no log to apply it to, the output of the CloudHSM CLI is also a client log.
   * @returns whether the file is to be read as a log too
   */
  function take(file: string, listing: Listing, isAlone: boolean): boolean {
    const isList = showsLists && isPlainList(listing);
    const isLog = isAlone && showsClients && listing.looksLikeClientLog && !isList;
    if (isLog) notes.listedAlone(file, listing);
    else notes.listed(file, listing);
    return isLog || listing.isOtherOutput === true || (showsClients && listing.isClientLog);
  }
  const isOnlyInput = !hasOthers && words.length === 1;
  const onPiped = (file: string) =>
    isStreamed && isOnlyInput ? undefined : (listing: Listing) => take(file, listing, isOnlyInput);
  const found: FoundFile[] = [];
  for (const word of words) {
    for (const file of await disk.filesOf(word, words)) {
      const identity = file === '-' ? undefined : disk.identify?.(file);
      const { id } = identity ?? { id: file };
      if (id !== undefined && seen.has(id)) {
        notes.again(file);
        continue;
      }
      if (id !== undefined) seen.add(id);
      if (file !== word) notes.foundIn(word, file);
      found.push({ file, identity });
    }
  }
  const copies = await archiveCopies(found, disk, (file) => probeFile(file, disk));
  for (const [copy, file] of copies) notes.copies.set(copy, file);
  if (copies.size > 0) notes.add('repeated', undefined, copiesMessage(copies.size));
  for (const { file, identity } of found) {
    if (copies.has(file)) continue;
    const isInFolder = !given.has(file);
    const options = { otherwise, identity, clients, isInFolder, onPiped: onPiped(file) };
    const log = logFile(file, disk, options);
    logs.push(log);
    const listing = identity?.id === undefined ? undefined : disk.readListing?.(file);
    if (listing !== undefined) listings.set(log, listing);
  }
  const isAlone =
    !hasOthers && [...listings.values()].filter((one) => !one.isOtherOutput).length === logs.length;
  const read = logs.filter((log) => {
    const listing = listings.get(log);
    return listing === undefined || take(log.name, listing, isAlone);
  });
  return withGuessedHsms(read, otherwise);
}

/** Reads as much of a regular file as shows what it is. */
export async function probeFile(file: string, disk: Disk): Promise<FileRole> {
  const listing = disk.readListing?.(file);
  if (listing !== undefined && !listing.isOtherOutput) return 'listing';
  const options = {
    identity: disk.identify?.(file),
    clients: new ClientFiles(disk),
    isInFolder: true,
  };
  try {
    for await (const batch of logFile(file, disk, options).batches())
      if (batch.length > 0) return batch.client === undefined ? 'audit-log' : 'client-log';
  } catch (error) {
    if (error instanceof SkippedClientLog) return 'client-log';
    if (
      error instanceof SkippedFile &&
      error.content !== 'events' &&
      error.records.ofOtherGroups === 0
    )
      return 'other';
  }
  return 'unknown';
}

interface FileOptions {
  readonly otherwise?: string | undefined;
  readonly identity: FileIdentity | undefined;
  readonly clients: ClientFiles | undefined;
  readonly isInFolder: boolean;
  /** Takes a listing that arrives through a pipe, and says whether it is to be read as a log too. */
  readonly onPiped?: ((listing: Listing) => boolean) | undefined;
}

function logFile(
  file: string,
  disk: Disk,
  { otherwise, identity, clients, isInFolder, onPiped }: FileOptions,
): LogFile {
  const { stream, cluster } = namesInPath(file);
  const context = { file, stream: stream ?? otherwise, cluster };
  const isOnce = file === '-' || identity?.isPipe === true;
  const version = new FileVersion(file, identity, disk, () => fromDisk(0));
  let onBytes: ((bytes: Uint8Array) => void) | undefined;
  let checksum: (() => Checksum) | undefined;
  let wasOpened = false;
  let kept: { readonly bytes: ReopenedBytes; readonly batches: readonly EventBatch[] } | undefined;

  async function* inPlace(raw: RawInput, maxKept: number): AsyncIterable<EventBatch> {
    if (isInFolder) skipRawReport(raw);
    const batches: EventBatch[] = [];
    let events = 0;
    let other: number | undefined;
    for await (const part of raw.parts()) {
      const batch = new EventBatch(part, context);
      assertMemory();
      events += batch.length;
      if (events <= maxKept) batches.push(batch);
      yield batch;
      other ??= otherEncodingIn(part);
    }
    version.wasRead(raw.bytes.size);
    if (other !== undefined) throw new DamagedFile([new ChangedEncoding(other).message]);
    // A small file is one part, which would keep its text in memory too.
    if (batches.length > 1 && events <= maxKept) kept = { bytes: raw.bytes, batches };
  }

  /** @throws ListingPipe for a listing that is no client log to this command */
  async function unlessListing(opened: OpenedLog): Promise<OpenedLog> {
    const piped = isOnce && onPiped !== undefined ? await pipedListing(opened) : undefined;
    if (piped?.listing === undefined) return piped?.again ?? opened;
    const isLog = onPiped?.({ ...piped.listing, sha256: checksum?.().sha256 });
    if (isLog !== true) throw new ListingPipe();
    return piped.again;
  }

  async function* streamed(): AsyncIterable<Batch> {
    const opened = await unlessListing(await disk.open(file, { onBytes }));
    try {
      skipCheckpoint(opened.head);
      if (isInFolder) skipReport(opened.head);
      const lines = await clients?.batches(opened, isOnce);
      if (lines !== undefined) {
        yield* lines;
        return;
      }
      for await (const part of opened.parts(isOnce ? 1 : minBatchEvents)) {
        assertMemory();
        yield new EventBatch(part, context);
      }
      version.wasRead();
      const { reading, isCompressed } = opened;
      if (reading.damages.size > 0)
        throw new DamagedFile(damageNotes(reading), [...reading.damages.keys()], isCompressed);
    } finally {
      if (!isOnce) await opened.close();
    }
  }

  function fromDisk(maxKept: number): Batches {
    const lines = clients?.ifLikely(file);
    if (lines !== undefined) return lines;
    const raw = disk.openRaw(file);
    return raw === undefined ? streamed() : inPlace(raw, maxKept);
  }

  function batches(maxKept = 0): Batches {
    if (isOnce) return streamed();
    if (kept !== undefined) return reopened(kept.bytes, kept.batches);
    // What an earlier pass has learned must apply to this one.
    if (wasOpened) version.assertSameFile();
    wasOpened = true;
    return isInFolder ? unlessEventless(file, disk, () => fromDisk(maxKept)) : fromDisk(maxKept);
  }

  function beginChecksum(): () => Checksum {
    const hash = createHash('sha256');
    let bytes = 0;
    onBytes = (chunk) => {
      hash.update(chunk);
      bytes += chunk.length;
    };
    return (checksum = () => ({ bytes, sha256: hash.copy().digest('hex') }));
  }
  const own = isOnce ? { beginChecksum } : { version };
  return { name: file, isOnce, batches, ...own };
}

function skipRawReport({ bytes }: RawInput): void {
  try {
    skipReport(bytes.head(headLength));
  } catch (error) {
    bytes.close();
    throw error;
  }
}

/** Yields batches that are already indexed. The file is open meanwhile, so that it survives rotation. */
function* reopened(bytes: ReopenedBytes, batches: readonly EventBatch[]): Iterable<EventBatch> {
  try {
    bytes.reopen();
    yield* batches;
  } finally {
    bytes.close();
  }
}

/** The offset at which a file switches to UTF-16, as happens when PowerShell appends to it. */
function otherEncodingIn({ log, placeOf }: LogPart): number | undefined {
  for (const { row } of irregularEvents(log.table)) {
    const at = utf16Start(log.eventText(row));
    if (at !== undefined) return (placeOf(row).offset ?? 0) + at;
  }
  return undefined;
}
