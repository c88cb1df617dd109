import * as l10n from '@vscode/l10n';
import { openSync, statSync } from 'node:fs';
import { damageNotes } from '../../audit/containers/notes/readingNotes';
import { hostSlicing, inSlices } from '../../audit/slices';
import { ClientIndex, beginsClientLog, hasEvents } from '../../client/indexing/clientIndex';
import type { ClientLog } from '../../client/clientLog';
import type { ClientPiece } from '../../client/indexing/clientPiece';
import { ClientReader } from '../../client/indexing/clientReader';
import { looksLikeClientLog } from '../../client/lines/looksLikeClientLog';
import { textOf } from '../../client/indexing/rowTexts';
import { HumanError } from '../humanError';
import { ReopenedBytes } from './fileBytes';
import { FileText } from './fileText';
import { openLog, type OpenedLog } from './openLog';

/** Bytes read to detect a file's form. */
const headBytes = 1 << 16;
/** About 10 ms if no line is like another. */
const pieceBytes = 1 << 18;
const auditLine = /Opcode\s*: CN_/;

/**
 * Indexes a client log. The text of a UTF-8 file stays on the disk; that of a compressed or UTF-16 file is kept.
 *
 * @param options `progress` receives the bytes read so far
 * @returns undefined for a file that is not a client log; `notes` say what could not be read
 * @throws the error of the file system, or the reason of the signal
 */
export async function readClientLog(
  path: string,
  { signal, progress }: { signal: AbortSignal; progress?: (bytes: number) => void },
): Promise<{ log: ClientLog; isCompressed: boolean; notes: readonly string[] } | undefined> {
  // Peeking would consume a pipe's bytes.
  if (!statSync(path).isFile()) return undefined;
  const open = (): Promise<OpenedLog> => openLog(path, { signal, isOtherLog: beginsClientLog });
  const opened = await open();
  try {
    const isClient = await isClientLog(opened, { open });
    signal.throwIfAborted();
    if (!isClient) return undefined;
    const file = new ReopenedBytes(openSync(path, 'r'), path);
    file.close();
    const index = new ClientIndex(opened.hasPlaces ? growingText(file) : undefined);
    const notes: string[] = [];
    try {
      for await (const piece of clientPieces(opened, notes)) {
        index.add(piece);
        progress?.(piece.offset + piece.bytes.length);
        await hostSlicing.pause();
        signal.throwIfAborted();
      }
    } catch (error) {
      if (!(error instanceof HumanError)) throw error;
      notes.push(error.message);
    }
    const log = await inSlices(index.finish(), hostSlicing, signal);
    return { log, isCompressed: opened.isCompressed, notes };
  } finally {
    await opened.close();
  }
}

/** The text of a file, with the lines that were appended while it was indexed. */
function growingText(file: ReopenedBytes): { slice(start: number, end: number): string } {
  const text = new FileText(file, file.size);
  return {
    slice: (start, end) => (end <= file.size ? text.slice(start, end) : file.text(start, end).text),
  };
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
  let text = textOf(head, 0, headBytes);
  if (beginsClientLog(text)) return true;
  if (io === undefined || hasEvents(text)) return false;
  const again = await io.open(path);
  try {
    for await (const chunk of again.text()) {
      // The overlap finds a header that two chunks share.
      text = text.slice(-256) + Buffer.from(chunk).toString('latin1');
      if (hasEvents(text)) return false;
      if (looksLikeClientLog(text)) return true;
    }
  } catch {
    // Reading the file for its events reports the same error.
  } finally {
    await again.close();
  }
  return false;
}

/**
 * The lines of a client log as they arrive. Memory does not grow with the file.
 *
 * @param notes receives, at the end, a sentence for each thing that could not be read
 * @throws a file system error, after all readable lines
 */
export async function* clientPieces(
  opened: OpenedLog,
  notes: string[],
): AsyncGenerator<ClientPiece, void, undefined> {
  const reader = new ClientReader(textOf(opened.head, 0, headBytes), opened.mark);
  let hasAuditEvents = false;
  try {
    for await (const chunk of opened.text()) {
      for (let at = 0, end; at < chunk.length; at = end) {
        // The reader copies bytes that begin within a line.
        const most = chunk.subarray(at, at + pieceBytes);
        end =
          at + (most.length < pieceBytes ? most.length : most.lastIndexOf(0x0a) + 1 || most.length);
        const piece = reader.read(chunk.subarray(at, end));
        hasAuditEvents ||= piece.samples.some(
          ({ kind, message }) => kind === 'other' && auditLine.test(message),
        );
        yield piece;
      }
    }
  } catch (error) {
    yield reader.end();
    throw error;
  }
  yield reader.end();
  // Tools print the responses of the HSM too, which look like the remains of audit events.
  opened.reading.damages.delete('lines');
  notes.push(...damageNotes(opened.reading));
  if (hasAuditEvents)
    notes.push(
      l10n.t(
        'This client log also contains audit events, which were read as plain lines. Move them to a file of their own.',
      ),
    );
}
