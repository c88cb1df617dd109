import { statSync } from 'node:fs';
import { headLength } from '../../log/containers/containers';
import { hostSlicing, inSlices } from '../../log/collections/slices';
import {
  ClientIndex,
  beginsClientLog,
  hasAuditEvents,
} from '../../log/client/indexing/clientIndex';
import { beginsSpreadsheetTable } from '../../log/export/spreadsheetHeader';
import { getReadingMemory } from '../../log/client/indexing/lineMatcher';
import type { ClientLog } from '../../log/client/clientLog';
import { ClientFailures } from '../../log/client/clientFailures';
import { hasTimedRecords } from '../../log/client/lines/fileHead';
import { isTrail, looksLikeClientLog } from '../../log/client/lines/looksLikeClientLog';
import { hasCells } from '../../log/client/lines/tableRows';
import { decodeLineBytes } from '../../log/client/indexing/rowTexts';
import { HumanError } from '../humanError';
import { streamClientLog } from './clientPieces';
import { openBytes, type ReopenedBytes, type StoredFile } from './fileBytes';
import { openLog, type OpenedLog } from './openLog';
import { hasEventClue } from './packedClue';
import { VerifiedFile } from './verifiedFile';

interface ClientFile {
  readonly log: ClientLog;
  readonly isCompressed: boolean;
  /** What could not be read. */
  readonly notes: readonly string[];
  /** The file, if the text stays on the disk. */
  readonly bytes: ReopenedBytes | undefined;
}

/**
 * Indexes a client log. The text of a UTF-8 file stays on the disk; that of a compressed or UTF-16 file is kept.
 *
 * @param options `progress` receives the bytes read so far
 * @returns undefined for a file that is not a client log
 * @throws the error of the file system, or the reason of the signal
 */
export async function readClientLog(
  stored: StoredFile,
  { signal, progress }: { signal: AbortSignal; progress?: (bytes: number) => void },
): Promise<ClientFile | undefined> {
  // Peeking would consume a pipe's bytes.
  if (typeof stored === 'string' && !statSync(stored).isFile()) return undefined;
  // Either settles what the file is, so its container need not be detected.
  const isOtherLog = (head: string): boolean => hasAuditEvents(head) || beginsClientLog(head);
  const open = (): Promise<OpenedLog> => openLog(stored, { signal, isOtherLog });
  const opened = await open();
  try {
    const isClient = await isClientLog(opened, { open });
    signal.throwIfAborted();
    if (!isClient) return undefined;
    const file = openBytes(stored);
    const memory = getReadingMemory();
    const verified = opened.hasLocations ? new VerifiedFile(file, memory) : undefined;
    const index = new ClientIndex();
    const notes: string[] = [];
    try {
      for await (const piece of streamClientLog(opened).pieces(notes)) {
        const { offset, length, read } = piece.bytes;
        index.add(
          piece,
          verified?.add({ offset, length, checksums: memory.checksums(read(0, length)) }),
        );
        progress?.(offset + length);
        await hostSlicing.pause();
        signal.throwIfAborted();
      }
    } catch (error) {
      if (!(error instanceof HumanError)) throw error;
      notes.push(error.message);
    } finally {
      file.close();
    }
    const log = await inSlices(index.finish(), hostSlicing, signal);
    return { log, isCompressed: opened.isCompressed, notes, bytes: verified && file };
  } finally {
    await opened.close();
  }
}

/**
 * Whether a file is a client log. Its first line may come after any amount of application output, so a file whose
 * beginning does not tell is searched. A file with audit events before that line is an audit log.
 *
 * @param io undefined for a pipe, which cannot be read twice
 */
export async function isClientLog(
  { head, path }: OpenedLog,
  io: { open(path: string): Promise<OpenedLog> } | undefined,
): Promise<boolean> {
  let text = decodeLineBytes(head, 0, headLength);
  if (beginsClientLog(text)) return true;
  if (io === undefined || hasAuditEvents(text) || beginsSpreadsheetTable(text)) return false;
  // Lambda and Kinesis pack their events.
  if (text.includes('H4sI') && hasEventClue(text)) return false;
  const isJsonOrCsv = /^[\s[]*\{/.test(text) || hasCells(text);
  const hasRecords = hasTimedRecords(text) || (isJsonOrCsv && /\d\d:\d\d:\d\d|\d{13}/.test(text));
  let hasName = false;
  const again = await io.open(path);
  try {
    for await (const chunk of again.text()) {
      // The overlap finds a header that two chunks share.
      text = text.slice(-256) + decodeLineBytes(chunk);
      if (hasAuditEvents(text)) return false;
      if (looksLikeClientLog(text)) return true;
      hasName ||= hasRecords && /hsm|pkcs/i.test(text) && !isTrail(text);
    }
    return hasName && (await hasFailure(await io.open(path)));
  } catch {
    // Reading the file for its events reports the same error.
    return false;
  } finally {
    await again.close();
  }
}

/** The last resort, for records with times only: the reader sees through every wrapping, but would find failures in prose too. */
async function hasFailure(opened: OpenedLog): Promise<boolean> {
  const failures = new ClientFailures();
  const hasTimed = (): boolean => failures.all.some(({ last }) => last.timeMs !== undefined);
  try {
    for await (const piece of streamClientLog(opened).pieces([])) {
      failures.addPiece(piece);
      // `all` ends the error that is being read, so it is asked only once there is a failure.
      if (!failures.isEmpty && hasTimed()) return true;
    }
    return hasTimed();
  } finally {
    await opened.close();
  }
}
